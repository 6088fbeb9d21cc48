package conformance

import (
	"context"
	"crypto/rand"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// twoSchemas returns the URLs of two new schemas, and one with both on its search_path.
func twoSchemas(t *testing.T) (first, second, both string) {
	first, second = postgrestest.Schema(t), postgrestest.Schema(t)
	_, name, _ := strings.Cut(second, "search_path=")
	return first, second, first + "," + name
}

const sqlCountTables = "SELECT count(*) AS n FROM pg_tables WHERE schemaname=current_schema()"

func TestPostgresLeavesTheApplicationsTablesOnThePathAlone(t *testing.T) {
	for _, name := range []string{"direct", "pgbouncer"} {
		t.Run(name, func(t *testing.T) {
			ctx := t.Context()
			_, second, url := twoSchemas(t)
			if name == "pgbouncer" {
				url = pgcluster.NewBouncer(t, url).URL
			}
			role := "quorate_app_" + strings.ToLower(rand.Text())
			app := openPostgres(t, second, postgres.WithTrustedOwners(role))
			defer app.Close()
			succeed(t, app.Define(ctx, []string{
				"CREATE ROLE " + role, "CREATE TABLE outbox(topic text)", "ALTER TABLE outbox OWNER TO " + role,
				"CREATE TABLE executions(id int)", "CREATE VIEW trace AS SELECT 1 AS n",
				"CREATE TABLE timers(execution_id text,path text,fire_at float8)", "ALTER TABLE timers OWNER TO " + role,
			}))
			defer func() {
				succeed(t, app.Define(context.Background(), []string{"DROP OWNED BY " + role, "DROP ROLE " + role}))
			}()

			// The store would take these timers for its own, so their owner has to be trusted.
			_, err := postgres.Open(ctx, url)
			testkit.WantErr(t, err, postgres.ErrForeignOwner)
			succeed(t, app.Define(ctx, []string{"DROP TABLE timers"}))

			for range 2 {
				st, err := store.Open(ctx, postgres.Server(url))
				succeed(t, err)
				defer st.Close()
				_, err = st.Commit(ctx, &store.Commit{Execution: store.NewExecution("d"), Trace: &store.Object{}})
				succeed(t, err)
			}
			if n := count(t, app, "SELECT count(*) AS n FROM information_schema.columns WHERE table_schema=current_schema() AND table_name<>'sqlite_master'"); n != 3 {
				t.Errorf("the application's schema has %d columns, want its own 3", n)
			}
		})
	}
}

func TestPostgresKeepsUsingItsTablesFurtherDownThePath(t *testing.T) {
	ctx := t.Context()
	first, second, both := twoSchemas(t)
	for _, url := range []string{second, both} {
		st, err := store.Open(ctx, postgres.Server(url))
		succeed(t, err)
		defer st.Close()
		p, err := coordination.New(ctx, st.Engine())
		succeed(t, err)
		succeed(t, p.Close(ctx))
		// The next start finds something to migrate.
		succeed(t, st.Engine().Define(ctx, []string{"UPDATE quorate_schema SET version=3", "DELETE FROM quorate_migrations"}))
	}
	eng := openPostgres(t, first)
	defer eng.Close()
	if n := count(t, eng, sqlCountTables); n != 0 {
		t.Errorf("%d new tables hide those that were there", n)
	}
}
