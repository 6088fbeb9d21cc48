//go:build extra

package erasure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/changes"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// withAllTables returns a new database with every table that the library can create, and their names.
func withAllTables(t *testing.T) (engine.Engine, []string) {
	ctx := t.Context()
	eng, err := postgres.Open(ctx, postgrestest.Schema(t))
	must(t, err)
	t.Cleanup(func() { must(t, eng.Close()) })
	must(t, store.Migrate(ctx, eng))
	for _, set := range declared.All {
		must(t, set.Component.Run(ctx, eng))
	}
	return eng, texts(t, eng, `SELECT tablename::text AS name FROM pg_tables WHERE schemaname=current_schema()`)
}

func texts(t *testing.T, eng engine.Engine, sql string) (all []string) {
	t.Helper()
	results, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: sql}})
	must(t, err)
	for _, row := range query.RowsOf(results...) {
		all = append(all, row.Text(0))
	}
	return all
}

func TestAnErasureCanNameTheSamplesOfEveryTable(t *testing.T) {
	eng, names := withAllTables(t)
	st := open(t, eng).Store().Sync()
	for _, name := range append(names, "of_the_application") {
		// A stand-in is easier to fill than the table itself.
		must(t, eng.Define(t.Context(), []string{
			`DROP TABLE IF EXISTS ` + name + ` CASCADE`, `CREATE TABLE ` + name + ` AS SELECT generate_series(1,3) AS n`, `ANALYZE ` + name,
		}))
	}
	sampled, err := tables.Sampled(t.Context(), st)
	must(t, err)
	if slices.Sort(names); !slices.Equal(slices.Sorted(slices.Values(sampled)), names) || !slices.Contains(names, "quorate_keys") {
		t.Errorf("the tables with samples are\n%v, want\n%v", sampled, names)
	}
}

func TestNoTableOrSampleKeepsTheAddressOfAnErasedUser(t *testing.T) {
	type user struct{ Email string }
	ctx := t.Context()
	eng, names := withAllTables(t)
	f := open(t, eng)
	users := actor.RecordsOf[user](f.Store(), "user")
	must(t, users.EnsureUnique(ctx, "Email"))
	must(t, changes.Enable(ctx, eng, "user", ""))
	for i, name := range []string{"ann", "bob", "cat", "dan"} {
		_, err := users.Save(ctx, actor.Record[user]{ID: fmt.Sprint("user/", i), Value: user{name + "@example.com"}}).Await(ctx)
		must(t, err)
	}
	must(t, eng.Define(ctx, []string{"ANALYZE " + strings.Join(names, ",")}))
	_, err := f.Erase(ctx, "user/1")
	must(t, err)
	sampled, err := tables.Sampled(ctx, f.Store().Sync())
	must(t, err)
	must(t, eng.Define(ctx, []string{"ANALYZE " + strings.Join(sampled, ",")}))

	for _, name := range names {
		if rows := texts(t, eng, `SELECT t::text AS row FROM `+name+` t WHERE t::text LIKE '%bob@%'`); len(rows) > 0 {
			t.Errorf("%s has %q", name, rows)
		}
	}
	if kept := texts(t, eng, `SELECT tablename::text AS name FROM pg_stats s WHERE schemaname=current_schema() AND s::text LIKE '%bob@%'`); len(kept) > 0 {
		t.Errorf("the samples of %v have the address", kept)
	}
}
