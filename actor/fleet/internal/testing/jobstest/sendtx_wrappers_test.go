//go:build extra

package jobstest

import (
	"context"
	"database/sql"
	"errors"
	"maps"
	"path/filepath"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// opaque shows nothing of what it wraps.
type opaque struct{ engine.Execer }

// preparing prepares each statement first, as some ORMs do.
type preparing struct {
	inner interface {
		PrepareContext(context.Context, string) (*sql.Stmt, error)
	}
}

func (p preparing) ExecContext(ctx context.Context, query string, args ...any) (sql.Result, error) {
	stmt, err := p.inner.PrepareContext(ctx, query)
	if err != nil {
		return nil, err
	}
	defer stmt.Close()
	return stmt.ExecContext(ctx, args...)
}

func TestSendTxTellsPoolsFromTransactions(t *testing.T) {
	test := func(t *testing.T, source engine.Source, db *sql.DB) {
		ctx, f := t.Context(), open(t, harness.OpenEngine(t, source))
		method := fleet.OnCall(fleet.Define[struct{}](f, "order"), "place", func(context.Context, *fleet.Step[struct{}], int) (int, error) { return 0, nil })
		conn, err := db.Conn(ctx)
		must(t, err)
		defer conn.Close()
		for _, pool := range []engine.Execer{struct{ *sql.DB }{db}, opaque{db}, preparing{db}, conn} {
			for _, err := range []error{
				f.SendTx(ctx, pool, "order", "o", "place", nil),
				method.SendAllTx(ctx, pool, maps.All(map[string]int{"a": 1, "b": 2})),
			} {
				if !errors.Is(err, store.ErrInvalid) {
					t.Errorf("%T: %v", pool, err)
				}
			}
		}
		for _, end := range []func(*sql.Tx) error{(*sql.Tx).Rollback, (*sql.Tx).Commit} {
			tx, err := db.BeginTx(ctx, nil)
			must(t, err)
			for _, wrapped := range []engine.Execer{struct{ *sql.Tx }{tx}, opaque{tx}, preparing{tx}} {
				must(t, f.SendTx(ctx, wrapped, "order", "o", "place", nil))
			}
			must(t, end(tx))
		}
		_, err = conn.ExecContext(ctx, "BEGIN")
		must(t, err)
		must(t, f.SendTx(ctx, conn, "order", "o", "place", nil))
		_, err = conn.ExecContext(ctx, "COMMIT")
		must(t, err)
		if n := count(t, f, "quorate_inbox"); n != 4 {
			t.Errorf("%d events, want the 4 that were committed", n)
		}
	}
	t.Run("sqlite", func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "app.db")
		test(t, sqlite.File(path), harness.OpenSQL(t, "sqlite3", path))
	})
	t.Run("postgres", func(t *testing.T) {
		url := postgrestest.Schema(t)
		test(t, postgres.Server(url), harness.OpenSQL(t, "pgx", url))
	})
}

// The listener stands for a worker of any release. The sender runs none.
func TestSendTxWakesFleetsFromOutsideTheTransaction(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	url := postgrestest.Database(t)
	connect := func() *pgx.Conn {
		conn, err := pgx.Connect(ctx, url)
		must(t, err)
		t.Cleanup(func() { must(t, conn.Close(context.Background())) })
		return conn
	}
	app, listener := connect(), connect()
	f, err := fleet.Open(ctx, postgres.Server(url))
	must(t, err)
	defer f.Close(ctx)
	method := fleet.OnCall(fleet.Define[struct{}](f, "order"), "place", func(context.Context, *fleet.Step[struct{}], int) (int, error) { return 0, nil })
	_, err = listener.Exec(ctx, "LISTEN "+store.InboxChannel)
	must(t, err)
	// hear counts the notifications until there is a silence.
	hear := func(silence time.Duration) (heard int) {
		for {
			quiet, cancel := context.WithTimeout(ctx, silence)
			n, err := listener.WaitForNotification(quiet)
			cancel()
			if err != nil {
				return heard
			}
			if heard++; n.PID == app.PgConn().PID() {
				t.Fatal("the application's transaction has notified")
			}
		}
	}
	one := func(tx engine.Execer) error { return method.SendTx(ctx, tx, "a", 1) }
	for _, c := range []struct {
		name  string
		send  func(engine.Execer) error
		open  time.Duration
		exits bool
	}{
		{name: "short", send: one},
		{name: "long", send: one, open: 300 * time.Millisecond},
		{name: "once", send: func(tx engine.Execer) error { return method.SendTx(ctx, tx, "a", 1, fleet.Once("key")) }, open: 100 * time.Millisecond},
		{name: "all", send: func(tx engine.Execer) error {
			return method.SendAllTx(ctx, tx, maps.All(map[string]int{"a": 1, "b": 2}))
		}},
		{name: "exit", send: one, exits: true},
	} {
		tx, err := app.Begin(ctx)
		must(t, err)
		must(t, c.send(postgres.Pgx(tx)))
		hear(c.open)
		must(t, tx.Commit(ctx))
		if c.exits {
			must(t, f.Close(ctx))
		}
		n, err := listener.WaitForNotification(ctx)
		if err != nil || n.PID == app.PgConn().PID() {
			t.Fatalf("%s: the commit was followed by %+v, %v; the application is %d", c.name, n, err, app.PgConn().PID())
		}
		hear(50 * time.Millisecond)
	}
}
