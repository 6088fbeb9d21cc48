package changes_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/changes"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const recordChanges = `quorate_changes WHERE execution_id<>''`

// trimAll trims until no change is left. On PostgreSQL, that waits for the older transactions of other tests.
func (p process) trimAll() {
	p.t.Helper()
	for began := time.Now(); p.count(recordChanges) > 0; time.Sleep(10 * time.Millisecond) {
		must(p.t, changes.Trim(p.t.Context(), p.store.Sync()))
		if time.Since(began) > time.Minute {
			p.t.Fatal("the changes stay")
		}
	}
}

// awaitOlderTransactions waits on PostgreSQL for the transactions of other tests that began before the last change. A position
// counts as old as the oldest transaction that was open at its time, since that may have changes which it lacks.
func (p process) awaitOlderTransactions() {
	p.t.Helper()
	if p.eng.Traits().Dialect != engine.PostgreSQL {
		return
	}
	const unsettled = `quorate_changes WHERE seq>=pg_snapshot_xmin(pg_current_snapshot())::text::bigint`
	for began := time.Now(); p.count(unsettled) > 0; time.Sleep(10 * time.Millisecond) {
		if time.Since(began) > time.Minute {
			p.t.Fatal("an older transaction stays open")
		}
	}
}

func TestAStoreWithoutWatchersTrimsAfterSevenDays(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		db := newSQLite(t)
		once, p := db.start(t), db.start(t)
		w := once.watch("").reach(balances{})
		w.stop()
		must(t, once.store.Close(t.Context()))
		p.put("kept", 1)
		p.put("erased", 1)
		p.exec(`DELETE FROM executions WHERE id='erased'`)
		time.Sleep(7 * 24 * time.Hour)
		if n := p.count(recordChanges); n != 2 {
			t.Errorf("%d changes are left after seven days, want 2", n)
		}
		time.Sleep(time.Hour)
		if n := p.count(recordChanges); n != 0 {
			t.Errorf("%d changes are left an hour later", n)
		}
		testkit.WantErr(t, p.watch(w.position).pull(), store.ErrPositionLost)
	})
}

func TestTrimmingAllChangesLosesOnlyThePositionsThatLackOne(t *testing.T) {
	changes.SetPageRows(t, 2)
	changes.SetRetention(t, 20*time.Millisecond)
	onEngines(t, func(t *testing.T, db database) {
		p := db.start(t)
		must(t, changes.Enable(t.Context(), p.eng, "account", ""))
		p.put("a", 1)
		behind := p.watch("").reach(balances{"a": 1})
		for _, id := range []string{"b", "c", "d"} {
			p.put(id, 1)
		}
		p.exec(`DELETE FROM executions WHERE id>'a'`)
		p.awaitOlderTransactions()
		idle := p.watch("").reach(balances{"a": 1})
		p.trimAll()
		testkit.WantErr(t, behind.pull(), store.ErrPositionLost)
		fresh := p.watch("").reach(balances{"a": 1})
		p.put("b", 2)
		fresh.reach(balances{"a": 1, "b": 2})
		if batch, err, _ := idle.next(); err != nil || len(batch.Records) != 1 || len(batch.Deleted) > 0 {
			t.Errorf("the idle watcher has got %+v, %v", batch, err)
		}
	})
}

// A process of 0.14 deletes the changes below the highest low of the old marks, and needs the newest change to stay.
func TestNoMarkLetsTheEarlierReleaseTrimTheNewestChange(t *testing.T) {
	p := newSQLite(t).start(t)
	w := p.watch("").reach(balances{})
	p.put("a", 1)
	w.reach(balances{"a": 1})
	must(t, changes.Trim(t.Context(), p.store.Sync()))
	if p.count(`quorate_marks WHERE writes=0`) == 0 || p.count(`quorate_marks WHERE low>(SELECT max(seq) FROM quorate_changes)`) > 0 {
		t.Error("the time of the change is not marked, or a mark is above it")
	}
}

func TestTheChangesInADumpOfPostgresAreTrimmed(t *testing.T) {
	testkit.Slow(t)
	p := newPostgres(t).start(t)
	must(t, changes.Enable(t.Context(), p.eng, "account", ""))
	p.put("a", 1)
	// A restore writes the rows in another transaction, and their numbers may be far ahead.
	p.exec(`UPDATE quorate_watched SET trimmed=trimmed`, `UPDATE quorate_changes SET seq=seq+1000000000`)
	p.trimAll()
}
