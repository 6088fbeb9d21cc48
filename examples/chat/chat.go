package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

// Message is a part of a conversation, or in its stream a part of such a message.
type Message struct {
	Role, Text string
	Refund     int `json:",omitempty"` // the cents that the model asks its tool to pay back
}

// Status is what a chat shows: the refund that waits for approval, if any.
type Status struct{ Refund int }

// Model answers a conversation, and passes each token on as it comes.
type Model func(ctx context.Context, history []Message, token func(string) error) (Message, error)

// Tool pays cents back, once for each key.
type Tool func(ctx context.Context, key string, cents int) error

const said = flow.Message[string]("said")

// define adds the agent to a fleet, and returns its API. The id of a chat is its tenant, a slash and its name.
func define(f *fleet.Fleet, model Model, refund Tool, allow func(*http.Request, string) bool) http.Handler {
	approve := flow.Question[int, string](f, "chat", "approve")

	// useTool asks a human, who may grant less than the model wants.
	useTool := func(r *flow.Run, wanted int) (string, error) {
		r.Show(Status{Refund: wanted})
		cents, err := flow.Answer(r, approve, time.Hour, func(cents int) (string, error) {
			if cents < 0 || cents > wanted {
				return "", fleet.Reject("out_of_range", fmt.Sprintf("grant 0 to %d cents", wanted))
			}
			return fmt.Sprintf("%d cents are granted", cents), nil
		})
		r.Show(Status{})
		if errors.Is(err, flow.ErrTimeout) || err == nil && cents == 0 {
			return "no refund was granted", nil
		} else if err != nil {
			return "", err
		}
		return flow.Do(r, "refund", func(ctx context.Context, key string) (string, error) {
			return fmt.Sprintf("%d cents were paid back", cents), refund(ctx, key, cents)
		})
	}

	chat := flow.Define(f, "chat", func(r *flow.Run, history []Message) (struct{}, error) {
		text, err := flow.Expect(r, said).Await()
		next := Message{Role: "user", Text: text}
		for range 10 { // the tool loop
			if err != nil {
				return struct{}{}, err
			}
			history = append(history, next)
			reply, failed := flow.Do(r, "think", func(ctx context.Context, _ string) (Message, error) {
				if err := fleet.Emit(ctx, next); err != nil {
					return Message{}, err
				}
				return model(ctx, history, func(token string) error { return fleet.Emit(ctx, Message{Role: "agent", Text: token}) })
			}, fleet.WithHalt())
			history = append(history, reply)
			if failed != nil {
				return struct{}{}, failed
			} else if reply.Refund == 0 {
				break
			}
			text, err = useTool(r, reply.Refund)
			next = Message{Role: "tool", Text: text}
		}
		return struct{}{}, r.ContinueAsNew(history[max(0, len(history)-50):])
	}, fleet.WithLimit(fleet.Limit{Running: 2, By: path.Dir})) // a chat counts while its steps run, not while it waits

	const at, id = "/chats/{tenant}/{name}", "{tenant}/{name}"
	return fleethttp.New(fleethttp.Config{Authorize: allow},
		fleethttp.Send(at, id, chat),
		fleethttp.Send(at+"/said", id, fleet.NewMethod[string, struct{}](f, "chat", string(said))),
		fleethttp.Call(at+"/approve", id, approve),
		fleethttp.Follow(at+"/stream", id, f),
		fleethttp.Read(at, id, func(ctx context.Context, id string) (Status, *store.Execution, error) {
			return flow.Load[Status](ctx, chat, id)
		}))
}
