package schema

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// The search indexes mostly serve those who look. Without them lists are slower but right, and the status of a fleet
// neither counts jobs nor sees what waits behind a backoff. An event that is handled at once is in none of them, unless
// it is a start or has a priority. Building one reads the whole inbox, so an upgrade does that only if the inbox is small, and otherwise
// leaves it to store.Migrate.
const (
	indexAside      = "quorate_inbox_aside"
	indexTicks      = "quorate_inbox_ticks"
	indexStarts     = "quorate_inbox_starts"
	indexTouched    = "quorate_inbox_touched"
	indexTried      = "quorate_inbox_tried"
	indexDelayed    = "quorate_inbox_delayed"
	indexParkedJobs = "quorate_inbox_parked_jobs"
	// indexPriority serves workers. Without it, a job that was sent with a priority waits until it has been read.
	indexPriority = "quorate_inbox_priority"

	searchVersion = 8 // the first that has them all
)

func searchIndexes(d engine.Dialect) []object {
	return []object{
		{indexAside, `CREATE INDEX IF NOT EXISTS ` + indexAside + ` ON quorate_inbox(definition_id,seq) WHERE ` + inboxrow.SQLAside},
		{indexTicks, `CREATE INDEX IF NOT EXISTS ` + indexTicks + ` ON quorate_inbox(due,seq) WHERE ` + inboxrow.SQLTick(d)},
		{indexStarts, `CREATE INDEX IF NOT EXISTS ` + indexStarts + ` ON quorate_inbox(execution_id) WHERE ` + jobrows.Starts(d)},
		{indexTouched, `CREATE INDEX IF NOT EXISTS ` + indexTouched + ` ON quorate_inbox(definition_id,` + jobrows.Stage(d) + `,seq) WHERE ` + jobrows.Touched},
		{indexTried, `CREATE INDEX IF NOT EXISTS ` + indexTried + ` ON quorate_inbox(execution_id) WHERE ` + jobrows.Tried},
		{indexDelayed, `CREATE INDEX IF NOT EXISTS ` + indexDelayed + ` ON quorate_inbox(definition_id,due) WHERE ` + jobrows.Delayed},
		{indexParkedJobs, `CREATE INDEX IF NOT EXISTS ` + indexParkedJobs + ` ON quorate_inbox(definition_id,execution_id) WHERE ` + jobrows.ParkedOfDefinition},
		{indexPriority, `CREATE INDEX IF NOT EXISTS ` + indexPriority + ` ON quorate_inbox(definition_id,` + inboxrow.SQLPriority(d) + `,` + inboxrow.SQLNotBefore + `,seq)` +
			` WHERE ` + inboxrow.SQLPrioritized(d)},
	}
}

func isSearchIndex(o object) bool {
	return slices.Contains([]string{indexAside, indexTicks, indexStarts, indexTouched, indexTried, indexDelayed, indexParkedJobs, indexPriority}, o.name)
}

// Searches tells what the indexes that are there can find.
type Searches struct {
	Lists bool // queued executions and schedules, behind any number of timers
	Jobs  bool // jobs by id and by state, and the events that wait for another attempt

	ByDefinition bool // the delayed and the parked events of one definition
	Priorities   bool // the events that were sent with one
}

// UrgentJobs reports whether jobs with a priority can pass a backlog.
func (s Searches) UrgentJobs() bool { return s.Priorities && s.Jobs }

func (s Searches) areComplete() bool { return s.Lists && s.Jobs && s.ByDefinition && s.Priorities }

// consequence tells an operator what the missing ones mean.
func (s Searches) consequence() string {
	const noPassing = "a job with a priority does not pass a backlog that has not been read"
	if s.Lists && s.Jobs {
		return "counts of queued jobs may be too low, and " + noPassing
	}
	return "lists are slow, jobs are not counted, and " + noPassing
}

// sqlLargeInbox returns a row if the indexes would keep writers waiting for more than some 50 ms.
var sqlLargeInbox = [...]string{
	engine.SQLite:     `SELECT 1 AS large FROM quorate_inbox LIMIT 1 OFFSET 50000`,
	engine.PostgreSQL: `SELECT 1 AS large WHERE pg_relation_size('quorate_inbox')>16000000`,
}

