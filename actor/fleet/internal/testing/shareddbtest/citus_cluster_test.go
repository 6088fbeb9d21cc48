//go:build extra

package shareddbtest

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
)

// TestOnCitus runs on a real cluster, where the application has distributed its own tables.
func TestOnCitus(t *testing.T) {
	// A server that does not flush ignores commit_delay.
	coordinator := pgcluster.NewCitus(t, "--fsync=on")
	for name, test := range map[string]func(*testing.T, *service){
		"a refused step credits nothing":               refusedStepCreditsNothing,
		"a worker's refusal of COMMIT parks one job":   workerRefusesCommit,
		"a locked row on a worker holds up one job":    rowIsLockedOnWorker,
		"a tenant's setting reaches no other job":      settingsStayApartOnWorkers,
		"steps write reference tables too":             stepsWriteReferenceTables,
		"a send ends with its transaction":             sendEndsWithItsTransaction,
		"a step waits for others that notify":          stepWaitsForOthersThatNotify,
		"a step whose COMMIT is killed credits once":   killedCommitCreditsOnce,
		"two phases hold up nobody":                    twoPhasesHoldUpNobody,
		"two phases allow a publication":               twoPhasesAllowPublication,
		"Open warns of tables that Citus manages":      openWarnsOfManagedTables,
		"Open warns until commits have two phases":     openWarnsOfOnePhase,
		"Open mends a renamed schema":                  openMendsRenamedSchema,
		"Open refuses a table of ours that was spread": openRefusesSpreadTable,
	} {
		t.Run(name, func(t *testing.T) { test(t, openWallets(t, coordinator)) })
	}
}

// openWallets returns a service in a new schema, with the empty wallets a1 to a50 and b1 to b50.
func openWallets(t *testing.T, coordinator *pgcluster.Server) *service {
	schema := "app_" + strings.ToLower(rand.Text())
	_, err := coordinator.Query(t.Context(), "CREATE SCHEMA "+schema)
	must(t, err)
	s := openService(t, coordinator.URL()+"&search_path="+schema)
	s.exec("CREATE TABLE wallets(id text PRIMARY KEY,cents int CHECK(cents>=0),tenant text)")
	s.exec("SELECT create_distributed_table('wallets','id')")
	s.exec("INSERT INTO wallets SELECT prefix||n,0 FROM unnest('{a,b}'::text[]) prefix,generate_series(1,50) n")
	return s
}

const (
	creditWallet = "UPDATE wallets SET cents=cents+500 WHERE id='#'"
	// balances counts the wallets of each balance above zero.
	balances = `SELECT string_agg(n||' with '||cents,', ' ORDER BY cents) FROM (SELECT cents,count(*) n FROM wallets WHERE cents>0 GROUP BY cents) c`
)

func refusedStepCreditsNothing(_ *testing.T, s *service) {
	s.sendWrites("a", 50, creditWallet)
	s.sendWrites("b", 5, creditWallet, "UPDATE wallets SET cents=-1 WHERE id='#'")
	s.startWriting()
	s.await("50 done, 5 parked", jobCounts)
	s.want("50 with 500", balances)
}

func workerRefusesCommit(_ *testing.T, s *service) {
	s.exec("CREATE TABLE cards(wallet text)")
	s.exec("SELECT create_distributed_table('cards','wallet')")
	s.exec("ALTER TABLE cards ADD CONSTRAINT owned FOREIGN KEY(wallet) REFERENCES wallets INITIALLY DEFERRED")
	s.sendWrites("a", 50, creditWallet, "INSERT INTO cards VALUES('new #')", "INSERT INTO wallets VALUES('new #',0)")
	s.sendWrites("b", 5, "INSERT INTO cards VALUES('nobody #')")
	s.startWriting()
	s.await("50 done, 5 parked", jobCounts)
	s.want("50 with 500", balances)
	s.want("50", "SELECT count(*) FROM cards")
}

