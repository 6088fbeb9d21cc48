package actor

import (
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// expiryCase is a test whose stores never sweep by themselves, and whose database's clock may differ from the process's.
type expiryCase struct {
	recordsCase
	ahead time.Duration // the lead of the database's clock
}

// aheadBy returns an engine whose database's clock is ahead of the real one.
func aheadBy(eng engine.Engine, lead time.Duration) *wire.Wire {
	w := &wire.Wire{Engine: eng}
	w.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		results, err := send()
		if err == nil && wire.Has(stmts, "clock") {
			millis, _ := results[0].Values[0].Int()
			results[0].Values = []engine.Value{engine.Int(millis + lead.Milliseconds())}
		}
		return results, err
	})
	return w
}

func newUnsweptStore(t testing.TB, eng engine.Engine) *Store {
	s := newStore(t, eng)
	s.updates.sweeper.close()
	s.updates.sweeper.hasSwept.Store(true)
	s.updates.sweeper.hasTrimmed.Store(true)
	return s
}

func runWithWrongClocks(t *testing.T, cases map[string]func(*expiryCase)) {
	for name, source := range chainEngines {
		t.Run(name, func(t *testing.T) {
			if name != "sqlite" {
				testkit.Slow(t)
			}
			eng, err := source(t)(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			defer eng.Close()
			for _, ahead := range []time.Duration{24 * time.Hour, -24 * time.Hour} {
				w := &wire.Wire{Engine: aheadBy(eng, ahead)}
				s, rival := newUnsweptStore(t, w), newUnsweptStore(t, w.Engine)
				for name, test := range cases {
					definition := fmt.Sprint(name, " ", ahead)
					t.Run(definition, func(t *testing.T) {
						defer w.OnRead(nil)
						defer w.OnWrite(nil)
						test(&expiryCase{recordsCase{t, s, rival, w, definition, RecordsOf[invoice](s, definition)}, ahead})
					})
				}
				mustClose(t, s)
				mustClose(t, rival)
			}
		})
	}
}

func TestExpiryOnEachEngine(t *testing.T) {
	runWithWrongClocks(t, map[string]func(*expiryCase){
		"reads":               (*expiryCase).readsMissAnExpiredRecord,
		"writes":              (*expiryCase).writesMissAnExpiredRecord,
		"free id":             (*expiryCase).theIDIsFree,
		"racing creators":     (*expiryCase).oneCreatorGetsTheID,
		"sweep in between":    (*expiryCase).aSweepDoesNotFailACreation,
		"duplicated creation": (*expiryCase).aDuplicatedCreationDoesNotComeBack,
		"queued creation":     (*expiryCase).aQueuedCreationIsNotOvertaken,
		"kept and cleared":    (*expiryCase).writesKeepTheExpiry,
		"expired by itself":   (*expiryCase).aChangeCanExpireItsRecord,
		"sweep":               (*expiryCase).theSweepDeletesOnlyWhatHasExpired,
		"refresh":             (*expiryCase).aRefreshedRecordSurvivesTheSweep,
		"last moment":         (*expiryCase).lastMomentRefreshesAreKeptOrRefused,
		"failed deletion":     (*expiryCase).aFailedDeletionAppliesNothing,
	})
}

// in returns a time by the database's clock.
func (c *expiryCase) in(d time.Duration) time.Time {
	return time.Now().Add(c.ahead + d).Truncate(time.Second)
}

// createUntil stores a record that has a timer, a label and a processed event, and returns its id.
func (c *expiryCase) createUntil(name string, left time.Duration) string {
	c.Helper()
	commit, err := c.invoices.NewCommit(Record[invoice]{ID: c.id(name), Value: invoice{Number: 7}, ExpiresAt: c.in(left)})
	if err != nil {
		c.Fatal(err)
	}
	commit.Labels, commit.ProcessedEvent = []store.Label{{Name: "kind", Value: c.definition}}, "first"
	commit.Timers = []store.TimerOp{{Path: "remind", FireAt: c.in(time.Hour)}}
	return await(c, c.s.Commit(c.Context(), commit)).ID
}

// wantRows checks how many of the tables that createUntil fills still have a row for an id.
func (c *expiryCase) wantRows(id string, want int64) {
	c.Helper()
	got := c.countRows("executions WHERE id=?", engine.Text(id))
	for _, from := range []string{"timers WHERE", "processed_events WHERE", "quorate_labels WHERE name='kind' AND"} {
		got += c.countRows(from+" execution_id=?", engine.Text(id))
	}
	if got != want {
		c.Errorf("%s has %d rows, want %d", id, got, want)
	}
}

func (c *expiryCase) sweep() {
	c.Helper()
	if err := hidden.Of(c.s.st).Expiry().Sweep(c.Context()); err != nil {
		c.Error(err)
	}
}

func expireAt(at time.Time) func(*invoice, *store.Commit) error {
	return func(_ *invoice, c *store.Commit) error {
		c.Execution.ExpiresAt = at
		return nil
	}
}

func (c *expiryCase) readsMissAnExpiredRecord() {
	ctx, expired, live := c.Context(), c.createUntil("expired", -time.Hour), c.createUntil("live", time.Hour)
	wantErr(c, c.invoices.Load(ctx, expired), store.ErrNotFound)
	if got := c.load("live").ExpiresAt; got.Sub(c.in(time.Hour)).Abs() > time.Minute {
		c.Errorf("the record expires at %v", got)
	}
	for _, q := range []store.ListQuery{{}, {Limit: 1}, {NewestFirst: true}, {Labels: []store.Label{{Name: "kind", Value: c.definition}}}} {
		var got []string
		for record, err := range c.invoices.All(ctx, q) {
			if err != nil {
				c.Fatal(err)
			}
			got = append(got, record.ID)
		}
		if !slices.Equal(got, []string{live}) {
			c.Errorf("%+v lists %q", q, got)
		}
	}
	if page := await(c, c.invoices.List(ctx, store.ListQuery{})); len(page.Items) != 1 {
		c.Errorf("the page is %+v", page)
	}
	c.wantRows(expired, 4)
}

func (c *expiryCase) writesMissAnExpiredRecord() {
	ctx := c.Context()
	wantErr(c, c.invoices.Update(ctx, c.createUntil("update", -time.Hour), expireAt(c.in(time.Hour))), store.ErrNotFound)
	wantErr(c, c.invoices.Remove(ctx, c.createUntil("remove", -time.Hour)), store.ErrNotFound)
	expired, live := c.createUntil("expired", -time.Hour), c.createUntil("live", time.Hour)
	wantErr(c, c.s.Transact(ctx, move(c.invoices, expired, live, 1)), store.ErrNotFound)
	expired = c.createUntil("swallowed", -time.Hour)
	var loadErr error
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		_, loadErr = c.invoices.In(tx).Load(expired)
		return c.invoices.In(tx).Update(live, nextNumber)
	}, expired, live))
	checkErr(c, loadErr, store.ErrNotFound)
	c.wantStored("live", `{"Number":8}`)
}

