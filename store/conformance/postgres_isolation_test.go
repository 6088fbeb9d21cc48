package conformance

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// sharingServer is postgres.Server for an engine that batches commits with SQL.
func sharingServer(url string, opts ...postgres.Option) engine.Source {
	return postgres.Server(url, append(opts, postgres.WithSharedTransactions())...)
}

// applyAll sends a commit for each statement, all in one batch.
func (j *jam) applyAll(s *store.Store, name string, statements ...string) {
	j.Helper()
	var writes []*store.Write
	for i, sql := range statements {
		writes = append(writes, must(s.PrepareCommit(commitWith(fmt.Sprint(name, i), sql)))(j))
	}
	s.Apply(j.ctx, writes, func(i int, err error) {
		if err != nil {
			j.Errorf("%s: %v", statements[i], err)
		}
	})
}

// Through pgx a trigger waits for a row, so its handler never hears of the engine's limits.
func TestPostgresTriggersCatchNoLimitOfTheEngine(t *testing.T) {
	t.Parallel()
	for name, handler := range map[string]string{
		"swallows":                   "OTHERS THEN RETURN NEW",
		"swallows a cancellation":    "OTHERS OR query_canceled THEN RETURN NEW",
		"replaces a cancellation":    "OTHERS OR query_canceled THEN RAISE 'no total'",
		"raises an error of its own": "OTHERS THEN RAISE 'no total'",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			j := newJamOn(t, sharingServer, "")
			must(j.app.Exec(j.ctx, `CREATE FUNCTION total() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
				UPDATE accounts SET n=n+NEW.id WHERE id=0; RETURN NEW; EXCEPTION WHEN `+handler+`; END$$;
				CREATE TRIGGER total AFTER INSERT ON other FOR EACH ROW EXECUTE FUNCTION total()`))(j)
			j.hold("SELECT FROM accounts WHERE id=0 FOR UPDATE")
			var ends []begun
			for i := range 3 {
				ends = append(ends, j.commit(fmt.Sprint("sale", i), "INSERT INTO other VALUES($1)", 1<<i))
			}
			must(0, j.commit("unrelated", "INSERT INTO names VALUES(1)")())(j)
			time.Sleep(time.Second)
			j.release()
			for _, end := range ends {
				must(0, end())(j)
			}
			var total int
			must(0, j.app.QueryRow(j.ctx, "SELECT n FROM accounts WHERE id=0").Scan(&total))(j)
			if total != 7 {
				t.Errorf("the total is %d, want 7", total)
			}
		})
	}
}

func TestPostgresALoneCommitCatchesNoLimitOfTheEngine(t *testing.T) {
	t.Parallel()
	for name, handler := range map[string]string{"swallows": "NULL", "also wipes the clock": "RESET ALL"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			j := newJamOn(t, sharingServer, "")
			must(j.app.Exec(j.ctx, `CREATE FUNCTION count_sale() RETURNS void LANGUAGE plpgsql AS $$BEGIN
				UPDATE accounts SET n=n+1 WHERE id=0; EXCEPTION WHEN OTHERS OR query_canceled THEN `+handler+`; END$$`))(j)
			j.hold("SELECT FROM accounts WHERE id=0 FOR UPDATE")
			end := j.commit("sale", "SELECT count_sale()")
			time.Sleep(time.Second)
			j.release()
			must(0, end())(j)
			var total int
			must(0, j.app.QueryRow(j.ctx, "SELECT n FROM accounts WHERE id=0").Scan(&total))(j)
			if total != 1 {
				t.Errorf("the total is %d, want 1", total)
			}
		})
	}
}

