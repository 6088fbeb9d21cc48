package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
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

// Status is what a chat shows.
type Status struct {
	// Reply names the agent's latest reply. A click repeats that name, so a late one cannot act on the next reply.
	Reply   string
	Talking bool
	Refund  int // the cents that wait for approval
}

// Approval grants the refund that a reply has asked for, or a part of it.
type Approval struct {
	Reply string
	Cents int
}

// Model answers a conversation, and passes each token on as it comes.
type Model func(ctx context.Context, history []Message, token func(string) error) (Message, error)

// Tool pays cents back, once for each key.
type Tool func(ctx context.Context, key string, cents int) error

const (
	said    = flow.Message[string]("said")
	stopped = flow.Message[string]("stopped") // its value names a reply
)

type agent struct {
	model   Model
	refund  Tool
	approve *fleet.Method[Approval, string]
}

// define adds the agent to a fleet, and returns its API. The id of a chat is its tenant, a slash and its name.
func define(f *fleet.Fleet, model Model, refund Tool, allow func(*http.Request, string) bool) http.Handler {
	a := agent{model, refund, flow.Question[Approval, string](f, "chat", "approve")}
	// A chat counts while its steps run, not while it waits.
	chat := flow.Define(f, "chat", a.converse, fleet.WithLimit(fleet.Limit{Running: 2, By: tenantOf}), flow.WithVersion(1, 0))

	const at, id = "/chats/{tenant}/{name}", "{tenant}/{name}"
	return fleethttp.New(fleethttp.Config{Authorize: allow},
		fleethttp.Send(at, id, chat),
		fleethttp.Send(at+"/said", id, fleet.NewMethod[string, struct{}](f, "chat", string(said))),
		fleethttp.Send(at+"/stop", id, fleet.NewMethod[string, struct{}](f, "chat", string(stopped))),
		fleethttp.Call(at+"/approve", id, a.approve),
		fleethttp.Follow(at+"/stream", id, f),
		fleethttp.Read(at, id, func(ctx context.Context, id string) (Status, *store.Execution, error) {
			return flow.Load[Status](ctx, chat, id)
		}))
}

// converse answers one message of the user, and then begins again.
func (a agent) converse(r *flow.Run, history []Message) (struct{}, error) {
	var status Status
	r.Show(&status)
	text, err := flow.Expect(r, said).Await()
	if err != nil {
		return struct{}{}, err
	}
	history = append(history, Message{Role: "user", Text: text})
	for range 10 { // the tool loop
		reply, err := a.reply(r, &status, history)
		if err != nil {
			return struct{}{}, err
		}
		history = append(history, reply)
		if reply.Refund == 0 {
			break
		}
		outcome, err := a.useTool(r, &status, reply.Refund)
		if err != nil {
			return struct{}{}, err
		}
		history = append(history, Message{Role: "tool", Text: outcome})
	}
	return struct{}{}, r.ContinueAsNew(history[max(0, len(history)-50):])
}

// reply lets the model talk until it has finished, or the user stops it.
func (a agent) reply(r *flow.Run, status *Status, history []Message) (Message, error) {
	*status = Status{Reply: r.NextKey("think"), Talking: true}
	thinking := flow.Go(r, "think", func(ctx context.Context, _ string) (Message, error) {
		return a.think(ctx, history)
	}, fleet.WithHalt())

	for {
		stop := flow.Expect(r, stopped)
		first, err := flow.First(r, "finished or stopped", thinking, stop)
		if err != nil {
			return Message{}, err
		}
		if first == 0 {
			break
		}
		which, err := stop.Await()
		if err != nil {
			return Message{}, err
		}
		if which == status.Reply {
			thinking.Cancel()
			break
		}
	}
	status.Talking = false
	reply, err := thinking.Await()
	if errors.Is(err, flow.ErrCancelled) { // It was stopped between two attempts.
		return Message{Role: "agent"}, nil
	}
	return reply, err
}

// think streams the last message and the model's reply to it.
func (a agent) think(ctx context.Context, history []Message) (Message, error) {
	if err := fleet.Emit(ctx, history[len(history)-1]); err != nil {
		return Message{}, err
	}
	var shown strings.Builder
	reply, err := a.model(ctx, history, func(token string) error {
		if err := fleet.Emit(ctx, Message{Role: "agent", Text: token}); err != nil {
			return err
		}
		shown.WriteString(token)
		return nil
	})
	// A deployment ends the context too, but with another cause. Then the step runs again.
	if errors.Is(context.Cause(ctx), flow.ErrCancelled) {
		return Message{Role: "agent", Text: shown.String()}, nil
	}
	return reply, err
}

// useTool asks a human, who may grant less than the model wants.
func (a agent) useTool(r *flow.Run, status *Status, wanted int) (string, error) {
	status.Refund = wanted
	granted, err := flow.Answer(r, a.approve, time.Hour, func(approval Approval) (string, error) {
		if approval.Reply != status.Reply {
			return "", fleet.Reject("outdated", "this approval is for an earlier request")
		}
		if approval.Cents < 0 || approval.Cents > wanted {
			return "", fleet.Reject("out_of_range", fmt.Sprintf("grant 0 to %d cents", wanted))
		}
		return fmt.Sprintf("%d cents are granted", approval.Cents), nil
	})
	status.Refund = 0
	if err != nil && !errors.Is(err, flow.ErrTimeout) {
		return "", err
	}
	if granted.Cents == 0 {
		return "no refund was granted", nil
	}
	return flow.Do(r, "refund", func(ctx context.Context, key string) (string, error) {
		return fmt.Sprintf("%d cents were paid back", granted.Cents), a.refund(ctx, key, granted.Cents)
	})
}

// tenantOf returns "acme" for every id that begins with "acme/".
func tenantOf(id string) string {
	tenant, _, _ := strings.Cut(id, "/")
	return tenant
}
