package plan

import (
	"strings"
	"sync"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

const (
	// claimColumns are the columns of the row w, to which all conditions in this file refer.
	claimColumns = `definition,target,slot,due,reuse,own,merged,event`
	claimValues  = `?,?,?,?,?,?,?,?`

	// verdictColumn is the name under which statements return verdicts.
	verdictColumn = "quorate_verdict"

	// isVerdictOfClaim is true if the row s of quorate_sent is the verdict of the claim w.
	isVerdictOfClaim = `s.token BETWEEN w.token||'0' AND w.token||'1'`

	// touchToken changes nothing, but locks and returns a token that is there already.
	touchToken = `ON CONFLICT(token) DO UPDATE SET token=excluded.token`
)

// claimSQL writes the statements of claims for a dialect. Expressions such as seq-0 and the concatenation of an empty
// string keep the planner from using an index on that column instead of the index by id.
type claimSQL struct {
	d      engine.Dialect
	tables SendTables
}

// oneLine removes the line breaks and the indentation of a statement.
var oneLine = strings.NewReplacer("\n", " ", "\t", "").Replace

// first returns a subquery for a value of the first row that a table has for the claimed id.
//
// An application's connection lacks the planner settings of the engine, and keeps the plans that it made while the tables
// were empty. The order and [query.NoSort] leave PostgreSQL no plan but the index by id.
func (c claimSQL) first(value, table, id, condition string) string {
	if c.d == engine.SQLite {
		return `(SELECT ` + value + `
			FROM ` + table + `
			WHERE ` + id + `=w.target
			AND ` + condition + `
			LIMIT 1)`
	}
	return `(SELECT ` + value + `
		FROM ` + table + query.NoSort + `
		WHERE ` + id + `=ANY(ARRAY[w.target])
		AND ` + condition + `
		ORDER BY ` + id + `
		LIMIT 1)`
}

// ofExecution returns a subquery for a value of the execution e that has the claimed id, or null. It ignores an
// execution of another definition. The start event is then stored and a worker parks it, which shows the clash to an
// operator.
func (c claimSQL) ofExecution(value string) string {
	return c.first(value, c.tables.Executions+` e`, `e.id`, `e.definition_id||''=w.definition`)
}

// hasStart returns a condition that is true if the claimed id has a start event i that meets the given condition.
func (c claimSQL) hasStart(condition string) string {
	return c.first(`1`, c.tables.Inbox+` i`, `i.execution_id`, `i.name IS NULL
		AND `+query.Instr(c.d)+`(i.event,'"`+inboxrow.StartKind+`"')>0
		AND `+condition) + ` IS NOT NULL`
}

// hasCancelAfter returns a condition that is true if the claimed id has a request to cancel with a sequence number
// above seq. Such a request is always urgent or delegated.
func (c claimSQL) hasCancelAfter(seq string) string {
	return c.first(`1`, c.tables.Inbox+` c`, `c.execution_id`, `(c.name IS NOT NULL OR c.due>0 OR c.parked=1)
		AND c.due-0 IN (1,2)
		AND c.parked-0=0
		AND c.definition_id||''=w.definition
		AND c.seq-0>`+seq+`
		AND `+facts.SQLIsOfKind(c.d, "c", inboxrow.CancelKind)) + ` IS NOT NULL`
}

// isHeldByStart returns a condition that is true if a start in the inbox holds the id, because a job is unfinished or a
// run is about to begin. A parked start does not hold it, nor does one that the claim names as Own or Merged.
//
// A request to cancel frees the id before a worker has handled it. Otherwise cancelling and then enqueuing would
// report a duplicate of work that never runs.
func (c claimSQL) isHeldByStart() string {
	// A start that was sent again counts under its first number.
	seq := `coalesce(` + facts.SQLRareNumber(c.d, "i.event", "meta", inboxrow.FirstSeq) + `,i.seq)`
	withdrawnUpTo := c.ofExecution(facts.SQLRareNumber(c.d, "e.data", "history", inboxrow.Withdrawn))
	return c.hasStart(`CASE
		WHEN i.parked=1 OR i.definition_id<>w.definition OR i.seq IN (w.own,w.merged) THEN false
		WHEN NOT ` + facts.SQLIsStart(c.d, "i") + ` THEN false
		WHEN w.reuse='no' THEN true
		WHEN ` + seq + `<=` + withdrawnUpTo + ` THEN false
		ELSE NOT (` + c.hasCancelAfter(seq) + `)
		END`)
}

// unfinishedHolds returns a condition that is true if the unfinished execution e holds the id. It always does if ids
// are not reused. Otherwise only a run holds it, because the start event decides for a job. A cancellation frees the id
// of a run, even while the request is still in the inbox. The exception is a run that has begun and lacks the mark of
// reuse, if the sender does not know whether ids are reused.
func (c claimSQL) unfinishedHolds() string {
	inHistory := func(path ...string) string {
		return facts.SQLHas(c.d, "e.data", append([]string{"history"}, path...)...)
	}
	hasBegun := facts.SQLIsRun(c.d, "e")
	return `CASE
		WHEN w.reuse='no' THEN true
		WHEN NOT (` + hasBegun + ` OR ` + inHistory(inboxrow.RunParkedBy) + `) THEN false
		WHEN w.reuse='' AND NOT ` + facts.SQLIsReusable(c.d, "e") + ` AND ` + hasBegun + ` THEN true
		WHEN ` + inHistory(inboxrow.RunHeader, "cancelled") + ` THEN false
		WHEN ` + inHistory(inboxrow.CancelledLate) + ` THEN false
		ELSE NOT (` + c.hasCancelAfter(`0`) + `)
		END`
}

// finishedHolds returns a condition that is true if the finished execution e holds the id, which it does unless ids are
// reused. If the sender does not know that, the execution's mark of reuse decides.
//
// Work that an operator has terminated before it began may lack the mark of reuse until a worker has removed its start.
func (c claimSQL) finishedHolds() string {
	return `CASE
		WHEN w.reuse<>'' THEN w.reuse='no'
		WHEN ` + facts.SQLIsReusable(c.d, "e") + ` THEN false
		WHEN ` + facts.SQLHasWithdrawn(c.d, "e") + ` THEN NOT (` + c.hasStart(`true`) + `)
		ELSE true
		END`
}

// insertIfFree returns a statement that stores the events of the rows w whose ids are free. Both arguments are SQL:
// event is the value to store, and finishedHolds is the condition under which a finished execution keeps its id.
func (c claimSQL) insertIfFree(event, finishedHolds string) string {
	isHeldByExecution := c.ofExecution(`CASE
		WHEN ` + facts.SQLIsFinished("e") + ` THEN ` + finishedHolds + `
		ELSE ` + c.unfinishedHolds() + `
		END`)
	return `INSERT INTO ` + c.tables.Inbox + `(definition_id,execution_id,slot,due,event)
		SELECT w.definition,w.target,w.slot,w.due,` + event + `
		FROM w
		WHERE NOT (` + c.isHeldByStart() + `)
		AND ` + isHeldByExecution + ` IS NOT TRUE`
}

// storedVerdict returns a subquery for the verdict that an earlier copy of the request has stored, or null.
func (c claimSQL) storedVerdict() string {
	return `(SELECT s.token
		FROM ` + c.tables.Sent + ` s` + query.NoSortOn(c.d) + `
		WHERE ` + isVerdictOfClaim + `
		ORDER BY s.token
		LIMIT 1)`
}

// single returns the statement for a claim whose request cannot be repeated.
func (c claimSQL) single() string {
	return `WITH w(` + claimColumns + `) AS (VALUES {(` + claimValues + `)})
		` + c.insertIfFree(`w.event`, c.finishedHolds())
}

// repeatable returns the statement for claims whose request may arrive twice. The claims must be for different ids.
func (c claimSQL) repeatable(event string) string {
	sql := `WITH w(n,token,` + claimColumns + `) AS (VALUES {(?,?,` + claimValues + `)})
		` + c.insertIfFree(event, c.finishedHolds()) + `
		AND ` + c.storedVerdict() + ` IS NULL
		ORDER BY w.n`
	if c.d == engine.PostgreSQL {
		sql += ` RETURNING seq`
	}
	return sql
}

// verdict returns the statement that runs after repeatable, and stores and returns the verdicts.
func (c claimSQL) verdict() string {
	earlier, source := c.storedVerdict(), `w`
	isStored := c.hasStart(`substr(i.event,1,length(w.head))=w.head`)
	if c.d == engine.SQLite {
		// This says the same in a form that the parser of rqlite 8.23 accepts: see the package's documentation.
		earlier, source = `s.token`, `w LEFT JOIN `+c.tables.Sent+` s ON `+isVerdictOfClaim
		isStored = `EXISTS(SELECT 1
			FROM ` + c.tables.Inbox + `
			WHERE execution_id=w.target
			AND name IS NULL
			AND instr(event,'"` + inboxrow.StartKind + `"')>0
			AND substr(event,1,length(w.head))=w.head)`
	}
	return `WITH w(token,target,head) AS (VALUES {(?,?,?)})
		INSERT INTO ` + c.tables.Sent + `(token)
		SELECT coalesce(` + earlier + `,w.token||CASE WHEN ` + isStored + ` THEN '1' ELSE '0' END)
		FROM ` + source + `
		WHERE true
		` + touchToken + `
		RETURNING token AS ` + verdictColumn
}

// ofCommit returns the statement for claims that are part of commits. hasWon is an SQL condition that is true if the
// commit of the row w has won. Of several such claims for one id, only the first stores its start event.
//
// A commit returns no receipt, so its sender could not learn that a finished run still holds the id. The statement
// therefore treats that id as free. The worker later drops the start event, and reports that it did.
func (c claimSQL) ofCommit(hasWon string) string {
	return `WITH w(n,id,token,` + claimColumns + `) AS (VALUES {(?,?,?,` + claimValues + `)})
		` + c.insertIfFree(`w.event`, `false`) + `
		AND (w.n IN (SELECT min(w.n) FROM w WHERE ` + hasWon + ` GROUP BY w.definition,w.target)) IS TRUE
		ORDER BY w.n`
}

// lock returns the statement that waits for other transactions that have claimed the same ids.
func (c claimSQL) lock() string {
	return `WITH w(token) AS (VALUES {(?)})
		INSERT INTO ` + c.tables.Sent + `(token)
		SELECT w.token
		FROM w
		` + touchToken
}

// claimTexts are the statements of claims in one form of a batch. Only PostgreSQL has lock, and only SQLite has single.
type claimTexts struct{ lock, single, repeatable, verdict, ofCommit *Text }

// newClaimTexts builds the statements for one form. hasWon is explained at [claimSQL.ofCommit].
func newClaimTexts(d engine.Dialect, hasWon string) *claimTexts {
	c := claimSQL{d, Unqualified}
	text := func(name, sql string) *Text { return NewText(name, oneLine(sql)).withArrays() }
	texts := &claimTexts{
		repeatable: text("claim", c.repeatable(`w.event`)).withRowNumber().withToken(),
		verdict:    text("verdict", c.verdict()),
		ofCommit:   text("claim", c.ofCommit(hasWon)).withRowNumber().withID().withToken(),
	}
	if d == engine.PostgreSQL {
		texts.lock = text("lock subject", c.lock())
	} else {
		texts.single = text("claim", c.single()).unshared() // Its row count is the verdict.
	}
	return texts
}

// allClaimTexts are built on first use, since most programs need none of them.
var allClaimTexts = sync.OnceValue(func() map[*form]*claimTexts {
	return map[*form]*claimTexts{
		&sqliteOptimistic:    newClaimTexts(engine.SQLite, "true"),
		&sqliteConditional:   newClaimTexts(engine.SQLite, isNotLost),
		&postgresOptimistic:  newClaimTexts(engine.PostgreSQL, "true"),
		&postgresConditional: newClaimTexts(engine.PostgreSQL, isWinner),
	}
})

func claimTextsOf(f *form) *claimTexts { return allClaimTexts()[f] }

func (t *claimTexts) all() []*Text {
	return []*Text{t.lock, t.single, t.repeatable, t.verdict, t.ofCommit}
}
