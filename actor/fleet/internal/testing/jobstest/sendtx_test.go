//go:build extra

package jobstest

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

type beginTx func() (tx engine.Execer, commit, rollback func() error)

func TestSendTx(t *testing.T) { withEachDriver(t, sendsInTx) }

func withEachDriver(t *testing.T, test func(*testing.T, engine.Source, beginTx)) {
	on := func(t *testing.T, db *sql.DB) beginTx {
		return func() (engine.Execer, func() error, func() error) {
			tx, err := db.BeginTx(t.Context(), nil)
			must(t, err)
			return tx, tx.Commit, tx.Rollback
		}
	}
	t.Run("sqlite", func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "app.db")
		test(t, sqlite.File(path), on(t, harness.OpenSQL(t, "sqlite3", path)))
	})
	// The application's search path is another one.
	t.Run("postgres", func(t *testing.T) {
		test(t, postgres.Server(postgrestest.Schema(t)), on(t, harness.OpenSQL(t, "pgx", postgrestest.Schema(t))))
	})
	for _, mode := range []string{"cache_statement", "simple_protocol"} {
		t.Run("pgx "+mode, func(t *testing.T) {
			ctx := t.Context()
			conn, err := pgx.Connect(ctx, postgrestest.Schema(t)+"&default_query_exec_mode="+mode)
			must(t, err)
			defer conn.Close(ctx)
			test(t, postgres.Server(postgrestest.Schema(t)), func() (engine.Execer, func() error, func() error) {
				tx, err := conn.Begin(ctx)
				must(t, err)
				return postgres.Pgx(tx), func() error { return tx.Commit(ctx) }, func() error { return tx.Rollback(ctx) }
			})
		})
	}
}

func sendsInTx(t *testing.T, source engine.Source, begin beginTx) {
	eng := harness.OpenEngine(t, source)
	f := open(t, eng)
	var listener sync.WaitGroup
	defer listener.Wait()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	woken := make(chan struct{}, 1)
	listener.Go(func() {
		defer close(woken)
		_ = eng.(engine.Notifier).Listen(ctx, store.InboxChannel, func() {
			if len(woken) == 0 {
				woken <- struct{}{}
			}
		})
	})
	<-woken // it listens

	tx, commit, _ := begin()
	send := func(kind string, opts ...fleet.SendOption) {
		t.Helper()
		must(t, f.SendTx(ctx, tx, "order", "o", kind, nil, opts...))
	}
	send("first")
	if n := count(t, f, "quorate_inbox"); n != 0 {
		t.Errorf("%d events before the commit", n)
	}
	must(t, commit())
	if _, ok := <-woken; !ok {
		t.Fatal("the commit woke nobody")
	}

	tx, _, rollback := begin()
	send("rolled back", fleet.Once("a"))
	must(t, rollback())
	_, err := f.Send(ctx, "order", "o", "b", nil, fleet.Once("b")).Await(ctx)
	must(t, err)

	tx, commit, _ = begin()
	send("later", fleet.At(time.Now().Add(time.Hour)))
	send("a", fleet.Once("a"))
	send("a", fleet.Once("a"))
	send("b", fleet.Once("b"))
	send("another kind", fleet.Once("b"))
	for i, err := range []error{
		f.SendTx(ctx, tx, "order", "", "kind", nil),
		f.SendTx(ctx, tx, "order", "o", "fleet:wake", nil),
		f.SendTx(ctx, nil, "order", "o", "kind", nil),
		f.SendTx(ctx, (*sql.Tx)(nil), "order", "o", "kind", nil),
		f.SendTx(ctx, new(sql.DB), "order", "o", "kind", nil),
	} {
		if !errors.Is(err, store.ErrInvalid) {
			t.Errorf("bad call %d: %v", i, err)
		}
	}
	must(t, commit())
	if f.SendTx(ctx, tx, "order", "o", "too late", nil) == nil {
		t.Error("sent in a transaction that has ended")
	}
	_, err = f.Send(ctx, "order", "o", "a", nil, fleet.Once("a")).Await(ctx)
	must(t, err)
	if n := count(t, f, "quorate_inbox"); n != 5 {
		t.Fatalf("%d events", n)
	}

	d := defineKindLog(f)
	run(t, f)
	got, _, err := d.Wait(ctx, "o", func(s kindLog, _ *store.Execution) bool { return len(s.Kinds) >= 4 })
	if err != nil || !slices.Equal(got.Kinds, []string{"first", "b", "a", "another kind"}) {
		t.Errorf("handled %q: %v", got.Kinds, err)
	}
}

