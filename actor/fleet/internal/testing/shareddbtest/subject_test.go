//go:build extra

package shareddbtest

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func (s *service) enqueueFor(tx pgx.Tx, subject string) (fleet.Receipt, error) {
	return s.echo.EnqueueTx(s.ctx, postgres.Pgx(tx), json.RawMessage(`1`), fleet.For(subject))
}

func (s *service) wantReceipt(tx pgx.Tx, subject string, isDuplicate bool) {
	s.t.Helper()
	if got, err := s.enqueueFor(tx, subject); err != nil || got.Duplicate != isDuplicate {
		s.t.Errorf("%s: %+v, %v; want Duplicate to be %v", subject, got, err, isDuplicate)
	}
}

func TestForWaitsForTheTransactionThatHasItsSubject(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	for subject, commits := range map[string]bool{"committed": true, "rolled back": false} {
		first, second := s.begin(), s.begin()
		s.wantReceipt(first, subject, false)
		backend, ended := second.Conn().PgConn().PID(), make(chan none)
		go func() {
			defer close(ended)
			s.wantReceipt(second, subject, commits)
		}()
		s.awaitWaiting(backend)
		if commits {
			must(t, first.Commit(s.ctx))
		} else {
			must(t, first.Rollback(s.ctx))
		}
		<-ended
		must(t, second.Commit(s.ctx))
	}
	if n := s.text("SELECT count(*) FROM quorate_inbox"); n != "2" {
		t.Errorf("%s jobs, want 2", n)
	}
}

func TestForLetsOtherSubjectsPassAnOpenTransaction(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	tx := s.begin()
	s.wantReceipt(tx, "50", false)
	var futures []*actor.Future[fleet.Receipt]
	for i := range 100 {
		futures = append(futures, s.echo.Enqueue(s.ctx, json.RawMessage(`2`), fleet.For(fmt.Sprint(i))))
	}
	s.await("99", "SELECT count(*) FROM quorate_inbox")
	must(t, tx.Commit(s.ctx))
	receipts, err := actor.AwaitAll(s.ctx, futures...)
	must(t, err)
	for i, got := range receipts {
		if got.Duplicate != (i == 50) {
			t.Errorf("subject %d: %+v", i, got)
		}
	}
}

func TestForFailsRatherThanMissAJobBehindItsSnapshot(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	for range 2 { // The second time, the subject's tokens are there already.
		s.exec("DELETE FROM quorate_inbox")
		old, newer := s.begin(), s.begin()
		_, err := old.Exec(s.ctx, "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ; SELECT 1")
		must(t, err)
		s.wantReceipt(newer, "17", false)
		must(t, newer.Commit(s.ctx))
		_, err = s.enqueueFor(old, "17")
		if refused, ok := errors.AsType[*pgconn.PgError](err); !ok || refused.Code != "40001" {
			t.Errorf("got %v, want a serialization failure", err)
		}
		must(t, old.Rollback(s.ctx))
	}
}

func TestErasureRemovesTheLockOfASubject(t *testing.T) {
	const locks = "SELECT count(*) FROM quorate_sent WHERE token LIKE '~%'"
	s := openService(t, postgrestest.Schema(t))
	receipt, err := s.echo.Enqueue(s.ctx, json.RawMessage(`1`), fleet.For("17")).Await(s.ctx)
	must(t, err)
	before := s.text(locks)
	_, err = s.Erase(s.ctx, receipt.ID)
	must(t, err)
	if after := s.text(locks); before != "2" || after != "0" {
		t.Errorf("%s rows before the erasure, and %s after it", before, after)
	}
}

func TestForWorksWithTheManualsGrants(t *testing.T) {
	site := newSite(t)
	s := openService(t, site.Address)
	site.run(`REVOKE ALL ON SCHEMA {schema} FROM guest;
		REVOKE ALL ON ALL TABLES IN SCHEMA {schema} FROM guest;
		REVOKE ALL ON ALL FUNCTIONS IN SCHEMA {schema} FROM guest,PUBLIC`)
	grants := fromManual(t, "transactions.md", "(?s)```sql\\s(GRANT.*?)```")
	site.run(strings.NewReplacer("quorate.", "{schema}.", "SCHEMA quorate", "SCHEMA {schema}", "TO app", "TO guest").Replace(grants))
	tx := s.begin()
	_, err := tx.Exec(s.ctx, "SET LOCAL search_path=''; SET LOCAL ROLE "+site.role)
	must(t, err)
	s.wantReceipt(tx, "17", false)
	s.wantReceipt(tx, "17", true)
	must(t, tx.Commit(s.ctx))
}

// The application's connection has none of the engine's planner settings, and keeps the plan that it made for tiny tables.
func TestForInATransactionReadsNoMoreRowsAmongManyJobs(t *testing.T) {
	testkit.Slow(t)
	const rowsRead = `SELECT sum(pg_stat_get_xact_tuples_returned(oid))::bigint FROM pg_class WHERE relnamespace=current_schema()::regnamespace`
	for _, analyzedAt := range []int{0, 1, 10} {
		s := openService(t, postgrestest.Schema(t))
		s.ctx = t.Context() // Storing a million jobs may outlast the time limit of a service.
		stored := 0
		fillTo := func(n int) {
			s.exec(`INSERT INTO executions(id,definition_id,version,data,quorate_list,quorate_listed)
				SELECT 'echo:done'||i,'echo',1,'{"status":"DONE"}','DONE',1 FROM generate_series($1::int+1,$2) i`, stored, n)
			s.exec(`INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event)
				SELECT 'echo','echo:waiting'||i,0,i%2,'{"id":"e","kind":"start","data":{}}' FROM generate_series($1::int+1,$2) i`, stored, n)
			stored = n
		}
		s.exec("ALTER TABLE executions SET (autovacuum_enabled=off); ALTER TABLE quorate_inbox SET (autovacuum_enabled=off)")
		fillTo(analyzedAt)
		s.exec("ANALYZE executions,quorate_inbox,quorate_sent")
		tx := s.begin()
		for i := range 10 {
			s.wantReceipt(tx, fmt.Sprint("early", i), false)
		}
		sizes := []int{10_000}
		if analyzedAt == 0 {
			sizes = append(sizes, testkit.Size(20_000, 1_000_000))
		}
		for _, size := range sizes {
			fillTo(size)
			var before, after int
			must(t, tx.QueryRow(s.ctx, rowsRead).Scan(&before))
			s.wantReceipt(tx, fmt.Sprint("new", size), false)
			s.wantReceipt(tx, fmt.Sprint("done", size), false)
			s.wantReceipt(tx, fmt.Sprint("waiting", size), true)
			must(t, tx.QueryRow(s.ctx, rowsRead).Scan(&after))
			if read := after - before; read != 2 {
				t.Errorf("statistics of %d rows: %d rows were read among %d jobs, want one execution and one start", analyzedAt, read, size)
			}
		}
		must(t, tx.Rollback(s.ctx))
	}
}
