//go:build extra

package compat_test

import (
	"context"
	"errors"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const versionsOnRecord = `SELECT 'store '||version AS line FROM quorate_schema UNION ALL SELECT component||' '||version FROM quorate_migrations WHERE version>0 ORDER BY 1`

func schemaOfThisRelease(t *testing.T, name string) compat.Fixture {
	original := quickDatabase(t, name)
	check(t, store.Migrate(t.Context(), original.Open(t)))
	return original.SchemaOnly(t)
}

func TestADumpOfTheSchemaAloneIsCurrent(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := restore(t, schemaOfThisRelease(t, name))
		ctx, eng := t.Context(), db.Open(t)
		for _, c := range migration.All {
			check(t, c.Check(ctx, eng))
		}
		expect(t, "versions", "[]", compat.Texts(t, eng, versionsOnRecord))
		f := db.Fleet(t, fleet.WithoutMigration())
		double := fleet.Job(f, "double", func(_ context.Context, n int) (int, error) { return 2 * n, nil })
		compat.Run(t, f)
		expect(t, "the result", "42", must(double.Call(ctx, "a", 21).Await(ctx))(t))

		// A migration records them, and leaves the rows of executions as they are.
		failed := &store.Execution{ID: "b", DefinitionID: "order", Status: store.StatusFailed, Error: "order 7 is lost"}
		must(f.Store().Sync().Save(ctx, failed))(t)
		check(t, store.Migrate(ctx, eng))
		expect(t, "versions", "[coordination 3 rules 1 store 8 workspace 2]", compat.Texts(t, eng, versionsOnRecord))
		expect(t, "the error's group", "[order # is lost]", compat.Texts(t, eng, `SELECT value AS value FROM quorate_labels WHERE execution_id='b' AND name='.error'`))
	})
}

func TestADumpOfTheSchemaAloneGoesDown(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachEngine(t, func(t *testing.T, name string) {
		eng := restore(t, schemaOfThisRelease(t, name)).Open(t)
		for range 2 {
			check(t, store.MigrateDown(t.Context(), eng))
			expect(t, "versions", "[coordination 3 rules 1 store 8 workspace 2]", compat.Texts(t, eng, versionsOnRecord))
		}
	})
}

func TestADumpOfTheSchemaAloneServesARoleWithoutDDLRights(t *testing.T) {
	t.Parallel()
	roles := compat.NewRoles(t)
	schemaOfThisRelease(t, compat.Postgres).RestoreInto(t, roles.Owner)
	roles.App.Fleet(t, fleet.WithoutMigration())
	for _, c := range migration.All {
		check(t, c.Run(t.Context(), roles.App.Open(t)))
	}
}

func TestADumpOfAnotherSchemaIsNotCurrent(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachEngine(t, func(t *testing.T, name string) {
		ctx := t.Context()
		refused := func(what string, err error) {
			t.Helper()
			if !errors.Is(err, engine.ErrSchema) {
				t.Errorf("%s: %v", what, err)
			}
		}
		previous := restore(t, restore(t, libraryFixture(t, release05, name)).SchemaOnly(t)).Open(t)
		_, err := store.New(ctx, previous, store.WithMustExist())
		expectMigrateHint(t, "the previous release's store", err)

		first := restore(t, restore(t, firstFixture(t, name)).SchemaOnly(t)).Open(t)
		refused("the first release's coordination", migration.Coordination.Check(ctx, first))
		refused("the first release's event logs", migration.Workspace.Check(ctx, first))
		check(t, store.Migrate(ctx, first))

		newer := restore(t, schemaOfThisRelease(t, name)).Open(t)
		check(t, newer.Define(ctx, []string{
			`CREATE INDEX quorate_schema_v9 ON quorate_schema(version)`,
			`ALTER TABLE quorate_locks ADD COLUMN rank BIGINT`,
			`ALTER TABLE quorate_ws_events ADD COLUMN rank BIGINT`,
		}))
		for _, opts := range [][]store.Option{nil, {store.WithMustExist()}} {
			_, err = store.New(ctx, newer, opts...)
			refused("a newer store", err)
		}
		for _, c := range []migration.Component{migration.Coordination, migration.Workspace} {
			refused("a look at newer tables of "+c.Name, c.Check(ctx, newer))
			refused("a migration of newer tables of "+c.Name, c.Run(ctx, newer))
		}
	})
}
