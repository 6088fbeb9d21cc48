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

// Firing a commit's deferred triggers makes all constraints immediate, and no statement restores their defaults. So the
// next commit begins by deferring all constraints, except those that the catalog lists as DEFERRABLE INITIALLY
// IMMEDIATE. The catalog also shows whether one deferred trigger can set off another: see cascade.go.
//
// The catalog is too large to read for each request. But each deferrable constraint has a trigger, and a new trigger
// gets a higher OID than the earlier ones. So a request ends with a check for deferrable triggers above the highest OID
// that was read. By then the request holds locks that prevent new triggers on its tables. The check misses a constraint
// that was altered or renamed, a migration that commits after a later one, OIDs that have wrapped around, and anything
// newer than the transaction's snapshot. The next read of the catalog logs such changes.

// findDeferrable reads the highest trigger OID, the deferrable constraints, and the tables with deferrable triggers.
// The highest OID is read first, so that the later queries miss nothing below it.
var findDeferrable = []engine.Statement{
	{SQL: `SELECT coalesce(max(oid),0)::int8,(current_setting('default_transaction_isolation') IN ('repeatable read','serializable'))::int FROM pg_catalog.pg_trigger`},
	{SQL: `SELECT oid::int8,connamespace::regnamespace||'.'||quote_ident(conname),condeferred::int,has_schema_privilege(connamespace,'USAGE')::int,(contype='t')::int` +
		` FROM pg_catalog.pg_constraint WHERE condeferrable AND NOT pg_is_other_temp_schema(connamespace) AND connamespace<>pg_my_temp_schema()`},
	{SQL: `SELECT tgrelid::int8,bit_or(tgtype),bit_or(tgtype) FILTER (WHERE NOT ` + sqlChecksKey + `) FROM pg_catalog.pg_trigger WHERE ` + sqlIsDeferrable + ` GROUP BY tgrelid`},
}

const sqlIsDeferrable = `tgdeferrable AND (SELECT NOT pg_catalog.pg_is_other_temp_schema(relnamespace) FROM pg_catalog.pg_class r WHERE r.oid=tgrelid)`

// sqlChecksKey is true for a trigger that checks a key, which it recognises by its built-in function. tgisinternal
// would be wrong, because PostgreSQL 14 also sets it for a partition's copy of any trigger.
const sqlChecksKey = `(tgfoid<16384)`

// newConstraint is the text whose cast fails if the catalog has changed.
const newConstraint = "quorate repeats this batch, since a deferrable constraint is new: "

// sqlRefuseNewTriggers fails if a deferrable trigger's OID is at least the parameter. The upper bound is there only so
// that every plan uses the index.
const sqlRefuseNewTriggers = `SELECT ('` + newConstraint + `'||tgname)::int FROM pg_catalog.pg_trigger` +
	` WHERE oid BETWEEN ?::oid AND 4294967295 AND ` + sqlIsDeferrable

// sqlRefuseOwnTriggers fails if the batch has created a trigger. A commit may create one and drop it again, for example
// on a temporary table, and afterwards only the server's count of writes shows that. The batch's cursor runs the
// subquery once, for its first row, and makes the comparison for each row.
const (
	sqlTriggersMade      = `pg_catalog.pg_stat_get_xact_tuples_inserted('pg_catalog.pg_trigger'::regclass)`
	sqlRefuseOwnTriggers = `CASE WHEN ` + sqlTriggersMade + `>(SELECT ` + sqlTriggersMade + `)` +
		` THEN ('quorate repeats this batch in parts, since it has created a trigger: '||job)::int END`
)

const (
	// maxDeferrableAge is how long a read of the catalog is used at most.
	maxDeferrableAge = time.Minute
	// maxImmediateNames is roughly the number of immediate constraints at which naming them for each commit costs as
	// much as a transaction for each commit.
	maxImmediateNames = 100
)

// constraint describes a deferrable constraint.
type constraint struct {
	name        string // with its schema, as in SQL
	isDeferred  bool   // it is INITIALLY DEFERRED
	isReachable bool   // the role may use its schema
	isTrigger   bool   // it is a constraint trigger, and not a key
}

// isDeferredKey reports whether c is a key that is deferred by default. Such a constraint needs no statement of its
// own, so if a database has only these, the engine need not notice a new one.
func (c constraint) isDeferredKey() bool { return c.isDeferred && !c.isTrigger }

// deferrable holds one read of the database's deferrable constraints, and the boundary statements that they require.
type deferrable struct {
	fire   []engine.Statement // fire the deferred triggers at the end of a commit
	rearm  []engine.Statement // return the constraints to their defaults, for the next commit
	verify []engine.Statement // fail if fire and rearm are out of date
	// forbidsSharing is true if each commit needs its own transaction.
	forbidsSharing bool

	read       time.Time
	isOutdated atomic.Bool
	// isUnknown is true if the server has refused to show its catalog.
	isUnknown   bool
	constraints map[int64]constraint // by oid
	// watchedAbove is the OID above which verify is certain to find a new constraint.
	watchedAbove        int64
	hasOnlyDeferredKeys bool
}

// readDeferrable returns the deferrable constraints. It reads the catalog if the last read is too old or known to be
// outdated, and logs any change that verify may have missed.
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
		return d, nil // Another connection has read the catalog too, and logs the warnings.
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

// missed returns the name of a constraint that differs between d and a later read in a way that d.verify may not have
// noticed. It returns "" if there is none. d may be nil.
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

// newDeferrable builds a deferrable from the results of findDeferrable. answer is empty if the server refused the
// queries.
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
	// With too many tables, the boundary refuses every commit, so a batch would always be split.
	d.forbidsSharing = !canRearm || withTriggers.isTooLong()
	return d
}

// rearming returns the statements that restore the constraints' defaults after all were made immediate. ok is false if
// that is impossible or too costly.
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

// showsChangedCatalog reports whether f suggests that the last read of the catalog is outdated. Either a constraint is
// new, or a named constraint or its schema is gone or no longer accessible. f may be nil.
func showsChangedCatalog(f *failure) bool {
	if f == nil || !f.inBoundary || f.inApplication {
		return false
	}
	refused, isRefused := errors.AsType[*engine.StatementError](f.err)
	isNew := isRefused && strings.Contains(refused.Message, newConstraint)
	isOutOfReach := f.code == "42704" || f.code == "3F000" || f.code == "42501"
	return isNew || isOutOfReach
}
