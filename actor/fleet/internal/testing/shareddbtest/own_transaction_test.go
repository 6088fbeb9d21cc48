//go:build extra

package shareddbtest

import (
	"context"
	"fmt"
	"log/slog"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// The trigger keeps a row's old version, unless this transaction has written it.
const stockWithHistory = `CREATE TABLE stock(n int); INSERT INTO stock VALUES(0);
CREATE TABLE history(n int,tx xid8 DEFAULT pg_current_xact_id(),at timestamptz DEFAULT now());
CREATE FUNCTION keep() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN
	IF OLD.xmin<>pg_current_xact_id()::xid THEN INSERT INTO history VALUES(OLD.n); END IF; RETURN NEW; END$$;
CREATE TRIGGER keep BEFORE UPDATE ON stock FOR EACH ROW EXECUTE FUNCTION keep()`

const (
	restock      = "UPDATE stock SET n=n+1"
	waitingSteps = "SELECT count(*) FROM pg_stat_activity WHERE datname=current_database() AND wait_event_type='Lock'"
)

var sharing = []postgres.Option{postgres.WithSharedTransactions()}

// openLogged returns a service whose fleet has options, and the warnings of its engine.
func openLogged(t *testing.T, way string, engineOptions []postgres.Option, opts ...fleet.Option) (*service, *testkit.Buffer) {
	address := postgrestest.Database(t)
	pool := openPool(t, address)
	if way == "PgBouncer" {
		address = pgcluster.NewBouncer(t, address).URL
	}
	log := new(testkit.Buffer)
	logger := slog.New(slog.NewTextHandler(log, &slog.HandlerOptions{Level: slog.LevelWarn}))
	s := newService(t, postgres.Server(address, append(engineOptions, postgres.WithLogger(logger))...), pool, opts...)
	s.exec(stockWithHistory)
	return s, log
}

func TestOwnTransactionsKeepEachRowOfHistory(t *testing.T) {
	const each = 10
	for _, way := range []string{"direct", "PgBouncer"} {
		t.Run(way, func(t *testing.T) {
			s, log := openLogged(t, way, nil)
			handler := fleet.OnCall(fleet.Define[none](s.Fleet, "shelf"), "fill", func(_ context.Context, step *fleet.Step[none], _ none) (none, error) {
				step.Exec(restock)
				return none{}, nil
			})
			workflow := flow.Define(s.Fleet, "order", func(r *flow.Run, _ none) (none, error) {
				_, err := flow.Do(r, "step", func(ctx context.Context, _ string) (none, error) { return none{}, fleet.Exec(ctx, restock) })
				r.Exec("run", restock)
				return none{}, err
			})
			s.sendWrites("job", each, restock)
			for i := range each {
				_, err := workflow.Send(s.ctx, fmt.Sprint("order", i), none{}).Await(s.ctx)
				must(t, err)
				_, err = handler.Send(s.ctx, fmt.Sprint("shelf", i%2), none{}).Await(s.ctx)
				must(t, err)
			}
			s.startWriting()
			s.await("0", "SELECT count(*) FROM quorate_inbox")
			s.want("40 40 40", "SELECT concat_ws(' ',max(n)+1,count(*),count(DISTINCT tx)) FROM history")
			if log.String() != "" {
				t.Errorf("the engine has warned: %s", log)
			}
		})
	}
}

// holdStock locks the row of stock until the transaction ends.
func (s *service) holdStock() pgx.Tx {
	tx := s.begin()
	_, err := tx.Exec(s.ctx, "SELECT FROM stock FOR UPDATE")
	must(s.t, err)
	return tx
}

func TestOwnTransactionsRunSideBySide(t *testing.T) {
	for _, way := range []string{"direct", "PgBouncer"} {
		t.Run(way, func(t *testing.T) {
			s, _ := openLogged(t, way, sharing, fleet.WithOwnTransaction())
			s.exec("CREATE TABLE spans(id text,span tstzrange)")
			s.sendWrites("job", 12, "SELECT pg_sleep(0.1)", "INSERT INTO spans VALUES('#',tstzrange(now(),clock_timestamp()))")
			s.startWriting()
			s.await("12", "SELECT count(*) FROM spans")
			s.want("true", "SELECT count(*)>0 FROM spans a,spans b WHERE a.id<b.id AND a.span&&b.span")
		})
	}
}

// soon returns a context that ends before the store's time limit would end a wait.
func (s *service) soon() context.Context {
	ctx, cancel := context.WithTimeout(s.ctx, 20*time.Second)
	s.t.Cleanup(cancel)
	return ctx
}

func TestOwnTransactionsThatWaitLeaveTheOnlyConnection(t *testing.T) {
	for _, way := range []string{"direct", "PgBouncer"} {
		t.Run(way, func(t *testing.T) {
			s, _ := openLogged(t, way, []postgres.Option{postgres.WithMaxConns(1)})
			holder := s.holdStock()
			s.sendWrites("job", 2, restock)
			s.startWriting()
			s.await("1", waitingSteps)
			_, err := s.echo.Call(s.ctx, "meanwhile", []byte("1")).Await(s.soon())
			must(t, err)
			must(t, holder.Rollback(s.ctx))
			s.await("2", "SELECT count(*) FROM history")
		})
	}
}

func TestAnOwnTransactionThatWaitsPastTheTimeLimitDoesNotRunAgain(t *testing.T) {
	const limit = 2 * time.Second
	s, _ := openLogged(t, "direct", nil, fleet.WithStore(actor.WithStore(store.WithTimeLimit(limit))))
	var runs atomic.Int64
	job := fleet.Job(s.Fleet, "restock", func(ctx context.Context, _ none) (none, error) {
		runs.Add(1)
		return none{}, fleet.Exec(ctx, restock)
	}, fleet.WithOwnTransaction())
	holder := s.holdStock()
	s.start()
	call := job.Call(s.ctx, "a", none{})
	s.await("1", waitingSteps)
	time.Sleep(limit * 3 / 2)
	must(t, holder.Rollback(s.ctx))
	_, err := call.Await(s.ctx)
	must(t, err)
	s.want("1", "SELECT n FROM stock")
	if got := runs.Load(); got != 1 {
		t.Errorf("the job has run %d times", got)
	}
}

func TestAStepThatWaitsCanBeTerminated(t *testing.T) {
	for name, c := range map[string]struct {
		statement             string
		isOwn, isOtherProcess bool
	}{
		"by another process":         {restock, true, true},
		"in COMMIT":                  {"INSERT INTO parents VALUES(1)", true, true},
		"by its own process":         {restock, true, false},
		"in COMMIT, by its own":      {"INSERT INTO parents VALUES(1)", true, false},
		"without an own transaction": {restock, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var opts []fleet.Option
			if c.isOwn {
				opts = append(opts, fleet.WithOwnTransaction())
			}
			address := postgrestest.Database(t)
			s := newService(t, postgres.Server(address, sharing...), openPool(t, address), opts...)
			operator := s
			if c.isOtherProcess {
				operator = newService(t, postgres.Server(address), s.pool)
			}
			s.exec(stockWithHistory + "; CREATE TABLE parents(id int)")
			s.deferOnParents(restock)
			holder := s.holdStock()
			job := fleet.Job(s.Fleet, "write", writing)
			s.start()
			calls := make(map[string]*fleet.CallFuture[none])
			for _, id := range []string{"a", "b", "c", "d"} {
				calls[id] = job.Call(s.ctx, id, []string{c.statement})
			}
			s.await("true", "SELECT ("+waitingSteps+")>1")
			for id := range calls {
				must(t, operator.Terminate(s.soon(), id))
			}
			must(t, holder.Rollback(s.ctx))
			for id, call := range calls {
				if _, err := call.Await(s.soon()); err == nil {
					t.Errorf("%s has succeeded", id)
				}
			}
			must(t, s.Close(s.ctx))
			s.want("0", "SELECT n FROM stock")
		})
	}
}

