package postgres

import (
	"time"

	"github.com/quorate/quorate/store/engine"
)

// To fire a commit's deferred triggers makes all constraints immediate, and no statement returns them to
// their defaults. So the next commit begins by deferring all, except those that the catalog calls
// DEFERRABLE INITIALLY IMMEDIATE.

// findDeferrable names those, and tells whether any constraint is deferred by default.
var findDeferrable = engine.Statement{SQL: `SELECT string_agg(DISTINCT connamespace::regnamespace||'.'||quote_ident(conname),',') FILTER (WHERE NOT condeferred),` +
	`count(*) FILTER (WHERE condeferred) FROM pg_catalog.pg_constraint WHERE condeferrable` +
	` AND has_schema_privilege(connamespace,'USAGE') AND NOT pg_is_other_temp_schema(connamespace) AND connamespace<>pg_my_temp_schema()`}

// maxDeferrableAge is how long the answer is used.
const maxDeferrableAge = time.Minute

// deferrable is the statements that return the constraints to their defaults.
type deferrable struct {
	rearm []engine.Statement
	read  time.Time
}

// rearmConstraints returns the statements that undo fireDeferred.
func (e *Engine) rearmConstraints(c *conn) ([]engine.Statement, *failure) {
	if known := e.deferrable.Load(); known != nil && time.Since(known.read) < maxDeferrableAge {
		return known.rearm, nil
	}
	answer, f := e.inquire(c, findDeferrable)
	if f != nil {
		return nil, f
	}
	rearm := []engine.Statement{boundary("SET CONSTRAINTS ALL DEFERRED")}
	if len(answer) != 2 {
		return rearm, nil
	}
	switch immediate, found := answer[0].Text(); {
	case found && answer[1] == engine.Int(0):
		rearm = nil // all are as they should be
	case found:
		rearm = append(rearm, boundary("SET CONSTRAINTS "+immediate+" IMMEDIATE"))
	}
	e.deferrable.Store(&deferrable{rearm: rearm, read: time.Now()})
	return rearm, nil
}

// mayLackConstraint reports whether a constraint that was named may be gone, or its schema gone or closed.
func mayLackConstraint(f *failure) bool {
	isOutOfReach := f.code == "42704" || f.code == "3F000" || f.code == "42501"
	return f.ofBoundary && isOutOfReach
}
