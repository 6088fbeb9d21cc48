//go:build extra

package jobstest

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

type mailer = *fleet.Method[string, string]

func echoJob(f *fleet.Fleet, name string, opts ...fleet.Option) mailer {
	return fleet.Job(f, name, func(_ context.Context, in string) (string, error) { return in, nil }, opts...)
}

func enqueued(t *testing.T, m mailer, in string, opts ...fleet.SendOption) fleet.Receipt {
	t.Helper()
	receipt, err := m.Enqueue(t.Context(), in, opts...).Await(t.Context())
	must(t, err)
	return receipt
}

func awaitResult(t *testing.T, m mailer, id, want string) {
	t.Helper()
	harness.Until(t, "the result "+want, func() bool {
		got, _, err := m.Load(t.Context(), id)
		return err == nil && got == want
	})
}

func wantDuplicate(t *testing.T, what string, got, first fleet.Receipt) {
	t.Helper()
	if got != (fleet.Receipt{ID: first.ID, Duplicate: true}) {
		t.Errorf("%s: %+v, want a duplicate of %s", what, got, first.ID)
	}
}

func wantAnother(t *testing.T, what string, got, first fleet.Receipt) {
	t.Helper()
	if got.Duplicate || got.ID == first.ID || got.ID == "" {
		t.Errorf("%s: %+v, want another job than %s", what, got, first.ID)
	}
}

func TestEnqueueStartsJobsAndRuns(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		mail := echoJob(f, "mail")
		trip := flow.Define(f, "trip", func(r *flow.Run, in string) (string, error) {
			return flow.Do(r, "mail", func(ctx context.Context, _ string) (string, error) {
				receipt, err := fleet.EnqueueTo(ctx, mail, in)
				if err == nil && fleet.Current(ctx).Attempt == 1 {
					err = errors.New("not yet")
				}
				return receipt.ID, err
			})
		})
		harness.Run(t, f)

		first, second := enqueued(t, mail, "a"), enqueued(t, mail, "b")
		wantAnother(t, "without a key", second, first)
		awaitResult(t, mail, first.ID, "a")
		awaitResult(t, mail, second.ID, "b")

		keyed, run := enqueued(t, mail, "c", fleet.Once("k")), enqueued(t, trip, "d", fleet.Once("k"))
		wantAnother(t, "the key in another definition", run, keyed)
		var sent string
		harness.Until(t, "the run's end", func() bool {
			sent, _, _ = trip.Load(t.Context(), run.ID)
			return sent != ""
		})
		awaitResult(t, mail, sent, "d")
		wantDuplicate(t, "a job", enqueued(t, mail, "other", fleet.Once("k")), keyed)
		wantDuplicate(t, "a run", enqueued(t, trip, "other", fleet.Once("k")), run)
		time.Sleep(time.Second)
		if n := count(t, f, "quorate_jobs WHERE definition='mail'"); n != 4 {
			t.Errorf("%d mails, want 4", n)
		}
	})
}

func TestEnqueueRefuses(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		mail := echoJob(f, "mail")
		_, unique := mail.Enqueue(ctx, "", fleet.Unique()).Await(ctx)
		_, noStart := fleet.NewMethod[string, string](f, "order", "pay").Enqueue(ctx, "").Await(ctx)
		_, payload := fleet.NewMethod[func(), string](f, "mail", fleet.Start).Enqueue(ctx, func() {}).Await(ctx)
		_, outside := fleet.EnqueueTo(ctx, mail, "")
		_, noTx := mail.EnqueueTx(ctx, nil, "", fleet.Once("k"))
		_, blind := mail.EnqueueTx(ctx, struct{ engine.Execer }{new(sql.Tx)}, "", fleet.Once("k"))
		_, receipt, err := mail.EnqueueStatements(ctx, "")
		must(t, err)
		_, noResults := receipt(nil)
		for i, err := range []error{unique, noStart, payload, outside, noTx, blind, noResults} {
			if !errors.Is(err, store.ErrInvalid) {
				t.Errorf("case %d: %v", i, err)
			}
		}
		if n := count(t, f, "quorate_inbox"); n != 0 {
			t.Errorf("%d events", n)
		}
	})
}

