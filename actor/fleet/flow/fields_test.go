package flow_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// readsFromOutside defines a workflow that gets a T as its input, in a message or from a child, and then waits.
func readsFromOutside[T any](f *fleet.Fleet, way string, value json.RawMessage) {
	fleet.Job(f, "child", func(context.Context, int) (json.RawMessage, error) { return value, nil })
	if way == "input" {
		flow.Define(f, "w", func(r *flow.Run, _ T) (string, error) { return flow.Expect(r, note).Await() }, fleet.WithStraysDropped())
		return
	}
	flow.Define(f, "w", func(r *flow.Run, _ json.RawMessage) (string, error) {
		if way == "message" {
			_, _ = flow.Expect(r, flow.Message[T]("hook")).Await()
		} else {
			_, _ = flow.Spawn(r, "child", fleet.NewMethod[int, T](f, "child", fleet.Start), 0).Await()
		}
		return flow.Expect(r, note).Await()
	}, fleet.WithStraysDropped())
}

func TestFieldsOfAValueFromOutside(t *testing.T) {
	testkit.LongOnly(t)
	type (
		define    = func(*fleet.Fleet, string, json.RawMessage)
		id        = struct{ ID string }
		withNote  = struct{ ID, Note string }
		withKind  = struct{ ID, Note, Object string }
		ref       = struct{ Ref string }
		nested    = struct{ Data id }
		nestedNew = struct{ Data withNote }
		optional  = struct{ Limit *int }
	)
	const event = `{"ID":"x","object":"event"}`
	for name, c := range map[string]struct {
		value         string
		before, after define
		state         string
	}{
		"added":                  {event, readsFromOutside[id], readsFromOutside[withNote], "done"},
		"added inside":           {`{"Data":` + event + `}`, readsFromOutside[nested], readsFromOutside[nestedNew], "done"},
		"removed, beside absent": {event, readsFromOutside[withKind], readsFromOutside[withNote], "done"},
		"all optional":           {event, readsFromOutside[optional], readsFromOutside[optional], "done"},
		"renamed":                {event, readsFromOutside[id], readsFromOutside[ref], "left: the run waits for other code"},
		"renamed, beside absent": {event, readsFromOutside[withNote], readsFromOutside[struct{ Ref, Note string }], "left: the run waits for other code"},
	} {
		for _, way := range []string{"input", "message", "child"} {
			t.Run(name+"/"+way, func(t *testing.T) {
				inMemory(t, func(t *testing.T, eng engine.Engine) {
					value := json.RawMessage(c.value)
					f := open(t, eng)
					c.before(f, way, value)
					stop := run(t, f)
					for _, kind := range []string{fleet.Start, "hook"} {
						_, err := f.Send(t.Context(), "w", "x", kind, value).Await(t.Context())
						must(t, err)
					}
					time.Sleep(4 * time.Second)
					stop()
					f = open(t, eng)
					c.after(f, way, value)
					run(t, f)
					sendNote(t, fleet.NewMethod[string, string](f, "w", fleet.Start), "x", "")
					time.Sleep(4 * time.Second)
					if got := standing(t, f); !strings.HasPrefix(got, c.state) {
						t.Errorf("%s, want %s", got, c.state)
					}
				})
			})
		}
	}
}

// refusal has the same name in each version, as a type does across a deployment.
type refusal struct{ Code int }

func (refusal) Error() string { return "refused" }

func TestStoredErrorWhoseTypeHasChangedParksTheRun(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		code := func(r *flow.Run, _ string) (string, error) {
			_, err := flow.Do(r, "pay", func(context.Context, string) (int, error) { return 0, fleet.Permanent(refusal{51}) })
			_, _ = flow.Do(r, map[bool]string{true: "remind", false: "refund"}[errors.As(err, new(refusal))], s.do)
			return flow.Expect(r, note).Await()
		}
		f, w, stop := deployLenient(t, eng, code)
		startRun(t, w, "x", "")
		until(t, "the wait", func() bool { return journalOfRun(t, f, "x")["note"] != nil })
		stop()
		_, err := eng.Exec(t.Context(), []engine.Statement{
			{SQL: `UPDATE executions SET data=replace(data,'"Code"','"Number"')`},
			{SQL: `UPDATE quorate_journal SET data=replace(data,'"Code"','"Number"')`},
		})
		must(t, err)
		deploy(t, eng, code)
		sendNote(t, w, "x", "")
		wantRunError(t, w, "x", fleet.ErrParked, "Number")
		s.want(t, "remind")
	})
}

// sealed is written with a new nonce each time, as an encrypted value is.
type sealed struct {
	Text string
	At   time.Time
}

var nonces atomic.Int64

func (s sealed) MarshalJSON() ([]byte, error) {
	return json.Marshal(fmt.Sprint(nonces.Add(1), " ", s.Text, " ", s.At.UnixNano()))
}

func (s *sealed) UnmarshalJSON(data []byte) error {
	var nonce, at int64
	_, err := fmt.Sscan(strings.Trim(string(data), `"`), &nonce, &s.Text, &at)
	s.At = time.Unix(0, at).UTC()
	return err
}

func TestValueThatIsWrittenWithANonce(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (sealed, error) {
			return flow.Do(r, "seal", func(context.Context, string) (sealed, error) { return sealed{"secret", time.Now()}, nil })
		})
		type vault struct{ Secrets []sealed }
		fleet.On(fleet.Define[vault](f.Fleet, "vault"), "add", func(_ context.Context, s *fleet.Step[vault], _ struct{}) error {
			s.State.Secrets = append(s.State.Secrets, sealed{"secret", time.Now()})
			return nil
		})
		f.Send("vault", "v", "add", nil)
		f.Send("vault", "v", "add", nil)
		if got := fleettest.State[vault](f, "v"); len(got.Secrets) != 2 {
			t.Errorf("the state is %v", got)
		}
		if got, err := w.Call(t.Context(), "x", "").Await(t.Context()); err != nil || got.Text != "secret" {
			t.Errorf("the result is %v, %v", got, err)
		}
	})
}
