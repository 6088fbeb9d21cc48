package storetest

import (
	"context"
	"errors"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

// Harness tells the suite how to open databases with the engine under test.
type Harness struct {
	// Open returns a new, empty database, or one that was emptied with [Reset]. It is called once per test, after the
	// previous test has finished with its database. It should register any cleanup with t.Cleanup. Open is required.
	Open func(t testing.TB) Database
}

// Database is the database of one test. [Harness.Open] returns it.
type Database struct {
	// Engine is an open engine for the database. It is required. The suite closes it.
	Engine engine.Engine

	// Again opens another engine for the same database, as a second process would. The suite closes that engine. Leave
	// Again nil if the database cannot be opened twice, for example because it is in memory. Tests with several stores
	// then share Engine.
	Again func(t testing.TB) engine.Engine

	// Oracle runs a query without using the engine under test, and returns the rows. It lets the suite check the
	// database's contents independently. If Oracle is nil, the suite uses Engine.Query.
	Oracle func(t testing.TB, sql string, args ...engine.Value) [][]engine.Value

	// Typed is true if a column can hold only values of its declared type, unlike in SQLite. The suite then leaves out
	// the checks that need rows which such a database cannot store. A test that is skipped for this reason says so.
	//
	// The suite's own SQL is written for SQLite. Engine and Oracle must therefore support json_extract, typeof and
	// sqlite_master as SQLite does. If necessary, have Open create functions and views with those names.
	Typed bool
}

// Run runs [RunEngine] and [RunStore]. Each violated guarantee fails a test, and each skipped test gives its reason.
// Run does not include [RunCoordination] or [RunWorkspace].
func Run(t *testing.T, h Harness) {
	t.Helper()
	t.Run("engine", func(t *testing.T) { RunEngine(t, h) })
	RunStore(t, h)
}

// RunEngine tests the requirements of package engine, without a store. Start with it when you write a new engine.
func RunEngine(t *testing.T, h Harness) {
	t.Helper()
	for _, c := range engineCases {
		t.Run(c.promise, func(t *testing.T) { c.run(newSeam(t, h, &c)) })
	}
	t.Run("transactions", func(t *testing.T) {
		for _, c := range txCases {
			t.Run(c.promise, func(t *testing.T) {
				s := newSeam(t, h, &c)
				if _, ok := s.eng.(engine.Transactor); !ok {
					t.Skip("the engine has no interactive transactions: store/conformance runs this on SQLite and PostgreSQL")
				}
				c.run(s)
			})
		}
	})
}

// RunStore tests the store's guarantees on the engine. It tests each guarantee twice: with the synchronous store, and
// with the asynchronous store.
func RunStore(t *testing.T, h Harness) {
	t.Helper()
	for _, f := range apis {
		t.Run(f.name, func(t *testing.T) {
			for _, g := range groups {
				t.Run(g.name, func(t *testing.T) {
					for _, c := range g.cases {
						t.Run(c.promise, func(t *testing.T) { c.run(newEnv(t, h, f, &c)) })
					}
				})
			}
		})
	}
}

// group is the promises of one subject.
type group struct {
	name  string
	cases []storeCase
}

var groups = []group{
	{"commit", commitCases},
	{"documents", documentCases},
	{"compare and swap", casCases},
	{"order", orderCases},
	{"repeats", repeatCases},
	{"timers", timerCases},
	{"inbox", inboxCases},
	{"other services", foreignCases},
	{"trace", traceCases},
	{"large", largeCases},
	{"sent twice", duplicateRequestCases},
	{"unknown outcome", unknownCases},
	{"resolve", resolveCases},
	{"rolled back", rollbackCases},
	{"batch", batchCases},
	{"list", listCases},
	{"delete", deleteCases},
	{"children", childCases},
	{"replies", replyCases},
	{"read", readCases},
	{"linearizable", linearizableCases},
	{"input", inputCases},
	{"stored data", storedCases},
	{"schema", schemaCases},
	{"update", updateCases},
	{"context", contextCases},
	{"contention", contentionCases},
	{"disorder", disorderCases},
}

// Reset drops all tables and views that the store and this suite create. Use it in a harness whose tests share one
// database, such as a cluster that is slow to start.
func Reset(ctx context.Context, eng engine.Engine) error {
	// PostgreSQL drops no table that a view reads.
	ddl := []string{"DROP VIEW IF EXISTS quorate_jobs", "DROP VIEW IF EXISTS quorate_demand", "DROP VIEW IF EXISTS quorate_job_history"}
	for _, table := range []string{
		"quorate_schema", "quorate_lost", "executions", "outbox", "processed_events", "timers", "spawns", "trace", "quorate_inbox", "quorate_labels", "quorate_children", "quorate_checkpoints", "quorate_journal", "quorate_streams", "quorate_erasing", "quorate_replies", "quorate_sent", "quorate_received",
		"quorate_history", "quorate_migrations",
		"quorate_ws_workspaces", "quorate_ws_commits", "quorate_ws_events", "quorate_ws_documents", "quorate_ws_cursors", "quorate_ws_runs",
		"quorate_locks", "quorate_rwlocks", "quorate_rwlock_holders", "quorate_elections", "quorate_schedules", "quorate_cache",
		"quorate_cache_tags", "quorate_limits", "quorate_permits",
		"storetest", "storetest_other",
	} {
		ddl = append(ddl, "DROP TABLE IF EXISTS "+table)
	}
	err := eng.Define(ctx, ddl)
	for errors.Is(err, engine.ErrOutcomeUnknown) && ctx.Err() == nil {
		err = eng.Define(ctx, ddl)
	}
	return err
}
