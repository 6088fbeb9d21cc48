//go:build extra

package compat_test

import (
	"context"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// release06 has today's version of the store, and views that have been rewritten since.
const release06 = "a37b3fa"

// connect returns a session with the server's settings.
func connect(t *testing.T, db compat.Database) *pgx.Conn {
	conn := must(pgx.Connect(t.Context(), db.Address))(t)
	t.Cleanup(func() { _ = conn.Close(t.Context()) })
	return conn
}

func TestOpenGivesTheTablesOf06TodaysViews(t *testing.T) {
	t.Parallel()
	compat.EachEngine(t, func(t *testing.T, name string) {
		created := quickDatabase(t, name).Open(t)
		check(t, store.Migrate(t.Context(), created))
		upgraded := restore(t, libraryFixture(t, release06, name)).Open(t)
		check(t, must(store.New(t.Context(), unhurried{upgraded}))(t).Close())
		if changes := diff(catalog(t, created), catalog(t, upgraded)); changes != "" {
			t.Errorf("the catalog differs from a new one:\n%.1000s", changes)
		}
		expectUpToDate(t, upgraded)
	})
}

// unhurried keeps a busy machine from ending a change of the schema.
type unhurried struct{ engine.Engine }

func (e unhurried) Define(ctx context.Context, ddl []string) error {
	return e.Engine.Define(context.WithoutCancel(ctx), ddl)
}

func TestTheViewOfDemandIsNotCompiled(t *testing.T) {
	t.Parallel()
	db := restore(t, libraryFixture(t, release06, compat.Postgres))
	check(t, store.Migrate(t.Context(), db.Open(t)))
	conn := connect(t, db)
	for _, due := range []string{"4000000000000+i", "1000000000000+i", "0"} {
		db.Script(t, `INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)`+
			` SELECT 'mail','m'||i,0,`+due+`,'{}' FROM generate_series(1,`+testkit.Size("10000", "100000")+`) i; ANALYZE quorate_inbox`)
		var plans []struct {
			Plan struct {
				Cost float64 `json:"Total Cost"`
			}
		}
		check(t, conn.QueryRow(t.Context(), `EXPLAIN (FORMAT JSON) SELECT * FROM quorate_demand`).Scan(&plans))
		const jitAboveCost = 100_000 // the server's default
		if cost := plans[0].Plan.Cost; cost == 0 || cost >= jitAboveCost {
			t.Errorf("beside events that are due at %s the cost is %.0f, want less than %d", due, cost, jitAboveCost)
		}
	}
}

// A view of 0.6 has the right rows, so nothing depends on its replacement.
func TestAStoreOpensWhereAViewCannotBeRewritten(t *testing.T) {
	t.Parallel()
	ctx, roles := t.Context(), compat.NewRoles(t)
	libraryFixture(t, release06, compat.Postgres).RestoreInto(t, roles.Owner)
	owner, app := roles.Owner.Open(t), roles.App.Open(t)
	before := catalog(t, owner)
	opens := func(when string, eng engine.Engine, opts ...store.Option) {
		t.Helper()
		s := must(store.New(ctx, eng, opts...))(t)
		check(t, s.Ping(ctx))
		check(t, s.Close())
		if changes := diff(before, catalog(t, owner)); changes != "" {
			t.Fatalf("%s the catalog has changed:\n%.500s", when, changes)
		}
	}
	check(t, store.Migrate(ctx, app))
	opens("without the right", app)
	opens("without migration", owner, store.WithMustExist())
	reader := must(connect(t, roles.Owner).Begin(ctx))(t)
	must(reader.Exec(ctx, `LOCK quorate_demand IN ACCESS SHARE MODE`))(t)
	opens("beside a reader", owner)
	check(t, reader.Rollback(ctx))

	check(t, store.Migrate(ctx, owner))
	if !strings.Contains(diff(before, catalog(t, owner)), "for_workers") {
		t.Error("a migration has left the view as it was")
	}
	expectUpToDate(t, owner)
	compat.Texts(t, app, `SELECT definition FROM quorate_demand`) // it has kept its rights
}
