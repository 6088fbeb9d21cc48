//go:build extra

package jobstest

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

var calmFleets = harness.Engines{Calm: true}.Fleets

// postman is a job that counts its runs.
type postman struct {
	*fleet.Method[string, none]
	sent atomic.Int64
}

func newPostman(f *fleettest.Fleet) *postman {
	m := new(postman)
	m.Method = harness.PlainJob(f.Fleet, "mail", func(context.Context, string) error {
		m.sent.Add(1)
		return nil
	})
	return m
}

func (m *postman) enqueue(ctx context.Context, opts ...fleet.SendOption) error {
	_, err := m.Enqueue(ctx, "hello", opts...).Await(ctx)
	return err
}

func (m *postman) want(t *testing.T, n int64, when string) {
	t.Helper()
	if got := m.sent.Swap(0); got != n {
		t.Errorf("%s: %d mails, want %d", when, got, n)
	}
}

// inTurn returns the errors one after the other, and then nil.
func inTurn(errs ...error) func() error {
	var calls atomic.Int64
	return func() error {
		if i := int(calls.Add(1)) - 1; i < len(errs) {
			return errs[i]
		}
		return nil
	}
}

// defineEachKind defines a job, a handler and a workflow with one step, which all call do. It returns their names.
func defineEachKind(f *fleettest.Fleet, do func(context.Context) error) []string {
	harness.PlainJob(f.Fleet, "job", func(ctx context.Context, _ none) error { return do(ctx) })
	fleet.On(fleet.Define[none](f.Fleet, "handler"), fleet.Start, func(ctx context.Context, _ *fleet.Step[none], _ none) error { return do(ctx) })
	flow.Define(f.Fleet, "workflow", func(r *flow.Run, _ none) (none, error) {
		return flow.Do(r, "step", func(ctx context.Context, _ string) (none, error) { return none{}, do(ctx) })
	})
	return []string{"job", "handler", "workflow"}
}

func TestOnlyPlainSendsTakeEffectInEachAttempt(t *testing.T) {
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := newPostman(f)
		send := func(ctx context.Context, opts ...fleet.SendOption) error {
			_, err := mail.Send(ctx, "mail/1", "hello", opts...).Await(ctx)
			return err
		}
		once := func(ctx context.Context) fleet.SendOption { return fleet.Once(fleet.Current(ctx).Key) }
		var attempt atomic.Pointer[func(context.Context) error]
		kinds := defineEachKind(f, func(ctx context.Context) error { return (*attempt.Load())(ctx) })
		for _, c := range []struct {
			name string
			do   func(context.Context) error
			want int64
		}{
			{"Enqueue", func(ctx context.Context) error { return mail.enqueue(ctx) }, 3},
			{"Send", func(ctx context.Context) error { return send(ctx) }, 3},
			{"Enqueue with Once", func(ctx context.Context) error { return mail.enqueue(ctx, once(ctx)) }, 1},
			{"Send with Once", func(ctx context.Context) error { return send(ctx, once(ctx)) }, 1},
			{"EnqueueTo", func(ctx context.Context) error { return errorOf(fleet.EnqueueTo(ctx, mail.Method, "hello")) }, 1},
			{"SendTo", func(ctx context.Context) error { return fleet.SendTo(ctx, mail.Method, "mail/1", "hello") }, 1},
		} {
			for _, kind := range kinds {
				outcome := inTurn(harness.ErrOutage, harness.ErrOutage)
				attempt.Store(new(func(ctx context.Context) error { return errors.Join(c.do(ctx), outcome()) }))
				f.Send(kind, kind+" "+c.name, fleet.Start, nil)
				f.Advance(5 * time.Second)
				mail.want(t, c.want, kind+", "+c.name)
			}
		}
	})
}

// The job keeps its position itself, so the equal sends of its retry are for other rows.
func TestRetryThatResumesLosesNoSend(t *testing.T) {
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := newPostman(f)
		var row atomic.Int64
		outcome := inTurn(nil, nil, nil, nil, harness.ErrOutage)
		harness.PlainJob(f.Fleet, "meter", func(ctx context.Context, _ none) error {
			for ; row.Load() < 10; row.Add(1) {
				if err := outcome(); err != nil {
					return err
				}
				if err := mail.enqueue(ctx); err != nil {
					return err
				}
			}
			return nil
		})
		f.Send("meter", "1", fleet.Start, nil)
		f.Advance(5 * time.Second)
		mail.want(t, 10, "ten rows")
	})
}

