//go:build extra

package compat_test

import (
	"context"
	"errors"
	"regexp"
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

// MigrateDown changes nothing. The catalog has the versions, so one that was raised fails here.
func TestThePreviousReleaseHasTheSameSchema(t *testing.T) {
	t.Parallel()
	compat.EachEngine(t, func(t *testing.T, name string) {
		previous := restore(t, libraryFixture(t, migration.Previous, name)).Open(t)
		created := quickDatabase(t, name).Open(t)
		if err := store.MigrateDown(t.Context(), created); !errors.Is(err, store.ErrSchema) {
			t.Errorf("without tables: got %v, want ErrSchema", err)
		}
		check(t, store.Migrate(t.Context(), created))
		check(t, store.MigrateDown(t.Context(), created))
		if changes := diff(withoutRewritten(catalog(t, previous)), withoutRewritten(catalog(t, created))); changes != "" {
			t.Errorf("MigrateDown does not lead to release %s: see CONTRIBUTING.md\n%s", migration.Previous, changes)
		}
	})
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
