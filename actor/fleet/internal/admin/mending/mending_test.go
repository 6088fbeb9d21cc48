//go:build extra

package mending_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

var errBankDown = errors.New("the bank is down")

// bank fails until it is up. An execution's id says how it takes that.
type bank struct {
	up    atomic.Bool
	mu    sync.Mutex
	calls map[string][]string // by id: the name and key of each call that has succeeded
}

func (b *bank) call(id, name, key string) error {
	switch {
	case b.up.Load() || name != "pay":
		b.mu.Lock()
		defer b.mu.Unlock()
		b.calls[id] = append(b.calls[id], name+" "+key)
		return nil
	case strings.Contains(id, "backoff"):
		return errBankDown
	}
	return fleet.Permanent(errBankDown)
}

func (b *bank) names(id string) (names string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, call := range b.calls[id] {
		names += strings.Fields(call)[0] + ";"
	}
	return names
}

func (b *bank) Publish(_ context.Context, messages []fleet.Message) error {
	return b.call("mail", "pay", fmt.Sprint(len(messages)))
}

func define(f *fleettest.Fleet) (*bank, *fleet.Method[string, string]) {
	b, slow := &bank{calls: make(map[string][]string)}, fleet.WithRetryPause(time.Hour)
	trip := func(r *flow.Run, in string) (string, error) {
		id := r.ID()
		if in == "panics" && !b.up.Load() { //quoratevet:ignore stands for a deployment
			panic("a bug")
		}
		step := func(name string) func(context.Context, string) (string, error) {
			return func(_ context.Context, key string) (string, error) { return in, b.call(id, name, key) }
		}
		_, _ = flow.Do(r, "book", step("book"))
		switch in {
		case "undoes":
			r.Undo("book", func(_ context.Context, key string) error { return b.call(id, "undo", key) })
		case "waits":
			return flow.Expect(r, flow.Message[string]("note")).Await()
		case "halts":
			return flow.Do(r, "pay", step("pay"), fleet.WithHalt(), fleet.WithMaxAttempts(1))
		}
		return flow.Do(r, "pay", step("pay"))
	}
	trips := flow.Define(f.Fleet, "trip", trip, slow)
	flow.Define(f.Fleet, "reused", trip, slow, fleet.WithReuse())
	job := fleet.Job(f.Fleet, "job", func(_ context.Context, id string) (string, error) { return "", b.call(id, "pay", "") }, slow)
	harness.KeepParked(job)
	flow.Define(f.Fleet, "parent", func(r *flow.Run, in string) (string, error) {
		if in == "job" {
			return flow.Spawn(r, "child", job, "child").Await()
		}
		return flow.Spawn(r, "child", trips, in).Await()
	})
	for name, halt := range map[string]fleet.Option{"order": nil, "ledger": fleet.WithHalt()} {
		d := fleet.Define[struct{}](f.Fleet, name, slow, halt)
		fleet.On(d, "place", func(context.Context, *fleet.Step[struct{}], struct{}) error { return nil })
		fleet.On(d, "pay", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error { return b.call(s.ID, "pay", "") })
		fleet.On(d, "end", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			s.Finish("ended")
			return nil
		})
		fleet.On(d, "mail", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			s.Publish("mail", nil)
			return nil
		})
	}
	f.Publisher("mail", b.Publish)
	return b, trips
}

func value(text string) map[string]string { return map[string]string{"$value": text} }

// do returns the refusal, or "".
func do(t *testing.T, f *fleettest.Fleet, a fleet.Action, it store.Summary) (refusal string) {
	t.Helper()
	harness.Surely(t, func() error {
		err := f.Do(t.Context(), a, it)
		if errors.Is(err, store.ErrConflict) {
			refusal, err = err.Error(), nil
		} else if errors.Is(err, store.ErrOutcomeUnknown) { // the answer was lost, and the run has moved on since
			err = nil
		}
		return err
	})
	return refusal
}

