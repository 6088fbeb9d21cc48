package compat_test

import (
	"context"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// release05 is the last release with an older version of the store.
const release05 = "9717ccf"

func libraryFixture(t *testing.T, release, name string) compat.Fixture {
	sql, ok := compat.Recorded(t, "library."+name+".sql")[release]
	if !ok {
		t.Fatalf("release %s has no baseline", release)
	}
	return compat.Fixture{Release: release, Engine: name, SQL: sql}
}

// The catalog has the versions, so one that was raised without a step down fails here.
func TestEachVersionHasAStepDown(t *testing.T) {
	t.Parallel()
	compat.EachEngine(t, func(t *testing.T, name string) {
		upgraded := restore(t, libraryFixture(t, migration.Previous, name)).Open(t)
		wantCatalog, wantContent := catalog(t, upgraded), content(t, upgraded)
		created := quickDatabase(t, name).Open(t)
		for range 2 {
			for _, eng := range []engine.Engine{upgraded, created} {
				check(t, store.Migrate(t.Context(), eng))
				check(t, store.MigrateDown(t.Context(), eng))
			}
			if changes := diff(withoutRewritten(wantContent), withoutRewritten(content(t, upgraded))); changes != "" {
				t.Errorf("the database has changed:\n%s", changes)
			}
			if changes := diff(withoutRewritten(wantCatalog), withoutRewritten(catalog(t, created))); changes != "" {
				t.Fatalf("the steps down do not lead to release %s: see docs/schema.md\n%s", migration.Previous, changes)
			}
		}
	})
}

// The steps stay as they are in a release, and begin anew with the first change after it.
func TestStepsDownLeadToTheLastRelease(t *testing.T) {
	eng := compat.NewDatabase(t, compat.SQLite).Open(t)
	check(t, store.Migrate(t.Context(), eng))
	now, sums := 0, make(map[string]int) // of versions, which only grow
	for _, c := range components {
		now += must(strconv.Atoi(versionOf(t, eng, c.name)))(t)
		for release, text := range compat.Recorded(t, "ddl."+c.name+".sqlite.txt") {
			version, _, _ := strings.Cut(text, "\n")
			sums[release] += must(strconv.Atoi(version))(t)
		}
	}
	for release, sum := range sums {
		if sums[migration.Previous] < sum && sum < now {
			t.Errorf("the steps down lead to %s, but %s was released since", migration.Previous, release)
		}
	}
}

// statementLog notes all statements.
type statementLog struct{ ddlLog }

func (e *statementLog) note(stmts []engine.Statement) {
	for _, s := range stmts {
		e.lines = append(e.lines, s.SQL)
	}
}

func (e *statementLog) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	e.note(stmts)
	return e.Engine.Exec(ctx, stmts)
}

func (e *statementLog) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	e.note(stmts)
	return e.Engine.Query(ctx, level, stmts)
}

func TestUpgradeReadsNoLargeTable(t *testing.T) {
	t.Parallel()
	scan := regexp.MustCompile(`^(UPDATE|DELETE FROM|SELECT .* FROM) (executions|quorate_inbox|quorate_labels|quorate_sent|quorate_journal)\b`)
	compat.EachEngine(t, func(t *testing.T, name string) {
		log := &statementLog{ddlLog{Engine: restore(t, libraryFixture(t, release05, name)).Open(t)}}
		check(t, store.Migrate(t.Context(), log))
		for _, sql := range log.lines {
			if scan.MatchString(sql) && !strings.Contains(sql, " LIMIT 1 OFFSET ") { // that asks whether one is large
				t.Errorf("the upgrade sends %s", sql)
			}
		}
	})
}
