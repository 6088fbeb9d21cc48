package actor

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// distantBank is a store with accounts on a simulated cluster that is 20 ms away.
type distantBank struct {
	*testing.T
	cluster  *rqlitetest.Cluster
	s        *Store
	accounts *Records[invoice]
	ids      []string
}

func withDistantBank(t *testing.T, accounts int, test func(b distantBank)) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		c, open := newCluster(t, rqlitetest.Latency(20*time.Millisecond, 20*time.Millisecond))
		b := distantBank{T: t, cluster: c, s: open(), ids: ids("account", accounts)}
		defer mustClose(t, b.s)
		b.accounts = RecordsOf[invoice](b.s, "account")
		inParallel(accounts, func(i int) { await(t, b.accounts.Upsert(t.Context(), b.ids[i], add(1000))) })
		test(b)
	})
}

func inParallel(n int, call func(i int)) {
	var callers sync.WaitGroup
	for i := range n {
		callers.Go(func() { call(i) })
	}
	callers.Wait()
}

// wantCheap makes n calls at once, and checks the requests and the time that they take.
func (b distantBank) wantCheap(what string, n, maxRequests int, maxTime time.Duration, call func(i int)) {
	b.Helper()
	requests := b.cluster.Inject(rqlitetest.Match{}, rqlitetest.Slow(time.Microsecond, 0))
	defer b.cluster.ClearFaults()
	start := time.Now()
	inParallel(n, call)
	took := time.Since(start)
	b.Logf("%s: %d requests, %v", what, requests.Hits(), took)
	if requests.Hits() == 0 || requests.Hits() > maxRequests || took > maxTime {
		b.Errorf("%s took %d requests and %v, want at most %d and %v", what, requests.Hits(), took, maxRequests, maxTime)
	}
}

func (b distantBank) wantBalance(id string, want int) {
	b.Helper()
	if got := await(b, b.accounts.Load(b.Context(), id)).Value.Number; got != want {
		b.Errorf("%s has %d, want %d", id, got, want)
	}
}

func TestTransfersShareCommits(t *testing.T) {
	withDistantBank(t, 513, func(b distantBank) {
		ctx, payee := b.Context(), b.ids[512]
		b.wantCheap("512 transfers to one account", 512, 100, time.Second, func(i int) {
			await(b, b.s.Transact(ctx, move(b.accounts, b.ids[i], payee, 1), b.ids[i], payee))
		})
		b.wantCheap("the same without their ids", 512, 100, time.Second, func(i int) {
			await(b, b.s.Transact(ctx, move(b.accounts, b.ids[i], payee, 1)))
		})
		b.wantBalance(payee, 2024)
		b.wantCheap("2,048 transfers among 100 accounts", 512, 150, 2*time.Second, func(i int) {
			random := rand.New(rand.NewPCG(1, uint64(i)))
			for range 4 {
				from, to := b.ids[random.IntN(100)], b.ids[random.IntN(100)]
				await(b, b.s.Transact(ctx, move(b.accounts, from, to, 1), from, to))
			}
		})
	})
}

func TestRemovalsShareRequests(t *testing.T) {
	withDistantBank(t, 1000, func(b distantBank) {
		b.wantCheap("1,000 removals", 1000, 100, time.Second, func(i int) { await(b, b.accounts.Remove(b.Context(), b.ids[i])) })
		if page := await(b, b.accounts.List(b.Context(), store.ListQuery{})); len(page.Items) > 0 {
			b.Errorf("%d records are left", len(page.Items))
		}
	})
}

func TestDeletesShareRequests(t *testing.T) {
	withDistantBank(t, 1000, func(b distantBank) {
		records := await(b, b.accounts.List(b.Context(), store.ListQuery{Limit: 1000})).Items
		b.wantCheap("1,000 deletes", 1000, 100, time.Second, func(i int) {
			if err := b.accounts.Delete(b.Context(), records[i]); err != nil {
				b.Error(err)
			}
		})
	})
}