func (c *expiryCase) theIDIsFree() {
	ctx, saved, upserted := c.Context(), c.createUntil("saved", -time.Hour), c.createUntil("upserted", -time.Hour)
	await(c, c.invoices.Save(ctx, Record[invoice]{ID: saved, Value: invoice{Number: 1}}))
	await(c, c.invoices.Upsert(ctx, upserted, nextNumber))
	for _, name := range []string{"saved", "upserted"} {
		if got := c.load(name); got.Value.Number != 1 || !got.ExpiresAt.IsZero() {
			c.Errorf("the new record is %+v", got)
		}
		c.wantRows(c.id(name), 1)
	}
	others := RecordsOf[invoice](c.s, c.definition+" others")
	await(c, others.Save(ctx, Record[invoice]{ID: c.createUntil("a", -time.Hour)}))
	await(c, others.Upsert(ctx, c.createUntil("b", -time.Hour), nextNumber))
	live := c.createUntil("live", time.Hour)
	wantErr(c, c.invoices.Save(ctx, Record[invoice]{ID: live}), store.ErrConflict)
	wantErr(c, others.Save(ctx, Record[invoice]{ID: live}), store.ErrInvalid)
	c.wantRows(live, 4)
}

func (c *expiryCase) oneCreatorGetsTheID() {
	ctx, saved, counted := c.Context(), c.createUntil("saved", -time.Hour), c.createUntil("counted", -time.Hour)
	var winners atomic.Int64
	var racers sync.WaitGroup
	for i := range 10 {
		records := RecordsOf[invoice]([]*Store{c.s, c.rival}[i%2], c.definition)
		racers.Go(func() {
			if _, err := records.Save(ctx, Record[invoice]{ID: saved, ExpiresAt: c.in(time.Hour)}).Await(ctx); err == nil {
				winners.Add(1)
			} else {
				checkErr(c, err, store.ErrConflict)
			}
			await(c, records.Upsert(ctx, counted, nextNumber))
		})
	}
	racers.Wait()
	if winners.Load() != 1 {
		c.Errorf("%d racers have got the id", winners.Load())
	}
	c.wantStored("counted", `{"Number":10}`)
}

