package postgres

import (
	"bytes"
	"context"
	"errors"
	"net"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/topic"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// committer commits statements in one of the ways that the engine has.
type committer func(ctx context.Context, e *Engine, stmts ...engine.Statement) ([]engine.Result, error)

var committers = map[string]committer{
	"batch":           commitNamed(""),
	"application":     commitNamed(appsql.Name),
	"own transaction": commitNamed(appsql.OwnName),
	"topics": func(ctx context.Context, e *Engine, stmts ...engine.Statement) ([]engine.Result, error) {
		return e.Exec(enginectx.WithTopics(ctx, []topic.Topic{7}), stmts)
	},
	"interactive": func(ctx context.Context, e *Engine, stmts ...engine.Statement) ([]engine.Result, error) {
		tx, err := e.Begin(ctx)
		if err != nil {
			return nil, err
		}
		results, err := tx.Exec(ctx, stmts)
		if err != nil {
			return nil, err
		}
		return results, tx.Commit(ctx)
	},
}

func commitNamed(name string) committer {
	return func(ctx context.Context, e *Engine, stmts ...engine.Statement) ([]engine.Result, error) {
		stmts[0].Name = name
		return e.Exec(ctx, stmts)
	}
}

// connectPlain opens a connection of the driver, and runs sql on it.
func connectPlain(t *testing.T, url, sql string, onNotification pgconn.NotificationHandler) *pgconn.PgConn {
	t.Helper()
	config, err := pgconn.ParseConfig(url)
	if err != nil {
		t.Fatal(err)
	}
	config.OnNotification = onNotification
	pg, err := pgconn.ConnectConfig(t.Context(), config)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = pg.Close(context.Background())
		<-pg.CleanupDone()
	})
	if err := pg.Exec(t.Context(), sql).Close(); err != nil {
		t.Fatal(err)
	}
	return pg
}

// The server is private, because both its channels and the lock of its notifiers are shared by all schemas.
func TestWakeUpsFollowTheCommit(t *testing.T) {
	testkit.Slow(t)
	server := pgcluster.NewPrimary(t, "--synchronous_standby_names=absent", "--synchronous_commit=local")
	connectPlain(t, server.URL(), "CREATE TABLE t(k TEXT PRIMARY KEY,v BIGINT)", nil)
	for _, route := range []string{"direct", "PgBouncer"} {
		t.Run(route, func(t *testing.T) {
			url := server.URL()
			if route == "PgBouncer" {
				url = pgcluster.NewBouncer(t, url).URL
			}
			e := open(t, url)
			t.Run("only commits wake", func(t *testing.T) { onlyCommitsWake(t, server, e) })
			t.Run("commits pass a stalled notifier", func(t *testing.T) { commitsPassAStalledNotifier(t, server, e) })
		})
	}
}

func onlyCommitsWake(t *testing.T, server *pgcluster.Server, e *Engine) {
	exec(t, e, st("DELETE FROM t"))
	heard := 0
	listener := connectPlain(t, server.URL(), "LISTEN "+topic.WorkspaceChannel, func(*pgconn.PgConn, *pgconn.Notification) { heard++ })
	for name, commit := range committers {
		heard = 0
		for _, isDuplicate := range []bool{false, true} {
			_, err := commit(t.Context(), e, put(name, 1), e.Notification(topic.WorkspaceChannel))
			if (err != nil) != isDuplicate {
				t.Fatalf("%s, duplicate %v: %v", name, isDuplicate, err)
			}
			// The server delivers pending notifications before it completes a query.
			if err := listener.Exec(t.Context(), "SELECT 1").Close(); err != nil || heard != 1 {
				t.Errorf("%s, duplicate %v: heard %d notifications, want 1: %v", name, isDuplicate, heard, err)
			}
		}
	}
}

// A commit that waits for an absent standby holds the notifiers' lock, as it would during a slow flush.
func commitsPassAStalledNotifier(t *testing.T, server *pgcluster.Server, e *Engine) {
	exec(t, e, st("DELETE FROM t"))
	stalled := connectPlain(t, server.URL(), "SET synchronous_commit=on", nil)
	reply := stalled.Exec(t.Context(), "INSERT INTO t VALUES('stalled',0); NOTIFY changes")
	defer func() {
		if err := errors.Join(stalled.CancelRequest(t.Context()), reply.Close()); err != nil {
			t.Error(err)
		}
	}()
	if err := server.Await(t.Context(), "SELECT count(*)=1 FROM pg_stat_activity WHERE wait_event='SyncRep'"); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
	defer cancel()
	var all sync.WaitGroup
	for name, commit := range committers {
		all.Go(func() {
			_, err := commit(ctx, e, put(name, 1), e.Notification(topic.WorkspaceChannel), e.Notification(topic.Channel))
			if err := errors.Join(err, ctx.Err()); err != nil {
				t.Errorf("%s: %v", name, err)
			}
		})
	}
	// A notification of the application stays atomic with its writes.
	_, err := e.Exec(ctx, []engine.Statement{put("atomic", 1), e.Notification("changes")})
	all.Wait()
	testkit.WantErr(t, err, engine.ErrNotApplied, engine.ErrLocked)
	if n := number(t, e, "SELECT count(*) FROM t WHERE v=1"); n != int64(len(committers)) {
		t.Errorf("%d rows are stored, want %d", n, len(committers))
	}
}