func TestEventsOfOneRecordShareRequests(t *testing.T) {
	withDistantBank(t, 1, func(b distantBank) {
		pay := func(event, amount int) error {
			_, err := b.accounts.Upsert(b.Context(), b.ids[0], func(v *invoice, c *store.Commit) error {
				c.ProcessedEvent = fmt.Sprint("payment ", event)
				return add(amount)(v, c)
			}).Await(b.Context())
			return err
		}
		want := func(err, want error) {
			if !errors.Is(err, want) {
				b.Errorf("got %v, want %v", err, want)
			}
		}
		b.wantCheap("500 payments", 500, 40, time.Second, func(i int) { want(pay(i, 1), nil) })
		b.wantCheap("1,000 payments, half of them repeats", 1000, 40, time.Second, func(i int) {
			if i < 500 {
				want(pay(i, 1), store.ErrGone)
			} else {
				want(pay(i, 1), nil)
			}
		})
		b.wantCheap("1,000 repeats", 1000, 40, time.Second, func(i int) { want(pay(i, 1), store.ErrGone) })
		b.wantCheap("1,000 refused repeats", 1000, 40, time.Second, func(i int) { want(pay(i, -9999), store.ErrGone) })
		b.wantCheap("1,000 refusals", 1000, 40, time.Second, func(i int) { want(pay(1000+i, -9999), errFunds) })
		b.wantCheap("a steady load with repeats", 100, 100, 3*time.Second, func(i int) {
			for k := range 10 {
				if (i+k)%10 == 0 {
					want(pay(i, 1), store.ErrGone)
				} else {
					want(pay(2000+10*i+k, 1), nil)
				}
			}
		})
		b.wantBalance(b.ids[0], 2900)
	})
}

// startEvery calls start at each gap, each time on a new goroutine, until the returned function is called.
func startEvery(gap time.Duration, start func(i int)) (stop func()) {
	var isDone atomic.Bool
	var callers sync.WaitGroup
	callers.Go(func() {
		for i := 0; !isDone.Load(); i++ {
			callers.Go(func() { start(i) })
			pass(gap)
		}
	})
	return func() {
		isDone.Store(true)
		callers.Wait()
	}
}

func TestTransactionsGetTheirTurn(t *testing.T) {
	type bank struct {
		s        *Store
		accounts *Records[invoice]
	}
	all := ids("account", 101)
	payee := all[100]
	pay := func(t *testing.T, b bank, from string) {
		await(t, b.s.Transact(t.Context(), move(b.accounts, from, payee, 0), from, payee))
	}
	for _, tc := range []struct {
		name       string
		isOwnStore bool
		busy       func(t *testing.T, b bank, i int)
		waiting    int
		within     time.Duration
	}{
		{"beside its own store's updates", true, func(t *testing.T, b bank, _ int) { await(t, b.accounts.Update(t.Context(), payee, add(1))) }, 1, 100 * time.Millisecond},
		{"beside another store's transfers", false, func(t *testing.T, b bank, i int) { pay(t, b, all[i%100]) }, 1, 5 * time.Second},
		// No payer is busy enough for a pause, but one of many always changes.
		{"in a group whose records another store changes", false, func(t *testing.T, b bank, i int) { await(t, b.accounts.Update(t.Context(), all[i%100], add(1))) }, 100, 25 * time.Second},
	} {
		t.Run(tc.name, func(t *testing.T) {
			testkit.Slow(t)
			faketime.Test(t, func(t *testing.T) {
				f := newFake(t)
				open := func(rtt time.Duration) bank {
					s := storeAt(t, f, rtt)
					return bank{s, RecordsOf[invoice](s, "account")}
				}
				near, far := open(4*time.Millisecond), open(40*time.Millisecond)
				defer mustClose(t, near.s)
				defer mustClose(t, far.s)
				if tc.isOwnStore {
					far = near
				}
				createAll(t, near.accounts, all)
				defer startEvery(7*time.Millisecond, func(i int) { tc.busy(t, near, i) })()
				pass(time.Second)
				start := time.Now()
				inParallel(tc.waiting, func(i int) { pay(t, far, all[(i*37)%100]) })
				if took := time.Since(start); took > tc.within {
					t.Errorf("it took %v", took)
				}
			})
		})
	}
}