func (c *expiryCase) aSweepDoesNotFailACreation() {
	ctx, id := c.Context(), c.createUntil("a", -time.Hour)
	pass(time.Millisecond) // Creations in the same millisecond have the same tombstone.
	c.wire.OnRead(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		c.wire.OnRead(nil)
		c.sweep() // The creation has lost, and is about to read why.
		return send()
	})
	await(c, c.invoices.Save(ctx, Record[invoice]{ID: id}))
	c.wantRows(id, 1)
}

func (c *expiryCase) aDuplicatedCreationDoesNotComeBack() {
	if !nature.MayDuplicateRequests(c.s.st.Traits()) {
		c.Skip("the engine sends each request once")
	}
	ctx, id := c.Context(), c.id("a")
	c.wire.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		c.wire.OnWrite(nil)
		_, _ = send()
		defer func() { await(c, RecordsOf[invoice](c.rival, c.definition).Remove(ctx, id)) }()
		return send()
	})
	wantErr(c, c.invoices.Save(ctx, Record[invoice]{ID: id}), store.ErrOutcomeUnknown)
	c.wantRows(id, 0)
}

func (c *expiryCase) aQueuedCreationIsNotOvertaken() {
	ctx, released := c.Context(), make(chan struct{})
	loser := execution(c.createUntil("b", -time.Hour))
	c.wire.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		<-released
		return send()
	})
	winner, lost := c.invoices.Save(ctx, Record[invoice]{ID: c.id("a"), ExpiresAt: c.in(-time.Hour)}), c.s.Save(ctx, loser)
	afterWinner, afterLoser := c.invoices.Save(ctx, Record[invoice]{ID: c.id("a")}), c.invoices.Save(ctx, Record[invoice]{ID: loser.ID})
	close(released)
	wantErr(c, lost, store.ErrInvalid)
	for _, f := range []*CommitFuture{winner, afterWinner, afterLoser} {
		await(c, f)
	}
}

func (c *expiryCase) writesKeepTheExpiry() {
	ctx, id := c.Context(), c.createUntil("a", time.Hour)
	want := c.load("a").ExpiresAt
	await(c, c.invoices.Update(ctx, id, nextNumber))
	await(c, c.invoices.Save(ctx, c.load("a")))
	await(c, c.s.Save(ctx, await(c, c.s.Load(ctx, id))))
	record := c.load("a")
	if !record.ExpiresAt.Equal(want) || want.IsZero() {
		c.Errorf("the record expires at %v, want %v", record.ExpiresAt, want)
	}
	record.ExpiresAt = time.Time{}
	await(c, c.invoices.Save(ctx, record))
	if got := c.load("a").ExpiresAt; !got.IsZero() || c.countRows("quorate_labels WHERE name='.expires' AND value<>'' AND execution_id=?", engine.Text(id)) > 0 {
		c.Errorf("the record still expires, at %v", got)
	}
}

