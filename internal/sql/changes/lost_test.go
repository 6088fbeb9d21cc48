package changes_test

import (
	"context"
	"fmt"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/changes"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// backUp returns a database with the present contents of a process's file.
func backUp(p process) database {
	path := filepath.Join(p.t.TempDir(), "backup.db")
	must(p.t, p.eng.(*sqlite.Engine).Backup(p.t.Context(), path))
	return database{source: sqlite.File(path)}
}

func TestARestoreLosesJustThePositionsAfterTheBackup(t *testing.T) {
	p := newSQLite(t).start(t)
	p.put("a", 1)
	w := p.watch("").reach(balances{"a": 1})
	before, backup := w.position, backUp(p)
	p.put("a", 2)
	w.reach(balances{"a": 2})

	// New writes and marks pass the lost position.
	restored := backup.start(t)
	restored.put("b", 1)
	restored.put("c", 1)
	restored.watch(before).reach(balances{"b": 1, "c": 1})
	testkit.WantErr(t, restored.watch(w.position).pull(), store.ErrPositionLost)
}

// The process goes on, so it must neither mark what it has read before the restore, nor revive its old mark.
func TestARestoreBetweenAReadAndItsMarkDeliversNothing(t *testing.T) {
	db := newSQLite(t)
	var restored atomic.Pointer[process]
	var backup process
	current := func(eng engine.Engine) engine.Engine {
		if p := restored.Load(); p != nil {
			return p.eng
		}
		return eng
	}
	var isDue atomic.Bool
	p := db.start(t, spy{
		query: func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
			return current(eng).Query(ctx, engine.Linearizable, stmts)
		},
		exec: func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
			if isDue.Load() {
				restored.Store(&backup)
			}
			return current(eng).Exec(ctx, stmts)
		},
	}.wrap)
	w := p.watch("").reach(balances{})
	backup = backUp(p).start(t)
	backup.put("kept", 1)
	p.put("lost", 1)
	p.put("lost", 2)
	isDue.Store(true)
	w.reach(balances{"kept": 1})
}

func TestAFailoverLosesJustThePositionsThatTheStandbyLacks(t *testing.T) {
	testkit.Slow(t)
	primary := pgcluster.NewPrimary(t)
	p := database{source: postgresAt(primary.URL())}.start(t)
	p.put("a", 1)
	w := p.watch("").reach(balances{"a": 1})
	before := w.position
	standby := pgcluster.NewStandby(t, primary, pgcluster.Asynchronous)
	must(t, standby.CatchUp(t.Context(), primary))
	must(t, standby.Promote(t.Context()))
	p.put("a", 2)
	w.reach(balances{"a": 2})

	promoted, want := database{source: postgresAt(standby.URL())}.start(t), balances{}
	for i := range 10 {
		want[fmt.Sprint(i)] = i
		promoted.put(fmt.Sprint(i), i)
	}
	promoted.watch(before).reach(want)
	testkit.WantErr(t, promoted.watch(w.position).pull(), store.ErrPositionLost)
}

func TestADumpOfPostgresLosesAllPositions(t *testing.T) {
	testkit.Slow(t)
	p := newPostgres(t).start(t)
	w := p.watch("").reach(balances{})
	p.put("a", 1)
	w.reach(balances{"a": 1})
	// A restore writes the rows in another transaction, and their numbers may be far ahead.
	p.exec(`UPDATE quorate_watched SET trimmed=trimmed+1000000000`, `UPDATE quorate_changes SET seq=seq+1000000000`)
	testkit.WantErr(t, w.pull(), store.ErrPositionLost)
	again := p.watch("").reach(balances{"a": 1})
	p.put("b", 2)
	again.reach(balances{"a": 1, "b": 2})
	testkit.WantErr(t, p.watch(w.position).pull(), store.ErrPositionLost)
}

func TestPositionsAreLostWithTheTriggers(t *testing.T) {
	removals := map[string]func(process) error{
		"unwatch": func(p process) error { return changes.Disable(p.t.Context(), p.eng, "account") },
		"dropped": func(p process) error {
			drop := `DROP TRIGGER quorate_watch_deleted`
			if p.eng.Traits().Dialect == engine.PostgreSQL {
				drop += ` ON executions`
			}
			return p.eng.Define(p.t.Context(), []string{drop})
		},
	}
	onEngines(t, func(t *testing.T, db database) {
		p := db.start(t)
		if exists, err := declared.Watch.Exists(t.Context(), p.eng); exists || err != nil {
			t.Fatalf("the tables exist without a watch: %v", err)
		}
		for name, remove := range removals {
			p.put("a", 1)
			w := p.watch("").reach(balances{"a": 1})
			must(t, remove(p))
			p.exec(`DELETE FROM executions`)
			t.Log(name)
			testkit.WantErr(t, w.pull(), store.ErrPositionLost)
			must(t, changes.Enable(t.Context(), p.eng, "other", ""))
			testkit.WantErr(t, p.watch(w.position).pull(), store.ErrPositionLost)
			p.watch("").reach(balances{})
			testkit.WantErr(t, p.watch(w.position).pull(), store.ErrPositionLost)
		}
		p.put("a", 1)
		must(t, changes.Disable(t.Context(), p.eng, "account"))
		if left := p.count(`quorate_changes`) + p.count(`quorate_marks`); left > 0 {
			t.Errorf("%d rows are left", left)
		}
	})
}

func TestMigrateDownKeepsPositions(t *testing.T) {
	onEngines(t, func(t *testing.T, db database) {
		p := db.start(t)
		p.put("a", 1)
		w := p.watch("").reach(balances{"a": 1})
		must(t, store.MigrateDown(t.Context(), p.eng))
		p.put("b", 2)
		p.watch(w.position).reach(balances{"b": 2})
	})
}

func TestAPositionLastsSevenDaysAndAnIdleOneLonger(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		const day = 24 * time.Hour
		db := newSQLite(t)
		p := db.start(t)
		visit := func(id string) *watcher {
			p.put(id, 1)
			w := p.watch("")
			must(t, w.pull())
			w.stop()
			return w
		}
		idle := visit("a")
		time.Sleep(30 * day)
		first := visit("b")
		p.watch(idle.position).reach(balances{"b": 1}).stop()
		visit("c")
		time.Sleep(2 * time.Hour)
		visit("d")
		time.Sleep(7*day - 3*time.Hour)
		visit("e")
		p.watch(first.position).reach(balances{"c": 1, "d": 1, "e": 1}).stop()
		time.Sleep(day)
		visit("f")
		testkit.WantErr(t, p.watch(first.position).pull(), store.ErrPositionLost)
		if changed, marks := p.count(`quorate_changes`), p.count(`quorate_marks`); changed != 2 || marks > 4 {
			t.Errorf("%d changes and %d marks are left", changed, marks)
		}
	})
}
