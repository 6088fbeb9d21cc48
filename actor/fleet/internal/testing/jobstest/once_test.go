//go:build extra

package jobstest

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

const aDay = 24 * time.Hour

// defineLedger notes the kind of each event that it handles. It fails those of the kind "bad".
func defineLedger(f *fleet.Fleet) *harness.Lines {
	handled := new(harness.Lines)
	d := fleet.Define[struct{}](f, "ledger")
	for _, kind := range []string{"paid", "refunded"} {
		fleet.On(d, kind, func(context.Context, *fleet.Step[struct{}], struct{}) error {
			handled.Add(kind)
			return nil
		})
	}
	fleet.On(d, "bad", func(context.Context, *fleet.Step[struct{}], struct{}) error { return fleet.Permanent(errors.New("no")) })
	return handled
}

func TestAKeyCountsForEachKindOfEvent(t *testing.T) {
	testkit.Slow(t)
	harness.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		handled := defineLedger(f.Fleet)
		byStatements := func(kind string) {
			stmts, err := f.SendStatements(t.Context(), "ledger", "a", kind, nil, fleet.Once("82"))
			must(t, err)
			harness.Surely(t, func() error {
				_, err := f.Store().Sync().Engine().Exec(t.Context(), stmts)
				return err
			})
			f.Wait()
		}
		for _, kind := range []string{"paid", "refunded", "paid", "refunded"} {
			f.Send("ledger", "a", kind, nil, fleet.Once("81"))
			byStatements(kind)
			f.Send("ledger", "a", kind, nil, fleet.Once("82"))
		}
		handled.Want(t, "paid", "paid", "refunded", "refunded")
	})
}

// storeKeyWithoutKind stores the tokens that release 0.12 stores.
func storeKeyWithoutKind(t *testing.T, f *fleettest.Fleet, id, key string) {
	token, other := plan.OnceTokens(time.Now(), plan.KeyOfSend("ledger", id, key))
	harness.ByHand(t, f.Fleet, fmt.Sprintf(`INSERT INTO quorate_sent(token) VALUES('%s'),('%s')`, token, other))
}

func TestAKeyWithoutAKindHoldsForAllUntilItExpires(t *testing.T) {
	testkit.Slow(t)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		handled := defineLedger(f.Fleet)
		storeKeyWithoutKind(t, f, "a", "81")
		for range 3 {
			f.Send("ledger", "a", "refunded", nil, fleet.Once("81"))
			f.Send("ledger", "a", "paid", nil, fleet.Once("81"))
			f.Advance(aDay)
		}
		handled.Want(t)
		f.Advance(2 * aDay)
		f.Send("ledger", "a", "refunded", nil, fleet.Once("81"))
		handled.Want(t, "refunded")
	})
}

// wantEnqueue enqueues with the key "refund", and returns the id.
func wantEnqueue[Out any](t *testing.T, m *fleet.Method[struct{}, Out], isDuplicate bool, opts ...fleet.SendOption) string {
	t.Helper()
	receipt, err := m.Enqueue(t.Context(), struct{}{}, append(opts, fleet.Once("refund"))...).Await(t.Context())
	if must(t, err); receipt.Duplicate != isDuplicate {
		t.Fatalf("at %v the receipt is %+v", time.Now().UTC(), receipt)
	}
	return receipt.ID
}

func TestTheKeyOfAnEnqueueLastsWhileItsWorkIsUnfinished(t *testing.T) {
	testkit.Slow(t)
	const takes = 10 * aDay
	for _, after := range []time.Duration{-7 * aDay, -time.Hour, 23 * time.Hour, 61 * time.Hour} {
		t.Run(fmt.Sprint(after, " after the end"), func(t *testing.T) {
			calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
				job := fleet.Job(f.Fleet, "job", func(context.Context, struct{}) (bool, error) { return true, nil })
				parked := fleet.Job(f.Fleet, "parked", func(context.Context, struct{}) (bool, error) { return true, fleet.Permanent(errors.New("no")) })
				run := flow.Define(f.Fleet, "run", func(r *flow.Run, _ struct{}) (bool, error) { return true, flow.Sleep(r, "approval", takes) })
				ids := [...]string{wantEnqueue(t, job, false, fleet.At(time.Now().Add(takes))), wantEnqueue(t, run, false), wantEnqueue(t, parked, false)}
				for end := time.Now().Add(takes + after); time.Now().Before(end); {
					f.Advance(min(time.Until(end), 20*time.Hour))
				}
				f.Waiting(ids[2]) // The test has seen that it is parked.
				isHeld := after < aDay
				again := [...]string{wantEnqueue(t, job, isHeld), wantEnqueue(t, run, isHeld), wantEnqueue(t, parked, true)}
				if isHeld && again != ids {
					t.Errorf("the receipts name %q, want %q", again, ids)
				}
			})
		})
	}
}