func (c *expiryCase) aChangeCanExpireItsRecord() {
	ctx, id := c.Context(), c.createUntil("a", time.Hour)
	release := c.holdReads()
	expiring, late, again := c.invoices.Update(ctx, id, expireAt(c.in(-time.Hour))), c.invoices.Update(ctx, id, nextNumber), c.invoices.Upsert(ctx, id, nextNumber)
	release()
	await(c, expiring)
	wantErr(c, late, store.ErrNotFound)
	await(c, again)
	c.wantStored("a", `{"Number":1}`)

	var loadErr error
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		err := c.invoices.In(tx).Upsert(c.id("new"), expireAt(c.in(-time.Hour)))
		_, loadErr = c.invoices.In(tx).Load(c.id("new"))
		return err
	}))
	checkErr(c, loadErr, store.ErrNotFound)
}

func (c *expiryCase) theSweepDeletesOnlyWhatHasExpired() {
	ctx, expired, live := c.Context(), c.createUntil("expired", -time.Hour), c.createUntil("live", time.Hour)
	// More than a page of labels that a foreign deletion has left must not hide the records behind them.
	var orphans []engine.Statement
	for _, id := range ids(c.id("orphan"), 520) {
		orphans = append(orphans, testkit.Statement(`INSERT INTO quorate_labels(execution_id,name,value) VALUES(?,'.expires','000000000000000001')`, id))
	}
	if _, err := c.wire.Exec(ctx, orphans); err != nil {
		c.Fatal(err)
	}
	for _, at := range []time.Time{{}, {}, time.Now().Add(time.Hour)} {
		await(c, c.s.Send(ctx, store.Send{DefinitionID: c.definition, ExecutionID: expired, Event: store.Event{ID: store.NewID()}, At: at}))
	}
	park := testkit.Statement(`UPDATE quorate_inbox SET parked=1 WHERE seq=(SELECT min(seq) FROM quorate_inbox WHERE execution_id=?)`, expired)
	if _, err := c.wire.Exec(ctx, []engine.Statement{park}); err != nil {
		c.Fatal(err)
	}
	c.sweep()
	c.wantRows(expired, 0)
	c.wantRows(live, 4)
	if n := c.countRows("quorate_inbox WHERE execution_id=?", engine.Text(expired)); n != 2 {
		c.Errorf("%d events are left, want the parked one and the due one", n)
	}
}

// The refresh has read the record just in time, and is stored while the sweep is about to delete it.
func (c *expiryCase) aRefreshedRecordSurvivesTheSweep() {
	ctx, id := c.Context(), c.createUntil("a", -time.Hour)
	refreshed := await(c, c.s.Load(ctx, id))
	refreshed.ExpiresAt = c.in(time.Hour)
	c.wire.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		c.wire.OnWrite(nil)
		await(c, c.rival.Save(ctx, refreshed))
		return send()
	})
	c.sweep()
	c.load("a")
	c.sweep()
	c.wantRows(id, 4)
}