func TestOfCallersWithOneKeyOneIsNoDuplicate(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		const processes, callers, keys = 3, 2, 8
		ctx := t.Context()
		var lost atomic.Int64
		var f *fleet.Fleet
		var methods []mailer
		for range processes {
			w := &wire.Wire{Engine: eng}
			f = open(t, w)
			methods = append(methods, echoJob(f, "mail"))
			var requests atomic.Int64
			w.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
				results, err := send()
				if wire.Has(stmts, "send") && requests.Add(1)%2 == 1 {
					lost.Add(1)
					return nil, wire.ErrLost
				}
				return results, err
			})
		}
		futures := make([][]*actor.Future[fleet.Receipt], keys)
		for key := range keys {
			for i := range processes * callers {
				futures[key] = append(futures[key], methods[i%processes].Enqueue(ctx, "", fleet.Once(fmt.Sprint(key))))
			}
		}
		for key := range keys {
			receipts, err := actor.AwaitAll(ctx, futures[key]...)
			must(t, err)
			wantOneFirst(t, receipts)
			if n := count(t, f, "quorate_inbox WHERE execution_id='"+receipts[0].ID+"'"); n != 1 {
				t.Errorf("key %d has %d events", key, n)
			}
		}
		if n := count(t, f, "quorate_inbox"); n != keys || lost.Load() < processes {
			t.Errorf("%d events after %d lost answers", n, lost.Load())
		}
	})
}

func wantOneFirst(t *testing.T, receipts []fleet.Receipt) {
	t.Helper()
	firsts := slices.DeleteFunc(slices.Clone(receipts), func(r fleet.Receipt) bool { return r.Duplicate })
	if len(firsts) != 1 || slices.ContainsFunc(receipts, func(r fleet.Receipt) bool { return r.ID != receipts[0].ID }) {
		t.Errorf("the receipts of one key: %+v", receipts)
	}
}

func TestAnEnqueuedKeyCountsForADayAfterItsLastUse(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		mail := echoJob(open(t, eng), "mail")
		first := enqueued(t, mail, "", fleet.Once("k"))
		for day := range 11 { // so that it falls into each part of a period
			time.Sleep(24*time.Hour - time.Minute)
			wantDuplicate(t, fmt.Sprint("day ", day), enqueued(t, mail, "", fleet.Once("k")), first)
		}
		time.Sleep(60 * time.Hour)
		second := enqueued(t, mail, "", fleet.Once("k"))
		wantAnother(t, "after 60 hours", second, first)
		wantDuplicate(t, "after that", enqueued(t, mail, "", fleet.Once("k")), second)
	})
}

func TestWhatFreesAnEnqueuedKey(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		mail, brief, unrecorded := echoJob(f, "mail"), echoJob(f, "brief", fleet.WithRetention(time.Second, time.Second)), echoJob(f, "unrecorded", fleet.WithoutRecord())
		stop := harness.Run(t, f)
		const key = "ann@example.com"
		removals := map[string]func(id string) error{
			"deletion": func(id string) error {
				x, err := f.Store().Sync().Load(ctx, id)
				must(t, err)
				return f.Store().Sync().Delete(ctx, x)
			},
			"erasure": func(id string) error { _, err := f.Erase(ctx, id); return err },
		}
		var before fleet.Receipt
		for name, remove := range removals {
			first := enqueued(t, mail, "x", fleet.Once(key))
			wantAnother(t, "before "+name, first, before)
			awaitResult(t, mail, first.ID, "x")
			stop()
			time.Sleep(24 * time.Hour)
			wantDuplicate(t, "before "+name, enqueued(t, mail, "x", fleet.Once(key)), first)
			if n := count(t, f, "quorate_sent WHERE token LIKE '%example%'"); n != 0 {
				t.Errorf("%d rows have the key", n)
			}
			must(t, remove(first.ID))
			// The rows of periods that have ended wait for the sweep.
			if n := count(t, f, "quorate_sent WHERE token>='"+plan.ExpiredKeys(time.Now().Add(plan.OncePeriod)).To+"'"); n != 0 {
				t.Errorf("%s leaves %d rows of the key", name, n)
			}
			before, stop = first, harness.Run(t, f)
		}
		wantAnother(t, "afterwards", enqueued(t, mail, "x", fleet.Once(key)), before)

		for name, m := range map[string]mailer{"retention": brief, "WithoutRecord": unrecorded} {
			first := enqueued(t, m, "x", fleet.Once(key))
			harness.Until(t, "the job is gone", func() bool {
				_, err := m.Info(ctx, first.ID)
				return errors.Is(err, store.ErrNotFound)
			})
			wantDuplicate(t, name, enqueued(t, m, "x", fleet.Once(key)), first)
			_, err := f.Erase(ctx, first.ID)
			must(t, err)
			wantAnother(t, "erased after "+name, enqueued(t, m, "x", fleet.Once(key)), first)
		}
	})
}

func TestARestartKeepsTheKeyOfAnEnqueuedRun(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		trip := flow.Define(f.Fleet, "trip", func(*flow.Run, string) (string, error) { return "", errors.New("no seats") })
		first := enqueued(t, trip, "", fleet.Once("k"))
		f.Wait()
		found, _, err := f.Find(ctx, store.ListQuery{DefinitionID: "trip"}, 1)
		must(t, err)
		must(t, f.Do(ctx, fleet.ActionRestart, found[0]))
		wantDuplicate(t, "after a restart", enqueued(t, trip, "", fleet.Once("k")), first)
	})
}

