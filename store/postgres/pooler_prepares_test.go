package postgres

import (
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// keepsTrack reports whether two clients of a pooler with one session can use one name for different statements.
func keepsTrack(t *testing.T, url string) bool {
	t.Helper()
	first, second := connectPlain(t, url, "SELECT 1", nil), connectPlain(t, url, "SELECT 1", nil)
	if _, err := first.Prepare(t.Context(), "name", "SELECT 1", nil); err != nil {
		t.Fatal(err)
	}
	_, clash := second.Prepare(t.Context(), "name", "SELECT 2", nil)
	connectPlain(t, url, "DEALLOCATE ALL", nil)
	return clash == nil
}

// countPrepared leaves out the statement with which the engine examines the pooler.
func countPrepared(t *testing.T, c *pgconn.PgConn) int {
	t.Helper()
	found, err := c.Exec(t.Context(), "SELECT name FROM pg_prepared_statements WHERE statement LIKE 'INSERT INTO own%'").ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	return len(found[0].Rows)
}

// What this shows depends on the installed PgBouncer, which keeps track by default since 1.24.
func TestOwnTransactionsArePreparedOnlyIfThePoolerKeepsTrack(t *testing.T) {
	testkit.Slow(t)
	bouncer := pgcluster.NewBouncer(t, pgcluster.NewPrimary(t).URL(), "default_pool_size=1")
	isTracked := keepsTrack(t, bouncer.URL)
	other := connectPlain(t, bouncer.URL, "CREATE SCHEMA s; CREATE TABLE s.own(v int); CREATE TABLE s.app(v int PRIMARY KEY)", nil)
	commit := func(e *Engine, v int64) error {
		application := st("INSERT INTO app VALUES(?)", engine.Int(v))
		application.Name = appsql.OwnName
		_, err := e.Exec(t.Context(), []engine.Statement{st("INSERT INTO own VALUES(1)"), application})
		return err
	}
	url := bouncer.URL + "&search_path=s"

	if err := commit(open(t, url, WithUnpreparedStatements()), 1); err != nil {
		t.Fatal(err)
	}
	if n := countPrepared(t, other); n > 0 {
		t.Errorf("%d statements are prepared despite the option", n)
	}

	e := open(t, url)
	if err := commit(e, 1); engine.OutcomeOf(err) != engine.NotApplied {
		t.Fatalf("a duplicate: got %v, want a refusal", err)
	}
	if err := commit(e, 2); err != nil {
		t.Fatal(err)
	}
	if n := countPrepared(t, other); n > 0 != isTracked {
		t.Errorf("%d statements are prepared, and the pooler keeps track: %t", n, isTracked)
	}

	connectPlain(t, bouncer.URL, "DO $$BEGIN EXECUTE 'DEALLOCATE ALL'; END$$", nil) // The pooler does not notice this.
	if err := commit(e, 3); err != nil {
		t.Fatalf("after the session has lost its statements: %v", err)
	}
	if n := number(t, e, "SELECT count(*) AS n FROM own"); n != 3 {
		t.Errorf("%d commits are applied, want 3", n)
	}
}
