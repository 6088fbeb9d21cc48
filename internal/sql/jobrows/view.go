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
	with, state := stateInView(d)
	selectAll := selectOnSQLite
	if d == engine.PostgreSQL {
		selectAll = selectOnPostgres
	}
	return createView(d) + ViewName + ` AS ` + with + selectAll(waitingRows(d, state), storedRows(d, state))
}

// stateInView returns [stateOf] by the database's clock, and the WITH clause that it needs. SQLite would read its clock anew
// for each part, so a job that falls due during a query would be shown twice or not at all.
func stateInView(d engine.Dialect) (with, state string) {
	until := `'` + inboxrow.UntilMark + `'||` + nowText(d)
	if d == engine.PostgreSQL {
		return "", stateOf(d, nowMillis(d), until)
	}
	with = `WITH quorate_clock AS (SELECT ` + nowMillis(d) + ` AS millis,` + until + ` AS until) `
	return with, stateOf(d, `(SELECT millis FROM quorate_clock)`, `(SELECT until FROM quorate_clock)`)
}

func createView(d engine.Dialect) string {
	if d == engine.PostgreSQL {
		return `CREATE OR REPLACE VIEW `
	}
	return `CREATE VIEW IF NOT EXISTS `
}

func waitingRows(d engine.Dialect, state string) half {
	parts := []part{{Parked, isParked + ` AND ` + Starts(d)}}
	for _, s := range []State{Scheduled, Queued, Running, Retrying} {
		parts = append(parts, part{s, state + `='` + string(s) + `' AND ` + Starts(d)})
	}
	isExhausted := `q.exhausted_after>0`
	next := `CASE WHEN q.retry_at>0 THEN q.retry_at WHEN q.due>2 THEN q.due END`
	return half{
		table: "quorate_inbox", name: "q", id: "execution_id",
		texts:   []string{"execution_id", "event", "error", "exhausted_by"},
		numbers: []string{"seq", "slot", "due", "attempts", "retry_at", "parked", "arrived", "exhausted_after", "max_attempts"},
		parts:   parts,
		isShown: isOpen(d),
		values: map[string]string{
			"input":           valueAt(d, "q.event", "data"),
			"error":           `CASE WHEN ` + isExhausted + ` THEN q.exhausted_by WHEN q.attempts+q.parked>0 THEN ` + inboxrow.SQLWithoutNote(d, "q.error") + ` END`,
			"attempts":        `CASE WHEN ` + isExhausted + ` THEN q.exhausted_after ELSE q.attempts END`,
			"attempts_left":   `CASE WHEN ` + isExhausted + ` OR q.parked=1 THEN 0 WHEN q.max_attempts>q.attempts THEN q.max_attempts-q.attempts END`,
			"sent_at":         sentAt(d),
			"next_attempt_at": `CASE WHEN q.state IN ('` + string(Scheduled) + `','` + string(Retrying) + `') THEN ` + timeOf(d, next, "1e3") + ` END`,
		},
	}
}

