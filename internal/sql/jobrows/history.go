package jobrows

import (
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// HistoryName is that of the view of finished jobs. Its columns are promised to other programs: see docs/tables.md.
const HistoryName = "quorate_job_history"

// History returns the statement that creates that view. An id's last job is in its execution e, and the earlier ones are rows
// h of quorate_history, whose data has the same form. As in [View], the parts give their conditions as a column.
func History(d engine.Dialect) string {
	if d == engine.SQLite {
		return historyOnSQLite()
	}
	earlier := `SELECT h.execution_id AS id,h.definition_id AS definition,h.place AS place,h.finished AS finished,h.data AS data,` +
		`h.ending<>'` + plan.Spared + `' AS is_shown FROM quorate_history h`
	last := `SELECT ` + collated("e.id") + `,` + collated("e.definition_id") + `,` + plan.LastPlace(pg, collated("e.id")) + `+1,e.quorate_moved,` +
		collated("CAST(e.data AS TEXT)") + `,` + facts.SQLIsFinished("e") + ` AND ` + facts.SQLHas(pg, "e.data", "history", inboxrow.JobRecord) + ` FROM executions e`

	ofJob := func(key string) []string { return []string{"history", inboxrow.JobRecord, key} }
	status := facts.SQLText(pg, "j.data", "status")
	return createView + HistoryName + ` AS SELECT j.id AS id,j.definition AS definition,j.place AS place,lower(` + status + `) AS state,` +
		valueAt("j.data", ofJob("input")...) + ` AS input,` +
		`CASE WHEN ` + status + `='DONE' THEN ` + valueAt("j.data", "context") + ` END AS result,` +
		`coalesce(nullif(` + facts.SQLText(pg, "j.data", "error") + `,''),` + lastAt("j.data", ofJob("errors")...) + `) AS error,` +
		facts.SQLNumber(pg, "j.data", ofJob("attempts")...) + ` AS attempts,` +
		timeOf(facts.SQLNumber(pg, "j.data", ofJob("sent")...), "1e3") + ` AS sent_at,` +
		timeOf(facts.SQLNumber(pg, "j.data", ofJob("began")...), "1e3") + ` AS began_at,` +
		`(` + facts.SQLNumber(pg, "j.data", ofJob("took")...) + `)/1e6 AS seconds,` +
		facts.SQLText(pg, "j.data", ofJob("by")...) + ` AS process,` +
		timeOf(`nullif(j.finished,0)`, "1e6") + ` AS finished_at,` +
		`CASE WHEN ` + status + `='FAILED' THEN ` + facts.SQLText(pg, "j.data", ofJob("key")...) + ` END AS job_key` +
		` FROM (` + earlier + ` UNION ALL ` + last + `) j WHERE j.is_shown`
}
