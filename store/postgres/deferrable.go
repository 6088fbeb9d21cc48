package postgres

import (
	"errors"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// To fire a commit's deferred triggers makes all constraints immediate, and no statement returns them to
// their defaults. So the next commit begins by deferring all, except those that the catalog calls
// DEFERRABLE INITIALLY IMMEDIATE. The catalog also tells whether a deferred trigger can set off another: see cascade.go.
//
// The catalog is too large to read for each request. But each deferrable constraint has a trigger, and a new one gets a
// higher oid than those before it. So a request ends by looking for deferrable triggers above the highest oid that was read.
// By then it holds locks that keep further ones off its tables. That look misses a constraint that was altered or renamed, a
// migration that commits after a later one, oids that have wrapped around, and what is newer than the transaction's
// snapshot. The next read reports those.

// findDeferrable has the queries that newDeferrable takes the results of. The highest oid comes first, so that none below it is missed.
var findDeferrable = []engine.Statement{
	{SQL: `SELECT coalesce(max(oid),0)::int8,(current_setting('default_transaction_isolation') IN ('repeatable read','serializable'))::int FROM pg_catalog.pg_trigger`},
	{SQL: `SELECT oid::int8,connamespace::regnamespace||'.'||quote_ident(conname),condeferred::int,has_schema_privilege(connamespace,'USAGE')::int,(contype='t')::int` +
		` FROM pg_catalog.pg_constraint WHERE condeferrable AND NOT pg_is_other_temp_schema(connamespace) AND connamespace<>pg_my_temp_schema()`},
	{SQL: `SELECT tgrelid::int8,bit_or(tgtype),bit_or(tgtype) FILTER (WHERE NOT ` + sqlChecksKey + `) FROM pg_catalog.pg_trigger WHERE ` + sqlIsDeferrable + ` GROUP BY tgrelid`},
}

const sqlIsDeferrable = `tgdeferrable AND (SELECT NOT pg_catalog.pg_is_other_temp_schema(relnamespace) FROM pg_catalog.pg_class r WHERE r.oid=tgrelid)`

// sqlChecksKey goes by whether the trigger's function is built in. PostgreSQL 14 also calls a partition's copy of any trigger internal.
const sqlChecksKey = `(tgfoid<16384)`

// newConstraint is the text whose cast fails if the catalog has changed.
const newConstraint = "quorate repeats this batch, since a deferrable constraint is new: "

// sqlRefuseNewTriggers has an upper bound only so that every plan uses the index.
const sqlRefuseNewTriggers = `SELECT ('` + newConstraint + `'||tgname)::int FROM pg_catalog.pg_trigger` +
	` WHERE oid BETWEEN ?::oid AND 4294967295 AND ` + sqlIsDeferrable

// A commit may create a trigger and drop it again, as one on a temporary table. Only the server's count of writes shows that
// afterwards. The cursor of a batch runs the subquery with its first row, and makes the comparison with each.
const (
	sqlTriggersMade      = `pg_catalog.pg_stat_get_xact_tuples_inserted('pg_catalog.pg_trigger'::regclass)`
	sqlRefuseOwnTriggers = `CASE WHEN ` + sqlTriggersMade + `>(SELECT ` + sqlTriggersMade + `)` +
		` THEN ('quorate repeats this batch in parts, since it has created a trigger: '||job)::int END`
)

const (
	// maxDeferrableAge is how long the answer is used at most.
	maxDeferrableAge = time.Minute
	// maxImmediateNames is about where naming them for each commit costs as much as a transaction for each.
	maxImmediateNames = 100
)

// constraint is a deferrable one.
type constraint struct {
	name        string // with its schema, as in SQL
	isDeferred  bool   // by default
	isReachable bool   // the role may use its schema
	isTrigger   bool   // as opposed to a key
}

// isDeferredKey tells the kind that calls for no statement of its own. So a database that has no other need not notice a new one.
func (c constraint) isDeferredKey() bool { return c.isDeferred && !c.isTrigger }

// deferrable is what was read of the database's deferrable constraints, and the statements that they call for.
type deferrable struct {
	fire   []engine.Statement // end a commit
	rearm  []engine.Statement // return the constraints to their defaults, for the next commit
	verify []engine.Statement // refuse the request if the others are out of date
	// forbidsSharing tells that a transaction has room for one commit.
	forbidsSharing bool

	read       time.Time
	isOutdated atomic.Bool
	// isUnknown tells that the server has refused to show its catalog.
	isUnknown   bool
	constraints map[int64]constraint // by oid
	// verify is sure to find a new constraint only above this oid.
	watchedAbove        int64
	hasOnlyDeferredKeys bool
}

// readDeferrable asks the catalog, unless it has done so lately.
func (e *Engine) readDeferrable(c *conn) (*deferrable, *failure) {
	before := e.deferrable.Load()
	if before != nil && !before.isOutdated.Load() && time.Since(before.read) < maxDeferrableAge {
		return before, nil
	}
	answer, f := e.queryAllOptional(c, findDeferrable)
	if f != nil {
		return nil, f
	}
	d := newDeferrable(answer)
	if !e.deferrable.CompareAndSwap(before, d) {
		return d, nil // Another connection has read it too, and reports what there is to report.
	}
	wasUnknown := before != nil && before.isUnknown
	if d.isUnknown && !wasUnknown {
		e.opts.logger.Warn("quorate: the server refuses to list deferrable constraints, so steps with SQL share no batch, and what a deferred trigger " +
			"sets off runs at once; Quorate's role needs SELECT on pg_constraint, pg_trigger and pg_class")
	}
	if name := before.missed(d); name != "" {
		e.opts.logger.Warn("quorate: a deferrable constraint has changed, which may have been noticed late; steps with SQL may have had it checked "+
			"at another time than in a transaction of their own", "constraint", name, "from", before.read, "to", before.read.Add(maxDeferrableAge))
	}
	return d, nil
}

// missed returns the name of a constraint that has changed until a later read, unknown to verify. d may be nil.
func (d *deferrable) missed(later *deferrable) string {
	if d == nil {
		return ""
	}
	for oid, c := range later.constraints {
		known, isKnown := d.constraints[oid]
		wasNamed := !known.isDeferred
		hasChanged := !isKnown || c.isDeferred != known.isDeferred || wasNamed && c.name != known.name
		isHarmless := d.hasOnlyDeferredKeys && c.isDeferredKey()
		if hasChanged && !isHarmless && oid <= d.watchedAbove {
			return c.name
		}
	}
	return ""
}

// newDeferrable takes the results of findDeferrable, of which there are none if it was refused.
func newDeferrable(answer []engine.Result) *deferrable {
	d := &deferrable{read: time.Now(), constraints: make(map[int64]constraint)}
	if len(answer) != len(findDeferrable) {
		d.fire = []engine.Statement{fireDeferred}
		d.isUnknown = true
		d.forbidsSharing = true
		return d
	}
	d.hasOnlyDeferredKeys = true
	for _, row := range query.RowsOf(answer[1]) {
		c := constraint{name: row.Text(1), isDeferred: row.Int(2) == 1, isReachable: row.Int(3) == 1, isTrigger: row.Int(4) == 1}
		d.constraints[row.Int(0)] = c
		d.hasOnlyDeferredKeys = d.hasOnlyDeferredKeys && c.isDeferredKey()
	}

	session := query.FirstOf(answer[0])
	highest, keepsSnapshot := session.Int(0), session.Int(1) == 1
	refuseNew := sqlRefuseNewTriggers
	if d.hasOnlyDeferredKeys {
		refuseNew += " AND NOT (" + sqlChecksKey + " AND tginitdeferred)"
	}
	d.verify = []engine.Statement{boundary(refuseNew, engine.Int(min(highest+1, math.MaxUint32)))}
	d.watchedAbove = highest
	if keepsSnapshot {
		d.watchedAbove = math.MaxUint32
	}

	var withAny, withTriggers tableList
	for _, row := range query.RowsOf(answer[2]) {
		withAny.add(row.Int(0), row.Int(1))
		if !row.At(2).IsNull() {
			withTriggers.add(row.Int(0), row.Int(2))
		}
	}
	d.fire = firing(withTriggers, withAny)
	rearm, canRearm := rearming(d.constraints)
	d.rearm = rearm
	// With too many tables each commit is refused, so a batch would only fall apart.
	d.forbidsSharing = !canRearm || withTriggers.isTooLong()
	return d
}

// rearming returns the statements that take constraints from immediate to their defaults, if there are such.
func rearming(constraints map[int64]constraint) (_ []engine.Statement, ok bool) {
	var immediate []string
	isDeferred := make(map[string]bool)
	areReachable := true
	for _, c := range constraints {
		if c.isDeferred {
			isDeferred[c.name] = true
		} else {
			immediate = append(immediate, c.name)
			areReachable = areReachable && c.isReachable
		}
	}
	slices.Sort(immediate)
	immediate = slices.Compact(immediate)
	isAmbiguous := slices.ContainsFunc(immediate, func(name string) bool { return isDeferred[name] })
	deferAll := boundary("SET CONSTRAINTS ALL DEFERRED")
	switch {
	case len(immediate) == 0:
		return []engine.Statement{deferAll}, true
	case len(isDeferred) == 0:
		return nil, true
	case isAmbiguous || !areReachable || len(immediate) > maxImmediateNames:
		return nil, false
	}
	return []engine.Statement{deferAll, boundary("SET CONSTRAINTS " + strings.Join(immediate, ",") + " IMMEDIATE")}, true
}

// showsChangedCatalog reports whether a constraint is new, or one that was named may be gone, or its schema gone or closed.
// f may be nil.
func showsChangedCatalog(f *failure) bool {
	if f == nil || !f.inBoundary || f.inApplication {
		return false
	}
	refused, isRefused := errors.AsType[*engine.StatementError](f.err)
	isNew := isRefused && strings.Contains(refused.Message, newConstraint)
	isOutOfReach := f.code == "42704" || f.code == "3F000" || f.code == "42501"
	return isNew || isOutOfReach
}