// Whichever way each race goes, a record exists afterwards exactly if its refresh has succeeded.
func (c *expiryCase) lastMomentRefreshesAreKeptOrRefused() {
	ctx, all, expiresAt := c.Context(), ids(c.id("a"), 20), time.Now().Add(c.ahead+50*time.Millisecond)
	var saves []*CommitFuture
	for _, id := range all {
		saves = append(saves, c.invoices.Save(ctx, Record[invoice]{ID: id, ExpiresAt: expiresAt}))
	}
	if _, err := AwaitAll(ctx, saves...); err != nil {
		c.Fatal(err)
	}
	var refreshes []*Future[invoice]
	var sweeps sync.WaitGroup
	for _, id := range all {
		refreshes = append(refreshes, RecordsOf[invoice](c.rival, c.definition).Update(ctx, id, expireAt(c.in(time.Hour))))
		sweeps.Go(c.sweep)
		pass(4 * time.Millisecond)
	}
	sweeps.Wait()
	for i, id := range all {
		_, refreshErr := refreshes[i].Await(ctx)
		_, loadErr := c.invoices.Load(ctx, id).Await(ctx)
		areBothMissing := errors.Is(refreshErr, store.ErrNotFound) && errors.Is(loadErr, store.ErrNotFound)
		if !areBothMissing && (refreshErr != nil || loadErr != nil) {
			c.Errorf("%s: the refresh returns %v, and a load %v", id, refreshErr, loadErr)
		}
	}
}

func (c *expiryCase) aFailedDeletionAppliesNothing() {
	ctx, id := c.Context(), c.createUntil("a", -time.Hour)
	refusal := &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: errors.New("refused")}
	c.wire.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		if wire.Has(stmts, "delete") {
			return nil, refusal
		}
		return send()
	})
	wantErr(c, c.invoices.Upsert(ctx, id, nextNumber), engine.ErrNotApplied, refusal.Err)
	wantErr(c, c.invoices.Save(ctx, Record[invoice]{ID: id}), engine.ErrNotApplied, refusal.Err)
	c.wantRows(id, 4)
}

