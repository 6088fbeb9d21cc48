package conformance

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/workspace"
)

// historyTables tell transactions apart by their ids and times, which no batch can imitate. The trigger keeps a row's old
// version unless this transaction has written it, as those of temporal tables do.
const historyTables = `SET search_path=app;
CREATE TABLE stock(n int,since timestamptz); INSERT INTO stock VALUES(0,'-infinity');
CREATE TABLE stamps(id text,tx xid8,at timestamptz);
CREATE FUNCTION keep_history() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
	IF OLD.xmin<>pg_current_xact_id()::xid THEN PERFORM app.note(current_setting('app.writer'),'history'); END IF;
	RETURN NEW; END$$;
CREATE TRIGGER history BEFORE UPDATE ON stock FOR EACH ROW EXECUTE FUNCTION keep_history();
CREATE FUNCTION restock(id text) RETURNS void LANGUAGE sql AS $$
	SELECT set_config('app.writer',id,true); UPDATE app.stock SET n=n+1,since=now()$$;
CREATE FUNCTION stamp(who text) RETURNS void LANGUAGE sql AS $$
	INSERT INTO app.stamps VALUES(who,pg_current_xact_id(),now());
	SELECT app.note(who,format('%s with this id, %s with this time',
		count(*) FILTER (WHERE tx=pg_current_xact_id()),count(*) FILTER (WHERE at=now()))) FROM app.stamps$$;
GRANT ALL ON stock,stamps TO PUBLIC; RESET search_path`

// Generated commits that ask for a real transaction have the same effects as through pgx, also where they look at it.
func TestPostgresOwnTransactionsMeanWhatPgxMeans(t *testing.T) {
	t.Parallel()
	for _, way := range []string{"direct", "PgBouncer", "PgBouncer, named", "AfterConnect"} {
		t.Run(way, func(t *testing.T) {
			j, url, role := newTenants(t)
			j.asksForOwn = true
			must(j.app.Exec(j.ctx, historyTables+";"+bookings))(j)
			opts, resetsSettings := []postgres.Option{postgres.WithMaxConns(1)}, way == "direct"
			if way == "PgBouncer, named" {
				way, resetsSettings = "PgBouncer", true
				opts = append(opts, postgres.WithSessionSettings("app.region"))
			}
			var batches [][]script
			for seed := range uint64(testkit.Size(10, 80)) {
				a := author{Rand: rand.New(rand.NewPCG(seed, 3)), role: role, setsSession: resetsSettings}
				batch := a.batch(fmt.Sprint("seed ", seed))
				for i := range batch {
					s := &batch[i]
					stamp, restock := callOf("SELECT app.stamp($1)", s.id), callOf("SELECT app.restock($1)", s.id)
					s.calls = append([]call{stamp, restock}, s.calls...)
					s.calls = append(s.calls, oneOf(a, stamp, restock, callOf("INSERT INTO app.bookings VALUES($1)", s.id)))
				}
				batches = append(batches, batch)
			}
			j.compareWithPgx(j.preparedSource(way, url, opts), false, batches)
		})
	}
}

func TestPostgresGivesEachCommitWithSQLItsOwnTransaction(t *testing.T) {
	t.Parallel()
	const commits, stamp = 20, "INSERT INTO stamps VALUES(pg_current_xact_id())"
	for name, c := range map[string]struct {
		server   func(string, ...postgres.Option) engine.Source
		isShared bool
	}{
		"by default":             {postgres.Server, false},
		"WithSharedTransactions": {sharingServer, true},
	} {
		t.Run(name, func(t *testing.T) {
			j := newJamOn(t, c.server, "")
			must(j.app.Exec(j.ctx, "CREATE TABLE stamps(tx xid8)"))(j)
			check := func(what string) {
				var rows, transactions int
				count := "WITH taken AS (DELETE FROM stamps RETURNING tx) SELECT count(*),count(DISTINCT tx) FROM taken"
				must(0, j.app.QueryRow(j.ctx, count).Scan(&rows, &transactions))(j)
				if rows != commits || (transactions < commits) != c.isShared {
					t.Errorf("%d %s had %d transactions", rows, what, transactions)
				}
			}

			j.applyAll(j.s.Sync(), "commit", slices.Repeat([]string{stamp}, commits)...)
			check("commits")

			hot := store.NewExecution("counter")
			must(j.s.Save(j.ctx, hot).Await(j.ctx))(j)
			allAreQueued := make(chan struct{})
			var updates []*actor.UpdateFuture
			for range commits {
				updates = append(updates, j.s.Update(j.ctx, hot.ID, func(c *store.Commit) error {
					<-allAreQueued
					c.Exec(stamp)
					return nil
				}))
			}
			close(allAreQueued)
			for _, update := range updates {
				must(update.Await(j.ctx))(j)
			}
			check("updates of one execution")
		})
	}
}

func TestPostgresSharesNoTransactionWithAnUpdateThatCallsSetConfig(t *testing.T) {
	t.Parallel()
	j := newJamOn(t, sharingServer, "")
	must(j.app.Exec(j.ctx, "CREATE TABLE stamps(who text,tx xid8)"))(j)
	hot := store.NewExecution("counter")
	must(j.s.Save(j.ctx, hot).Await(j.ctx))(j)
	allAreQueued := make(chan struct{})
	var updates []*actor.UpdateFuture
	for _, user := range []string{"", "", "ann", "bob", "", "", "cy"} {
		updates = append(updates, j.s.Update(j.ctx, hot.ID, func(c *store.Commit) error {
			<-allAreQueued
			if user != "" {
				c.Exec("SELECT set_config('app.user',$1,true)", user)
			}
			c.Exec("INSERT INTO stamps VALUES($1,pg_current_xact_id())", user)
			return nil
		}))
	}
	close(allAreQueued)
	for _, update := range updates {
		must(update.Await(j.ctx))(j)
	}
	var got string
	const byTransaction = "SELECT string_agg(users,'|' ORDER BY tx) FROM (SELECT tx,string_agg(who,',') AS users FROM stamps GROUP BY tx) t"
	must(0, j.app.QueryRow(j.ctx, byTransaction).Scan(&got))(j)
	if want := ",|ann|bob|,|cy"; got != want {
		t.Errorf("the users by transaction are %q, want %q", got, want)
	}
}

func TestPostgresDoesNotWarnOfStepsForTheSQLOfAWorkspace(t *testing.T) {
	t.Parallel()
	j := &jam{T: t}
	var log strings.Builder
	url := pgcluster.NewBouncer(t, postgrestest.Schema(t)).URL
	eng := must(postgres.Open(t.Context(), url, postgres.WithLogger(slog.New(slog.NewTextHandler(&log, nil)))))(j)
	// Without interactive transactions, Transact commits in one request, as Consume does.
	logs := must(workspace.New(t.Context(), struct{ engine.Engine }{eng}))(j)
	must(0, logs.Transact(t.Context(), workspace.Ref{Tenant: "t", Workspace: "w"}, func(_ context.Context, tx *workspace.Tx) error {
		return tx.Exec(engine.Statement{SQL: "SELECT 1"})
	}))(j)
	logs.Close()
	must(0, eng.Close())(j)
	if strings.Contains(log.String(), "WithSharedTransactions") {
		t.Error(log.String())
	}
}
