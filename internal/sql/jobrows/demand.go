package jobrows

import (
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// DemandName is that of the view for autoscalers. Its columns are promised to other programs: see docs/sizing.md.
const DemandName = "quorate_demand"

// ForWorkers is the name of its column that leaves out the executions which wait at a limit.
const ForWorkers = "for_workers"

// WaitsPrefix and a definition are the id of the rows in quorate_replies in which workers report its waits, as a
// record.Waits. Each process has one. That table is there whenever the view is, and all releases remove its expired rows.
const WaitsPrefix = "quorate/waits/"

// demandWindow is how many due events the view reads of each range of an index. It reads the latest, since events that
// cannot be handled gather at the front.
const demandWindow = "50000"

// Demand returns the statement that creates the view. It has a row for each definition that has due events, with the
// number of executions on which a worker could work now, with and without those that wait at a limit.
func Demand(d engine.Dialect) string {
	if d == engine.SQLite {
		return demandOnSQLite()
	}
	const (
		columns = `definition_id,execution_id,due,retry_at`
		plain   = ` FROM quorate_inbox WHERE ` + inboxrow.SQLPlain
		first   = ` ORDER BY definition_id LIMIT 1`
		// This jumps from one definition to the next in the index.
		withPlain = `SELECT (SELECT definition_id` + plain + first + `)` +
			` UNION ALL SELECT (SELECT definition_id` + plain + ` AND definition_id>p.name` + first + `) FROM with_plain p WHERE p.name IS NOT NULL`

		// The delayed events of each definition are read only if those of all together fill their window. So the view does
		// not usually depend on their index, which an upgrade may have left to be built later.
		crowded     = `SELECT 1 AS yes FROM overdue LIMIT 1 OFFSET ` + demandWindow + `-1`
		delayed     = ` FROM quorate_inbox WHERE ` + Delayed
		withDelayed = `SELECT (SELECT definition_id` + delayed + first + `) FROM crowded` +
			` UNION ALL SELECT (SELECT definition_id` + delayed + ` AND definition_id>p.name` + first + `) FROM with_delayed p WHERE p.name IS NOT NULL`
	)
	now := `(SELECT CAST(` + nowMillis + ` AS BIGINT))`
	overdue := `SELECT ` + columns + ` FROM quorate_inbox WHERE due>0 AND parked=0 AND due<=` + now + ` ORDER BY due DESC,seq DESC LIMIT ` + demandWindow
	latest := `SELECT ` + columns + plain + ` AND ` + plan.BehindInDefinition(pg, "d.name", "0") + ` ORDER BY definition_id DESC,seq DESC LIMIT ` + demandWindow
	ownOverdue := delayed + ` AND definition_id=d.name AND due<=` + now + ` ORDER BY due DESC LIMIT `
	events := `SELECT * FROM (` + latest + `) l UNION ALL SELECT * FROM overdue WHERE definition_id=d.name` +
		` UNION ALL SELECT * FROM (SELECT ` + columns + ownOverdue + `(SELECT count(*)*` + demandWindow + ` FROM crowded)) o`
	// Without DISTINCT the planner would expect a definition for each event, and so compile the query: see firstRow.
	definitions := `SELECT name FROM with_plain WHERE name IS NOT NULL UNION SELECT DISTINCT definition_id FROM overdue` +
		` UNION SELECT name FROM with_delayed d WHERE (SELECT 1` + ownOverdue + `1)=1`

	// An event in backoff holds up the others of its execution. Only an urgent one, such as a request to cancel, passes it.
	isSuspended := `coalesce((SELECT e.quorate_list IN ('SUSPENDED','SUSPENDED+') FROM executions e WHERE ` + query.InByteOrder(pg, "e.id") + `=q.execution_id),false)`
	isReady := `min(CASE WHEN q.due=1 THEN q.retry_at END)<=` + now + ` OR max(q.retry_at)<=` + now + ` AND NOT ` + isSuspended
	ready := ` FROM (SELECT 1 FROM (` + events + `) q GROUP BY q.execution_id HAVING ` + isReady + `) r`
	// Each column counts by itself, so a query pays only for the one that it names.
	column := func(count, name string) string {
		return `CASE WHEN ` + isPaused("d.name") + ` THEN 0 ELSE ` + firstRow(count+` AS v`+ready) + ` END AS ` + name
	}

	return createView + DemandName + ` AS WITH RECURSIVE overdue AS (` + overdue + `),with_plain(name) AS (` + withPlain + `),` +
		`crowded AS (` + crowded + `),with_delayed(name) AS (` + withDelayed + `)` +
		` SELECT d.name AS definition,` + column(`count(*)`, "executions") + `,` + column(countForWorkers(now), ForWorkers) + ` FROM (` + definitions + `) d`
}

// countForWorkers takes from a count of executions those that workers have reported to wait at a limit. The view stops
// counting, so that alone could leave out some which have or lack a worker.
func countForWorkers(now string) string {
	reported := func(field string) string {
		return `(SELECT CAST(coalesce(sum(` + facts.SQLNumber(pg, "w.data", field) + `),0) AS BIGINT) FROM quorate_replies w` +
			` WHERE w.execution_id='` + WaitsPrefix + `'||d.name AND w.expires+0>` + now + `)`
	}
	return `greatest(count(*)-` + reported("at_limits") + `,least(count(*),` + reported("active") + `))`
}

// isPaused looks for a definition in the fleet's settings: see record.SettingsID.
func isPaused(definition string) string {
	const isSettings = `s.id='quorate/fleet'`
	paused := facts.SQLText(pg, "s.data", "context", "paused")
	return `EXISTS(SELECT 1 FROM executions s WHERE ` + isSettings + ` AND CAST(` + paused + ` AS jsonb)@>to_jsonb(` + definition + `))`
}