func TestAFailedWakeUpLeavesTheCommitApplied(t *testing.T) {
	testkit.Slow(t)
	for fault, body := range map[string]string{
		"error":           "RAISE EXCEPTION 'the queue is full'",
		"retryable error": "RAISE serialization_failure",
		"session ends":    "PERFORM pg_terminate_backend(pg_backend_pid()),pg_sleep(30)",
	} {
		t.Run(fault, func(t *testing.T) {
			// With pg_catalog last on the path, the schema's pg_notify hides the real one.
			e := open(t, schema(t)+",pg_catalog", WithMaxConns(2))
			if err := e.Define(t.Context(), []string{
				"CREATE SEQUENCE tries",
				"CREATE FUNCTION pg_notify(text,text) RETURNS void LANGUAGE plpgsql AS $$BEGIN PERFORM nextval('tries'); " + body + "; END$$",
			}); err != nil {
				t.Fatal(err)
			}
			for name, commit := range committers {
				if _, err := commit(t.Context(), e, put(name, 1), e.Notification(topic.WorkspaceChannel)); err != nil {
					t.Errorf("%s: %v", name, err)
				}
			}
			rows := number(t, e, "SELECT count(*) FROM t")
			tries := number(t, e, "SELECT last_value FROM tries")
			if want := int64(len(committers)); rows != want || tries != want {
				t.Errorf("%d rows and %d wake-ups, want %d of each", rows, tries, want)
			}
		})
	}
}

func TestResultsAndErrorsKeepTheirPositionsAmongWakeUps(t *testing.T) {
	e := open(t, postgrestest.Schema(t))
	wake := e.Notification(topic.WorkspaceChannel)
	for name, commit := range committers {
		results, err := commit(t.Context(), e, st("SELECT 1 AS a"), wake, wake, st("SELECT 1 AS b"), wake)
		var columns []string
		for _, r := range results {
			columns = append(columns, strings.Join(r.Columns, ","))
		}
		if want := []string{"a", "", "", "b", ""}; err != nil || !slices.Equal(columns, want) {
			t.Errorf("%s: columns %q, want %q: %v", name, columns, want, err)
		}
		_, err = commit(t.Context(), e, st("SELECT 1"), wake, wake, st("SELECT 1/0"), wake)
		if refused, ok := errors.AsType[*engine.StatementError](err); !ok || refused.Index != 3 {
			t.Errorf("%s: got %v, want a refusal of statement 3", name, err)
		}
		if results, err := commit(t.Context(), e, wake); err != nil || len(results) != 1 {
			t.Errorf("%s: %d results for a single wake-up: %v", name, len(results), err)
		}
	}
}

// syncCounter counts the Sync messages that are sent together with both a write and a notification.
type syncCounter struct {
	net.Conn
	count *atomic.Int64
}

func (c syncCounter) Write(b []byte) (int, error) {
	if bytes.Contains(b, []byte("INSERT INTO t")) && bytes.Contains(b, []byte("pg_notify")) {
		c.count.Add(int64(bytes.Count(b, []byte("S\x00\x00\x00\x04"))))
	}
	return c.Conn.Write(b)
}

func TestAWakeUpSharesTheRoundTripOfItsCommit(t *testing.T) {
	var syncs atomic.Int64
	dial := func(ctx context.Context, network, address string) (net.Conn, error) {
		nc, err := new(net.Dialer).DialContext(ctx, network, address)
		return syncCounter{nc, &syncs}, err
	}
	e := open(t, schema(t)+"&sslmode=disable", WithDialContext(dial), WithUnpreparedStatements())
	exec(t, e, put("a", 1), e.Notification(topic.WorkspaceChannel))
	if n := syncs.Load(); n != 1 {
		t.Errorf("the write and its wake-up were sent together with %d Sync messages, want 1", n)
	}
}