func rowIsLockedOnWorker(t *testing.T, s *service) {
	holder := s.begin()
	_, err := holder.Exec(s.ctx, "UPDATE wallets SET cents=0 WHERE id='b1'")
	must(t, err)
	s.sendWrites("b", 1, creditWallet)
	s.sendWrites("a", 50, creditWallet)
	s.startWriting()
	s.await("50", "SELECT count(*) FROM quorate_jobs WHERE state='done'")
	must(t, holder.Commit(s.ctx))
	s.await("51 done", jobCounts)
	s.want("51 with 500", balances)
}

// With this setting Citus repeats SET LOCAL on the workers, where it lasts until the transaction ends.
func settingsStayApartOnWorkers(_ *testing.T, s *service) {
	const onWorker = "SELECT count(*) FROM wallets WHERE id='#' AND 1/(coalesce(current_setting('app.tenant'||left(id,0),true),'')='%s')::int=1"
	s.exec(createRun)
	s.sendWrites("a", 50, "SELECT set_config('citus.propagate_set_commands','local',true)", "SELECT run($$SET LOCAL app.tenant='#'$$)", fmt.Sprintf(onWorker, "#"))
	s.sendWrites("b", 50, fmt.Sprintf(onWorker, ""))
	s.startWriting()
	s.await("0", "SELECT count(*) FROM quorate_inbox WHERE parked=0")
	s.want("100 done", jobCounts)
}

func stepsWriteReferenceTables(_ *testing.T, s *service) {
	s.exec("CREATE TABLE tenants(name text PRIMARY KEY)")
	s.exec("SELECT create_reference_table('tenants')")
	s.exec("ALTER TABLE wallets ADD CONSTRAINT known FOREIGN KEY(tenant) REFERENCES tenants")
	s.sendWrites("b", 5, "UPDATE wallets SET cents=cents WHERE cents<0")
	s.sendWrites("a", 50, "INSERT INTO tenants VALUES('#')", "UPDATE wallets SET cents=cents+500,tenant='#' WHERE id='#'")
	s.startWriting()
	s.await("55 done", jobCounts)
	s.want("50 with 500", balances)
}

func sendEndsWithItsTransaction(t *testing.T, s *service) {
	s.start()
	for id, end := range map[string]func(pgx.Tx, context.Context) error{"a1": pgx.Tx.Commit, "b1": pgx.Tx.Rollback} {
		tx := s.begin()
		_, err := tx.Exec(s.ctx, "UPDATE wallets SET cents=500 WHERE id=$1", id)
		must(t, err)
		must(t, s.echo.SendTx(s.ctx, postgres.Pgx(tx), "go "+id, []byte("0"), fleet.Once("key")))
		_, err = tx.Exec(s.ctx, "SELECT quorate_send('echo','sql '||$1,'0',once=>'key')", id)
		must(t, err)
		must(t, end(tx, s.ctx))
	}
	s.await("go a1 done, sql a1 done", jobStates)
	s.want("1 with 500", balances)
}

