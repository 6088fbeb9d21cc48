package jobstest

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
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

func TestRetryDoesNotRepeatSends(t *testing.T) {
	down, again := harness.ErrOutage, fleet.Again(time.Second)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := newPostman(f)
		enqueue := func(ctx context.Context) error { return mail.enqueue(ctx) }
		send := func(ctx context.Context) error {
			_, err := mail.Send(ctx, "mail/1", "hello").Await(ctx)
			return err
		}
		twice := func(ctx context.Context) error { return errors.Join(enqueue(ctx), enqueue(ctx), send(ctx), send(ctx)) }
		var attempt atomic.Pointer[func(context.Context) error]
		kinds := defineEachKind(f, func(ctx context.Context) error { return (*attempt.Load())(ctx) })
		for _, c := range []struct {
			name     string
			do       func(context.Context) error
			outcomes []error
			want     int64
		}{
			{"Enqueue", enqueue, []error{down, down, down}, 1},
			{"Send", send, []error{down, down}, 1},
			{"equal calls", twice, []error{down}, 4},
			{"Again", enqueue, []error{again, again}, 3},
			{"failures around Again", enqueue, []error{down, again, down, again, down}, 3},
		} {
			for _, kind := range kinds {
				outcome := inTurn(c.outcomes...)
				attempt.Store(new(func(ctx context.Context) error { return errors.Join(c.do(ctx), outcome()) }))
				f.Send(kind, kind+" "+c.name, fleet.Start, nil)
				f.Advance(5 * time.Second)
				mail.want(t, c.want, kind+", "+c.name)
			}
		}
	})
}

func TestSendsOfOtherWorkAreNoRepeats(t *testing.T) {
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := newPostman(f)
		job := harness.PlainJob(f.Fleet, "job", func(ctx context.Context, _ none) error {
			return errors.Join(mail.enqueue(ctx), fleet.Permanent(harness.ErrOutage))
		})
		fleet.OnJobFailure(job, func(ctx context.Context, _ none, _ fleet.Failure) error { return mail.enqueue(ctx) })
		for range 2 {
			f.Send("job", "1", fleet.Start, nil)
			f.Advance(time.Second)
		}
		mail.want(t, 4, "two jobs and their failure handlers")
		_, err := f.RetryJobs(t.Context(), fleet.JobQuery{ID: "1"})
		must(t, err)
		f.Advance(time.Second)
		mail.want(t, 0, "after a retry")
	})
}

// A retry skips the work that its checkpoints cover, so its first send is not the first one of the attempt before.
func TestSendsBehindCheckpointsAreNoRepeats(t *testing.T) {
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := newPostman(f)
		outcome := inTurn(nil, nil, harness.ErrOutage)
		harness.PlainJob(f.Fleet, "pages", func(ctx context.Context, _ none) error {
			_, err := fleet.Memo(ctx, "first", func(ctx context.Context, _ string) (none, error) { return none{}, mail.enqueue(ctx) })
			if err != nil {
				return err
			}
			page, _, err := fleet.Recall[int](ctx, "page")
			for ; err == nil && page < 5; page++ {
				if err = errors.Join(mail.enqueue(ctx), outcome()); err == nil {
					err = fleet.Progress(ctx, "page", page+1)
				}
			}
			return err
		})
		f.Send("pages", "1", fleet.Start, nil)
		f.Advance(time.Second)
		mail.want(t, 6, "a Memo and five pages")
	})
}

func TestMiddlewareSendsInEachAttempt(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := newPostman(f)
		report := func(ctx context.Context, next func(context.Context) error) error {
			return errors.Join(mail.enqueue(ctx), next(ctx), mail.enqueue(ctx))
		}
		outcome := inTurn(harness.ErrOutage)
		harness.PlainJob(f.Fleet, "job", func(context.Context, none) error { return outcome() }, fleet.WithMiddleware(report))
		f.Send("job", "1", fleet.Start, nil)
		f.Advance(time.Second)
		mail.want(t, 4, "two attempts")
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