// Release 0.13 stored what a failed attempt had sent: as a checkpoint, and in the start of a job that ended as failed.
func TestStoredSendLogsAreIgnoredAndRemoved(t *testing.T) {
	const log = `{"revision":1,"snoozes":1,"sent":{"0f/1":"mail/1"}}`
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, mail, st := t.Context(), newPostman(f), f.Store()
		outcome := inTurn(fleet.Permanent(harness.ErrOutage))
		harness.PlainJob(f.Fleet, "job", func(ctx context.Context, _ none) error {
			return errors.Join(fleet.Progress(ctx, "page", 1), mail.enqueue(ctx), outcome())
		}, fleet.WithoutParking())
		start, err := store.NewEvent(fleet.Start, nil)
		must(t, errors.Join(err, start.Meta.Set("quorate_sends", json.RawMessage(log))))
		must(t, errorOf(st.Send(ctx, store.Send{DefinitionID: "job", ExecutionID: "1", Event: start, At: time.Now().Add(time.Minute)}).Await(ctx)))
		waiting, err := st.Inbox(ctx, store.InboxQuery{}).Await(ctx)
		must(t, err)
		must(t, errorOf(hidden.Of(st).SaveCheckpoint(ctx, waiting[0], store.Checkpoint{Name: "fleet:sends", Revision: 1, Value: log})))

		f.Advance(2 * time.Minute)
		if x := f.Execution("1"); x.Status != store.StatusFailed || strings.Contains(x.History.Raw(), "quorate_sends") {
			t.Errorf("the job is %s, with the history %s", x.Status, x.History.Raw())
		}
		must(t, errorOf(f.RetryJobs(ctx, fleet.JobQuery{ID: "1"})))
		f.Advance(time.Minute)
		mail.want(t, 2, "two attempts")
		if n := harness.Count(t, f.Fleet, "quorate_checkpoints"); n != 0 {
			t.Errorf("%d checkpoints are left", n)
		}
	})
}

func TestErasureFindsWhatATenantsWorkHasEnqueued(t *testing.T) {
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := newPostman(f)
		enqueueLater := func(ctx context.Context) error {
			later := fleet.At(time.Now().Add(time.Minute))
			_, err := fleet.EnqueueTo(ctx, mail.Method, "hello", later)
			return errors.Join(err, mail.enqueue(ctx, later), mail.enqueue(ctx, later, fleet.Once(fleet.Current(ctx).Key)))
		}
		kinds := defineEachKind(f, enqueueLater)
		job := fleet.NewMethod[none, none](f.Fleet, "job", fleet.Start)
		flow.Define(f.Fleet, "parent", func(r *flow.Run, _ none) (none, error) { return flow.Spawn(r, "child", job, none{}).Await() })
		for _, kind := range append(kinds, "parent") {
			f.Send(kind, "acme/"+kind, fleet.Start, nil)
		}
		_, err := job.Enqueue(t.Context(), none{}, fleet.Under("acme/")).Await(t.Context())
		must(t, err)
		f.Send("job", "globex/17", fleet.Start, nil)
		f.Advance(time.Second)
		_, err = f.ErasePrefix(t.Context(), "acme/")
		must(t, err)
		f.Advance(2 * time.Minute)
		mail.want(t, 3, "only globex is left")
	})
}

// Those name work that others may ask for too, so a prefix that nobody gave with Under must not change their meaning.
func TestInheritedPrefixKeepsSubjectsAndKeys(t *testing.T) {
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := newPostman(f)
		inner := harness.PlainJob(f.Fleet, "inner", func(ctx context.Context, _ none) error {
			later := fleet.At(time.Now().Add(time.Minute))
			receipt, err := fleet.EnqueueTo(ctx, mail.Method, "hello", later, fleet.For("ann"))
			if want := mail.IDFor("", "ann"); receipt.ID != want {
				t.Errorf("the id is %q, want %q", receipt.ID, want)
			}
			return errors.Join(err, mail.enqueue(ctx, later, fleet.For("ann")), mail.enqueue(ctx, fleet.Once("payment-1")))
		})
		harness.PlainJob(f.Fleet, "outer", func(ctx context.Context, _ none) error {
			_, err := fleet.EnqueueTo(ctx, inner, none{})
			return err
		})
		must(t, mail.enqueue(t.Context(), fleet.Once("payment-1")))
		f.Send("inner", "order/1", fleet.Start, nil)
		f.Send("outer", "invoice/"+strings.Repeat("x", 900)+"/1", fleet.Start, nil)
		f.Advance(2 * time.Minute)
		mail.want(t, 2, "one subject and one key")
	})
}
