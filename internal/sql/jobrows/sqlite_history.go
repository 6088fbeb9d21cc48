package jobrows

import (
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// historyOnSQLite is [History] for SQLite and rqlite: see sqlite.go.
func historyOnSQLite() string {
	return compact(`
CREATE VIEW IF NOT EXISTS quorate_job_history AS
SELECT
  id,
  definition,
  place,
  lower(json_extract(j, '$.status')) state,
  ` + unpacked(pairAt("$.history.quorate_job.input")) + ` input,
  CASE json_extract(j, '$.status') WHEN 'DONE' THEN ` + unpacked(pairAt("$.context")) + ` END result,
  ifnull(nullif(json_extract(j, '$.error'), ''), json_extract(j, '$.history.quorate_job.errors[#-1]')) error,
  json_extract(j, '$.history.quorate_job.attempts') attempts,
  ` + sqliteTime("json_extract(j, '$.history.quorate_job.sent') / 1e3") + ` sent_at,
  ` + sqliteTime("json_extract(j, '$.history.quorate_job.began') / 1e3") + ` began_at,
  json_extract(j, '$.history.quorate_job.took') / 1e6 seconds,
  json_extract(j, '$.history.quorate_job.by') process,
  ` + sqliteTime("nullif(finished, 0) / 1e6") + ` finished_at,
  CASE json_extract(j, '$.status') WHEN 'FAILED' THEN json_extract(j, '$.history.quorate_job.key') END job_key
FROM (
  SELECT execution_id id, definition_id definition, place, finished, ` + validJSON("data") + ` j
  FROM quorate_history
  WHERE ending <> 'spared'

  UNION ALL SELECT id, definition_id, ` + plan.LastPlace(engine.SQLite, "e.id") + ` + 1, quorate_moved, ` + validJSON("data") + `
  FROM executions e
  WHERE rtrim(quorate_list, '+') IN ('DONE', 'FAILED', 'CANCELLED')
    AND instr(data, '"quorate_job"')
    AND json_extract(` + validJSON("data") + `, '$.history.quorate_job') NOTNULL
)`)
}
