package actor

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// These cases of TestRecordsOnEachEngine have calls that meet each other.

// countRequests counts the reads and writes of s from now on.
func (c *recordsCase) countRequests() *atomic.Int64 {
	n := new(atomic.Int64)
	hook := func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		n.Add(1)
		return send()
	}
	c.wire.OnRead(hook)
	c.wire.OnWrite(hook)
	return n
}

// createMany stores n records, and returns them as loaded.
func createMany(t *testing.T, invoices *Records[invoice], prefix string, n int) []Record[invoice] {
	var saves []*CommitFuture
	for _, id := range ids(prefix, n) {
		saves = append(saves, invoices.Save(t.Context(), Record[invoice]{ID: id}))
	}
	var loads []*Future[Record[invoice]]
	for _, save := range saves {
		loads = append(loads, invoices.Load(t.Context(), await(t, save).ID))
	}
	records, err := AwaitAll(t.Context(), loads...)
	if err != nil {
		t.Fatal(err)
	}
	return records
}

func (c *recordsCase) untypedUpdatesGetTheirOwnStates() {
	ctx, id := c.Context(), c.id("a")
	c.createRaw(c.definition, "a", `{}`)
	release := c.holdReads()
	var updates []*UpdateFuture
	for range 20 {
		updates = append(updates, c.s.Update(ctx, id, count))
	}
	release()
	last := await(c, updates[19])
	for i, u := range updates {
		done := await(c, u)
		own := done.Execution()
		if own.Context.Raw() != fmt.Sprintf(`{"n":%d}`, i+1) || own.Version != int64(i+2) || done.Version != own.Version {
			c.Errorf("update %d got %s at the versions %d and %d", i+1, own.Context.Raw(), own.Version, done.Version)
		}
		if resolution, err := c.s.Sync().Resolve(ctx, done.Ref()); done.Token != last.Token || resolution != store.ResolutionCommitted {
			c.Errorf("update %d has not shared the commit: %v, %v", i+1, resolution, err)
		}
	}
	for _, u := range updates[:19] {
		early := await(c, u).Execution()
		wantErr(c, c.s.Save(ctx, early), store.ErrConflict)
		checkErr(c, c.s.Sync().Delete(ctx, early), store.ErrConflict)
		record := c.load("a")
		record.Version = early.Version // from If-Match
		wantErr(c, c.invoices.Save(ctx, record), store.ErrConflict)
	}
	await(c, c.s.Save(ctx, last.Execution()))
	c.wantStored("a", `{"n":20}`)
}

func (c *recordsCase) oneUpdatePassesAVersionCheck() {
	ctx, record := c.Context(), c.create("a", invoice{})
	errStale := errors.New("stale")
	release := c.holdReads()
	var updates []*Future[invoice]
	for range 10 {
		updates = append(updates, c.invoices.Update(ctx, record.ID, func(v *invoice, commit *store.Commit) error {
			if commit.Execution.Version != record.Version {
				return errStale
			}
			return nextNumber(v, commit)
		}))
	}
	release()
	await(c, updates[0])
	for _, u := range updates[1:] {
		wantErr(c, u, errStale)
	}
	c.wantStored("a", `{"Number":1}`)
}

func (c *recordsCase) updatesFollowUnawaitedSaves() {
	ctx := c.Context()
	skip := func(*invoice, *store.Commit) error { return store.ErrSkip }
	for i := range 20 {
		fresh := Record[invoice]{ID: c.id(fmt.Sprint(i)), Value: invoice{Number: 1}}
		if i%2 == 0 {
			c.invoices.Save(ctx, fresh)
		} else {
			commit, _ := c.invoices.NewCommit(fresh)
			request, _, _ := c.s.PrepareCommit(ctx, commit)
			c.s.Mailbox() <- request
		}
		if v := await(c, c.invoices.Update(ctx, fresh.ID, nextNumber)); v.Number != 2 {
			c.Errorf("the update after the creation %d gave %+v", i, v)
		}
		record := c.load(fmt.Sprint(i))
		record.Value.Number = 7
		c.invoices.Save(ctx, record)
		if v := await(c, c.invoices.Update(ctx, fresh.ID, skip)); v.Number != 7 {
			c.Errorf("the update after the edit %d saw %+v", i, v)
		}
	}
}

