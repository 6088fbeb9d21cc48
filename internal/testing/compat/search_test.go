//go:build extra

package compat_test

import (
	"bytes"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// beforeSearches is the last release that lacks some of the indexes.
const beforeSearches = "1d8a329"

// withLargeInbox restores that release's tables, with more timers than an upgrade reads.
func withLargeInbox(t *testing.T, db compat.Database) {
	libraryFixture(t, beforeSearches, db.Engine).RestoreInto(t, db)
	n, event := 50_001, `'{}'`
	if db.Engine == compat.Postgres {
		n, event = 10_000, `repeat(' ',1600)||'{}'`
	}
	db.Script(t, fmt.Sprintf(`WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<%d)`+
		` INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event) SELECT 'd','x',0,4000000000000,'t',%s FROM g`, n, event))
}

// asksForMigration reports whether a process that starts logs that the indexes are missing.
func asksForMigration(t *testing.T, eng engine.Engine) bool {
	var log bytes.Buffer
	s := must(store.New(t.Context(), eng, store.WithLogger(slog.New(slog.NewTextHandler(&log, nil)))))(t)
	check(t, s.Ping(t.Context()))
	return strings.Contains(log.String(), "quorate migrate")
}

func expectSearchIndexes(t *testing.T, eng engine.Engine, want string) {
	t.Helper()
	lines := slices.DeleteFunc(catalog(t, eng), func(line string) bool {
		return !strings.Contains(line, "quorate_inbox_starts") && !strings.Contains(line, "quorate_inbox_touched") && !strings.Contains(line, "quorate_inbox_tried")
	})
	expect(t, "indexes, and whether the log asks for them", want, len(lines), asksForMigration(t, eng))
}

func TestUpgradeIndexesOnlyASmallInbox(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachEngine(t, func(t *testing.T, name string) {
		small := restore(t, libraryFixture(t, beforeSearches, name)).Open(t)
		must(store.New(t.Context(), small))(t)
		expectSearchIndexes(t, small, "3 false")

		db := quickDatabase(t, name)
		withLargeInbox(t, db)
		large := db.Open(t)
		asksForMigration(t, large)
		expect(t, "version", "8", versionOf(t, large, "store"))
		expectSearchIndexes(t, large, "0 true")
		if name != compat.Postgres { // there it would wait for the transactions of other tests
			check(t, store.Migrate(t.Context(), large))
			expectSearchIndexes(t, large, "3 false")
		}
	})
}

func TestIndexesAreBuiltBesideWriters(t *testing.T) {
	t.Parallel()
	db := compat.Database{Engine: compat.Postgres, Address: postgrestest.Database(t)}
	withLargeInbox(t, db)
	eng := db.Open(t)
	asksForMigration(t, eng)
	send := []engine.Statement{{SQL: `INSERT INTO quorate_inbox(definition_id,execution_id,slot,event) VALUES('d','x',0,'{}')`}}
	open := must(eng.(engine.Transactor).Begin(t.Context()))(t)
	defer open.Rollback()
	must(open.Exec(t.Context(), send))(t)

	// A build waits for that transaction, longer than the engine waits for locks, and is interrupted.
	ctx, interrupt := context.WithCancel(t.Context())
	ended, migrator := make(chan error), db.Open(t)
	go func() { ended <- store.Migrate(ctx, migrator) }()
	compat.Await(t, "[waiting for writers before build]", func() string {
		return fmt.Sprint(compat.Texts(t, eng, `SELECT phase FROM pg_stat_progress_create_index WHERE datname=current_database()`))
	})
	time.Sleep(300 * time.Millisecond)
	must(eng.Exec(t.Context(), send))(t)
	expectSearchIndexes(t, eng, "1 true")
	if interrupt(); !strings.Contains(fmt.Sprint(<-ended), context.Canceled.Error()) {
		t.Error("the build has ended by itself")
	}
	check(t, open.Commit(t.Context()))

	var migrations sync.WaitGroup
	for _, eng := range []engine.Engine{eng, migrator} {
		migrations.Go(func() {
			if err := store.Migrate(t.Context(), eng); err != nil {
				t.Error(err)
			}
		})
	}
	migrations.Wait()
	expectSearchIndexes(t, eng, "3 false")
	expectUpToDate(t, eng)
}
