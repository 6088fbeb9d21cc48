package postgres

import (
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// If a deferred trigger sets off another one, a boundary runs the second at once, whereas COMMIT would run it after all
// others. To detect that, the boundary counts the writes that can set off a deferrable trigger or key, before and after
// it fires the triggers. If the count has grown, it refuses the commit, which is then resent: see without_boundary.go.
//
// The server counts writes per table, and does not list the tables that were written. The locks do not show them
// either, because a write's locks are released when a trigger catches its error. So the count covers all tables with
// deferrable triggers or keys. Checking a key writes nothing, so that count is skipped unless the connection has
// recently written to a table with one of the application's deferrable triggers.

// maxCountedTables is roughly the number of tables at which counting costs as much as running without a boundary.
const maxCountedTables = 500

// tableList lists tables with deferrable triggers. Each entry in types is the bitwise OR of tgtype over one table's
// triggers.
type tableList struct{ oids, types []string }

func (l *tableList) add(oid, triggerType int64) {
	l.oids = append(l.oids, strconv.FormatInt(oid, 10))
	l.types = append(l.types, strconv.FormatInt(triggerType, 10))
}

func (l *tableList) isTooLong() bool { return len(l.oids) > maxCountedTables }

func (l *tableList) args() []engine.Value {
	array := func(numbers []string) engine.Value { return engine.Text("{" + strings.Join(numbers, ",") + "}") }
	return []engine.Value{array(l.oids), array(l.types)}
}

// sqlWrites counts the writes that can set off the triggers of a tableList, whose args are its parameters. The bits 4,
// 8 and 16 of tgtype represent INSERT, DELETE and UPDATE.
const sqlWrites = `(SELECT pg_catalog.sum(` +
	`CASE WHEN tgtype&4>0 THEN pg_catalog.pg_stat_get_xact_tuples_inserted(tgrelid) ELSE 0 END+` +
	`CASE WHEN tgtype&8>0 THEN pg_catalog.pg_stat_get_xact_tuples_deleted(tgrelid) ELSE 0 END+` +
	`CASE WHEN tgtype&16>0 THEN pg_catalog.pg_stat_get_xact_tuples_updated(tgrelid) ELSE 0 END)` +
	` FROM ROWS FROM(pg_catalog.unnest(?::oid[]),pg_catalog.unnest(?::int[])) t(tgrelid,tgtype))`

const (
	sqlNoteWrites = "SELECT pg_catalog.set_config('quorate.writes',CASE WHEN " + sqlWrites + ">0 THEN " + sqlWrites + "::text ELSE 'none' END,true)"
	sqlNoted      = "pg_catalog.current_setting('quorate.writes')"
	sqlHasMore    = "CASE WHEN " + sqlNoted + "<>'none' THEN " + sqlNoted + "<>" + sqlWrites + "::text END"
)

// refuseIf returns a statement that fails if condition is true, or if the server does not count writes.
func refuseIf(condition string, args ...engine.Value) engine.Statement {
	return boundary("SELECT CASE WHEN "+condition+" OR NOT pg_catalog.current_setting('track_counts')::bool"+
		" THEN ('quorate repeats this commit alone, since a deferred trigger may set off another: '||pg_catalog.clock_timestamp()::text)::int END", args...)
}

// firing returns the statements that fire a commit's deferred triggers, and fail if one trigger may set off another.
// withTriggers lists the tables with deferrable triggers of the application. withAny adds those with deferrable keys.
func firing(withTriggers, withAny tableList) []engine.Statement {
	switch {
	case len(withTriggers.oids) == 0:
		return []engine.Statement{fireDeferred}
	case withTriggers.isTooLong():
		return []engine.Statement{refuseIf("true")}
	case withAny.isTooLong():
		return []engine.Statement{refuseIf(sqlWrites+">0", withTriggers.args()...), fireDeferred}
	}
	note := boundary(sqlNoteWrites, slices.Concat(withTriggers.args(), withAny.args())...)
	return []engine.Statement{note, fireDeferred, refuseIf(sqlHasMore, withAny.args()...)}
}