// Behind others, a step first waits for its place and then for the row. Together that is more than its time.
func TestAStepThatWaitsTwiceDoesNotPassForSlow(t *testing.T) {
	for name, opts := range map[string][]fleet.Option{"batch": nil, "own": {fleet.WithOwnTransaction()}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, _ := openLogged(t, "direct", sharing, opts...)
			holder := s.holdStock()
			job := fleet.Job(s.Fleet, "write", writing)
			s.start()
			// Its first try sleeps in place of the first wait, whose length a test could not choose.
			s.exec("CREATE SEQUENCE tries")
			call := job.Call(s.ctx, "a", []string{"UPDATE stock SET n=n+1 WHERE (SELECT pg_sleep(CASE nextval('tries') WHEN 1 THEN 0.15 ELSE 0 END)) IS NOT NULL"})
			s.await("true", "SELECT last_value>1 FROM tries")
			must(t, s.Terminate(s.soon(), "a"))
			must(t, holder.Rollback(s.ctx))
			if _, err := call.Await(s.soon()); err == nil {
				t.Error("the job has succeeded")
			}
			s.want("0", "SELECT n FROM stock")
		})
	}
}

func TestAnOwnTransactionCatchesNoLimitOfTheEngine(t *testing.T) {
	for name, c := range map[string]struct{ handler, statement string }{
		"a function swallows it":         {"NULL", "SELECT try()"},
		"a function replaces it":         {"RAISE 'no stock'", "SELECT try()"},
		"a deferred trigger swallows it": {"NULL", "INSERT INTO parents VALUES(1)"},
		"a deferred trigger replaces it": {"RAISE 'no stock'", "INSERT INTO parents VALUES(1)"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, _ := openLogged(t, "direct", nil, fleet.WithOwnTransaction())
			s.exec("CREATE TABLE parents(id int); CREATE SEQUENCE tries")
			s.exec("CREATE FUNCTION try() RETURNS void LANGUAGE plpgsql AS $$BEGIN " + restock +
				"; EXCEPTION WHEN OTHERS OR query_canceled THEN PERFORM nextval('tries'); " + c.handler + "; END$$")
			s.deferOnParents("PERFORM try()")
			holder := s.holdStock()
			s.sendWrites("job", 1, c.statement)
			s.startWriting()
			s.await("true", "SELECT is_called FROM tries")
			must(t, holder.Rollback(s.ctx))
			s.await("0", "SELECT count(*) FROM quorate_jobs WHERE state IN ('queued','running')")
			s.want("job1 done", jobStates)
			s.want("1", "SELECT n FROM stock")
		})
	}
}

