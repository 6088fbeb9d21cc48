package changes

import (
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// statements holds the SQL of one dialect. ?1 is always the definition. The documentation of package tables explains the
// idioms that keep PostgreSQL's plans independent of statistics.
type statements struct {
	// isOurs is a condition on a row w of quorate_watched: its numbers are this server's.
	isOurs string
	// isLive is that condition, and that the triggers are in place.
	isLive string
	// head is an expression for the highest number among the definition's changes.
	head string
	// settled is an expression for the number after the head, or for the lowest that a running transaction may still use.
	settled string
	// tx is the value for quorate_watched.tx.
	tx string
	// state has a row if the definition is live. ?2 is the token of a mark.
	state string
	// sameHistory is a condition: the database is still the one whose state had the witness ?2.
	sameHistory string
	// high is the value for quorate_marks.high, which is at least ?5.
	high string
	// probe selects the indexes of those positions in ?1 that may be behind or lost: see [cursor.probed].
	probe string
	// probeOne, if set, is a cheaper probe whose parameters are the fields of one position. Each node of rqlite compiles a
	// cache's probe twice for each round of reads.
	probeOne string
	// list, listBelow and changes select up to ?2 rows, and return the first of them that fit into ?3 bytes. A list goes
	// from the id ?4 to before the id ?5, each a [query.Bound]. For changes, ?4 is a position's Seq, and on PostgreSQL ?5
	// is its Open.
	list, listBelow, changes string
	// deleteBelow deletes up to ?2 changes whose seq is below the value of an expression.
	deleteBelow func(seq string) string
}

const (
	stateColumns = `SELECT w.trimmed AS trimmed,(SELECT writes FROM quorate_marks WHERE definition_id=?1 AND token=?2) AS writes,`
	ofDefinition = ` FROM quorate_watched w WHERE w.definition_id=?1 AND `

	// listKeys are the values of executions.quorate_list. It comes before the id in the index that has the definition.
	listKeys = `(VALUES(''),('+'),('PENDING'),('PENDING+'),('RUNNING'),('RUNNING+'),('DONE'),('DONE+'),('CANCELLED'),('CANCELLED+'),` +
		`('SUSPENDED'),('SUSPENDED+'),('CANCELLING'),('CANCELLING+'),('FAILED'),('FAILED+')) k`
)

// withRecords returns a query for the executions of the rows (seq,id) that another selects. It reads only the sizes of
// those beyond the limit in bytes, because a node of rqlite builds its whole response in memory.
func withRecords(rows, join string) string {
	const size = `coalesce((SELECT octet_length(x.data) FROM executions x WHERE x.id=r.id),0)`
	return `SELECT p.seq AS seq,p.id AS id,p.selected AS selected,e.definition_id AS definition,e.version AS version,` +
		`e.commit_token AS token,e.quorate_created AS created,e.quorate_moved AS moved,e.data AS data FROM (` +
		`SELECT r.seq AS seq,r.id AS id,count(*) OVER () AS selected,` +
		`sum(` + size + `) OVER (ORDER BY r.seq,r.id ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS earlier FROM (` + rows + `) r` +
		`) p LEFT JOIN ` + join + ` WHERE coalesce(p.earlier,0)<?3`
}

// probeOf returns the probe for a query that yields the columns n, definition, token, writes and seq.
func probeOf(positions, head, isLive string) string {
	return `SELECT p.n AS n FROM (` + positions + `) p WHERE (SELECT 1 FROM quorate_watched w WHERE w.definition_id=p.definition` +
		` AND (SELECT m.writes FROM quorate_marks m WHERE m.definition_id=p.definition AND m.token=p.token)>=p.writes` +
		` AND ` + head + `<=p.seq AND ` + isLive + `) IS NULL`
}

var dialects = [...]statements{engine.SQLite: forSQLite(), engine.PostgreSQL: forPostgres()}

func forSQLite() statements {
	const (
		join      = `executions e ON e.id=p.id AND e.definition_id||''=?1`
		positions = `SELECT key AS n,json_extract(value,'$[0]') AS definition,json_extract(value,'$[1]') AS token,` +
			`json_extract(value,'$[2]') AS writes,json_extract(value,'$[3]') AS seq FROM json_each(?1)`
		isCurrent = `(SELECT writes FROM quorate_marks WHERE definition_id=?1 AND token=?2)>=?3` +
			` AND NOT EXISTS(SELECT 1 FROM quorate_changes WHERE definition_id=?1 AND seq>?4)`
	)
	headOf := func(definition string) string {
		return `coalesce((SELECT max(seq) FROM quorate_changes WHERE definition_id=` + definition + `),0)`
	}
	listBelow := func(end string) string {
		return withRecords(`SELECT 0 AS seq,x.id AS id FROM `+listKeys+` CROSS JOIN executions x WHERE x.id IN (SELECT y.id FROM executions y`+
			` WHERE y.definition_id=?1 AND y.quorate_list=k.column1 AND y.id>=substr(?4,2) AND y.id<`+end+` ORDER BY y.id LIMIT ?2) ORDER BY x.id LIMIT ?2`, join)
	}
	head, isLive := headOf("?1"), declared.Watch.HasTriggers(engine.SQLite, "w.definition_id")
	return statements{
		isOurs:      `true`,
		isLive:      isLive,
		head:        head,
		settled:     head + `+1`,
		tx:          `0`,
		state:       stateColumns + head + ` AS head,` + head + ` AS witness` + ofDefinition + isLive,
		sameHistory: head + `>=?2`,
		high:        `max(?5,` + head + `)`,
		probe:       probeOf(positions, headOf("p.definition"), isLive),
		probeOne:    `SELECT 0 AS n WHERE NOT EXISTS(SELECT 1` + ofDefinition + isCurrent + ` AND ` + isLive + `)`,
		list:        listBelow(`x''`), // An id that is a blob sorts after all texts, and cannot be loaded.
		listBelow:   listBelow(`substr(?5,2)`),
		changes:     withRecords(`SELECT seq AS seq,execution_id AS id FROM quorate_changes WHERE definition_id=?1 AND seq>?4 ORDER BY seq LIMIT ?2`, join),
		deleteBelow: func(seq string) string {
			return `DELETE FROM quorate_changes WHERE definition_id=?1 AND execution_id IN (` +
				`SELECT execution_id FROM quorate_changes WHERE definition_id=?1 AND seq<` + seq + ` ORDER BY seq LIMIT ?2)`
		},
	}
}

func forPostgres() statements {
	const (
		// Rows from a dump may have numbers that this server has not reached.
		isPast  = `c.seq<(SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint)`
		changes = ` FROM quorate_changes c` + query.NoSort + ` WHERE c.definition_id=?1 AND `
		running = `split_part(pg_current_snapshot()::text,':',3)`
		started = `(extract(epoch FROM pg_postmaster_start_time())*1000000)::bigint`
		join    = `LATERAL (SELECT * FROM executions x WHERE x.id=p.id AND x.definition_id||''=?1 OFFSET 0) e ON true`
		inOrder = ` ORDER BY c.seq,c.execution_id LIMIT ?2`

		positions = `SELECT n-1 AS n,v->>0 AS definition,v->>1 AS token,(v->>2)::bigint AS writes,(v->>3)::bigint AS seq,v->>4 AS open` +
			` FROM jsonb_array_elements(?1::jsonb) WITH ORDINALITY a(v,n)`
		areOpenRunning = `translate(coalesce(p.open,'[]'),'[]','{}')::bigint[]<@('{'||` + running + `||'}')::bigint[]`
	)
	headOf := func(definition string) string {
		return `coalesce((SELECT c.seq FROM quorate_changes c` + query.NoSort + ` WHERE c.definition_id=` + definition + ` AND ` + isPast + ` ORDER BY c.seq DESC LIMIT 1),0)`
	}
	listWhere := func(condition string) string {
		return withRecords(`SELECT 0 AS seq,x.id COLLATE "C" AS id FROM `+listKeys+` CROSS JOIN LATERAL (SELECT y.id FROM executions y`+query.NoSort+
			` WHERE y.quorate_list=k.column1 AND y.definition_id=ANY(ARRAY[?1]) AND y.id COLLATE "C">=substr(?4,2)`+condition+
			` ORDER BY y.definition_id,y.id COLLATE "C" LIMIT ?2) x ORDER BY 2 LIMIT ?2`, join)
	}
	head, isLive := headOf("?1"), isFromThisServer+` AND `+declared.Watch.HasTriggers(engine.PostgreSQL, "w.definition_id")
	return statements{
		isOurs:      isFromThisServer,
		isLive:      isLive,
		head:        head,
		settled:     `least(` + head + `+1,pg_snapshot_xmin(pg_current_snapshot())::text::bigint)`,
		tx:          `pg_current_xact_id()::text::bigint`,
		state:       stateColumns + head + ` AS head,` + started + ` AS witness,` + running + ` AS running` + ofDefinition + isLive,
		sameHistory: started + `=?2`,
		high:        `?5`,
		probe:       probeOf(positions, headOf("p.definition"), isLive+` AND `+areOpenRunning),
		list:        listWhere(``),
		listBelow:   listWhere(` AND y.id COLLATE "C"<substr(?5,2)`),
		changes: withRecords(`SELECT x.seq,x.execution_id AS id FROM json_each_text(?5::json) o CROSS JOIN LATERAL (`+
			`SELECT c.seq,c.execution_id`+changes+`(c.seq,c.execution_id)>(o.key::bigint,o.value) AND c.seq<=o.key::bigint`+inOrder+`) x`+
			` UNION ALL (SELECT c.seq,c.execution_id`+changes+`c.seq>?4 AND `+isPast+inOrder+`) ORDER BY 1,2 LIMIT ?2`, join),
		deleteBelow: func(seq string) string {
			return `DELETE FROM quorate_changes WHERE ctid=ANY(ARRAY(SELECT c.ctid` + changes + `c.seq<` + seq + inOrder + ` FOR UPDATE OF c SKIP LOCKED))`
		},
	}
}

// isFromThisServer is false for a row w of quorate_watched that a dump or logical replication has brought to PostgreSQL.
const isFromThisServer = `w.xmin::text::bigint=w.tx%4294967296`