func TestPostgresALoneCommitLeavesTheRoleOfTheLogin(t *testing.T) {
	t.Parallel()
	j, url, role := newTenants(t)
	must(0, must(store.Open(j.ctx, postgres.Server(url)))(j).Close())(j)
	must(j.app.Exec(j.ctx, "GRANT ALL ON ALL TABLES IN SCHEMA public TO PUBLIC; GRANT ALL ON ALL SEQUENCES IN SCHEMA public TO PUBLIC"))(j)
	s := must(store.Open(j.ctx, sharingServer(url+"&role="+role, postgres.WithMaxConns(1))))(j)
	defer s.Close()
	hasRole := "SELECT 1/(current_user='" + role + "' AND session_user<>current_user)::int"
	for i, change := range []string{"'role','none',false", "'role','none',true", "'session_authorization','" + role + "',false"} {
		j.applyAll(s, fmt.Sprint("change", i), "SELECT app.configure("+change+")")
		j.applyAll(s, fmt.Sprint("check", i), hasRole)
	}
}

// Citus commits a statement for one shard at once, unless it stands in a transaction block. LOCK is refused outside of one.
func TestPostgresBatchesAreTransactionBlocks(t *testing.T) {
	t.Parallel()
	for _, opts := range [][]postgres.Option{nil, {postgres.WithUnpreparedStatements()}} {
		eng := openPostgres(t, postgrestest.Schema(t), opts...)
		defer eng.Close()
		succeed(t, eng.Define(t.Context(), []string{"CREATE TABLE t(id int)"}))
		_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: "LOCK t"}, {SQL: "INSERT INTO t VALUES(1)"}})
		succeed(t, err)
	}
}

func TestPostgresSessionIsTheEnginesAgainAfterACommit(t *testing.T) {
	t.Parallel()
	j, url, role := newTenants(t)
	s := must(store.Open(j.ctx, sharingServer(url+"&work_mem=99kB", postgres.WithMaxConns(1))))(j)
	defer s.Close()
	look := func() string {
		const session = "SELECT current_user||session_user||string_agg(name||'='||setting,' ')||(to_regclass('staged') IS NULL) FROM pg_settings"
		return fmt.Sprint(must(s.Engine().Query(j.ctx, engine.Linearizable, []engine.Statement{{SQL: session}}))(j)[0].Values)
	}
	before := look()
	j.applyAll(s, "x", "SELECT app.stage('x','PRESERVE ROWS'),app.configure('search_path','acme',false),app.configure('work_mem','1MB',false),"+
		"app.configure('lock_timeout','1h',false),app.configure('enable_seqscan','on',false),app.configure('role','"+role+"',false)")
	if after := look(); after != before {
		t.Errorf("the session was\n%s\nand is\n%s", before, after)
	}
}

// A pooler's sessions also serve the application, and have settings that a reset would take from them.
func TestPostgresCommitsLeaveAPoolersSessionAsItWas(t *testing.T) {
	t.Parallel()
	j, url, _ := newTenants(t)
	pooled := pgcluster.NewBouncer(t, url, "default_pool_size=1").URL
	app := must(pgx.Connect(j.ctx, pooled+"&default_query_exec_mode=simple_protocol"))(j)
	defer app.Close(j.ctx)
	must(app.Exec(j.ctx, "SET work_mem='99kB'; SET app.region='north'; CREATE TEMP TABLE scratch(n int)"))(j) // as the pooler's connect_query would
	const check = "SELECT 1/(current_setting('work_mem')||current_setting('TimeZone')||current_setting('search_path')||current_setting('app.region')='99kBAsia/Tokyoacmenorth')::int"
	for name, opts := range map[string][]postgres.Option{"alone": nil, "named": {postgres.WithSessionSettings("app.region", "app.absent")}} {
		s := must(store.Open(j.ctx, sharingServer(pooled+"&TimeZone=Asia/Tokyo&search_path=acme", opts...)))(j)
		defer s.Close()
		for round := range 2 {
			j.applyAll(s, fmt.Sprint(name, round), check, "SELECT app.configure('work_mem','1MB',false),app.configure('TimeZone','UTC',false)", check)
		}
	}
	var got string
	must(0, app.QueryRow(j.ctx, "SELECT current_setting('work_mem')||current_setting('search_path')||current_setting('statement_timeout')||current_setting('app.region')||count(*) FROM scratch").Scan(&got))(j)
	if want := `99kB"$user", public0north0`; got != want {
		t.Errorf("the application has %s, want %s", got, want)
	}
}

