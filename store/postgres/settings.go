package postgres

import (
	"errors"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// plannerOff lists the planner settings that the engine sets to 0. All of the store's statements find their rows by an
// index. Without these settings, the server could choose a scan while a table is small, and a prepared statement would
// continue to use it after the table has grown. They are set after the login, because the session could otherwise not
// return to the server's values.
//
// seq_page_cost is included for a table that was analyzed just after its rows were deleted. The planner then expects
// one row from any index, but charges many pages to an index that is in the table's order, as the primary key is.
var plannerOff = []string{"enable_seqscan", "enable_bitmapscan", "enable_hashjoin", "enable_mergejoin", "jit", "seq_page_cost"}

// setPlanner turns off the settings in plannerOff for the session, and returns their names. It skips those that the
// connection string has set, and does nothing on a session that a pooler shares.
var setPlanner = engine.Statement{SQL: "SELECT name,pg_catalog.set_config(name,'0',false) FROM pg_catalog.pg_settings WHERE name IN ('" + strings.Join(plannerOff, "','") +
	"') AND source<>'client' AND pg_catalog.current_setting('quorate.session',true)='on'"}

// These are the names of statements whose settings also matter when another statement is prepared or described, because
// that step resolves table names and waits for table locks. See sendSettings.
const (
	nameLocal = "settings" // see setLocal
	nameLimit = "limit"    // a limitLocks at the start of a request
)

// useServerSettings undoes the engine's planner and compression settings for the rest of the transaction.
var useServerSettings = engine.Statement{
	SQL: "SELECT pg_catalog.set_config('" + strings.Join(plannerOff, "',NULL,true),pg_catalog.set_config('") + "',NULL,true)," +
		"pg_catalog.set_config('default_toast_compression',NULL,true)"}

func isApplication(st engine.Statement) bool {
	return st.Name == appsql.Name || st.Name == appsql.NextName || st.Name == appsql.OwnName || st.Name == appsql.TxName
}

func beginsNextCommit(st engine.Statement) bool { return st.Name == appsql.NextName }

// limitLocks returns a statement with the given Name that sets lock_timeout for the rest of the transaction.
func limitLocks(name, millis string) engine.Statement {
	return engine.Statement{Name: name, SQL: "SELECT pg_catalog.set_config('lock_timeout',?,true)", Args: []engine.Value{engine.Text(millis)}}
}

// framed holds the statements of a call, interleaved with those that the engine has added.
type framed struct {
	stmts []engine.Statement
	added []int // the indexes of the engine's statements, ascending
	// first holds statements that must precede all settings of the transaction. They are not part of stmts.
	first []engine.Statement
}

// add appends statements of the engine, whose results unframe removes.
func (f *framed) add(stmts ...engine.Statement) {
	for _, st := range stmts {
		f.added = append(f.added, len(f.stmts))
		f.stmts = append(f.stmts, st)
	}
}

// frameInteractive switches to the server's settings before the application's first statement in an interactive
// transaction's call.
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

// frame adds the statements that enforce the allowance a, and those that isolate the application's statements. iso is
// nil if stmts has none of the application's.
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
		if st.Name == plan.ApplicationLockName && a == shortFirstTry { // waiting for other batches does not count as being held up
			f.add(limitLocks("", lockTimeout()))
		}
		f.stmts = append(f.stmts, st)
	}
	if iso == nil { // A trigger may have notified, and such commits queue for a lock.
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
		// Citus may have committed on a worker before COMMIT waits for the lock to notify. A timeout at that point
		// would leave the application's statements applied, and the commit would be repeated.
		f.add(limitLocks("", "0"))
	}
	return f
}

// addCommits adds the application's statements, with a boundary around each commit's statements.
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

// unframe removes the results of the engine's statements, as if the call's statements had run alone. If one of the
// engine's statements failed, it blames the call's preceding statement.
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
