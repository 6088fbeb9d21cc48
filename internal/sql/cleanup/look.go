package cleanup

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Report is how clean-up stands.
type Report struct {
	// Definitions are in the order in which they were asked for.
	Definitions []Definition
	// Unswept names the kinds of expired rows that should long be gone; "" if there are none.
	Unswept string
	// Pinned says what keeps the database from reusing space; "" if nothing does.
	Pinned string
}

// Definition is how the finished executions of one stand.
type Definition struct {
	// Late is for how long the oldest should have been gone.
	Late time.Duration
	// Kept counts those that no retention will remove, and that finished over a day ago. It stops above Many.
	Kept int
	// Removed is when the latest one finished that retention has removed; zero if that was not [Lately].
	Removed time.Time
	// Unrecorded is when the latest jobs succeeded that have left no record.
	Unrecorded []time.Time
	// IsJob tells that a worker has said so: see [NoteKind].
	IsJob bool
}

// Many is the number of rows from which on they are worth an operator's attention.
const Many = 1000

const keptFor = 24 * time.Hour

// Look tells how clean-up stands, in two requests that read little.
func Look(ctx context.Context, db DB, definitions []string) (Report, error) {
	posted, err := postings(ctx, db)
	if err != nil {
		return Report{}, err
	}
	now, report := db.now(), Report{Definitions: make([]Definition, len(definitions))}
	var stmts []engine.Statement
	var readers []func(query.Row) // of the first row, which may be nil
	ask := func(stmt engine.Statement, read func(query.Row)) {
		stmts, readers = append(stmts, stmt), append(readers, read)
	}
	for i, name := range definitions {
		d := &report.Definitions[i]
		_, d.IsJob = posted[jobKey(name)]
		d.Unrecorded = posted[successesKey(name)].successes
		if removed := max(posted[removedKey(name, Done)].through, posted[removedKey(name, Failed)].through); removed > 0 {
			d.Removed = time.UnixMicro(removed)
		}
		for _, ending := range []Ending{Done, Failed} {
			if p, ok := posted[noticeKey(name, ending)]; ok {
				expiry := now.UnixMicro() - p.keep
				ask(finished(name, ending, p.through, expiry, 1), func(row query.Row) {
					if oldest := row.Int(1); oldest > 0 {
						d.Late = max(d.Late, time.Duration(expiry-oldest)*time.Microsecond)
					}
				})
			} else {
				ask(finished(name, ending, 0, now.Add(-keptFor).UnixMicro(), Many+1), func(row query.Row) {
					d.Kept = min(d.Kept+int(row.Int(0)), Many+1)
				})
			}
		}
	}
	var unswept []string
	for _, e := range allExpiring {
		from, to := e.expired(now.Add(-e.grace))
		ask(e.look(db, from, to, Many+1), func(row query.Row) {
			if row.Int(0) > Many {
				unswept = append(unswept, e.name)
			}
		})
	}
	switch {
	case db.isPostgres():
		ask(engine.Statement{Name: "oldest snapshot", SQL: oldestSnapshot}, func(row query.Row) { report.Pinned = pinnedSnapshot(row) })
	case nature.IsEmbedded(db.Engine.Traits()):
		ask(engine.Statement{Name: "database file", SQL: `SELECT file AS file FROM pragma_database_list WHERE name='main'`},
			func(row query.Row) { report.Pinned = pinnedLog(row.Text(0)) })
	}
	results, err := db.Query(ctx, stmts)
	if err != nil {
		return Report{}, err
	}
	for i, read := range readers {
		read(query.FirstOf(results[i]))
	}
	report.Unswept = strings.Join(unswept, ", ")
	return report, nil
}

// finished counts the executions that finished between two times, up to most of each status, and reads
// when the first of them did.
func finished(definition string, ending Ending, from, to, most int64) engine.Statement {
	var parts []string
	for _, list := range lists[ending] {
		parts = append(parts, `SELECT * FROM (SELECT quorate_moved FROM executions WHERE definition_id=?1 AND quorate_list='`+list+
			`' AND quorate_moved>=?2 AND quorate_moved<?3 ORDER BY quorate_moved LIMIT ?4) q`)
	}
	return engine.Statement{Name: "finished executions", SQL: `SELECT count(*) AS n,min(quorate_moved) AS first FROM (` + strings.Join(parts, " UNION ALL ") + `) q`,
		Args: []engine.Value{engine.Text(definition), engine.Int(max(1, from)), engine.Int(to), engine.Int(most)}}
}

// oldestSnapshot finds what keeps vacuum furthest back, if that is worth telling: it is 100,000 transactions
// old, or 1,000 and five minutes. A role may not see since when the sessions of others are at it. A transaction
// that has written counts in any database, since all later snapshots have it open. VACUUM keeps nothing back.
const oldestSnapshot = `SELECT who AS who,behind::bigint AS behind FROM (` +
	`SELECT 'the session with pid '||pid AS who,greatest(age(backend_xid),CASE WHEN datname IS NULL OR datname=current_database() THEN age(backend_xmin) END) AS behind,` +
	`backend_xid IS NOT NULL AS writes,xact_start AS since FROM pg_stat_activity WHERE usesysid IS NOT NULL AND coalesce(query,'') !~* '^\s*(auto)?vacuum'` +
	` UNION ALL SELECT 'the replication slot '||slot_name,age(xmin),true,NULL FROM pg_replication_slots` +
	` UNION ALL SELECT 'the prepared transaction '||transaction,age(transaction),true,prepared FROM pg_prepared_xacts` +
	`) q WHERE behind>=100000 OR behind>=1000 AND since<now()-interval '5 minutes' ORDER BY behind DESC,writes DESC LIMIT 1`

func pinnedSnapshot(row query.Row) string {
	if row == nil {
		return ""
	}
	return fmt.Sprintf("%s has held back vacuum for %d transactions", row.Text(0), row.Int(1))
}

// longLog is far more than SQLite's log has between two checkpoints.
const longLog = 128 << 20

func pinnedLog(file string) string {
	if info, err := os.Stat(file + "-wal"); file != "" && err == nil && info.Size() > longLog {
		return fmt.Sprintf("a long reader has let the write-ahead log grow to %d MiB", info.Size()>>20)
	}
	return ""
}