// collated gives a column of the view the collation of Quorate's tables. A table of executions that others made may have
// another, and PostgreSQL refuses a view whose two parts disagree.
func collated(d engine.Dialect, column string) string {
	if d == engine.PostgreSQL {
		return column + ` COLLATE "C"`
	}
	return column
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
func storedParts(d engine.Dialect, state string) []part {
	// PostgreSQL always gives a range to the index. A list of two values it may only filter by, while the table is small.
	// BETWEEN would not come back as the same text from a view that was dumped and restored.
	inStatus := func(status string) string {
		return `e.quorate_list>='` + status + `' AND e.quorate_list<='` + status + `+'`
	}
	const isUnderWay = `e.quorate_list IN ('RUNNING','RUNNING+','PENDING','PENDING+','CANCELLING','CANCELLING+','','+')`
	isRetrying := `(` + facts.SQLIsRetrying(d, "e") + ` OR ` + ofFailedTurn(d, state, "1") + ` IS NOT NULL)`
	return []part{
		{Done, inStatus("DONE")},
		{Failed, inStatus("FAILED")},
		{Cancelled, inStatus("CANCELLED")},
		{Parked, inStatus("SUSPENDED") + ` AND ` + facts.SQLIsHalted(d, "e")},
		{"suspended", inStatus("SUSPENDED") + ` AND NOT ` + facts.SQLIsHalted(d, "e")},
		{Retrying, isUnderWay + ` AND ` + isRetrying},
		{Running, isUnderWay + ` AND NOT ` + isRetrying},
	}
}

func storedRows(d engine.Dialect, state string) half {
	ofJob := func(key string) []string { return []string{"history", inboxrow.JobRecord, key} }
	isRun := facts.SQLIsRun(d, "e")
	hasEnded := `e.state IN ('` + string(Done) + `','` + string(Failed) + `','` + string(Cancelled) + `')`
	errorOfTurn := `CASE WHEN e.state='` + string(Retrying) + `' THEN ` + ofFailedTurn(d, state, inboxrow.SQLWithoutNote(d, "q.error")) + ` END`
	inputOfRun := `coalesce(` + valueAt(d, "e.data", "history", inboxrow.RunBuffer, "0", "value") +
		`,(SELECT ` + valueAt(d, "j.data", "value") + ` FROM quorate_journal j WHERE j.execution_id=e.id AND j.place=0))`
	return half{
		table: "executions", name: "e", id: "id",
		texts:   []string{"quorate_list", "data"},
		numbers: []string{"quorate_moved"},
		parts:   storedParts(d, state),
		isShown: `CASE WHEN ` + hasEnded + ` THEN (` + facts.SQLMayBeJob(d, "e") + ` OR ` + isRun + `) AND NOT ` + hasSuccessor(d) + ` ELSE ` + isRun + ` END`,
		values: map[string]string{
			"input":       `CASE WHEN ` + isRun + ` THEN ` + inputOfRun + ` ELSE ` + valueAt(d, "e.data", ofJob("input")...) + ` END`,
			"result":      `CASE WHEN e.state='` + string(Done) + `' THEN ` + valueAt(d, "e.data", "context") + ` END`,
			"error":       `coalesce(nullif(` + facts.SQLText(d, "e.data", "error") + `,''),` + lastAt(d, "e.data", ofJob("errors")...) + `,` + errorOfTurn + `)`,
			"attempts":    facts.SQLNumber(d, "e.data", ofJob("attempts")...),
			"sent_at":     `coalesce(` + timeOf(d, facts.SQLNumber(d, "e.data", ofJob("sent")...), "1e3") + `,` + beganAt(d) + `)`,
			"finished_at": `CASE WHEN ` + facts.SQLIsFinished("e") + ` THEN ` + timeOf(d, `nullif(e.quorate_moved,0)`, "1e6") + ` END`,
		},
	}
}

// hasSuccessor tells that a later job waits at the id of a finished execution e. Whoever asks for that id must not take
// the earlier job's end for the answer. A parked job is a later one if e says so, or began before it was sent.
func hasSuccessor(d engine.Dialect) string {
	parkedLater := `q.seq>=` + facts.SQLNumber(d, "e.data", "history", inboxrow.ParkedFrom)
	isLater := `CASE WHEN q.parked=0 OR ` + parkedLater + ` THEN true ELSE ` + wasSentAfterBeginning(d) + ` END`
	return `EXISTS(SELECT 1 FROM quorate_inbox q WHERE q.execution_id=e.id AND q.definition_id||''=e.definition_id AND ` + isOpenStart(d) + ` AND ` + isLater + ` LIMIT 1 OFFSET 0)`
}

// wasSentAfterBeginning tells that q was sent after the latest job or run of e began. As in lifecycle.IsSuperseded, times
// that are less than two microseconds apart are one instant.
func wasSentAfterBeginning(d engine.Dialect) string {
	if d == engine.PostgreSQL {
		began := timeOf(d, `quorate_micros(CAST(e.data AS TEXT),'created_at')`, "1e6")
		return sentAt(d) + `>=` + began + `+interval '2 microseconds'`
	}
	// SQLite's functions round to milliseconds. So they give only the minute, and the seconds are read from the text.
	created := facts.SQLText(d, "q.event", "created_time")
	seconds := `CAST(substr(` + created + `,18) AS REAL)`
	minutes := `round((` + formatTime + `'%s',` + created + `)-` + seconds + `)/60)`
	sent := `CASE WHEN ` + goesByArrival + ` THEN q.arrived/1e3 ELSE ` + minutes + `*60+` + seconds + ` END`
	return sent + `>=` + facts.SQLText(d, "e.data", "created_at") + `+0.000002`
}

// beganAt is when the latest job or run of an execution e began. The column quorate_created has only the first.
func beganAt(d engine.Dialect) string {
	if d == engine.PostgreSQL {
		return timeOf(d, `quorate_micros(CAST(e.data AS TEXT),'created_at')/1000`, "1e3")
	}
	return timeOf(d, facts.SQLText(d, "e.data", "created_at"), "1")
}

// goesByArrival tells that another service has written q, and that the database has noted when.
const goesByArrival = `q.slot<0 AND q.arrived>0`

// sentAt is when q was sent. What another service has written in its event may be no time at all.
func sentAt(d engine.Dialect) string {
	created := facts.SQLText(d, "q.event", "created_time")
	stated := formatTime + isoFormat + `,` + created + `)`
	if d == engine.PostgreSQL {
		stated = `CAST(substring(` + created + ` FROM '^[1-9][0-9]{3}-[0-9-]{5}T[0-9:.]+(?:Z|[-+][0-9:]{5})$') AS timestamptz)`
	}
	return `CASE WHEN ` + goesByArrival + ` THEN ` + timeOf(d, "q.arrived", "1e3") + ` ELSE ` + stated + ` END`
}

// isoFormat gives the times on SQLite, which has no type for them. Such texts are ordered as their times.
const isoFormat = `'%Y-%m-%dT%H:%M:%fZ'`

// timeOf turns a number since 1970 into a time. perSecond tells its unit.
func timeOf(d engine.Dialect, number, perSecond string) string {
	seconds := `(` + number + `)/` + perSecond
	if d == engine.PostgreSQL {
		return `to_timestamp(` + seconds + `)`
	}
	return formatTime + isoFormat + `,` + seconds + `,'unixepoch')`
}

// rqlite parses each statement in which the name of a time function is followed by a bracket, and replaces 'now' by the
// time at which it gets the statement. The space keeps the view's text as it is. The two halves keep the view on the clock
// even if rqlite parses it.
const (
	formatTime = `strftime (`
	sqliteNow  = `'n'||'ow'`
)

// nowMillis is the time by the database's clock.
func nowMillis(d engine.Dialect) string {
	if d == engine.PostgreSQL {
		return `extract(epoch FROM statement_timestamp())*1000`
	}
	return `(` + formatTime + `'%J',` + sqliteNow + `)-2440587.5)*86400000`
}

func nowText(d engine.Dialect) string {
	if d == engine.PostgreSQL {
		return `to_char(statement_timestamp() AT TIME ZONE 'UTC','YYYY-MM-DD"T"HH24:MI:SS"Z"')`
	}
	return formatTime + `'%Y-%m-%dT%H:%M:%SZ',` + sqliteNow + `)`
}
