package jobrows

import (
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store/engine"
)

// ViewName is that of the view. Its columns are promised to other programs: see docs/tables.md.
const ViewName = "quorate_jobs"

// View returns the statement that creates the view. It has two halves: a row for each start q that waits, and a row for
// each execution e that is a workflow's run or a finished job. halves.go puts them together.
func View(d engine.Dialect) string {
	if d == engine.SQLite {
		return jobsOnSQLite()
	}
	state := stateOf(pg, nowMillis, `'`+inboxrow.UntilMark+`'||`+nowText)
	return createView + ViewName + ` AS ` + selectBoth(waitingRows(state), storedRows(state))
}

// pg is the dialect of the views that are made of the expressions of package facts. Those for SQLite are in sqlite.go.
const pg = engine.PostgreSQL

const createView = `CREATE OR REPLACE VIEW `

func waitingRows(state string) half {
	parts := []part{{Parked, isParked + ` AND ` + Starts(pg)}}
	for _, s := range []State{Scheduled, Queued, Running, Retrying} {
		parts = append(parts, part{s, state + `='` + string(s) + `' AND ` + Starts(pg)})
	}
	isExhausted := `q.exhausted_after>0`
	next := `CASE WHEN q.retry_at>0 THEN q.retry_at WHEN q.due>2 THEN q.due END`
	return half{
		table: "quorate_inbox", name: "q", id: "execution_id",
		texts:   []string{"execution_id", "event", "error", "exhausted_by"},
		numbers: []string{"seq", "slot", "due", "attempts", "retry_at", "parked", "arrived", "exhausted_after", "max_attempts"},
		parts:   parts,
		isShown: isOpen(pg),
		values: map[string]string{
			"input":           valueAt("q.event", "data"),
			"error":           `CASE WHEN ` + isExhausted + ` THEN q.exhausted_by WHEN q.attempts+q.parked>0 THEN ` + inboxrow.SQLWithoutNote(pg, "q.error") + ` END`,
			"attempts":        `CASE WHEN ` + isExhausted + ` THEN q.exhausted_after ELSE q.attempts END`,
			"attempts_left":   `CASE WHEN ` + isExhausted + ` OR q.parked=1 THEN 0 WHEN q.max_attempts>q.attempts THEN q.max_attempts-q.attempts END`,
			"sent_at":         sentAt(),
			"next_attempt_at": `CASE WHEN q.state IN ('` + string(Scheduled) + `','` + string(Retrying) + `') THEN ` + timeOf(next, "1e3") + ` END`,
		},
	}
}

// collated gives a column of the view the collation of Quorate's tables. A table of executions that others made may have
// another, and PostgreSQL refuses a view whose two parts disagree.
func collated(column string) string {
	return column + ` COLLATE "C"`
}

// isOpenStart selects the starts that are going to begin a job or a run, or that are parked on the way to that.
func isOpenStart(d engine.Dialect) string { return Starts(d) + ` AND ` + isOpen(d) }

// isOpen is that for a row q of the index of [Starts].
func isOpen(d engine.Dialect) string {
	mayBeginAgain := facts.SQLIsReusable(d, "x") + ` OR ` + facts.SQLHasWithdrawn(d, "x")
	isTaken := `CASE WHEN ` + facts.SQLIsFinished("x") + ` THEN NOT (` + mayBeginAgain + `) ELSE ` + facts.SQLIsRun(d, "x") + ` END`
	return facts.SQLIsStart(d, "q") + ` AND NOT ` + facts.SQLIsWithdrawn(d, "q") +
		` AND NOT coalesce((SELECT ` + isTaken + ` FROM executions x WHERE x.id=q.execution_id),false)`
}

// storedParts takes the state of a row q of the inbox.
func storedParts(state string) []part {
	// PostgreSQL always gives a range to the index. A list of two values it may only filter by, while the table is small.
	// BETWEEN would not come back as the same text from a view that was dumped and restored.
	inStatus := func(status string) string {
		return `e.quorate_list>='` + status + `' AND e.quorate_list<='` + status + `+'`
	}
	const isUnderWay = `e.quorate_list IN ('RUNNING','RUNNING+','PENDING','PENDING+','CANCELLING','CANCELLING+','','+')`
	isRetrying := `(` + facts.SQLIsRetrying(pg, "e") + ` OR ` + ofFailedTurn(state, "1") + ` IS NOT NULL)`
	return []part{
		{Done, inStatus("DONE")},
		{Failed, inStatus("FAILED")},
		{Cancelled, inStatus("CANCELLED")},
		{Parked, inStatus("SUSPENDED") + ` AND ` + facts.SQLIsHalted(pg, "e")},
		{"suspended", inStatus("SUSPENDED") + ` AND NOT ` + facts.SQLIsHalted(pg, "e")},
		{Retrying, isUnderWay + ` AND ` + isRetrying},
		{Running, isUnderWay + ` AND NOT ` + isRetrying},
	}
}

