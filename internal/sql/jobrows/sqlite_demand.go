package jobrows

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// demandOnSQLite is [Demand] for SQLite and rqlite: see sqlite.go.
func demandOnSQLite() string {
	const (
		overdueOfD = `
			FROM quorate_inbox
			WHERE ` + Delayed + ` AND definition_id = d.name AND due <= (SELECT * FROM clock)
			ORDER BY due DESC`
	)
	return compact(`
CREATE VIEW IF NOT EXISTS quorate_demand AS
WITH RECURSIVE
  clock AS (SELECT CAST(` + sqliteMillis + ` AS BIGINT)),
  overdue AS (
    SELECT definition_id, execution_id, due, retry_at
    FROM quorate_inbox
    WHERE due > 0 AND parked = 0 AND due <= (SELECT * FROM clock)
    ORDER BY due DESC, seq DESC
    LIMIT ` + demandWindow + `
  ),
  -- This jumps from one definition to the next in the index.
  with_plain(name) AS (
    SELECT (SELECT min(definition_id) FROM quorate_inbox WHERE ` + inboxrow.SQLPlain + `)
    UNION ALL SELECT (SELECT min(definition_id) FROM quorate_inbox WHERE ` + inboxrow.SQLPlain + ` AND definition_id > p.name)
    FROM with_plain p
    WHERE name NOTNULL
  ),
  -- The delayed events of each definition are read only if those of all together fill their window.
  crowded AS (SELECT 1 FROM overdue LIMIT 1 OFFSET ` + demandWindow + ` - 1),
  with_delayed(name) AS (
    SELECT (SELECT min(definition_id) FROM quorate_inbox WHERE ` + Delayed + `) FROM crowded
    UNION ALL SELECT (SELECT min(definition_id) FROM quorate_inbox WHERE ` + Delayed + ` AND definition_id > p.name)
    FROM with_delayed p
    WHERE name NOTNULL
  )
SELECT
  definition,
  executions,
  (
    SELECT max(n - at_limits, min(n, active))
    FROM (SELECT executions n), (
      SELECT CAST(total(json_extract(j, '$.at_limits')) AS BIGINT) at_limits, CAST(total(json_extract(j, '$.active')) AS BIGINT) active
      FROM (
        SELECT ` + validJSON("data") + ` j
        FROM quorate_replies
        WHERE execution_id = '` + WaitsPrefix + `' || definition AND expires + 0 > (SELECT * FROM clock)
      )
    )
  ) for_workers
FROM (
  SELECT
    name definition,
    CASE
      WHEN EXISTS (
        SELECT 1
        FROM executions s, json_each(json_extract(` + validJSON("data") + `, '$.context.paused')) p
        WHERE s.id = 'quorate/fleet' AND p.value = d.name
      ) THEN 0
      ELSE (
        SELECT count(*)
        FROM (
          SELECT 1
          FROM (
            SELECT * FROM (
              SELECT execution_id, due, retry_at
              FROM quorate_inbox
              WHERE ` + inboxrow.SQLPlain + ` AND definition_id = d.name AND seq > 0
              ORDER BY definition_id DESC, seq DESC
              LIMIT ` + demandWindow + `
            )
            UNION ALL SELECT execution_id, due, retry_at FROM overdue WHERE definition_id = d.name
            UNION ALL SELECT * FROM (
              SELECT execution_id, due, retry_at ` + overdueOfD + ` LIMIT (SELECT count(*) * ` + demandWindow + ` FROM crowded)
            )
          ) q
          GROUP BY execution_id
          -- An event in backoff holds up the others of its execution. Only an urgent one passes it.
          HAVING min(CASE due WHEN 1 THEN retry_at END) <= (SELECT * FROM clock)
            OR max(retry_at) <= (SELECT * FROM clock)
            AND (SELECT quorate_list IN ('SUSPENDED', 'SUSPENDED+') FROM executions WHERE id = q.execution_id) IS NOT 1
        )
      )
    END executions
  FROM (
    SELECT name FROM with_plain WHERE name NOTNULL
    UNION SELECT definition_id FROM overdue
    UNION SELECT name FROM with_delayed d WHERE (SELECT 1 ` + overdueOfD + `)
  ) d
)`)
}
