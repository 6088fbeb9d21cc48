package postgres

import (
	"errors"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/appsql"
	"github.com/quorate/quorate/internal/plan"
	"github.com/quorate/quorate/store/engine"
)

// plannerOff keeps the server from plans that it would choose for a table that is still small and go
// on using, in prepared statements, when the table has grown. All of the store's statements find rows
// by an index. They are turned off after the login, or the session could not return to the server's values.
var plannerOff = []string{"enable_seqscan", "enable_bitmapscan", "enable_hashjoin", "enable_mergejoin", "jit"}

// setPlanner leaves alone what the connection string has set, and a session that a pooler shares.
var setPlanner = engine.Statement{SQL: "SELECT pg_catalog.set_config(name,'off',false) FROM pg_catalog.pg_settings WHERE name IN ('" + strings.Join(plannerOff, "','") +
	"') AND source<>'client' AND pg_catalog.current_setting('quorate.session',true)='on'"}

// The names of settings that matter to preparing a statement too, which finds tables and waits for them.
const (
	nameLocal = "settings" // see setLocal
	nameLimit = "limit"
)

var (
	// asOnTheServer undoes the engine's settings for the rest of the transaction.
	asOnTheServer = engine.Statement{
		SQL: "SELECT pg_catalog.set_config('" + strings.Join(plannerOff, "',NULL,true),pg_catalog.set_config('") + "',NULL,true)," +
			"pg_catalog.set_config('default_toast_compression',NULL,true)"}

	// checkDeferred takes the locks of deferred constraints while the short limit holds. The server
	// warns that there is no transaction block, and does it all the same.
	checkDeferred = engine.Statement{SQL: "SET CONSTRAINTS ALL IMMEDIATE"}
)

// The server limits only single statements. So each run of limitedRun statements of the application
// divides among them what is left of their allowance. A lower limit of the server's stays.
const (
	limitedRun = 4

	sqlMillis   = "(extract(epoch FROM pg_catalog.clock_timestamp())*1000)::bigint"
	sqlLimit    = "pg_catalog.set_config('statement_timeout',least(nullif((extract(epoch FROM pg_catalog.current_setting('statement_timeout')::interval)*1000)::bigint,0),"
	sqlFirstRun = ",pg_catalog.set_config('quorate.until',(" + sqlMillis + "+?1)::text,true)," + sqlLimit + "?1/?2)::text,true)"
	sqlNextRun  = "SELECT " + sqlLimit + "greatest(1,(pg_catalog.current_setting('quorate.until')::bigint-" + sqlMillis + ")/?))::text,true)"
)

var sqlLimitedApplication = asOnTheServer.SQL + sqlFirstRun

func isApplication(st engine.Statement) bool {
	return st.Name == appsql.Name || st.Name == appsql.TxName
}

func limitLocks(name, millis string) engine.Statement {
	return engine.Statement{Name: name, SQL: "SELECT pg_catalog.set_config('lock_timeout',?,true)", Args: []engine.Value{engine.Text(millis)}}
}

// framed is the statements of a call with the engine's settings between them.
type framed struct {
	stmts []engine.Statement
	added []int // the positions of the settings, ascending
}

func (f *framed) add(st engine.Statement) {
	f.added, f.stmts = append(f.added, len(f.stmts)), append(f.stmts, st)
}

// frame gives statements their allowance, and those of the application the server's settings.
func frame(stmts []engine.Statement, a allowance) framed {
	first := slices.IndexFunc(stmts, isApplication)
	if first < 0 && a.lock == 0 {
		return framed{stmts: stmts}
	}
	f := framed{stmts: make([]engine.Statement, 0, len(stmts)+len(stmts)/limitedRun+5)}
	if a.lock > 0 {
		f.add(limitLocks(nameLimit, millis(a.lock)))
	}
	for i, st := range stmts {
		if st.Name == plan.TurnName && a == wary { // it is not held up if it waits for other batches
			f.add(limitLocks("", lockTimeout()))
			f.stmts = append(f.stmts, st)
			f.add(limitLocks("", millis(a.lock)))
			continue
		}
		switch run := engine.Int(int64(min(limitedRun, len(stmts)-i))); {
		case i == first && a.application == 0:
			f.add(asOnTheServer)
		case i == first:
			f.add(engine.Statement{SQL: sqlLimitedApplication, Args: []engine.Value{engine.Int(a.application.Milliseconds()), run}})
		case a.application > 0 && isApplication(st) && (i-first)%limitedRun == 0:
			f.add(engine.Statement{SQL: sqlNextRun, Args: []engine.Value{run}})
		}
		f.stmts = append(f.stmts, st)
	}
	if a.probe && first >= 0 {
		f.add(checkDeferred)
	}
	if a.lock > 0 { // commits that notify take turns at a lock, each until it is on the disk
		f.add(limitLocks("", lockTimeout()))
	}
	return f
}

// unframe returns the outcome as if the call's statements had run alone. The failure of a setting
// counts against the statement before it.
func (f *framed) unframe(results []engine.Result, failed *failure) ([]engine.Result, *failure) {
	if failed != nil {
		if st, ok := errors.AsType[*engine.StatementError](failed.err); ok {
			before, _ := slices.BinarySearch(f.added, st.Index+1)
			st.Index = max(0, st.Index-before)
		}
		return nil, failed
	}
	if len(f.added) == 0 {
		return results, nil
	}
	own, added := results[:0], f.added
	for i := range results {
		if len(added) > 0 && added[0] == i {
			added = added[1:]
		} else {
			own = append(own, results[i])
		}
	}
	return own, nil
}
