package flow_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// defineTroubled defines a workflow whose run gets into the trouble that its id names, until it is fixed.
func defineTroubled(f *fleettest.Fleet, s *service, fixed *atomic.Bool) {
	pay := func(ctx context.Context, key string) (string, error) {
		if !fixed.Load() {
			return "", errSoldOut
		}
		return s.do(ctx, key)
	}
	flow.Define(f.Fleet, "w", func(r *flow.Run, _ struct{}) (string, error) {
		_, _ = flow.Do(r, "hotel", s.do)
		switch r.ID() {
		case "backoff":
			return flow.Do(r, "pay", pay, fleet.WithMaxAttempts(5))
		case "parked", "discarded", "suspended":
			return flow.Do(r, "pay", pay, fleet.WithHalt())
		case "mismatch":
			if !fixed.Load() { //quoratevet:ignore stands for a deployment
				return flow.Do[string](r, "pay", nil)
			}
		case "compensated":
			r.Undo("hotel", s.undo)
		case "late":
			r.Undo("hotel", s.undo)
			fallthrough
		case "asleep", "terminated":
			_ = flow.Sleep(r, "rest", time.Minute)
		case "listening":
			return flow.Expect(r, note).Await()
		case "own":
			return "", errSoldOut
		case "long":
			paid := flow.Go(r, "pay", pay)
			for range 5 {
				_, _ = flow.Do(r, "poll", s.do)
			}
			return paid.Await()
		}
		return flow.Do(r, "pay", pay)
	}, fleet.WithMaxAttempts(1), fleet.WithRetryPause(time.Hour))
}

func TestRetryStep(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var fixed atomic.Bool
		defineTroubled(f, &s, &fixed)
		ctx := t.Context()
		for _, c := range []struct{ id, why, lastState, refusal string }{
			{"failed", `can be retried from step "pay"`, "failed", ""},
			{"backoff", `Step "pay" has failed once, and is tried again at`, "retrying", ""},
			{"parked", `parked at step "pay", which has failed once: sold out`, "parked", ""},
			{"discarded", `parked at step "pay"`, "parked", ""},
			{"mismatch", `It is parked: step "pay"`, "done", ""},
			{"suspended", `It is suspended`, "parked", "resume it"},
			{"compensated", `compensated after step "pay"`, "failed", "compensated"},
			{"own", "cannot be retried", "done", "no step has failed"},
			{"asleep", `sleeps at step "rest"`, "waiting", "no step is parked"},
			{"listening", `waits at step "note" for a message`, "waiting", "no step is parked"},
			{"terminated", "terminated", "abandoned", "cancelled"},
		} {
			fixed.Store(false)
			f.Send("w", c.id, fleet.Start, nil)
			var err error
			f.Waiting(c.id) // its parked event is expected
			switch c.id {
			case "discarded":
				parked, _ := f.Parked(ctx, 0, 1)
				err = f.Discard(ctx, parked[0].Seq)
			case "suspended":
				err = f.Suspend(ctx, c.id)
			case "terminated":
				err = f.Terminate(ctx, c.id)
			}
			f.Wait()
			in, inspectErr := f.Inspect(ctx, c.id)
			if err != nil || inspectErr != nil {
				t.Fatal(err, inspectErr)
			}
			if last := in.Journal.Entries[len(in.Journal.Entries)-1]; !strings.Contains(in.Why, c.why) || last.State != c.lastState {
				t.Errorf("%s: %s %+v", c.id, in.Why, last)
			}
			fixed.Store(true)
			before := len(s.calls())
			err = f.Do(ctx, fleet.ActionRetryStep, store.Summary{ID: c.id})
			f.Wait()
			ran, status := fmt.Sprint(s.calls()[before:]), f.Execution(c.id).Status
			if c.refusal == "" && (err != nil || ran != "[pay]" || status != store.StatusDone || len(f.Waiting(c.id)) > 0) ||
				c.refusal != "" && (!errors.Is(err, store.ErrConflict) || !strings.Contains(err.Error(), c.refusal) || ran != "[]") {
				t.Errorf("%s: %s after %s: %v", c.id, status, ran, err)
			}
		}
	})
}

func TestJournalForOperators(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		defineTroubled(f, new(service), new(atomic.Bool))
		read := func(id string, limit int) *fleet.Journal {
			j, err := f.Journal(t.Context(), id, limit)
			if err != nil {
				t.Fatal(err)
			}
			return j
		}
		f.Send("w", "long", fleet.Start, nil)
		if j := read("long", 2); j.Omitted != 6 || j.Entries[0].Error != "sold out" || string(j.Entries[1].Value) != `"poll#5"` {
			t.Errorf("want the failed step and the latest: %+v", j)
		}
		f.Send("w", "late", fleet.Start, nil)
		registered := read("late", 9).Entries[2]
		f.Advance(2 * time.Minute)
		if undo := read("late", 9).Entries[2]; registered.State != "registered" || undo.State != "done" || undo.Ended.Sub(undo.Began) > time.Second {
			t.Errorf("%+v became %+v", registered, undo)
		}
		if _, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{
			{SQL: "DELETE FROM quorate_journal WHERE place=3"},
			{SQL: `UPDATE executions SET data=replace(data,'"3":{','"33":{')`}, // in the buffer
		}); err != nil {
			t.Fatal(err)
		}
		if j := read("long", 9); len(j.Entries) != 3 || !strings.Contains(j.Unreadable, "entry 3") || j.NoRetry == "" {
			t.Errorf("want the entries before the missing one: %+v", j)
		}
	})
}
