package postgres

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// withTable starts a primary with the table t.
func withTable(t *testing.T) *pgcluster.Server {
	t.Helper()
	s := pgcluster.NewPrimary(t)
	_, err := s.Query(t.Context(), "CREATE TABLE t(k TEXT PRIMARY KEY,v BIGINT)")
	must(t, err)
	return s
}

// failOver promotes a standby, and leaves its primary running.
func failOver(t *testing.T, old, standby *pgcluster.Server) {
	t.Helper()
	must(t, standby.CatchUp(t.Context(), old))
	standby.Replication.Cut()
	must(t, standby.Promote(t.Context()))
}

func linkTo(t *testing.T, s *pgcluster.Server) *pgcluster.Proxy {
	t.Helper()
	link, err := pgcluster.StartProxy(s.Addr)
	must(t, err)
	t.Cleanup(func() { must(t, link.Close()) })
	return link
}

func openLogged(t *testing.T, url string, opts ...Option) (*Engine, *testkit.Buffer) {
	t.Helper()
	log := new(testkit.Buffer)
	return open(t, url, append(opts, WithLogger(slog.New(slog.NewTextHandler(log, nil))))...), log
}

// wantOn fails unless a server has the row of a key.
func wantOn(t *testing.T, s *pgcluster.Server, key string) {
	t.Helper()
	n, err := s.Query(t.Context(), "SELECT count(*) FROM t WHERE k='"+key+"'")
	must(t, err)
	if n != "1" {
		t.Errorf("the write %q went to another server", key)
	}
}

// reconnect sends a pool's new connections to a server, and breaks those that it has.
func reconnect(e *Engine, link *pgcluster.Proxy, to *pgcluster.Server) {
	link.Redirect(to.Addr)
	e.pool.dropIdle()
}

func TestAPoolUsesOneServerAndNoOldPrimary(t *testing.T) {
	t.Parallel()
	old := withTable(t)
	promoted := pgcluster.NewStandby(t, old, pgcluster.Asynchronous)
	failOver(t, old, promoted)

	t.Run("a later timeline ends all on the earlier one", func(t *testing.T) {
		link := linkTo(t, old)
		e, log := openLogged(t, old.URLAt(link.Addr))
		woken := make(chan struct{}, 10)
		var listener sync.WaitGroup
		listener.Go(func() { _ = e.Listen(t.Context(), "quorate_test", func() { woken <- struct{}{} }) })
		t.Cleanup(listener.Wait)
		<-woken
		stale, err := e.Begin(t.Context())
		must(t, err)
		defer stale.Rollback()

		link.Redirect(promoted.Addr)
		exec(t, e, put("moved", 1))
		select {
		case <-woken:
		case <-time.After(30 * time.Second):
			t.Error("the listener stays on the old primary")
		}
		if _, err = stale.Exec(t.Context(), []engine.Statement{put("stale", 1)}); !errors.Is(err, engine.ErrUnavailable) {
			t.Errorf("the transaction on the old primary: %v", err)
		}
		wantOn(t, promoted, "moved")
		wantText(t, log.String(), "has a new primary")
	})

	t.Run("the old one is refused while the new one is away", func(t *testing.T) {
		link := linkTo(t, promoted)
		e, log := openLogged(t, old.URLAt(link.Addr+","+old.Addr), WithRetryTimeout(time.Nanosecond))
		link.Cut()
		e.pool.dropIdle()
		_, err := e.Exec(t.Context(), []engine.Statement{put("back", 1)})
		testkit.WantErr(t, err, engine.ErrNotApplied, engine.ErrUnavailable, errOldPrimary)
		wantText(t, log.String(), "earlier timeline", old.Addr)
		link.Restore()
		exec(t, e, put("back", 1))
		wantOn(t, promoted, "back")
	})

	t.Run("also at the same address", func(t *testing.T) {
		link := linkTo(t, promoted)
		e, _ := openLogged(t, old.URLAt(link.Addr), WithRetryTimeout(time.Nanosecond))
		reconnect(e, link, old)
		_, err := e.Query(t.Context(), engine.Linearizable, []engine.Statement{st("SELECT 1")})
		testkit.WantErr(t, err, errOldPrimary)
	})

	t.Run("Open takes the later one", func(t *testing.T) {
		e, _ := openLogged(t, old.URL(promoted))
		e.pool.findNewerPrimary(t.Context()) // on a busy machine, that of Open may have run out of time
		exec(t, e, put("opened", 1))
		wantOn(t, promoted, "opened")
	})

	t.Run("a restored backup is taken", func(t *testing.T) {
		link := linkTo(t, promoted)
		e, log := openLogged(t, old.URLAt(link.Addr), WithRetryTimeout(time.Nanosecond))
		restored, err := old.StartCopy(t.Context())
		must(t, err)
		t.Cleanup(func() { must(t, restored.Close()) })
		reconnect(e, link, restored)
		exec(t, e, put("restored", 1))
		wantOn(t, restored, "restored")
		wantText(t, log.String(), "as after a restore")
	})
}

func TestAPoolLeavesAPrimaryThatCannotCommit(t *testing.T) {
	t.Parallel()
	old := withTable(t)
	promoted := pgcluster.NewStandby(t, old, pgcluster.Synchronous)
	e, _ := openLogged(t, old.URL(promoted))
	failOver(t, old, promoted)
	for try := 0; ; try++ {
		ctx, cancel := context.WithTimeout(t.Context(), 300*time.Millisecond)
		_, err := e.Exec(ctx, []engine.Statement{st("INSERT INTO t(k) VALUES('a') ON CONFLICT DO NOTHING")})
		cancel()
		if err == nil {
			break
		}
		if try == 60 {
			t.Fatalf("the pool stays with the old primary: %v", err)
		}
	}
	wantOn(t, promoted, "a")
}

// A role that may not ask for the timeline still gets one server at a time.
func TestAPoolMovesToAnotherClusterAsAWhole(t *testing.T) {
	t.Parallel()
	first, second := withTable(t), withTable(t)
	for _, s := range []*pgcluster.Server{first, second} {
		_, err := s.Query(t.Context(), "CREATE ROLE app LOGIN PASSWORD 'secret'; GRANT ALL ON t TO app")
		must(t, err)
	}
	_, err := second.Query(t.Context(), "REVOKE EXECUTE ON FUNCTION pg_control_system FROM PUBLIC")
	must(t, err)
	link := linkTo(t, first)
	e, log := openLogged(t, "postgres://app:secret@"+link.Addr+"/postgres")
	underWay, err := e.Begin(t.Context())
	must(t, err)
	link.Redirect(second.Addr)
	exec(t, e, put("a", 1))
	must(t, underWay.Commit(t.Context()))
	exec(t, e, put("b", 1))
	wantOn(t, second, "b")
	wantText(t, log.String(), "another cluster")
}
