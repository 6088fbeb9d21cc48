package postgres

import (
	"errors"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// plannerOff keeps the server from plans that it would choose for a table that is still small and go
// on using, in prepared statements, when the table has grown. All of the store's statements find rows
// by an index. They are turned off after the login, or the session could not return to the server's values.
//
// Each is set to 0. The cost of pages is among them because of a table that was analyzed just after its rows were deleted.
// The planner expects one row from any index then, but charges many pages to one that is in the table's order, as the key is.
var plannerOff = []string{"enable_seqscan", "enable_bitmapscan", "enable_hashjoin", "enable_mergejoin", "jit", "seq_page_cost"}

// setPlanner leaves alone what the connection string has set, and a session that a pooler shares.
var setPlanner = engine.Statement{SQL: "SELECT name,pg_catalog.set_config(name,'0',false) FROM pg_catalog.pg_settings WHERE name IN ('" + strings.Join(plannerOff, "','") +
	"') AND source<>'client' AND pg_catalog.current_setting('quorate.session',true)='on'"}

// The names of settings that matter to preparing a statement too, which finds tables and waits for them.
const (
	nameLocal = "settings" // see setLocal
	nameLimit = "limit"
)

// asOnTheServer undoes the engine's settings for the rest of the transaction.
var useServerSettings = engine.Statement{
	SQL: "SELECT pg_catalog.set_config('" + strings.Join(plannerOff, "',NULL,true),pg_catalog.set_config('") + "',NULL,true)," +
		"pg_catalog.set_config('default_toast_compression',NULL,true)"}

func isApplication(st engine.Statement) bool {
	return st.Name == appsql.Name || st.Name == appsql.NextName || st.Name == appsql.OwnName || st.Name == appsql.TxName
}

func beginsNextCommit(st engine.Statement) bool { return st.Name == appsql.NextName }

func limitLocks(name, millis string) engine.Statement {
	return engine.Statement{Name: name, SQL: "SELECT pg_catalog.set_config('lock_timeout',?,true)", Args: []engine.Value{engine.Text(millis)}}
}

// framed is the statements of a call with the engine's settings between them.
type framed struct {
	stmts []engine.Statement
	added []int // the positions of the settings, ascending
	// first go before all other settings of the transaction.
	first []engine.Statement
}

func (f *framed) add(stmts ...engine.Statement) {
	for _, st := range stmts {
		f.added = append(f.added, len(f.stmts))
		f.stmts = append(f.stmts, st)
	}
}

// frameInteractive gives the application's statements in a transaction of their own the server's settings.
func frameInteractive(stmts []engine.Statement) framed {
	first := slices.IndexFunc(stmts, isApplication)
	if first < 0 {
		return framed{stmts: stmts}
	}
	f := framed{stmts: slices.Clone(stmts[:first])}
	f.add(useServerSettings)
	f.stmts = append(f.stmts, stmts[first:]...)
	return f
}

// frame gives statements their allowance. iso is nil unless some are the application's.
func frame(stmts []engine.Statement, a allowance, iso *isolation) framed {
	if iso == nil && a.lock == 0 {
		return framed{stmts: stmts}
	}
	first, end := len(stmts), len(stmts)
	if iso != nil {
		first = slices.IndexFunc(stmts, isApplication)
		for !isApplication(stmts[end-1]) {
			end--
		}
	}
	f := framed{stmts: make([]engine.Statement, 0, len(stmts)+5*(end-first)+8)}
	if a.lock > 0 {
		f.add(limitLocks(nameLimit, millis(a.lock)))
	}
	for _, st := range stmts[:first] {
		if st.Name == plan.ApplicationLockName && a == shortFirstTry { // it is not held up if it waits for other batches
			f.add(limitLocks("", lockTimeout()))
		}
		f.stmts = append(f.stmts, st)
	}
	if iso == nil { // A trigger may have notified, and such commits take turns at a lock.
		f.add(limitLocks("", lockTimeout()))
		return f
	}
	switch iso.form {
	case withCursor:
		f.addCommits(stmts[first:end], iso)
	case withoutCursor:
		f.addCommitWithoutCursor(stmts[first:end], iso)
	case withoutBoundary:
		f.addCommitWithoutBoundary(stmts[first:end], iso)
	}
	f.stmts = append(f.stmts, stmts[end:]...)
	if iso.session.hasCitus {
		// Citus may have committed on a worker before COMMIT waits for its turn to notify. To give up
		// then would leave the application's statements applied, and the commit to be repeated.
		f.add(limitLocks("", "0"))
	}
	return f
}

// addCommits adds the application's statements, with a boundary around those of each commit.
func (f *framed) addCommits(stmts []engine.Statement, iso *isolation) {
	rows := []cursorRow{rowKeep}
	restore := func() {
		if iso.mayReset {
			f.add(resetSettings)
		}
		f.add(nextRow)
		rows = append(rows, rowRestore)
	}
	endCommit := func(checks ...engine.Statement) {
		f.add(iso.deferrable.fire...)
		f.add(checks...)
		if !iso.session.hasTemporary {
			f.add(dropTemporary)
		}
		restore()
	}
	if !iso.mayReset {
		f.add(useServerSettings)
	}
	restore()
	unchecked := 0
	for _, st := range stmts {
		switch {
		case beginsNextCommit(st):
			endCommit()
			f.add(iso.deferrable.rearm...)
			st.Name, unchecked = appsql.Name, 0
		case unchecked == checkEvery:
			f.add(nextRow)
			rows, unchecked = append(rows, rowCheck), 0
		}
		f.stmts = append(f.stmts, st)
		unchecked++
	}
	endCommit(iso.deferrable.verify...)
	if iso.several {
		f.add(refuseOpenCursors)
	}
	f.add(iso.resume())
	f.first = []engine.Statement{iso.declare(rows), nextRow}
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