// The step is slow, so that it ends up without the engine's limits.
func TestAnOwnTransactionHasTheSettingsOfTheDatabase(t *testing.T) {
	const settings = "SELECT string_agg(name||'='||setting,' ' ORDER BY name) FROM pg_settings WHERE name~'^enable_|_cost$|^jit$|^(lock|statement)_timeout$'"
	for _, way := range []string{"direct", "PgBouncer"} {
		t.Run(way, func(t *testing.T) {
			address := postgrestest.Database(t)
			pool := openPool(t, address)
			_, err := pool.Exec(t.Context(), `DO $$BEGIN EXECUTE format('ALTER DATABASE %1$I SET lock_timeout=9000;`+
				`ALTER ROLE SESSION_USER IN DATABASE %1$I SET lock_timeout=7000',current_database()); END$$`)
			must(t, err)
			pool.Reset()
			if way == "PgBouncer" {
				address = pgcluster.NewBouncer(t, address).URL
			}
			s := newService(t, postgres.Server(address), pool, fleet.WithOwnTransaction())
			s.sendWrites("job", 1, "SELECT pg_sleep(0.8)", "INSERT INTO notes(text) "+settings)
			s.startWriting()
			s.await("1", "SELECT count(*) FROM notes")
			s.want(s.text(settings), notesInOrder)
		})
	}
}

// notifying is a wire that passes on notifications.
type notifying struct {
	*wire.Wire
	inner *postgres.Engine
}

func (n notifying) Notification(channel string) engine.Statement {
	return n.inner.Notification(channel)
}

func (n notifying) Listen(ctx context.Context, channel string, wake func()) error {
	return n.inner.Listen(ctx, channel, wake)
}

func TestAnOwnTransactionNotifiesOnlyAfterItsEnd(t *testing.T) {
	address := postgrestest.Schema(t)
	pool := openPool(t, address)
	eng, err := postgres.Open(t.Context(), address)
	must(t, err)
	link := notifying{&wire.Wire{Engine: eng}, eng}
	var hasCommitted atomic.Bool
	notified := make(chan none, 1)
	link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		text := fmt.Sprint(stmts)
		isStep, notifies := strings.Contains(text, "INSERT INTO notes"), strings.Contains(text, "pg_notify")
		if isStep && notifies {
			t.Error("the step's transaction notifies")
		}
		if notifies && len(stmts) == 1 && hasCommitted.CompareAndSwap(true, false) {
			notified <- none{}
		}
		results, err := send()
		if isStep {
			hasCommitted.Store(true)
		}
		return results, err
	})
	s := newService(t, func(context.Context) (engine.Engine, error) { return link, nil }, pool)
	fleet.On(fleet.Define[none](s.Fleet, "sender", fleet.WithOwnTransaction()), "go", func(_ context.Context, step *fleet.Step[none], _ none) error {
		step.Exec("INSERT INTO notes(text) VALUES('sent')")
		step.Send("elsewhere", "e", "hello", nil)
		return nil
	})
	_, err = s.Send(s.ctx, "sender", "s", "go", nil).Await(s.ctx)
	must(t, err)
	s.start()
	select {
	case <-notified:
	case <-s.ctx.Done():
		t.Fatal("no notification has followed")
	}
	s.want("elsewhere", "SELECT string_agg(definition_id,' ') FROM quorate_inbox")
}