// creditBehindNotifiers starts a step that credits a wallet, sends an event and calls pg_notify. Its COMMIT queues
// behind the application's slow commits, which notify too, until stop is called. It returns the waiting server's process.
func creditBehindNotifiers(t *testing.T, s *service) (process string, stop func()) {
	const notifiers = 8
	config := s.pool.Config()
	config.MaxConns = notifiers
	config.ConnConfig.RuntimeParams["commit_delay"] = "100000"
	config.ConnConfig.RuntimeParams["commit_siblings"] = "0"
	slow, err := pgxpool.NewWithConfig(s.ctx, config)
	must(t, err)
	t.Cleanup(slow.Close)
	notifying, cancel := context.WithCancel(s.ctx)
	var all sync.WaitGroup
	stop = func() {
		cancel()
		all.Wait()
	}
	t.Cleanup(stop)

	begun, proceed := make(chan none), make(chan none)
	begin := sync.OnceFunc(func() { close(begun) })
	fleet.On(fleet.Define[none](s.Fleet, "credit"), fleet.Start, func(_ context.Context, step *fleet.Step[none], _ none) error {
		begin()
		<-proceed
		step.Exec("UPDATE wallets SET cents=cents+500 WHERE id='a1'")
		step.Exec("SELECT pg_notify('changes','')")
		step.Send("echo", "receipt", fleet.Start, none{})
		return nil
	})
	s.exec("SELECT quorate_send('credit','a1','{}')")
	s.start()
	<-begun
	for range notifiers {
		all.Go(func() {
			for notifying.Err() == nil {
				if _, err := slow.Exec(s.ctx, "INSERT INTO notes DEFAULT VALUES; NOTIFY changes"); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	s.await("true", fmt.Sprint("SELECT count(*)>=", notifiers-2, " FROM pg_stat_activity WHERE wait_event='object'"))
	close(proceed)
	// Only a transaction that has gone to a worker has a number for the whole cluster.
	const waiting = `SELECT max(pid) FROM pg_stat_activity JOIN get_all_active_transactions() ON process_id=pid WHERE wait_event='object' AND transaction_number>0`
	for process == "" {
		process = s.text(waiting)
	}
	return process, stop
}

// Citus commits on a single worker first. If the coordinator then gave up its wait, the step would be repeated.
func stepWaitsForOthersThatNotify(t *testing.T, s *service) {
	process, stop := creditBehindNotifiers(t, s)
	s.await("0", "SELECT count(*) FROM pg_stat_activity WHERE wait_event='object' AND pid="+process)
	stop()
	s.await("receipt done", jobStates+" WHERE definition='echo'")
	s.want("1 with 500", balances)
}

// commitInTwoPhases follows the manual.
func (s *service) commitInTwoPhases() {
	s.t.Helper()
	s.exec(fromManual(s.t, "citus.md", "(?s)```sql\\s(.*?)```"))
}

func killedCommitCreditsOnce(t *testing.T, s *service) {
	s.commitInTwoPhases()
	process, stop := creditBehindNotifiers(t, s)
	s.exec("SELECT pg_terminate_backend(" + process + ")")
	stop()
	s.await("receipt done", jobStates+" WHERE definition='echo'")
	s.want("1 with 500", balances)
}

func twoPhasesHoldUpNobody(t *testing.T, s *service) {
	s.commitInTwoPhases()
	open := s.begin()
	_, err := open.Exec(s.ctx, "DELETE FROM quorate_two_phase")
	must(t, err)
	refusedStepCreditsNothing(t, s)
}

// A table whose changes are published needs a key, or each DELETE is refused.
func twoPhasesAllowPublication(t *testing.T, s *service) {
	s.commitInTwoPhases()
	s.exec("CREATE PUBLICATION changes FOR ALL TABLES")
	defer s.exec("DROP PUBLICATION changes")
	refusedStepCreditsNothing(t, s)
}

func openWarnsOfManagedTables(t *testing.T, s *service) {
	schema := s.text("current_schema()") + "_managed"
	s.exec("CREATE SCHEMA " + schema)
	db := withPath(t, compat.Database{Engine: compat.Postgres, Address: s.pool.Config().ConnString()}, schema)
	migrate(t, compat.Database{Engine: compat.Postgres, Address: db.Address + "&citus.use_citus_managed_tables=on"})
	if !opensWithWarning(t, db.Address, managesTables) {
		t.Error("Open is silent")
	}
}

func openWarnsOfOnePhase(t *testing.T, s *service) {
	address := s.pool.Config().ConnString()
	if !opensWithWarning(t, address, commitsApart) {
		t.Error("Open is silent without the triggers")
	}
	s.commitInTwoPhases()
	if opensWithWarning(t, address, commitsApart) {
		t.Error("Open warns in spite of the triggers")
	}
}

func openMendsRenamedSchema(t *testing.T, s *service) {
	oldName := s.text("current_schema()")
	newName := oldName + "_new"
	s.exec("ALTER SCHEMA " + oldName + " RENAME TO " + newName)
	renamed := withPath(t, compat.Database{Engine: compat.Postgres, Address: s.pool.Config().ConnString()}, newName)
	_, err := store.New(s.ctx, renamed.Open(t))
	must(t, err)
	useFunctions(t, renamed, newName)
}

func openRefusesSpreadTable(t *testing.T, s *service) {
	for _, c := range []struct {
		call      string
		isRefused bool
	}{
		{"create_distributed_table('quorate_sent','token',colocate_with=>'none')", true},
		{"create_distributed_table('quorate_sent',NULL)", true},
		{"create_reference_table('quorate_sent')", true},
		{"citus_add_local_table_to_metadata('quorate_sent')", false},
	} {
		s.exec("SELECT " + c.call)
		f, err := fleet.Open(s.ctx, postgres.Like(s.pool))
		if err == nil {
			must(t, f.Close(s.ctx))
		}
		isRefused := errors.Is(err, store.ErrSchema) && strings.Contains(err.Error(), "quorate_sent")
		if isRefused != c.isRefused || err != nil && !isRefused {
			t.Errorf("after %s: %v", c.call, err)
		}
		s.exec("SELECT undistribute_table('quorate_sent')")
	}
}

// With two phases and slow flushes, a job often begins before the worker has committed.
func TestOnCitusAJobSeesTheRowOfItsSender(t *testing.T) {
	coordinator := pgcluster.NewCitus(t, "--fsync=on", "--commit_delay=20000", "--commit_siblings=0")
	const (
		credit = "UPDATE wallets SET cents=cents+1 WHERE id='a1'"
		read   = "SELECT cents FROM wallets WHERE id='a1'"
	)
	for _, c := range []struct{ name, write, read string }{
		{"the triggers leave the sender one phase", credit, read},
		{"FOR SHARE waits for the second phase", credit + "; DELETE FROM quorate_two_phase", read + " FOR SHARE"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := openWallets(t, coordinator)
			s.commitInTwoPhases()
			job := fleet.Job(s.Fleet, "read", func(ctx context.Context, _ none) (cents int, err error) {
				err = s.pool.QueryRow(ctx, c.read).Scan(&cents)
				return cents, err
			})
			s.start()
			for cents := 1; cents <= 10; cents++ {
				id := fmt.Sprint(cents)
				tx := s.begin()
				_, err := tx.Exec(s.ctx, c.write)
				must(t, err)
				must(t, job.SendTx(s.ctx, postgres.Pgx(tx), id, none{}))
				must(t, tx.Commit(s.ctx))
				s.await(id, "SELECT count(*) FROM quorate_jobs WHERE state='done'")
				s.want(id, "SELECT result FROM quorate_jobs WHERE id=$1", id)
			}
		})
	}
}

func TestOnCitusTheLogTellsOfABrokenSecondPhase(t *testing.T) {
	wallets := openWallets(t, pgcluster.NewCitus(t, "--fsync=on"))
	wallets.commitInTwoPhases()
	var log strings.Builder
	source := postgres.Server(wallets.pool.Config().ConnString(), postgres.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
	s := newService(t, source, wallets.pool)
	_, stop := creditBehindNotifiers(t, s)
	s.exec(`SELECT run_command_on_workers($$SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE query LIKE 'PREPARE TRANSACTION%'$$)`)
	stop()
	s.await("receipt done", jobStates+" WHERE definition='echo'")
	s.await("1 with 500", balances)
	must(t, s.Close(s.ctx))
	if !strings.Contains(log.String(), "a worker of Citus has not confirmed a commit") {
		t.Errorf("the log is %q", log.String())
	}
}