func storedRows(state string) half {
	ofJob := func(key string) []string { return []string{"history", inboxrow.JobRecord, key} }
	isRun := facts.SQLIsRun(pg, "e")
	hasEnded := `e.state IN ('` + string(Done) + `','` + string(Failed) + `','` + string(Cancelled) + `')`
	errorOfTurn := `CASE WHEN e.state='` + string(Retrying) + `' THEN ` + ofFailedTurn(state, inboxrow.SQLWithoutNote(pg, "q.error")) + ` END`
	inputOfRun := `coalesce(` + valueAt("e.data", "history", inboxrow.RunBuffer, "0", "value") +
		`,(SELECT ` + valueAt("j.data", "value") + ` FROM quorate_journal j WHERE j.execution_id=e.id AND j.place=0))`
	return half{
		table: "executions", name: "e", id: "id",
		texts:   []string{"quorate_list", "data"},
		numbers: []string{"quorate_moved"},
		parts:   storedParts(state),
		isShown: `CASE WHEN ` + hasEnded + ` THEN (` + facts.SQLMayBeJob(pg, "e") + ` OR ` + isRun + `) AND NOT ` + hasSuccessor() + ` ELSE ` + isRun + ` END`,
		values: map[string]string{
			"input":       `CASE WHEN ` + isRun + ` THEN ` + inputOfRun + ` ELSE ` + valueAt("e.data", ofJob("input")...) + ` END`,
			"result":      `CASE WHEN e.state='` + string(Done) + `' THEN ` + valueAt("e.data", "context") + ` END`,
			"error":       `coalesce(nullif(` + facts.SQLText(pg, "e.data", "error") + `,''),` + lastAt("e.data", ofJob("errors")...) + `,` + errorOfTurn + `)`,
			"attempts":    facts.SQLNumber(pg, "e.data", ofJob("attempts")...),
			"sent_at":     `coalesce(` + timeOf(facts.SQLNumber(pg, "e.data", ofJob("sent")...), "1e3") + `,` + beganAt() + `)`,
			"finished_at": `CASE WHEN ` + facts.SQLIsFinished("e") + ` THEN ` + timeOf(`nullif(e.quorate_moved,0)`, "1e6") + ` END`,
		},
	}
}

// hasSuccessor tells that a later job waits at the id of a finished execution e. Whoever asks for that id must not take
// the earlier job's end for the answer. A parked job is a later one if e says so, or began before it was sent.
func hasSuccessor() string {
	parkedLater := `q.seq>=` + facts.SQLNumber(pg, "e.data", "history", inboxrow.ParkedFrom)
	isLater := `CASE WHEN q.parked=0 OR ` + parkedLater + ` THEN true ELSE ` + wasSentAfterBeginning() + ` END`
	return `EXISTS(SELECT 1 FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND ` + isOpenStart(pg) + ` AND ` + isLater + ` LIMIT 1 OFFSET 0)`
}

// wasSentAfterBeginning tells that q was sent after the latest job or run of e began. As in lifecycle.IsSuperseded, times
// that are less than two microseconds apart are one instant.
func wasSentAfterBeginning() string {
	began := timeOf(`quorate_micros(CAST(e.data AS TEXT),'created_at')`, "1e6")
	return sentAt() + `>=` + began + `+interval '2 microseconds'`
}

// beganAt is when the latest job or run of an execution e began. The column quorate_created has only the first.
func beganAt() string {
	return timeOf(`quorate_micros(CAST(e.data AS TEXT),'created_at')/1000`, "1e3")
}

// goesByArrival tells that another service has written q, and that the database has noted when.
const goesByArrival = `q.slot<0 AND q.arrived>0`

// sentAt is when q was sent. What another service has written in its event may be no time at all.
func sentAt() string {
	created := facts.SQLText(pg, "q.event", "created_time")
	stated := `CAST(substring(` + created + ` FROM '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$') AS timestamptz)`
	return `CASE WHEN ` + goesByArrival + ` THEN ` + timeOf("q.arrived", "1e3") + ` ELSE ` + stated + ` END`
}

// timeOf turns a number since 1970 into a time. perSecond tells its unit.
func timeOf(number, perSecond string) string {
	seconds := `(` + number + `)/` + perSecond
	return `to_timestamp(` + seconds + `)`
}

// The time by the database's clock.
const (
	nowMillis = `extract(epoch FROM statement_timestamp())*1000`
	nowText   = `to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"')`
)