func TestEnqueueStatements(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		mail := echoJob(f, "mail")
		twice := func(opts ...fleet.SendOption) (got fleet.Receipt) {
			stmts, receipt, err := mail.EnqueueStatements(ctx, "", opts...)
			must(t, err)
			others, _, err := mail.EnqueueStatements(ctx, "")
			must(t, err)
			for i := range 2 {
				results, err := eng.Exec(ctx, slices.Concat(stmts, others))
				must(t, err)
				again, err := receipt(results)
				must(t, err)
				if i > 0 && again != got {
					t.Errorf("first %+v, then %+v", got, again)
				}
				got = again
			}
			return got
		}
		plain, keyed := twice(), twice(fleet.Once("k"))
		wantAnother(t, "without a key", plain, keyed)
		wantAnother(t, "with a key", keyed, plain)
		wantDuplicate(t, "statements", twice(fleet.Once("k")), keyed)
		wantDuplicate(t, "Enqueue", enqueued(t, mail, "", fleet.Once("k")), keyed)
		if n := count(t, f, "quorate_inbox"); n != 2+3 {
			t.Errorf("%d events", n)
		}
	})
}

func TestEnqueueTx(t *testing.T) {
	withEachDriver(t, func(t *testing.T, source engine.Source, begin beginTx) {
		ctx, f := t.Context(), open(t, harness.OpenEngine(t, source))
		mail := echoJob(f, "mail")
		within := func(tx engine.Execer, opts ...fleet.SendOption) fleet.Receipt {
			t.Helper()
			receipt, err := mail.EnqueueTx(ctx, tx, "x", opts...)
			must(t, err)
			return receipt
		}
		outside := enqueued(t, mail, "x", fleet.Once("outside"))

		tx, _, rollback := begin()
		undone := within(tx, fleet.Once("k"))
		must(t, rollback())

		tx, commit, _ := begin()
		plain, first := within(tx), within(tx, fleet.Once("k"))
		wantAnother(t, "after a rollback", first, undone)
		wantDuplicate(t, "in the same transaction", within(tx, fleet.Once("k")), first)
		wantDuplicate(t, "of Enqueue", within(tx, fleet.Once("outside")), outside)
		beside := mail.Enqueue(ctx, "x", fleet.Once("k"))
		must(t, commit())
		got, err := beside.Await(ctx)
		must(t, err)
		wantDuplicate(t, "beside the transaction", got, first)

		if n := count(t, f, "quorate_inbox"); n != 3 {
			t.Errorf("%d events", n)
		}
		harness.Run(t, f)
		awaitResult(t, mail, plain.ID, "x")
		awaitResult(t, mail, first.ID, "x")
	})
}

func TestEnqueueTakesNoMoreRequestsOrStatementsThanSend(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, w := t.Context(), &wire.Wire{Engine: eng}
		mail := echoJob(open(t, w), "mail")
		var mu sync.Mutex
		var requests, statements int
		note := func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			mu.Lock()
			requests, statements = requests+1, statements+len(stmts)
			mu.Unlock()
			return send()
		}
		w.OnRead(note)
		w.OnWrite(note)
		cost := func(do func()) [2]int {
			requests, statements = 0, 0
			do()
			return [2]int{requests, statements}
		}
		for _, key := range []string{"", "new", "new"} {
			send := cost(func() {
				_, err := mail.Send(ctx, "id", "", fleet.Once(key)).Await(ctx)
				must(t, err)
			})
			enqueue := cost(func() { enqueued(t, mail, "", fleet.Once(key)) })
			t.Logf("key %q: requests and statements of Send %v, of Enqueue %v", key, send, enqueue)
			if enqueue[0] != 1 || enqueue[1] > send[1] {
				t.Errorf("key %q: Send takes %v, Enqueue %v", key, send, enqueue)
			}
		}
	})
}

func TestEnqueueAllocatesNoMoreThanSend(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx := t.Context()
		mail := echoJob(open(t, eng), "mail")
		for _, key := range []func() string{func() string { return "" }, fleet.NewID} {
			send := testing.AllocsPerRun(200, func() {
				_, err := mail.Send(ctx, fleet.NewID(), "", fleet.Once(key())).Await(ctx)
				must(t, err)
			})
			enqueue := testing.AllocsPerRun(200, func() { enqueued(t, mail, "", fleet.Once(key())) })
			t.Logf("allocations of Send %v, of Enqueue %v", send, enqueue)
			if enqueue > send {
				t.Errorf("Send allocates %v times, Enqueue %v", send, enqueue)
			}
		}
	})
}
