//go:build extra

package shareddbtest

import (
	"context"
	"fmt"
	"net/url"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// An order's deferred trigger writes a child before its parent, which only a real COMMIT accepts.
const deferredOrders = `CREATE TABLE orders(id text);
CREATE TABLE parents(id text PRIMARY KEY);
CREATE TABLE children(id text REFERENCES parents INITIALLY DEFERRED);
CREATE FUNCTION ordered() RETURNS trigger LANGUAGE plpgsql SET search_path FROM CURRENT AS
$$BEGIN INSERT INTO children VALUES(NEW.id); INSERT INTO parents VALUES(NEW.id); RETURN NULL; END$$;
CREATE CONSTRAINT TRIGGER ordered AFTER INSERT ON orders INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION ordered();`

const jobCounts = `SELECT string_agg(n||' '||state,', ' ORDER BY state) FROM (SELECT state,count(*) n FROM quorate_jobs GROUP BY state) c`

// writing is the function of a job that runs its input with its commit.
func writing(ctx context.Context, statements []string) (none, error) {
	for _, sql := range statements {
		if err := fleet.Exec(ctx, sql); err != nil {
			return none{}, err
		}
	}
	return none{}, nil
}

// sendWrites sends jobs of the definition write. In their statements, # stands for the job's id.
func (s *service) sendWrites(prefix string, jobs int, statements ...string) {
	s.t.Helper()
	const send = `SELECT quorate_send('write',$1::text||n,replace(to_json($3::text[])::text,'#',$1::text||n)::jsonb) FROM generate_series(1,$2::int) n`
	s.exec(send, prefix, jobs, statements)
}

// An invoice's deferred trigger notes how many lines it has.
const deferredInvoices = `CREATE TABLE invoices(id text);
CREATE TABLE lines(invoice text);
CREATE TABLE totals(lines int);
CREATE FUNCTION total() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS
$$BEGIN INSERT INTO totals SELECT count(*) FROM lines WHERE invoice=NEW.id; RETURN NULL; END$$;
CREATE CONSTRAINT TRIGGER total AFTER INSERT ON invoices INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION total();`

const (
	insertOrder = "INSERT INTO orders VALUES('#')"
	createRun   = "CREATE FUNCTION run(sql text) RETURNS void LANGUAGE plpgsql AS $$BEGIN EXECUTE sql; END$$"
)

func (s *service) startWriting() {
	fleet.Job(s.Fleet, "write", writing, fleet.WithMaxAttempts(1))
	s.start()
}

// deferOnParents gives parents a deferred trigger that runs a statement of PL/pgSQL.
func (s *service) deferOnParents(statement string) {
	s.t.Helper()
	s.exec("CREATE FUNCTION late() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN " + statement + "; RETURN NULL; END$$")
	s.exec("CREATE CONSTRAINT TRIGGER late AFTER INSERT ON parents INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION late()")
}

func openBatching(t *testing.T, address string) *service {
	return newService(t, postgres.Server(address, postgres.WithSharedTransactions()), openPool(t, address))
}

// openBatchingBehindPooler returns a service whose fleet alone goes through PgBouncer, which has one session.
func openBatchingBehindPooler(t *testing.T) *service {
	address := postgrestest.Database(t)
	bouncer := pgcluster.NewBouncer(t, address, "default_pool_size = 1")
	return newService(t, postgres.Server(bouncer.URL, postgres.WithSharedTransactions(), postgres.WithSessionSettings()), openPool(t, address))
}

func TestATriggerStaysDeferredBesideAnImmediateOneOfItsName(t *testing.T) {
	s := openBatching(t, postgrestest.Database(t))
	s.exec(deferredInvoices)
	s.exec("CREATE TABLE quotes(id text)")
	s.exec("CREATE CONSTRAINT TRIGGER total AFTER INSERT ON quotes DEFERRABLE FOR EACH ROW EXECUTE FUNCTION total()")
	s.sendWrites("a", 50, "INSERT INTO invoices VALUES('#')", "INSERT INTO lines VALUES('#')")
	s.startWriting()
	s.await("50 done", jobCounts)
	s.want("50", "SELECT sum(lines) FROM totals")
}

// The fleet's role reaches the tables only through views.
func TestATriggerStaysDeferredInASchemaThatTheRoleMayNotUse(t *testing.T) {
	t.Setenv(postgrestest.Variable, postgrestest.Database(t))
	roles := compat.NewRoles(t)
	migrate(t, roles.Owner)
	admin := compat.Database{Engine: compat.Postgres, Address: postgrestest.Require(t)}
	pool := openPool(t, withPath(t, admin, pathOf(t, roles.Owner)).Address)
	s := newService(t, postgres.Server(roles.App.Address, postgres.WithSharedTransactions()), pool)
	s.exec("CREATE SCHEMA private; SET LOCAL search_path=private;" + deferredInvoices)
	s.exec("CREATE VIEW invoices AS TABLE private.invoices")
	s.exec("CREATE VIEW lines AS TABLE private.lines")
	s.exec("GRANT INSERT ON invoices,lines TO PUBLIC")
	s.exec("CREATE TABLE seats(id int UNIQUE DEFERRABLE)")
	s.sendWrites("a", 50, "INSERT INTO invoices VALUES('#')", "INSERT INTO lines VALUES('#')")
	s.startWriting()
	s.await("50 done", jobCounts)
	s.want("50", "SELECT sum(lines) FROM private.totals")
}

func TestStepsShareNoTemporaryRowsAfterARealCommitBehindAPooler(t *testing.T) {
	const createScratch = "SELECT run('CREATE TEMP TABLE IF NOT EXISTS scratch(id text) ON COMMIT DELETE ROWS')"
	s := openBatchingBehindPooler(t)
	s.exec(deferredOrders)
	s.exec(createRun)
	s.sendWrites("a", 20, createScratch, insertOrder)
	s.startWriting()
	s.await("20 done", jobCounts)
	s.sendWrites("b", 50, createScratch, "INSERT INTO scratch VALUES('#')", "INSERT INTO notes(text) SELECT id FROM scratch")
	s.await("70 done", jobCounts)
	s.want("50", "SELECT count(*) FROM notes")
}

func TestTheRoleOfARealCommitDoesNotStopAFleetBehindAPooler(t *testing.T) {
	s := openBatchingBehindPooler(t)
	s.exec(deferredOrders)
	s.exec(createRun)
	s.exec("GRANT ALL ON orders,parents,children TO pg_monitor")
	s.sendWrites("a", 1, "SELECT run('SET ROLE pg_monitor')", insertOrder)
	s.startWriting()
	s.await("1 done", jobCounts)
	s.exec("SELECT quorate_send('echo','b','0')")
	s.await("2 done", jobCounts)
}

// The server does not apply statement_timeout to the triggers that COMMIT runs.
func TestADeferredTriggerMayOutlastTheStatementTimeout(t *testing.T) {
	address, err := url.Parse(postgrestest.Database(t))
	must(t, err)
	keys := address.Query()
	keys.Set("statement_timeout", "500")
	address.RawQuery = keys.Encode()
	s := openBatching(t, address.String())
	s.exec(deferredOrders)
	s.deferOnParents("PERFORM pg_sleep(0.7)")
	tx := s.begin()
	_, err = tx.Exec(s.ctx, "INSERT INTO parents VALUES('pgx')")
	must(t, err)
	must(t, tx.Commit(s.ctx))

	s.sendWrites("a", 1, "INSERT INTO parents VALUES('#')")
	s.startWriting()
	s.await("1 done", jobCounts)
}

// The first job meets the trigger at its boundary, and the second at a real COMMIT.
func TestATriggerThatRaisesAnErrorOfSessionsFailsTheAttempt(t *testing.T) {
	for _, code := range []string{"25006", "26000", "28000"} {
		t.Run(code, func(t *testing.T) {
			s := openBatching(t, postgrestest.Database(t))
			s.exec(deferredOrders)
			s.deferOnParents("RAISE SQLSTATE '" + code + "'")
			s.sendWrites("a", 1, "INSERT INTO parents VALUES('#')")
			s.sendWrites("b", 1, insertOrder)
			s.startWriting()
			s.await("a1 parked, b1 parked", jobStates)
		})
	}
}

func TestADeferredKeyFailsOnlyItsOwnAmongConcurrentSteps(t *testing.T) {
	s := openBatching(t, postgrestest.Database(t))
	s.exec(deferredOrders)
	var attempts atomic.Int64
	workflow := flow.Define(s.Fleet, "fan", func(r *flow.Run, statements []string) (failed []int, _ error) {
		var steps []*flow.Future[none]
		for i, sql := range statements {
			write := func(ctx context.Context, _ string) (none, error) {
				attempts.Add(1)
				return none{}, fleet.Exec(ctx, sql)
			}
			steps = append(steps, flow.Go(r, fmt.Sprint("step ", i), write, fleet.WithMaxAttempts(1)))
		}
		for i, step := range steps {
			if _, err := flow.All(step); err != nil {
				failed = append(failed, i)
			}
		}
		return failed, nil
	})
	s.start()
	const sound = "INSERT INTO notes(text) VALUES('sound')"
	for round := range 30 {
		broken := round % 3
		statements := []string{sound, sound, sound}
		statements[broken] = "INSERT INTO children VALUES('orphan')"
		failed, err := workflow.Call(s.ctx, fleet.NewID(), statements).Await(s.ctx)
		must(t, err)
		if len(failed) != 1 || failed[0] != broken {
			t.Errorf("the steps %v have failed, want only %d", failed, broken)
		}
	}
	s.want("60", "SELECT count(*) FROM notes")
	if got := attempts.Load(); got != 90 {
		t.Errorf("90 steps have run %d times", got)
	}
}

func TestARealCommitWhoseAnswerIsLostCountsOnce(t *testing.T) {
	address, err := url.Parse(postgrestest.Database(t))
	must(t, err)
	pool := openPool(t, address.String())
	proxy, err := pgcluster.StartProxy(address.Host)
	must(t, err)
	t.Cleanup(func() { must(t, proxy.Close()) })
	address.Host = proxy.Addr
	s := newService(t, postgres.Server(address.String(), postgres.WithSharedTransactions(), postgres.WithUnpreparedStatements()), pool)
	s.exec(deferredOrders)
	s.deferOnParents("PERFORM quorate_send('note','n',to_jsonb(NEW.id))")
	fleet.Job(s.Fleet, "note", noting)
	lost := proxy.LoseAnswer("CLOSE quorate_commits")
	s.sendWrites("a", 1, "INSERT INTO orders VALUES('first')")
	s.sendWrites("a", 1, "INSERT INTO orders VALUES('second')")
	s.startWriting()
	select {
	case <-lost:
	case <-s.ctx.Done():
		t.Fatal("no answer was lost")
	}
	s.await("0", "SELECT count(*) FROM quorate_inbox")
	s.want("first second", notesInOrder)
	s.want("a1 done, n done", jobStates)
}

func TestDeferredTriggersOfConcurrentStepsSeeTheirOwnSettings(t *testing.T) {
	s := openBatching(t, postgrestest.Database(t))
	s.exec(deferredOrders)
	s.deferOnParents("INSERT INTO notes(text) VALUES(current_setting('app.user'))")
	workflow := flow.Define(s.Fleet, "fan", func(r *flow.Run, users int) ([]none, error) {
		var steps []*flow.Future[none]
		for i := range users {
			user := fmt.Sprint("user ", i)
			write := func(ctx context.Context, _ string) (none, error) {
				return none{}, fleet.Exec(ctx, "INSERT INTO parents VALUES(set_config('app.user',$1,true))", user)
			}
			steps = append(steps, flow.Go(r, user, write))
		}
		return flow.All(steps...)
	})
	s.start()
	_, err := workflow.Call(s.ctx, "a", 20).Await(s.ctx)
	must(t, err)
	s.want("20", "SELECT count(DISTINCT text) FROM notes")
}
