package conformance

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/workspace"
)

// Behind a pooler the engine's statements are planned as on a session of its own, and nobody else's are.
func TestPostgresPlansAlikeBehindAPooler(t *testing.T) {
	t.Parallel()
	const settings = "SELECT concat_ws(',',current_setting('enable_seqscan'),current_setting('enable_bitmapscan'),current_setting('enable_hashjoin')," +
		"current_setting('enable_mergejoin'),current_setting('seq_page_cost'))"
	const ofEngine, ofServer = "off,off,off,off,0", "on,on,on,on,1"
	j, ctx := &jam{T: t}, t.Context()
	pooled := pgcluster.NewBouncer(t, postgrestest.Schema(t), "default_pool_size=1").URL
	own := engine.Statement{SQL: settings, Returning: true}
	application := engine.Statement{Name: appsql.Name, SQL: settings, Returning: true}
	check := func(what string, results []engine.Result, want ...string) {
		t.Helper()
		for i, settings := range want {
			if got, _ := results[i].Values[0].Text(); got != settings {
				t.Errorf("statement %d of %s has %s, want %s", i, what, got, settings)
			}
		}
	}
	// With named settings a commit ends with RESET ALL.
	for name, opts := range map[string][]postgres.Option{"alone": nil, "named": {postgres.WithSessionSettings()}} {
		eng := openPostgres(t, pooled, opts...)
		defer eng.Close()
		for ctx, want := range map[context.Context]string{enginectx.ByIndex.Mark(ctx): ofEngine, ctx: ofServer} {
			check("a query", must(eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: settings}}))(j), want)
			check("a write", must(eng.Exec(ctx, []engine.Statement{own}))(j), want)
			tx := must(eng.(engine.Transactor).Begin(ctx))(j)
			check("a transaction", must(tx.Exec(ctx, []engine.Statement{own}))(j), want)
			check("a marked call in it", must(tx.Exec(enginectx.ByIndex.Mark(ctx), []engine.Statement{own}))(j), ofEngine)
			check("the next call", must(tx.Exec(ctx, []engine.Statement{own}))(j), want)
			tx.Rollback()
		}
		check(fmt.Sprint("a commit, ", name), must(eng.Exec(enginectx.ByIndex.Mark(ctx), []engine.Statement{own, application, own}))(j), ofEngine, ofServer, ofEngine)

		must(0, eng.Define(ctx, []string{"CREATE TABLE " + name + " AS " + settings}))(j)
		check("a definition", must(eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT * FROM " + name}}))(j), ofServer)

		logs := must(workspace.New(ctx, eng))(j)
		defer logs.Close()
		must(0, logs.Transact(ctx, workspace.Ref{Tenant: "t", Workspace: "w"}, func(ctx context.Context, tx *workspace.Tx) error {
			check("a query beside an event log", must(tx.Query(ctx, own))(j), ofServer)
			return nil
		}))(j)
	}
	bare, _, _ := strings.Cut(pooled, "search_path=")
	other := must(pgx.Connect(ctx, bare+"default_query_exec_mode=simple_protocol"))(j)
	defer other.Close(ctx)
	var got string
	if must(0, other.QueryRow(ctx, settings).Scan(&got))(j); got != ofServer {
		t.Errorf("another client of the pooler has %s", got)
	}
}
