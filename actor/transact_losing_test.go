package actor

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/rivals"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// branch is one of several processes that share 100 accounts.
type branch struct {
	*testing.T
	s        *Store
	accounts *Records[invoice]
	ids      []string
}

func withBranches(t *testing.T, test func(t *testing.T, f *fakeEngine, open func(rtt time.Duration) branch)) {
	testkit.SlowConcurrent(t)
	faketime.Test(t, func(t *testing.T) {
		f, all := newFake(t), ids("account", maxTransactionIDs)
		open := func(rtt time.Duration) branch {
			s := storeAt(t, f, rtt)
			t.Cleanup(func() { mustClose(t, s) })
			return branch{t, s, RecordsOf[invoice](s, "account"), all}
		}
		createAll(t, open(0).accounts, all)
		test(t, f, open)
	})
}

// changeAll starts a transaction that changes all accounts.
func (b branch) changeAll(fn func(*invoice, *store.Commit) error) *DoneFuture {
	return b.s.Transact(b.Context(), func(tx *Tx) error {
		for _, id := range b.ids {
			if err := b.accounts.In(tx).Update(id, fn); err != nil {
				return err
			}
		}
		return nil
	}, b.ids...)
}

// keepUpdating updates one account after another. stop returns the longest latency.
func (b branch) keepUpdating(gap time.Duration) (stop func() time.Duration) {
	var mu sync.Mutex
	var longest time.Duration
	stopUpdates := startEvery(gap, func(i int) {
		start := time.Now()
		await(b, b.accounts.Update(b.Context(), b.ids[i*37%len(b.ids)], add(0)))
		mu.Lock()
		defer mu.Unlock()
		longest = max(longest, time.Since(start))
	})
	return func() time.Duration {
		stopUpdates()
		return longest
	}
}

// keepSaving changes one account after another with the synchronous store, which never pauses for a rival.
func (b branch) keepSaving() (stop func()) {
	return startEvery(15*time.Millisecond, func(i int) {
		if _, err := b.s.Sync().Update(b.Context(), b.ids[50+i%50], func(*store.Commit) error { return nil }); err != nil {
			b.Error(err)
		}
	})
}

func TestALargeTransactionGetsItsTurn(t *testing.T) {
	withBranches(t, func(t *testing.T, f *fakeEngine, open func(time.Duration) branch) {
		near, far := open(4*time.Millisecond), open(40*time.Millisecond)
		stopNear, stopFar := near.keepUpdating(15*time.Millisecond), far.keepUpdating(50*time.Millisecond)
		pass(time.Second)
		start := time.Now()
		await(t, far.changeAll(add(1)))
		if took := time.Since(start); took > 4*time.Second {
			t.Errorf("the transaction took %v", took)
		}
		if own, rivals := stopFar(), stopNear(); own > time.Second || rivals > time.Second {
			t.Errorf("an update took %v in its own process, and %v in the other", own, rivals)
		}
		pass(time.Second)
		if rivals.NewRequester(f.db).ReadOthers(t.Context()).HasJoint(far.ids) {
			t.Error("the transaction still asks for a turn")
		}
	})
}

func TestLargeTransactionsOfSeveralProcessesGetTheirTurns(t *testing.T) {
	withBranches(t, func(t *testing.T, _ *fakeEngine, open func(time.Duration) branch) {
		branches := []branch{open(40 * time.Millisecond), open(40 * time.Millisecond)}
		for _, b := range append(branches, open(4*time.Millisecond)) {
			defer b.keepUpdating(20 * time.Millisecond)()
		}
		pass(time.Second)
		start := time.Now()
		inParallel(len(branches), func(i int) { await(t, branches[i].changeAll(add(1))) })
		if took := time.Since(start); took > 8*time.Second {
			t.Errorf("the transactions took %v", took)
		}
	})
}

func TestOnlySmallerTransactionsPassOneThatKeepsLosing(t *testing.T) {
	withBranches(t, func(t *testing.T, _ *fakeEngine, open func(time.Duration) branch) {
		near, far := open(4*time.Millisecond), open(40*time.Millisecond)
		stopSaving := near.keepSaving()
		appending := func(i int) func(*invoice, *store.Commit) error {
			return func(v *invoice, _ *store.Commit) error {
				v.Lines = append(v.Lines, invoiceLine{fmt.Sprint(i)})
				return nil
			}
		}
		ctx, first := t.Context(), far.ids[0]
		var large []*DoneFuture
		for i := range 3 {
			start := time.Now()
			large = append(large, far.changeAll(appending(10+i)))
			update := far.accounts.Update(ctx, first, appending(i))
			await(t, far.s.Transact(ctx, move(far.accounts, first, far.ids[1], 0), first, far.ids[1]))
			await(t, update)
			if took := time.Since(start); took > time.Second {
				t.Errorf("the smaller transactions waited for %v", took)
			}
		}
		stopSaving()
		if _, err := AwaitAll(ctx, large...); err != nil {
			t.Error(err)
		}
		got := await(t, far.accounts.Load(ctx, first)).Value.Lines
		if want := []invoiceLine{{"0"}, {"1"}, {"2"}, {"10"}, {"11"}, {"12"}}; !slices.Equal(got, want) {
			t.Errorf("the changes were made in the order %v", got)
		}
	})
}
