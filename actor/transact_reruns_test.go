package actor

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func (c *recordsCase) aSkippedChangeHandlesItsEvent() {
	id := c.createNumbers(0, 0)
	pay := func(tx *Tx) error {
		in := c.invoices.In(tx)
		return errors.Join(in.Update(id[0], func(_ *invoice, commit *store.Commit) error {
			commit.ProcessedEvent = "payment"
			return store.ErrSkip
		}), in.Update(id[1], add(1)))
	}
	await(c, c.s.Transact(c.Context(), pay, id...))
	wantErr(c, c.s.Transact(c.Context(), pay, id...), store.ErrGone)
	c.wantNumbers(0, 1)
}

// The last of these transactions asks for more than maxTransactionIDs ids over all its runs.
func (c *recordsCase) idsMayDependOnACounter() {
	testkit.Slow(c)
	if c.s.Sync().Traits().Name != "sqlite" {
		c.Skip("the engine plays no part")
	}
	const invoices = maxTransactionIDs + 10
	ctx, counter := c.Context(), c.createNumbers(0)[0]
	release := c.holdReads()
	var futures []*DoneFuture
	for range invoices {
		futures = append(futures, c.s.Transact(ctx, func(tx *Tx) error {
			in := c.invoices.In(tx)
			return in.Update(counter, func(last *invoice, _ *store.Commit) error {
				last.Number++
				return in.Upsert(c.id(fmt.Sprint("invoice ", last.Number)), add(1))
			})
		}, counter))
	}
	release()
	if _, err := AwaitAll(ctx, futures...); err != nil {
		c.Error(err)
	}
	c.wantNumbers(invoices)
	wantErr(c, c.s.Transact(ctx, func(tx *Tx) error {
		return errors.Join(c.invoices.In(tx).Update(counter, add(1)), c.invoices.In(tx).Upsert(store.NewID(), add(1)))
	}), store.ErrTooLarge)
}

// A record that the transaction has found absent exists only during its commit, so the loss looks as if its input were gone.
func (c *recordsCase) aBrieflyPresentRecordIsAConflict() {
	ctx, id, lock := c.Context(), c.createNumbers(0)[0], c.id("lock")
	rivals := RecordsOf[invoice](c.rival, c.definition)
	timer := store.Timer{ExecutionID: id, Path: "due", FireAt: time.Unix(1, 0)}
	await(c, c.invoices.Update(ctx, id, func(_ *invoice, commit *store.Commit) error {
		commit.Timers = []store.TimerOp{store.Schedule(timer.Path, timer.FireAt)}
		return nil
	}))
	handle := func(input store.Commit) *DoneFuture {
		c.wire.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			c.wire.OnWrite(nil)
			await(c, rivals.Upsert(ctx, lock, add(1)))
			defer func() { await(c, rivals.Remove(ctx, lock)) }()
			return send()
		})
		return c.s.Transact(ctx, func(tx *Tx) error {
			_, _ = c.invoices.In(tx).Load(lock)
			return c.invoices.In(tx).Update(id, func(v *invoice, commit *store.Commit) error {
				v.Number++
				commit.Fires, commit.ProcessedEvent = input.Fires, input.ProcessedEvent
				return nil
			})
		}, id, lock)
	}
	for _, input := range []store.Commit{{Fires: []store.Timer{timer}}, {ProcessedEvent: "payment"}} {
		await(c, handle(input))
		wantErr(c, handle(input), store.ErrGone)
	}
	c.wantNumbers(2)
}

func TestBlockedSQLHoldsUpNoEarlierTransaction(t *testing.T) {
	testkit.Slow(t)
	eng, err := chainEngines["postgres"](t)(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer eng.Close()
	w := &wire.Wire{Engine: eng}
	s := newStore(t, w)
	defer mustClose(t, s)
	c := &recordsCase{t, s, s, w, "account", RecordsOf[invoice](s, "account")}
	ctx, id := t.Context(), c.createNumbers(10, 0)
	unlocked := make(chan struct{})
	unlock := sync.OnceFunc(func() { close(unlocked) })
	defer unlock()
	w.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		if stmts[len(stmts)-1].SQL == "SELECT 1" {
			<-unlocked
		}
		return send()
	})
	release := c.holdReads()
	earlier := s.Transact(ctx, move(c.invoices, id[0], id[1], 1), id...)
	blocked := s.Transact(ctx, func(tx *Tx) error {
		return c.invoices.In(tx).Update(id[1], func(_ *invoice, commit *store.Commit) error {
			commit.Exec("SELECT 1")
			return nil
		})
	}, id...)
	release()
	await(t, earlier)
	unlock()
	await(t, blocked)
}