func (c *recordsCase) oldVersionsDoNotMatchANewRecord() {
	ctx, id := c.Context(), c.id("a")
	creations := []func(){
		func() { await(c, c.invoices.Save(ctx, Record[invoice]{ID: id})) },
		func() { await(c, c.invoices.Upsert(ctx, id, nextNumber)) },
	}
	var old []int64
	for _, create := range slices.Repeat(creations, 2) {
		create()
		record := c.load("a")
		for _, ifMatch := range old {
			edited := record
			edited.Version = ifMatch
			wantErr(c, c.invoices.Save(ctx, edited), store.ErrConflict)
			checkErr(c, c.invoices.Delete(ctx, edited), store.ErrConflict)
		}
		old = append(old, record.Version, await(c, c.invoices.Save(ctx, record)).Version)
		if err := c.invoices.Delete(ctx, c.load("a")); err != nil {
			c.Fatal(err)
		}
	}
	if done := await(c, c.s.Save(ctx, execution(id))); done.Version != 1 {
		c.Errorf("an untyped save started at version %d", done.Version)
	}
}

func paying(event string) func(*invoice, *store.Commit) error {
	return func(v *invoice, commit *store.Commit) error {
		commit.ProcessedEvent = event
		return nextNumber(v, commit)
	}
}

func (c *recordsCase) repeatedEventsFailAlone() {
	ctx, id := c.Context(), c.id("a")
	await(c, c.invoices.Upsert(ctx, id, paying("first")))
	release := c.holdReads()
	var plain []*Future[invoice]
	for range 200 {
		plain = append(plain, c.invoices.Update(ctx, id, nextNumber))
	}
	repeat := c.invoices.Upsert(ctx, id, paying("first"))
	requests := c.countRequests()
	release()
	wantErr(c, repeat, store.ErrGone)
	for i, u := range plain {
		if v := await(c, u); v.Number != i+2 {
			c.Errorf("update %d gave %+v", i+1, v)
		}
	}
	if n := requests.Load(); n > 10 {
		c.Errorf("one repeated event among 200 updates took %d requests", n)
	}
	c.wantStored("a", `{"Number":201}`)
}

func TestUpdatesForEventsShareRequests(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		c, open := newCluster(t, rqlitetest.Latency(20*time.Millisecond, 10*time.Millisecond))
		s := open()
		defer mustClose(t, s)
		invoices := RecordsOf[invoice](s, "invoice")
		records := createMany(t, invoices, "a", 1000)
		requests := c.Inject(rqlitetest.Match{}, rqlitetest.Slow(time.Millisecond, 0))
		for _, want := range []error{nil, store.ErrGone} {
			before := requests.Hits()
			var updates []*Future[invoice]
			for _, record := range records {
				updates = append(updates, invoices.Update(t.Context(), record.ID, paying("paid")))
			}
			for _, u := range updates {
				if _, err := u.Await(t.Context()); !errors.Is(err, want) {
					t.Fatalf("got %v, want %v", err, want)
				}
			}
			if n := requests.Hits() - before; n == 0 || n > 50 {
				t.Errorf("1,000 updates that end with %v took %d requests", want, n)
			}
		}
	})
}

// deleteAll deletes each record in a goroutine of its own, alternating between the given views.
func (c *recordsCase) deleteAll(records []Record[invoice], views ...*Records[invoice]) []error {
	errs := make([]error, len(records))
	var callers sync.WaitGroup
	for i, record := range records {
		callers.Go(func() { errs[i] = views[i%len(views)].Delete(c.Context(), record) })
	}
	callers.Wait()
	return errs
}

func (c *recordsCase) oneDeleteSucceeds() {
	token := c.create("token", invoice{})
	errs := c.deleteAll(slices.Repeat([]Record[invoice]{token}, 10), c.invoices, RecordsOf[invoice](c.rival, c.definition))
	losers := slices.DeleteFunc(errs, func(err error) bool { return err == nil })
	if len(losers) != 9 {
		c.Errorf("%d of 10 deletes succeeded", 10-len(losers))
	}
	for _, err := range losers {
		checkErr(c, err, store.ErrNotFound)
	}
}

func (c *recordsCase) eachDeleteHasItsOwnResult() {
	ctx, records := c.Context(), createMany(c.T, c.invoices, c.id("many"), 1000)
	const changed, deleted = 100, 700
	await(c, c.invoices.Update(ctx, records[changed].ID, nextNumber))
	if err := c.invoices.Delete(ctx, records[deleted]); err != nil {
		c.Fatal(err)
	}
	want := map[int]error{changed: store.ErrConflict, deleted: store.ErrNotFound}
	for i, err := range c.deleteAll(records, c.invoices) {
		if !errors.Is(err, want[i]) {
			c.Errorf("delete %d: got %v, want %v", i, err, want[i])
		}
	}
	if page := await(c, c.invoices.List(ctx, store.ListQuery{})); len(page.Items) != 1 || page.Items[0].ID != records[changed].ID {
		c.Errorf("%d records are left", len(page.Items))
	}
}
