package actor

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
)

func TestVersionsOnEachEngine(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){
		"after an update":      (*recordsCase).anUpdateGivesItsVersion,
		"in a shared commit":   (*recordsCase).onlyTheLastVersionOfACommitMatches,
		"delete in order":      (*recordsCase).deleteFollowsEarlierWrites,
		"delete of a new life": (*recordsCase).deleteSparesTheNextRecordOfAnID,
	})
}

// saveIfMatch is the manual's If-Match.
func (c *recordsCase) saveIfMatch(name string, version int64) *CommitFuture {
	record := c.load(name)
	record.Version = version
	return c.invoices.Save(c.Context(), record)
}

// addInTransaction adds 1 twice, and sets result to the record that it leaves.
func (c *recordsCase) addInTransaction(id string, result *Record[invoice]) *DoneFuture {
	return c.s.Transact(c.Context(), func(tx *Tx) (err error) {
		in := c.invoices.In(tx)
		if err := errors.Join(in.Upsert(id, add(1)), in.Upsert(id, add(1))); err != nil {
			return err
		}
		*result, err = in.Load(id)
		return err
	}, id)
}

func (c *recordsCase) anUpdateGivesItsVersion() {
	ctx, id := c.Context(), c.id("a")
	wantCurrent := func(name string, got Record[invoice]) {
		c.Helper()
		want := c.load(name)
		if got.ID != want.ID || got.Version != want.Version || got.Value.Number != want.Value.Number || !got.ExpiresAt.Equal(want.ExpiresAt) {
			c.Errorf("got %+v, want %+v", got, want)
		}
		await(c, c.invoices.Save(ctx, got))
		wantErr(c, c.saveIfMatch(name, got.Version), store.ErrConflict)
	}
	if got := await(c, c.invoices.UpsertRecord(ctx, id, skip)); got.ID != id || got.Version != 0 {
		c.Errorf("a skipped creation gave %+v", got)
	}
	wantErr(c, c.invoices.UpdateRecord(ctx, id, add(1)), store.ErrNotFound)
	wantErr(c, c.invoices.UpsertRecord(ctx, id, nil), store.ErrInvalid)
	wantCurrent("a", await(c, c.invoices.UpsertRecord(ctx, id, add(1))))
	wantCurrent("a", await(c, c.invoices.UpdateRecord(ctx, id, add(1))))
	wantCurrent("a", await(c, c.invoices.UpdateRecord(ctx, id, skip)))
	wantCurrent("a", await(c, c.invoices.UpdateRecord(ctx, id, setNumber("skipped", 2))))
	wantCurrent("a", await(c, c.invoices.UpdateRecord(ctx, id, func(_ *invoice, commit *store.Commit) error {
		commit.Execution.ExpiresAt = time.Now().Add(time.Hour).Truncate(time.Second)
		return nil
	})))
	for _, name := range []string{"a", "new"} {
		var got Record[invoice]
		await(c, c.addInTransaction(c.id(name), &got))
		wantCurrent(name, got)
	}
}

func (c *recordsCase) onlyTheLastVersionOfACommitMatches() {
	ctx, id := c.Context(), c.id("a")
	var ofTransaction Record[invoice]
	release := c.holdReads()
	created, skipped := c.invoices.UpsertRecord(ctx, id, add(1)), c.invoices.UpdateRecord(ctx, id, skip)
	transaction := c.addInTransaction(id, &ofTransaction)
	last := c.invoices.UpdateRecord(ctx, id, add(1))
	release()
	await(c, transaction)
	for _, earlier := range []Record[invoice]{await(c, created), await(c, skipped), ofTransaction} {
		wantErr(c, c.saveIfMatch("a", earlier.Version), store.ErrConflict)
		wantErr(c, c.invoices.Save(ctx, earlier), store.ErrConflict)
		checkErr(c, c.invoices.Delete(ctx, earlier), store.ErrConflict)
	}
	c.wantStored("a", `{"Number":4}`)
	if err := c.invoices.Delete(ctx, await(c, last)); err != nil {
		c.Error(err)
	}
}

func (c *recordsCase) deleteFollowsEarlierWrites() {
	ctx := c.Context()
	for _, name := range ids("a", 10) {
		record := c.create(name, invoice{})
		update := c.invoices.Update(ctx, record.ID, add(1))
		checkErr(c, c.invoices.Delete(ctx, record), store.ErrConflict)
		await(c, update)

		record = c.load(name)
		save := c.invoices.Save(ctx, record)
		checkErr(c, c.invoices.Delete(ctx, record), store.ErrConflict)
		await(c, save)
	}
}

// An untyped creation starts at version 1, so only the token tells two records of an id apart.
func (c *recordsCase) deleteSparesTheNextRecordOfAnID() {
	c.createRaw(c.definition, "a", `{"Number":1}`)
	first := c.load("a")
	await(c, c.invoices.Remove(c.Context(), first.ID))
	c.createRaw(c.definition, "a", `{"Number":2}`)
	checkErr(c, c.invoices.Delete(c.Context(), first), store.ErrConflict)
	c.wantStored("a", `{"Number":2}`)
}

func TestALoopOfTypedLoadAndDeleteGetsItsTurn(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		rival, busy := storeAt(t, f, 20*time.Millisecond), storeAt(t, f, 10*time.Millisecond)
		defer mustClose(t, rival)
		defer mustClose(t, busy)
		create(t, rival, "a")
		defer startEvery(5*time.Millisecond, func(int) { _, _ = busy.Update(t.Context(), "a", count).Await(t.Context()) })()
		pass(time.Second)
		orders := RecordsOf[invoice](rival, "order")
		wantTurn(t, rival, func(ctx context.Context, _ *Store) error { return orders.Delete(ctx, await(t, orders.Load(ctx, "a"))) })
	})
}