// The first text is in the step's transaction, and the second in the reset that follows it.
func TestAnOwnTransactionWhoseAnswerIsLostCountsOnce(t *testing.T) {
	for _, text := range []string{"UPDATE stock", "DISCARD TEMP"} {
		t.Run(text, func(t *testing.T) {
			address, err := url.Parse(postgrestest.Database(t))
			must(t, err)
			pool := openPool(t, address.String())
			proxy, err := pgcluster.StartProxy(address.Host)
			must(t, err)
			t.Cleanup(func() { must(t, proxy.Close()) })
			address.Host = proxy.Addr
			s := newService(t, postgres.Server(address.String(), postgres.WithUnpreparedStatements()), pool, fleet.WithOwnTransaction())
			s.exec(stockWithHistory)
			var runs atomic.Int64
			job := fleet.Job(s.Fleet, "restock", func(ctx context.Context, _ none) (none, error) {
				runs.Add(1)
				return none{}, fleet.Exec(ctx, restock)
			})
			lost := proxy.LoseAnswer(text)
			s.start()
			_, err = job.Call(s.ctx, "a", none{}).Await(s.ctx)
			must(t, err)
			select {
			case <-lost:
			case <-s.ctx.Done():
				t.Fatal("no answer was lost")
			}
			s.want("1", "SELECT n FROM stock")
			if got := runs.Load(); got != 1 {
				t.Errorf("the job has run %d times", got)
			}
		})
	}
}

func TestOwnTransactionsThatDeadlockAreRepeated(t *testing.T) {
	s, _ := openLogged(t, "direct", nil, fleet.WithOwnTransaction())
	holder := s.begin()
	_, err := holder.Exec(s.ctx, "SELECT pg_advisory_xact_lock(0)")
	must(t, err)
	for id, locks := range map[string][2]int{"a": {1, 2}, "b": {2, 1}} {
		lock := func(n int) string { return fmt.Sprintf("SELECT pg_advisory_xact_lock(%d)", n) }
		s.sendWrites(id, 1, lock(locks[0]), "SELECT pg_advisory_xact_lock_shared(0)", lock(locks[1]), restock)
	}
	s.startWriting()
	s.await("2", waitingSteps)
	must(t, holder.Rollback(s.ctx))
	s.await("0", "SELECT count(*) FROM quorate_jobs WHERE state IN ('queued','running')")
	s.want("a1 done, b1 done", jobStates)
	s.want("2", "SELECT n FROM stock")
}

func TestTheFirstStepThatGoesAloneNamesBothOptions(t *testing.T) {
	for way, warnings := range map[string]int{"direct": 0, "PgBouncer": 1} {
		t.Run(way, func(t *testing.T) {
			s, log := openLogged(t, way, sharing)
			s.startWriting()
			for i := range 2 {
				s.sendWrites(fmt.Sprint(i), 1, restock)
				s.await(fmt.Sprint(i+1), "SELECT n FROM stock")
				for _, option := range []string{"postgres.WithSharedTransactions", "postgres.WithSessionSettings"} {
					if got := strings.Count(log.String(), option); got != warnings {
						t.Errorf("after %d steps, %s is named %d times in: %s", i+1, option, got, log)
					}
				}
			}
		})
	}
}

// The send is queued behind all steps, and would be stored only after the last of them if they kept their flight.
func TestStepsThatGoOneAtATimeHoldUpNoSend(t *testing.T) {
	const steps = 40
	address := postgrestest.Database(t)
	pool := openPool(t, address)
	source := postgres.Server(pgcluster.NewBouncer(t, address).URL, postgres.WithSharedTransactions(), postgres.WithLogger(slog.New(slog.DiscardHandler)))
	s := newService(t, source, pool, fleet.WithStore(actor.WithInFlight(1, 0)))
	var commits []*actor.CommitFuture
	for range steps {
		c := &store.Commit{Execution: store.NewExecution("d")}
		c.Exec("INSERT INTO notes(text) SELECT pg_sleep(0.05)::text")
		commits = append(commits, s.Store().Commit(s.ctx, c))
	}
	s.await("true", "SELECT count(*)>=2 FROM notes")
	_, err := s.echo.Send(s.ctx, "behind", []byte("1")).Await(s.ctx)
	must(t, err)
	for _, commit := range commits {
		_, err := commit.Await(s.ctx)
		must(t, err)
	}
	s.want("true", "SELECT max(n.xmin::text::bigint)>max(i.xmin::text::bigint) FROM notes n,quorate_inbox i")
}
