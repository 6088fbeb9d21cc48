package postgres

import (
	"errors"
	"sync"
	"testing"

	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestABatchGoesAgainWholeUnlessATransactionIsInItsWay(t *testing.T) {
	e := open(t, postgrestest.Schema(t))
	if err := e.Define(t.Context(), []string{"CREATE TABLE t(k TEXT,v BIGINT)", "CREATE TABLE u()", "CREATE SEQUENCE tries", "CREATE SEQUENCE lim"}); err != nil {
		t.Fatal(err)
	}
	exec(t, e, put("a", 1))
	// NOWAIT fails as a wait for one of the server's own locks does: without a context, and with no trace in pg_locks.
	crowded := func(times int) engine.Statement {
		return st("SELECT 1 FROM t WHERE currval('tries')<=? FOR UPDATE NOWAIT", times)
	}
	application := crowded(9)
	application.Name = appsql.Name
	const advisory = "SELECT pg_advisory_xact_lock('t'::regclass::oid::bigint)"
	update := st("UPDATE t SET v=2")
	for name, c := range map[string]struct {
		state        heldup.State
		held         string
		queued       bool // another transaction waits for the row already
		stmt         engine.Statement
		tries, limit int64 // of the last try; 0 for any
		applied      bool
	}{
		"batch":           {state: heldup.First, stmt: crowded(1), tries: 2, limit: 400, applied: true},
		"part":            {state: heldup.Suspect, stmt: crowded(3), tries: 4, limit: 1600, applied: true},
		"without an end":  {state: heldup.First, stmt: crowded(9), tries: 4, limit: 1600},
		"no batch":        {state: heldup.Unmanaged, stmt: crowded(9), tries: 1},
		"waits alone":     {state: heldup.Locked, stmt: crowded(9), tries: 1},
		"the application": {state: heldup.Suspect, stmt: application, tries: 1},
		"a row":           {state: heldup.Suspect, stmt: update, tries: 1},
		"a row's line":    {state: heldup.Suspect, queued: true, stmt: update, tries: 1},
		"a table":         {state: heldup.First, held: "LOCK u IN SHARE MODE", stmt: crowded(9), tries: 1},
		"advisory":        {state: heldup.Suspect, held: advisory, stmt: st(advisory), tries: 1},
	} {
		t.Run(name, func(t *testing.T) {
			exec(t, e, st("SELECT setval('tries',1,false)"))
			begin := func() engine.Tx {
				tx, err := e.Begin(t.Context())
				if err != nil {
					t.Fatal(err)
				}
				return tx
			}
			var waiter sync.WaitGroup
			defer waiter.Wait()
			holder, held := begin(), []engine.Statement{update}
			defer holder.Rollback()
			if c.held != "" {
				held = append(held, st(c.held))
			}
			if _, err := holder.Exec(t.Context(), held); err != nil {
				t.Fatal(err)
			}
			if c.queued {
				tx := begin()
				waiter.Go(func() {
					defer tx.Rollback()
					if _, err := tx.Exec(t.Context(), held); err != nil {
						t.Error(err)
					}
				})
				for number(t, e, "SELECT count(*) FROM pg_locks WHERE locktype='tuple' AND relation='t'::regclass") == 0 {
				}
			}
			note := st("SELECT nextval('tries'),setval('lim',setting::bigint) FROM pg_settings WHERE name='lock_timeout'")
			_, err := e.Exec(heldup.With(t.Context(), heldup.Stage{State: c.state}, nil), []engine.Statement{note, c.stmt})
			if c.applied && err != nil || !c.applied && !errors.Is(err, engine.ErrLocked) {
				t.Errorf("got %v", err)
			}
			tries, limit := number(t, e, "SELECT last_value FROM tries"), number(t, e, "SELECT last_value FROM lim")
			if tries != c.tries || c.limit != 0 && limit != c.limit {
				t.Errorf("%d tries, the last with %d ms; want %d with %d", tries, limit, c.tries, c.limit)
			}
		})
	}
}