// onFakeClock runs a test on an embedded database, whose clock is that of the bubble.
func onFakeClock(t *testing.T, test func(t *testing.T, w *wire.Wire)) {
	faketime.Test(t, func(t *testing.T) {
		eng, err := chainEngines["sqlite"](t)(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		defer eng.Close()
		test(t, &wire.Wire{Engine: eng})
	})
}

func TestLoadedRecordsExpire(t *testing.T) {
	onFakeClock(t, func(t *testing.T, w *wire.Wire) {
		ctx, s := t.Context(), newUnsweptStore(t, w)
		defer mustClose(t, s)
		records := RecordsOf[invoice](s, "session")
		load := func(id string) Record[invoice] {
			await(t, records.Save(ctx, Record[invoice]{ID: id, ExpiresAt: time.Now().Add(time.Hour)}))
			return await(t, records.Load(ctx, id))
		}
		expired, refreshed := load("expired"), load("refreshed")
		pass(time.Hour - time.Nanosecond)
		await(t, records.Update(ctx, refreshed.ID, expireAt(time.Now().Add(time.Hour))))
		pass(time.Nanosecond)
		expired.ExpiresAt = time.Now().Add(time.Hour)
		wantErr(t, records.Save(ctx, expired), store.ErrConflict)
		checkErr(t, records.Delete(ctx, expired), store.ErrNotFound)
		checkErr(t, records.Delete(ctx, refreshed), store.ErrConflict)
	})
}

// The owner of a busy record does not load it again, and the record expires while two updates share a group.
func TestABusyRecordExpires(t *testing.T) {
	onFakeClock(t, func(t *testing.T, w *wire.Wire) {
		ctx, s := t.Context(), newUnsweptStore(t, w)
		defer mustClose(t, s)
		records := RecordsOf[invoice](s, "counter")
		await(t, records.Save(ctx, Record[invoice]{ID: "a", ExpiresAt: time.Now().Add(2500 * time.Millisecond)}))
		var counts []*Future[invoice]
		for range 5 {
			counts = append(counts, records.Upsert(ctx, "a", func(v *invoice, c *store.Commit) error {
				pass(time.Second)
				return nextNumber(v, c)
			}))
		}
		var got []int
		for _, f := range counts {
			got = append(got, await(t, f).Number)
		}
		if want := []int{1, 2, 3, 1, 2}; !slices.Equal(got, want) {
			t.Errorf("the counts are %v, want %v", got, want)
		}
	})
}

func countStored(t testing.TB, s *Store) int {
	return await(t, s.Count(t.Context(), store.ListQuery{DefinitionID: "session"})).N
}

func saveSessions(t testing.TB, s *Store, n int, expiresAt time.Time) {
	var saves []*CommitFuture
	records := RecordsOf[invoice](s, "session")
	for range n {
		saves = append(saves, records.Save(t.Context(), Record[invoice]{ExpiresAt: expiresAt}))
	}
	if _, err := AwaitAll(t.Context(), saves...); err != nil {
		t.Fatal(err)
	}
}

func TestAProcessThatSetsNoExpirySweeps(t *testing.T) {
	onFakeClock(t, func(t *testing.T, w *wire.Wire) {
		writer := newUnsweptStore(t, w)
		saveSessions(t, writer, 300, time.Now().Add(time.Hour))
		mustClose(t, writer)
		s := newStore(t, w)
		defer mustClose(t, s)
		RecordsOf[invoice](s, "other")
		w.OnWrite(func([]engine.Statement, wire.Request) ([]engine.Result, error) {
			t.Error("a write before anything has expired")
			return nil, wire.ErrNotTaken
		})
		pass(time.Hour - time.Second)
		w.OnWrite(nil)
		pass(sweepInterval + time.Second)
		if n := countStored(t, s); n != 0 {
			t.Errorf("%d records are left", n)
		}
	})
}

func TestAShortLivedProcessSweeps(t *testing.T) {
	onFakeClock(t, func(t *testing.T, w *wire.Wire) {
		writer := newUnsweptStore(t, w)
		saveSessions(t, writer, 3, time.Now())
		mustClose(t, writer)
		s := newStore(t, w)
		defer mustClose(t, s)
		e := store.NewExecution("session")
		e.ExpiresAt = time.Now().Add(time.Hour)
		await(t, s.Save(t.Context(), e))
		pass(time.Second)
		if n := countStored(t, s); n != 1 {
			t.Errorf("%d records are left, want 1", n)
		}
	})
}

func TestTheSweepRests(t *testing.T) {
	onFakeClock(t, func(t *testing.T, w *wire.Wire) {
		s := newUnsweptStore(t, w)
		defer mustClose(t, s)
		saveSessions(t, s, 200, time.Now())
		var busy time.Duration
		w.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			busy += time.Millisecond
			pass(time.Millisecond)
			return send()
		})
		began := time.Now()
		if err := hidden.Of(s.st).Expiry().Sweep(t.Context()); err != nil {
			t.Fatal(err)
		}
		if took := time.Since(began); countStored(t, s) != 0 || took < 8*busy {
			t.Errorf("the sweep has written for %v of %v, and left %d records", busy, took, countStored(t, s))
		}
	})
}

func TestRecordsWithoutExpiryCostOneReadAMinute(t *testing.T) {
	onFakeClock(t, func(t *testing.T, w *wire.Wire) {
		ctx, s := t.Context(), newStore(t, w)
		defer mustClose(t, s)
		var reads atomic.Int64
		w.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if wire.Has(stmts, "clock") {
				t.Error("the clock was read")
			}
			reads.Add(1)
			return send()
		})
		pass(time.Hour)
		if n := reads.Swap(0); n > 6 {
			t.Errorf("%d reads in an hour without typed records", n)
		}
		records := RecordsOf[invoice](s, "plain")
		await(t, records.Upsert(ctx, "a", nextNumber))
		await(t, records.Load(ctx, "a"))
		wantErr(t, records.Save(ctx, Record[invoice]{ID: "a"}), store.ErrConflict)
		if n := reads.Swap(0); n != 3 {
			t.Errorf("%d reads for three calls", n)
		}
		pass(time.Hour)
		if n := reads.Load(); n > 80 {
			t.Errorf("%d reads in an idle hour", n)
		}
	})
}