func TestAWorkerRevivesTheKeysOfAllUnfinishedWork(t *testing.T) {
	testkit.Slow(t)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		job := fleet.Job(f.Fleet, "job", func(context.Context, struct{}) (bool, error) { return true, nil })
		run := flow.Define(f.Fleet, "run", func(r *flow.Run, _ struct{}) (bool, error) { return true, flow.Sleep(r, "approval", 30*aDay) })
		enqueueAll := func(isDuplicate bool) {
			var receipts []*actor.Future[fleet.Receipt]
			for i := range cleanup.RenewalPage + 1 {
				key := fleet.Once(fmt.Sprint(i))
				receipts = append(receipts, job.Enqueue(t.Context(), struct{}{}, key, fleet.At(time.Now().Add(30*aDay))), run.Enqueue(t.Context(), struct{}{}, key))
			}
			for _, future := range receipts {
				if receipt, err := future.Await(t.Context()); err != nil || receipt.Duplicate != isDuplicate {
					t.Fatalf("the receipt is %+v, %v", receipt, err)
				}
			}
		}
		enqueueAll(false)
		f.Advance(5 * aDay) // No worker runs meanwhile.
		enqueueAll(true)
	})
}

func TestTheKeyOfASendLastsWhileItsOwnEventWaits(t *testing.T) {
	testkit.Slow(t)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		handled := defineLedger(f.Fleet)
		due := fleet.At(time.Now().Add(10 * aDay))
		for range 2 {
			f.Send("ledger", "a", "paid", nil, fleet.Once("handled"))
			f.Send("ledger", "a", "refunded", nil, fleet.Once("scheduled"), due)
			f.Send("ledger", "a", "bad", nil, fleet.Once("parked"))
			stmts, err := f.SendStatements(t.Context(), "ledger", "a", "refunded", nil, fleet.Once("in a transaction"), due)
			must(t, err)
			_, err = f.Store().Sync().Engine().Exec(t.Context(), stmts)
			must(t, err)
			f.Advance(4 * aDay)
		}
		f.Send("ledger", "a", "paid", nil, fleet.Once("scheduled")) // A renewed key still counts for each kind.
		f.Advance(3 * aDay)
		handled.Want(t, "paid", "paid", "paid", "refunded", "refunded")
		wantParked(t, f, "a bad")

		_, err := f.Erase(t.Context(), "a")
		must(t, err)
		f.Send("ledger", "a", "bad", nil, fleet.Once("parked"))
		wantParked(t, f, "a bad")
	})
}

func TestARunHoldsTheKeysOfItsMessagesAndCalls(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		run := flow.Define(f, "run", func(r *flow.Run, _ struct{}) (sum int, _ error) {
			for {
				cents, err := flow.Receive(r, payment, 30*aDay)
				if err != nil || cents == 0 {
					return sum, err
				}
				sum += cents
			}
		})
		// work lets a worker run for a moment, and then stops it for some time.
		work := func(pause time.Duration) {
			stop := harness.Run(t, f)
			time.Sleep(5 * time.Second)
			stop()
			time.Sleep(pause)
		}
		pay := func(cents int) {
			_, err := flow.Send(t.Context(), run, "r", payment, cents, fleet.Once(fmt.Sprint(cents))).Await(t.Context())
			must(t, err)
		}
		impatient, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if _, err := run.Call(impatient, "r", struct{}{}, fleet.Once("start")).Await(t.Context()); !errors.Is(err, context.DeadlineExceeded) {
			t.Fatal(err)
		}
		pay(500)
		work(4 * aDay)
		work(0)
		pay(500)
		pay(0)
		work(20 * time.Hour)
		harness.WantReply(t, run.Call(t.Context(), "r", struct{}{}, fleet.Once("start")), 500)
	})
}