func TestMendRetriesWhateverIsStuck(t *testing.T) {
	testkit.Slow(t)
	harness.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		b, _ := define(f)
		// A word of does is a kind of event, an input for a start, or what an operator does.
		cases := []struct{ definition, id, does, calls, refusal string }{
			{"trip", "failed", "=", "book;pay;", ""},
			{"trip", "in backoff", "=", "book;pay;", ""},
			{"trip", "halted backoff", "=halts", "book;pay;", ""},
			{"trip", "discarded backoff", "=halts DISCARD", "book;pay;", ""},
			{"trip", "before its first step", "=panics", "book;pay;", ""},
			{"job", "job", "=job", "pay;", ""},
			{"job", "job in backoff", "=backoff", "", ""},
			{"order", "two parked", "place pay pay", "pay;pay;", ""},
			{"order", "first parked", "pay", "pay;", ""},
			{"order", "event in backoff", "place pay", "pay;", ""},
			{"ledger", "halted", "place pay pay", "pay;pay;", ""},
			{"order", "mail", "mail", "", "nothing of it is parked"},
			{"publisher:mail", "mail", "", "pay;", ""},
			{"trip", "compensated", "=undoes", "book;undo;", "it was compensated"},
			{"trip", "healthy", "=waits", "book;", "nothing of it is parked"},
			{"trip", "early", "note", "", "no execution to go to"},
			{"order", "suspended", "place pay SUSPEND", "", "resume it instead"},
			{"order", "ended", "place pay end", "", "it has ended"},
			{"parent", "parent", "=job", "", "mend its child instead"},
		}
		for _, c := range cases {
			for word := range strings.FieldsSeq(c.does) {
				switch in, starts := strings.CutPrefix(word, "="); {
				case starts:
					f.Send(c.definition, c.id, fleet.Start, value(in))
				case word == "SUSPEND":
					do(t, f, fleet.ActionSuspend, store.Summary{ID: c.id})
				case word == "DISCARD":
					harness.Surely(t, func() error {
						parked, err := f.Store().Sync().Inbox(t.Context(), store.InboxQuery{Parked: true, Executions: []string{c.id}})
						if len(parked) == 0 {
							return err
						}
						return f.Discard(t.Context(), parked[0].Seq)
					})
				default:
					f.Send(c.definition, c.id, word, nil)
				}
			}
			f.Waiting(c.id) // failures are expected
		}
		b.up.Store(true)
		for _, c := range cases {
			refusal := do(t, f, fleet.ActionMend, store.Summary{ID: c.id, DefinitionID: c.definition})
			f.Wait()
			if calls := b.names(c.id); calls != c.calls || !strings.Contains(refusal, c.refusal) || (refusal == "") != (c.refusal == "") {
				t.Errorf("%s: the calls are %q, the refusal is %q", c.id, calls, refusal)
			}
			if waiting := f.Waiting(c.id); c.refusal == "" && len(waiting) > 0 {
				t.Errorf("%s: these wait: %v", c.id, waiting)
			}
		}
		child := store.Summary{DefinitionID: "job"}
		harness.Surely(t, func() error {
			in, err := f.Inspect(t.Context(), "parent")
			if err == nil {
				child.ID = in.Children[0].ID
			}
			return err
		})
		do(t, f, fleet.ActionMend, child)
		if f.Wait(); f.Execution("parent").Status != store.StatusDone || b.names("backoff") != "pay;" {
			t.Errorf("the parent is %s; the job in backoff has called %q", f.Execution("parent").Status, b.names("backoff"))
		}
	})
}

func listed(f *fleettest.Fleet, id string) store.Summary {
	x := f.Execution(id)
	return store.Summary{ID: id, DefinitionID: x.DefinitionID, Version: x.Version}
}

func TestRestartKeepsTheInputAndRenewsTheKeys(t *testing.T) {
	harness.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		b, trips := define(f)
		for _, definition := range []string{"reused", "trip"} {
			id := definition + "/1"
			b.up.Store(false)
			f.Send(definition, id, fleet.Start, value("undoes"))
			first := listed(f, id)
			do(t, f, fleet.ActionRestart, first)
			f.Wait() // it fails again
			if refusal := do(t, f, fleet.ActionRestart, first); !strings.Contains(refusal, "changed since") {
				t.Errorf("%s: a second restart of the first run: %q", id, refusal)
			}
			b.up.Store(true)
			do(t, f, fleet.ActionRestart, listed(f, id))
			f.Wait()
			if calls := slices.Compact(slices.Sorted(slices.Values(b.calls[id]))); len(calls) != 6 || b.names(id) != "book;undo;book;undo;book;pay;" {
				t.Errorf("%s: want three runs with keys of their own: %q", id, b.calls[id])
			}
			f.Send(definition, id, fleet.Start, value("again"))
			if again := len(b.calls[id]) > 6; again != (definition == "reused") {
				t.Errorf("%s: a later start has begun a run: %t", id, again)
			}
		}
		if out, err := flow.Result(t.Context(), trips, "trip/1"); out != "undoes" || err != nil {
			t.Errorf("the result is %q, %v", out, err)
		}
	})
}

func TestRestartRefusals(t *testing.T) {
	testkit.Slow(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		b, _ := define(f)
		ctx := t.Context()
		for id, in := range map[string]string{"running": "waits", "retried": "", "started": "", "cancelled": "", "held": "undoes"} {
			f.Send("trip", id, fleet.Start, value(in))
		}
		f.Send("parent", "parent", fleet.Start, value(""))
		children, _, err := f.Find(ctx, store.ListQuery{ParentID: "parent"}, 1)
		harness.Must(t, err)
		_, err = f.Store().Sync().Save(ctx, &store.Execution{ID: "actor", DefinitionID: "order", Status: store.StatusFailed})
		harness.Must(t, errors.Join(err, f.Pause(ctx, "trip")))
		f.Advance(10 * time.Second)
		do(t, f, fleet.ActionMend, listed(f, "retried"))
		f.Send("trip", "started", fleet.Start, value("another input"))
		do(t, f, fleet.ActionCancel, listed(f, "cancelled"))
		for id, want := range map[string]string{"running": "has not failed", "retried": "waits for a process", "started": "waits for a process",
			"cancelled": "waits for a process", children[0].ID: "restart parent", "actor": "no run of a workflow"} {
			if refusal := do(t, f, fleet.ActionRestart, listed(f, id)); !strings.Contains(refusal, want) {
				t.Errorf("%s: the refusal is %q", id, refusal)
			}
		}

		// Until a process takes it, the new run is queued like any other.
		do(t, f, fleet.ActionRestart, listed(f, "held"))
		queued, _, err := f.Find(ctx, store.ListQuery{Status: []store.Status{fleet.StatusQueued}}, 9)
		if len(queued) != 1 || queued[0].ID != "held" {
			t.Fatalf("these are queued: %v, %v", queued, err)
		}
		b.up.Store(true)
		harness.Must(t, errors.Join(f.Suspend(ctx, "held"), f.Unpause(ctx, "trip")))
		f.Advance(10 * time.Second)
		held := b.names("held")
		harness.Must(t, f.Resume(ctx, "held"))
		if f.Wait(); held != "book;undo;" || b.names("held") != held+"book;pay;" {
			t.Errorf("suspended it has called %q, and resumed %q", held, b.names("held"))
		}
	})
}
