package jobrows

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store/engine"
)

// ViewName is that of the view. Its columns are promised to other programs: see docs/tables.md.
const ViewName = "quorate_jobs"

// View returns the statement that creates the view. It has two parts: a row for each start q that waits, and a row for
// each execution e that is a workflow's run or a finished job.
//
// The parts give their conditions as a column, since PostgreSQL takes a join into a UNION ALL only if no part has a WHERE.
func View(d engine.Dialect) string {
	const columns = `id,definition,state,input,result,error,attempts,attempts_left,sent_at,next_attempt_at,finished_at`
	return createView(d) + ViewName + ` AS SELECT ` + columns + ` FROM (` + waitingRows(d) + ` UNION ALL ` + storedRows(d) + `) parts WHERE is_shown`
}

func createView(d engine.Dialect) string {
	if d == engine.PostgreSQL {
		return `CREATE OR REPLACE VIEW `
	}
	return `CREATE VIEW IF NOT EXISTS `
}

func waitingRows(d engine.Dialect) string {
	now := nowMillis(d)
	state := stateOf(d, now, `'`+inboxrow.UntilMark+`'||`+nowText(d))
	isExhausted := `q.exhausted_after>0`
	failure := `CASE WHEN ` + notePlace(d) + `=0 THEN q.error WHEN ` + notePlace(d) + `>1 THEN substr(q.error,1,` + notePlace(d) + `-2) END`
	next := `CASE WHEN q.retry_at>0 THEN q.retry_at WHEN q.due>2 THEN q.due END`
	return `SELECT ` + collated(d, "q.execution_id") + ` AS id,` + collated(d, "q.definition_id") + ` AS definition,` + state + ` AS state,` +
		valueAt(d, "q.event", "data") + ` AS input,` +
		nullOf(d, "jsonb") + ` AS result,` +
		`CASE WHEN ` + isExhausted + ` THEN q.exhausted_by WHEN q.attempts+q.parked>0 THEN nullif(` + failure + `,'') END AS error,` +
		`CASE WHEN ` + isExhausted + ` THEN q.exhausted_after ELSE q.attempts END AS attempts,` +
		`CASE WHEN ` + isExhausted + ` OR q.parked=1 THEN 0 WHEN q.max_attempts>q.attempts THEN q.max_attempts-q.attempts END AS attempts_left,` +
		sentAt(d) + ` AS sent_at,` +
		`CASE WHEN ` + state + ` IN ('` + string(Scheduled) + `','` + string(Retrying) + `') THEN ` + timeOf(d, next, "1e3") + ` END AS next_attempt_at,` +
		nullOf(d, "timestamptz") + ` AS finished_at,` +
		isOpenStart(d) + ` AS is_shown FROM quorate_inbox q`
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
func isOpenStart(d engine.Dialect) string {
	mayBeginAgain := hasKey(d, "x.data", inboxrow.Reusable) + ` OR ` + hasKey(d, "x.data", inboxrow.Withdrawn)
	isTaken := `CASE WHEN ` + hasFinished("x") + ` THEN NOT (` + mayBeginAgain + `) ELSE ` + hasKey(d, "x.data", inboxrow.RunHeader) + ` END`
	return Starts(d) + ` AND ` + isStart(d) + ` AND NOT ` + isWithdrawn(d) +
		` AND NOT coalesce((SELECT ` + isTaken + ` FROM executions x WHERE x.id=q.execution_id),false)`
}

func storedRows(d engine.Dialect) string {
	const status = `rtrim(e.quorate_list,'+')`
	ofJob := func(key string) []string { return []string{"history", inboxrow.JobRecord, key} }
	isRun := hasKey(d, "e.data", inboxrow.RunHeader)
	isRetrying := `e.quorate_summary LIKE '%;is=retrying;%;v='||e.version||'"%'`
	state := `CASE WHEN ` + hasFinished("e") + ` THEN lower(` + status + `)` +
		` WHEN ` + status + `='SUSPENDED' AND ` + hasKey(d, "e.data", inboxrow.HaltedBy) + ` THEN '` + string(Parked) + `'` +
		` WHEN ` + status + `='SUSPENDED' THEN 'suspended'` +
		` WHEN ` + isRetrying + ` THEN '` + string(Retrying) + `' ELSE '` + string(Running) + `' END`
	inputOfRun := `coalesce(` + valueAt(d, "e.data", "history", inboxrow.RunBuffer, "0", "value") +
		`,(SELECT ` + valueAt(d, "j.data", "value") + ` FROM quorate_journal j WHERE j.execution_id=e.id AND j.place=0))`
	sent := `coalesce(` + timeOf(d, numberAt(d, "e.data", ofJob("sent")...), "1e3") + `,` + beganAt(d) + `)`
	return `SELECT e.id,e.definition_id,` + state + `,` +
		`CASE WHEN ` + isRun + ` THEN ` + inputOfRun + ` ELSE ` + valueAt(d, "e.data", ofJob("input")...) + ` END,` +
		`CASE WHEN ` + status + `='DONE' THEN ` + valueAt(d, "e.data", "context") + ` END,` +
		`coalesce(nullif(` + textAt(d, "e.data", "error") + `,''),` + lastAt(d, "e.data", ofJob("errors")...) + `),` +
		numberAt(d, "e.data", ofJob("attempts")...) + `,` +
		nullOf(d, "bigint") + `,` + sent + `,` + nullOf(d, "timestamptz") + `,` +
		`CASE WHEN ` + hasFinished("e") + ` THEN ` + timeOf(d, `nullif(e.quorate_moved,0)`, "1e6") + ` END,` +
		`CASE WHEN ` + hasFinished("e") + ` THEN (` + isRun + ` OR ` + mayBeJob(d) + `) AND NOT ` + hasSuccessor(d) +
		` ELSE ` + isRun + ` END FROM executions e`
}

// mayBeJob is about a finished execution e. Earlier releases and operators end a job without its record. What they leave
// looks like any other execution whose id may be used again, or that was cancelled before it had a state.
func mayBeJob(d engine.Dialect) string {
	isEmpty := textAt(d, "e.data", "context") + `='{}'`
	return hasKey(d, "e.data", inboxrow.Reusable) + ` OR e.quorate_list IN ('CANCELLED','CANCELLED+') AND ` + isEmpty
}

// hasSuccessor tells that a later job waits at the id of a finished execution e. Whoever asks for that id must not take
// the earlier job's end for the answer. A parked job is a later one if e says so, or began before it was sent.
func hasSuccessor(d engine.Dialect) string {
	parkedLater := `q.seq>=` + numberAt(d, "e.data", "history", inboxrow.ParkedFrom)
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
	created := textAt(d, "q.event", "created_time")
	seconds := `CAST(substr(` + created + `,18) AS REAL)`
	minutes := `round((` + formatTime + `'%s',` + created + `)-` + seconds + `)/60)`
	sent := `CASE WHEN ` + goesByArrival + ` THEN q.arrived/1e3 ELSE ` + minutes + `*60+` + seconds + ` END`
	return sent + `>=` + textAt(d, "e.data", "created_at") + `+0.000002`
}

// beganAt is when the latest job or run of an execution e began. The column quorate_created has only the first.
func beganAt(d engine.Dialect) string {
	if d == engine.PostgreSQL {
		return timeOf(d, `quorate_micros(CAST(e.data AS TEXT),'created_at')/1000`, "1e3")
	}
	return timeOf(d, textAt(d, "e.data", "created_at"), "1")
}

func hasFinished(table string) string {
	return `rtrim(` + table + `.quorate_list,'+') IN ('DONE','FAILED','CANCELLED')`
}

// goesByArrival tells that another service has written q, and that the database has noted when.
const goesByArrival = `q.slot<0 AND q.arrived>0`

// sentAt is when q was sent. What another service has written in its event may be no time at all.
func sentAt(d engine.Dialect) string {
	created := textAt(d, "q.event", "created_time")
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

func nullOf(d engine.Dialect, postgresType string) string {
	if d == engine.PostgreSQL {
		return `CAST(NULL AS ` + postgresType + `)`
	}
	return `NULL`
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