// hasValid reports whether an index can be used. On PostgreSQL one is invalid until its build has finished.
func (c catalog) hasValid(index string) bool { return c.has[index] && !c.has["invalid:"+index] }

func (c catalog) searches() Searches {
	return Searches{
		Lists: c.hasValid(indexAside) && c.hasValid(indexTicks),
		Jobs:  c.hasValid(indexStarts) && c.hasValid(indexTouched) && c.hasValid(indexTried),

		ByDefinition: c.hasValid(indexDelayed) && c.hasValid(indexParkedJobs),
		Priorities:   c.hasValid(indexPriority),
	}
}

// leavesSearchIndexes reports whether those that are missing are left to store.Migrate.
func (m *Migrator) leavesSearchIndexes(ctx context.Context, c catalog) (bool, error) {
	if !c.has["quorate_inbox"] || c.searches().areComplete() {
		return false, nil
	} else if c.version >= searchVersion {
		return true, nil
	}
	results, err := m.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: sqlLargeInbox[m.dialect()]}})
	return err == nil && results[0].Len() > 0, err
}

// buildSearchIndexes builds the search indexes that are missing or invalid, one at a time. It waits while another process builds one.
func (m *Migrator) buildSearchIndexes(ctx context.Context) error {
	const attempts = 8
	for tried := 0; ; {
		found, err := m.readCatalog(ctx)
		if err != nil || found.searches().areComplete() {
			return err
		}
		all := searchIndexes(m.dialect())
		firstMissing := all[slices.IndexFunc(all, func(o object) bool { return !found.hasValid(o.name) })]
		ddl, err := m.planBuild(ctx, firstMissing)
		if err != nil {
			return err
		}
		if ddl != "" {
			tried++
			if tried > attempts {
				return fmt.Errorf("%w: a schema change is still missing after its statement ran; check for a conflicting object or a concurrent migration: %.80s", engine.ErrSchema, ddl)
			}
			// Two builds that begin together deadlock, until the server aborts one. So ErrLocked is retried after a random pause.
			if err = m.Engine.Define(ctx, []string{ddl}); err == nil {
				continue
			} else if tried == attempts || !errors.Is(err, engine.ErrLocked) {
				return needsMigration(err)
			}
		}
		if !retry.Sleep(ctx, 200*time.Millisecond+rand.N(time.Second)) {
			return retry.Ended(ctx)
		}
	}
}

// planBuild returns the statement that creates an index, or that first drops an invalid one of its name. It returns ""
// while another process builds an index of the inbox.
func (m *Migrator) planBuild(ctx context.Context, index object) (string, error) {
	if m.dialect() != engine.PostgreSQL {
		return index.ddl, nil
	}
	// The query returns the inbox's schema and whether the index is invalid, or no row during a build. The returned statement
	// must name the schema: it runs outside a transaction, where a pooler does not keep the search_path.
	results, err := m.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: `SELECT relnamespace::regnamespace::text AS schema,` +
		`(SELECT count(*) FROM pg_index WHERE indexrelid=to_regclass('` + index.name + `') AND NOT indisvalid) AS invalid FROM pg_class c` +
		` WHERE oid='quorate_inbox'::regclass AND NOT EXISTS(SELECT 1 FROM pg_stat_progress_create_index WHERE relid=c.oid AND datname=current_database())`}})
	if err != nil || results[0].Len() == 0 {
		return "", err
	}
	row := query.FirstOf(results[0])
	schema, isInvalid := row.Text(0), row.Int(1) > 0
	if isInvalid { // left by a build that was interrupted
		return `DROP INDEX CONCURRENTLY IF EXISTS ` + schema + `.` + index.name, nil
	}
	return strings.NewReplacer("CREATE INDEX ", "CREATE INDEX CONCURRENTLY ", " ON ", " ON "+schema+".").Replace(index.ddl), nil
}