type kindLog struct{ Kinds []string }

func defineKindLog(f *fleet.Fleet) *fleet.Definition[kindLog] {
	d := fleet.Define[kindLog](f, "order")
	fleet.On(d, fleet.AnyKind, func(_ context.Context, s *fleet.Step[kindLog], _ struct{}) error {
		s.State.Kinds = append(s.State.Kinds, s.Kind)
		return nil
	})
	return d
}

func TestSendStatements(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		defineKindLog(f.Fleet)
		send := func(kind string, opts ...fleet.SendOption) {
			stmts, err := f.SendStatements(t.Context(), "order", "o", kind, nil, opts...)
			must(t, err)
			for range 2 {
				surely(t, func() error { _, err := f.Store().Sync().Engine().Exec(t.Context(), stmts); return err })
			}
			f.Wait()
		}
		send("later", fleet.At(time.Now().Add(time.Hour)))
		send("plain")
		send("once", fleet.Once("key"))
		send("once", fleet.Once("key"))
		f.Advance(100 * time.Hour)
		if got := fleettest.State[kindLog](f, "o").Kinds; !slices.Equal(got, []string{"plain", "once", "later"}) {
			t.Errorf("handled %q", got)
		}
		send("last")
		until(t, "only the last key is left", func() bool { return count(t, f.Fleet, "quorate_sent WHERE token>'~'") == 5 })
	})
}

func TestSendTxOfAMethod(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	path := filepath.Join(t.TempDir(), "app.db")
	eng := harness.OpenEngine(t, sqlite.File(path))
	f := open(t, eng)
	must(t, eng.Define(ctx, harness.CreditTables))
	credit := fleet.OnCall(fleet.Define[struct{}](f, "account"), "credit", func(_ context.Context, s *fleet.Step[struct{}], n int) (int, error) {
		if s.Exec(harness.InsertCredit, s.ID, n); n > 2 {
			return 0, fleet.Reject("limit", "too much")
		}
		return n, nil
	})
	tx, err := harness.OpenSQL(t, "sqlite3", path).BeginTx(ctx, nil)
	must(t, err)
	must(t, credit.SendTx(ctx, tx, "a", 1))
	must(t, tx.Commit())
	stmts, err := credit.SendStatements(ctx, "a", 2)
	must(t, err)
	_, err = eng.Exec(ctx, stmts)
	must(t, err)
	run(t, f)
	if _, err := credit.Call(ctx, "a", 3).Await(ctx); !errors.As(err, new(*fleet.RejectedError)) {
		t.Errorf("the call: %v", err)
	}
	if sent, all := count(t, f, "credits WHERE amount<3"), count(t, f, "credits"); sent != 2 || all != 2 {
		t.Errorf("%d credits that were sent, %d in all", sent, all)
	}
}

func TestSendTxWarnsOfALessDurableTransaction(t *testing.T) {
	for name, c := range map[string]struct {
		durability sqlite.Durability
		params     string
		warnings   int
	}{
		"the driver's default": {sqlite.Full, "", 1},
		"the manual's recipe":  {sqlite.Full, "?_pragma=synchronous(full)&_pragma=fullfsync(on)", 0},
		"as Send":              {sqlite.Normal, "", 0},
	} {
		t.Run(name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			var log testkit.Buffer
			f, err := fleet.Open(t.Context(), sqlite.File("app.db", sqlite.WithDurability(c.durability)), fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
			must(t, err)
			defer f.Close(context.Background())
			db := harness.OpenSQL(t, "sqlite3", "file:app.db"+c.params)
			for range 2 {
				tx, err := db.BeginTx(t.Context(), nil)
				must(t, err)
				must(t, f.SendTx(t.Context(), tx, "order", "a", "placed", nil))
				must(t, tx.Commit())
			}
			if n := strings.Count(log.String(), "_pragma=synchronous(full)"); n != c.warnings {
				t.Errorf("%d warnings, want %d:\n%s", n, c.warnings, log.String())
			}
		})
	}
}
