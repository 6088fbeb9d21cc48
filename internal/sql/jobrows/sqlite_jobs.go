package jobrows

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store/engine"
)

// jobsOnSQLite is [View] for SQLite and rqlite: see sqlite.go.
func jobsOnSQLite() string {
	// These are about an event q and an execution e.
	const (
		isForE  = `execution_id = e.id AND definition_id || '' = e.definition_id`
		isStart = `
			CASE
			  WHEN slot >= 0 AND instr(event, ',"kind":"start",') BETWEEN 1 AND instr(substr(event, 2, 200), '{') THEN 1
			  ELSE json_extract(j, '$.kind') = 'start'
			END`
		isRunning        = `note NOTNULL AND (substr(q.error, -27) < ',until=' OR substr(q.error, -27) >= (SELECT until FROM quorate_clock))`
		errorWithoutNote = `substr(error || '', 1, length(error) - ifnull(length(note) + 1, 0))`
		isWithdrawn      = `
			seq <= json_extract(e.j, '$.history.withdrawn_up_to')
			AND (exhausted_after < 1 OR e.ended OR json_extract(e.j, '$.history.last_failure') ISNULL)`
		mayBeginAgain = `ifnull(json_extract(e.j, '$.history.quorate_reusable'), json_extract(e.j, '$.history.withdrawn_up_to')) NOTNULL`
		isUnderWay    = `quorate_list IN ('RUNNING', 'RUNNING+', 'PENDING', 'PENDING+', 'CANCELLING', 'CANCELLING+', '', '+')`
	)
	return compact(`
CREATE VIEW IF NOT EXISTS quorate_jobs AS
-- The clock is read once. Otherwise a job that falls due during a query would be shown twice or not at all.
WITH quorate_clock AS (
  SELECT ` + sqliteMillis + ` millis, ',until=' || strftime ('%Y-%m-%dT%H:%M:%SZ', 'n' || 'ow') until
)
SELECT id, definition, CAST(state AS TEXT) state, ` + unpacked("input") + ` input, ` + unpacked("result") + ` result,
  error, attempts, attempts_left, sent_at, next_attempt_at, finished_at
FROM (
  -- The starts that wait.
  SELECT
    execution_id id,
    definition_id definition,
    state,
    ` + pairAt("$.data") + ` input,
    NULL result,
    CASE
      WHEN exhausted_after > 0 THEN exhausted_by
      WHEN attempts + parked > 0 THEN nullif(` + errorWithoutNote + `, '')
    END error,
    CASE WHEN exhausted_after > 0 THEN exhausted_after ELSE attempts END attempts,
    CASE
      WHEN exhausted_after > 0 OR parked = 1 THEN 0
      WHEN max_attempts > attempts THEN max_attempts - attempts
    END attempts_left,
    CASE
      WHEN slot < 0 AND arrived > 0 THEN ` + sqliteTime("arrived / 1e3") + `
      ELSE strftime ('%Y-%m-%dT%H:%M:%fZ', json_extract(j, '$.created_time'))
    END sent_at,
    CASE WHEN state IN ('scheduled', 'retrying') THEN
      ` + sqliteTime("CASE WHEN retry_at > 0 THEN retry_at WHEN due > 2 THEN due END / 1e3") + `
    END next_attempt_at,
    NULL finished_at
  FROM (
    SELECT ` + validJSON("event") + ` j, ` + inboxrow.SQLNote(engine.SQLite, "error") + ` note, *
    FROM (
      -- In each part the state is a constant, so SQLite skips those that a query does not ask for.
      SELECT 'parked' state, * FROM quorate_inbox WHERE parked - 0 = 1
      UNION ALL SELECT 'scheduled', * FROM quorate_inbox
      UNION ALL SELECT 'queued', * FROM quorate_inbox
      UNION ALL SELECT 'running', * FROM quorate_inbox
      UNION ALL SELECT 'retrying', * FROM quorate_inbox
    )
  ) q
  WHERE ` + Starts(engine.SQLite) + `
    AND CASE state
      WHEN CASE
        WHEN parked = 1 THEN 'parked'
        WHEN ` + isRunning + ` THEN 'running'
        WHEN attempts > 0 THEN 'retrying'
        WHEN max(due, retry_at) > (SELECT millis FROM quorate_clock) THEN 'scheduled'
        ELSE 'queued'
      END THEN ` + isStart + `
    END
    -- A start begins nothing if it was withdrawn, or if its id is taken.
    AND NOT EXISTS (
      SELECT 1
      FROM (
        SELECT ` + validJSON("data") + ` j, rtrim(quorate_list, '+') IN ('DONE', 'FAILED', 'CANCELLED') ended
        FROM executions
        WHERE id = q.execution_id
      ) e
      WHERE ` + isWithdrawn + `
        OR CASE WHEN ended THEN NOT ` + mayBeginAgain + ` ELSE json_extract(j, '$.history.quorate_workflow') NOTNULL END
    )

  -- The runs of workflows, and the jobs that have ended.
  UNION ALL SELECT
    id,
    definition_id,
    state,
    CASE
      WHEN is_run THEN ifnull(
        ` + pairAt(`$.history.quorate_journal."0".value`) + `,
        (SELECT ` + pairAt("$.value") + ` FROM (SELECT ` + validJSON("data") + ` j FROM quorate_journal WHERE execution_id = e.id AND place = 0))
      )
      ELSE ` + pairAt("$.history.quorate_job.input") + `
    END,
    CASE state WHEN 'done' THEN ` + pairAt("$.context") + ` END,
    coalesce(
      nullif(json_extract(j, '$.error'), ''),
      json_extract(j, '$.history.quorate_job.errors[#-1]'),
      CASE state WHEN 'retrying' THEN nullif(turn_error, '') END
    ),
    json_extract(j, '$.history.quorate_job.attempts'),
    NULL,
    ifnull(` + sqliteTime("json_extract(j, '$.history.quorate_job.sent') / 1e3") + `, ` + sqliteTime("json_extract(j, '$.created_at') / 1") + `),
    NULL,
    CASE WHEN ended THEN ` + sqliteTime("nullif(quorate_moved, 0) / 1e6") + ` END
  FROM (
    SELECT
      -- A state may be large, and is not parsed if it lacks the word.
      CASE WHEN instr(data, '"quorate_workflow"') THEN json_extract(j, '$.history.quorate_workflow') END NOTNULL is_run,
      -- This is null unless a whole turn has failed: see turns.go.
      (
        SELECT ifnull(` + errorWithoutNote + `, '')
        FROM (SELECT ` + inboxrow.SQLNote(engine.SQLite, "error") + ` note, * FROM quorate_inbox) q
        WHERE ` + isForE + `
          AND retry_at > 0 AND parked = 0 AND attempts > 0
          AND NOT (` + isRunning + `)
          AND (` + isWithdrawn + `) IS NOT 1
      ) turn_error,
      *
    FROM (
      SELECT ` + validJSON("data") + ` j, state IN ('done', 'failed', 'cancelled') ended, *
      FROM (
        SELECT 'done' state, * FROM executions WHERE quorate_list BETWEEN 'DONE' AND 'DONE+'
        UNION ALL SELECT 'failed', * FROM executions WHERE quorate_list BETWEEN 'FAILED' AND 'FAILED+'
        UNION ALL SELECT 'cancelled', * FROM executions WHERE quorate_list BETWEEN 'CANCELLED' AND 'CANCELLED+'
        UNION ALL SELECT 'parked', * FROM executions WHERE quorate_list BETWEEN 'SUSPENDED' AND 'SUSPENDED+'
        UNION ALL SELECT 'suspended', * FROM executions WHERE quorate_list BETWEEN 'SUSPENDED' AND 'SUSPENDED+'
        UNION ALL SELECT 'retrying', * FROM executions WHERE ` + isUnderWay + `
        UNION ALL SELECT 'running', * FROM executions WHERE ` + isUnderWay + `
      )
    ) e
  ) e
  WHERE CASE
    WHEN NOT ended THEN CASE WHEN is_run THEN state = CASE
      WHEN state IN ('parked', 'suspended') THEN
        CASE WHEN json_extract(j, '$.history.halted_by') ISNULL THEN 'suspended' ELSE 'parked' END
      WHEN json_valid(quorate_summary) AND json_extract(quorate_summary, '$[1]') LIKE '%;is=retrying;%;v=' || version
        OR turn_error NOTNULL THEN 'retrying'
      ELSE 'running'
    END END
    WHEN instr(data, '"quorate_reusable"') AND json_extract(j, '$.history.quorate_reusable') NOTNULL
      OR state = 'cancelled' AND json_extract(j, '$.context') = '{}'
      OR is_run
    -- A later job at the id hides the end of this one: see hasSuccessor.
    THEN NOT EXISTS (
      SELECT 1
      FROM (SELECT json_extract(j, '$.created_time') sent, * FROM (SELECT ` + validJSON("event") + ` j, * FROM quorate_inbox)) q
      WHERE ` + isForE + `
        AND ` + Starts(engine.SQLite) + `
        AND ` + isStart + `
        AND (seq <= json_extract(e.j, '$.history.withdrawn_up_to')) IS NOT 1
        AND CASE
          WHEN NOT ` + mayBeginAgain + ` THEN 0
          WHEN parked = 0 OR seq >= json_extract(e.j, '$.history.parked_from') THEN 1
          ELSE json_extract(e.j, '$.created_at') + 0.000002 <= CASE
            WHEN slot < 0 AND arrived > 0 THEN arrived / 1e3
            -- SQLite's functions round to milliseconds. So they give only the minute, and the seconds are read from the text.
            ELSE round((strftime ('%s', sent) - substr(sent, 18)) / 60.0) * 60 + substr(sent, 18)
          END
        END
    )
  END
)`)
}