func TestPostgresBatchesOutliveADeferrableConstraint(t *testing.T) {
	t.Parallel()
	j, url, _ := newTenants(t)
	s := must(store.Open(j.ctx, sharingServer(url)))(j)
	defer s.Close()
	j.applyAll(s, "before", "SELECT", "SELECT")
	must(j.app.Exec(j.ctx, "DROP TABLE app.seats"))(j)
	j.applyAll(s, "meanwhile", "SELECT", "SELECT")
	splits := s.Stats().Splits
	j.applyAll(s, "after", "SELECT", "SELECT")
	if s.Stats().Splits != splits {
		t.Error("batches still fall apart")
	}
}

// BenchmarkPostgresStepsWithAnInsert has callers await one step after the other.
func BenchmarkPostgresStepsWithAnInsert(b *testing.B) {
	shared := []postgres.Option{postgres.WithSharedTransactions()}
	for _, c := range []struct {
		name    string
		callers int
		pooled  bool
		opts    []postgres.Option
		ddl     []string
	}{
		{name: "callers=1", callers: 1},
		{name: "callers=256", callers: 256},
		{name: "PgBouncer", callers: 256, pooled: true},
		{name: "shared,callers=1", callers: 1, opts: shared},
		{name: "shared,callers=256", callers: 256, opts: shared},
		{name: "shared,PgBouncer with named settings", callers: 256, pooled: true, opts: append(shared, postgres.WithSessionSettings())},
		{name: "shared,1000 deferred keys and a trigger elsewhere", callers: 256, opts: shared, ddl: []string{deferredKeys(1000), deferredTriggerOn("keyed_1")}},
		{name: "shared,1000 deferred keys and a trigger here", callers: 256, opts: shared, ddl: []string{deferredKeys(1000), deferredTriggerOn("sales")}},
	} {
		b.Run(c.name, func(b *testing.B) {
			callers, url := c.callers, postgrestest.Database(b)
			if c.pooled {
				url = pgcluster.NewBouncer(b, url).URL
			}
			check := func(err error) {
				if err != nil {
					b.Error(err)
				}
			}
			ctx, stop := context.WithCancel(b.Context())
			defer stop()
			f, err := fleet.Open(ctx, postgres.Server(url, append(c.opts, postgres.WithLogger(slog.New(slog.DiscardHandler)))...), fleet.WithLogger(slog.New(slog.DiscardHandler)))
			if err != nil {
				b.Fatal(err)
			}
			defer f.Close(context.Background())
			check(f.Store().Sync().Engine().Define(ctx, []string{"CREATE TABLE sales(id bigserial PRIMARY KEY,shop text,cents bigint)"}))
			for _, ddl := range c.ddl {
				check(f.Store().Sync().Engine().Define(ctx, []string{ddl}))
			}
			sell := fleet.OnCall(fleet.Define[struct{}](f, "shop"), "sell", func(_ context.Context, s *fleet.Step[struct{}], cents int) (int, error) {
				s.Exec("INSERT INTO sales(shop,cents) VALUES($1,$2)", s.ID, cents)
				return cents, nil
			})
			stopped := inBackground(func() error { return f.Run(ctx) })
			sellAll := func(n int) {
				var sold atomic.Int64
				var all sync.WaitGroup
				for i := range callers {
					all.Go(func() {
						for sold.Add(1) <= int64(n) {
							_, err := sell.Call(ctx, fmt.Sprint("shop", i), 100).Await(ctx)
							check(err)
						}
					})
				}
				all.Wait()
			}
			sellAll(2 * callers)
			b.ResetTimer()
			sellAll(b.N)
			b.StopTimer()
			stop()
			_ = stopped()
		})
	}
}