func TestWaitingTransactionsCanBeCancelledAndExpire(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f, outage := newFake(t), newGate()
		s := newStore(t, f, WithMaxPending(3, 0))
		accounts, ctx := RecordsOf[invoice](s, "account"), t.Context()
		createAll(t, accounts, []string{"a", "b", "c"})
		f.setScript(outage.hold)
		transfer := func(s *Store, from, to string) *DoneFuture {
			return s.Transact(ctx, move(accounts, from, to, 0), from, to)
		}
		loading, cancelled, waiting := transfer(s, "a", "b"), transfer(s, "b", "c"), transfer(s, "c", "a")
		wantErr(t, transfer(s.Try(), "a", "b"), store.ErrOverloaded, engine.ErrNotApplied)
		if !cancelled.Cancel() {
			t.Error("a waiting transaction cannot be cancelled")
		}
		wantErr(t, cancelled, ErrCancelled)
		start := time.Now()
		wantErr(t, loading, store.ErrUnavailable, engine.ErrNotApplied)
		wantErr(t, waiting, store.ErrUnavailable, engine.ErrNotApplied)
		if took := time.Since(start); took > s.Sync().TimeLimit()+time.Second {
			t.Errorf("they failed after %v", took)
		}

		outage.open()
		f.setScript(func(context.Context, *request) error { pass(time.Second); return nil })
		accepted := []*DoneFuture{s.Transact(ctx, move(accounts, "a", "b", 0)), transfer(s, "b", "c"), accounts.Remove(ctx, "d")}
		mustClose(t, s)
		await(t, accepted[0])
		await(t, accepted[1])
		wantErr(t, accepted[2], store.ErrNotFound)
		wantErr(t, transfer(s, "a", "b"), store.ErrClosed)
	})
}

func TestCloseGivesUpOnWaitingTransactions(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f, _ := held(t)
		s := newStore(t, f)
		accounts := RecordsOf[invoice](s, "account")
		var futures []*DoneFuture
		for _, pair := range [][]string{{"a", "b"}, {"a", "b", "c"}, {"c", "d"}} {
			futures = append(futures, s.Transact(t.Context(), move(accounts, pair[0], pair[1], 0), pair...))
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if left, ok := errors.AsType[*CloseError](s.Close(ctx)); !ok || left.Unsent != 3 {
			t.Errorf("Close: %v", left)
		}
		for _, f := range futures {
			wantErr(t, f, store.ErrClosed, engine.ErrNotApplied)
		}
	})
}

// Each update of a commit settles it by itself. One must not take another's success for a conflict.
func TestSettlingATransactionTwiceAppliesItOnce(t *testing.T) {
	for _, wait := range []time.Duration{0, 2 * plan.ResendLife} {
		faketime.Test(t, func(t *testing.T) {
			f := newFake(t)
			s := newStore(t, f)
			defer mustClose(t, s)
			accounts, ctx := RecordsOf[invoice](s, "account"), t.Context()
			createAll(t, accounts, []string{"a", "b"})
			await(t, accounts.Update(ctx, "a", add(10)))
			queued := make(chan struct{})
			f.setScript(func(_ context.Context, r *request) error {
				<-queued
				if r.exec {
					return &engine.Error{Op: "exec", Outcome: engine.Unknown}
				}
				return nil
			})
			futures := []*DoneFuture{s.Transact(ctx, move(accounts, "a", "b", 1), "a", "b"), s.Transact(ctx, move(accounts, "a", "b", 2), "a", "b")}
			synctest.Wait()
			close(queued)
			var unknown []*store.UnknownError
			for _, future := range futures {
				err, _ := errors.AsType[*store.UnknownError](wantErr(t, future, store.ErrOutcomeUnknown))
				unknown = append(unknown, err)
			}
			f.setScript(nil)
			pass(wait)
			for _, err := range unknown {
				await(t, s.Settle(ctx, err))
				for range 3 {
					await(t, accounts.Update(ctx, "b", add(0)))
				}
			}
			if got := await(t, accounts.Load(ctx, "b")).Value.Number; got != 3 {
				t.Errorf("b has %d", got)
			}
		})
	}
}

func TestReceiptsOfUpdatesAreDeleted(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		tokens := func(s *Store) int64 {
			rows, err := query.Rows(t.Context(), s.Sync(), "", "SELECT count(*) AS n FROM quorate_sent")
			if err != nil {
				t.Fatal(err)
			}
			return rows[0].Int(0)
		}
		s := newStore(t, f)
		create(t, s, "a")
		for range 1000 {
			await(t, s.Update(t.Context(), "a", count))
			pass(10 * time.Second)
		}
		if n := tokens(s); n == 0 || n > 2*100 {
			t.Errorf("%d tokens are left after 1,000 updates", n)
		}
		mustClose(t, s)

		pass(3 * 24 * time.Hour)
		next := newStore(t, f)
		defer mustClose(t, next)
		await(t, next.Update(t.Context(), "a", count))
		if n := tokens(next); n != 2 {
			t.Errorf("%d tokens are left after another process's update", n)
		}
	})
}
