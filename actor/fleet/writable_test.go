package fleet_test

import (
	"context"
	"log/slog"
	"path/filepath"
	"testing"

	"errors"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// runInRealTime opens a fleet and runs it until the end of the test.
func runInRealTime(t *testing.T, source engine.Source, define func(*fleet.Fleet), opts ...fleet.Option) *fleet.Fleet {
	t.Helper()
	f, err := fleet.Open(t.Context(), source, opts...)
	if err != nil {
		t.Fatal(err)
	}
	define(f)
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if err := f.Run(t.Context()); t.Context().Err() == nil {
			t.Errorf("Run ended by itself: %v", err)
		}
	}()
	t.Cleanup(func() {
		<-ended
		_ = f.Close(context.Background())
	})
	until(t, "it runs", func() bool { return t.Failed() || !errors.Is(f.Ready(t.Context()), fleet.ErrNotRunning) })
	return f
}

func TestAProcessThatCannotWriteIsNotReady(t *testing.T) {
	start := func(t *testing.T, source engine.Source) *fleet.Fleet {
		return runInRealTime(t, source, func(f *fleet.Fleet) {
			fleet.On(fleet.Define[order](f, "order"), "add", func(context.Context, *fleet.Step[order], item) error { return nil })
		}, fleet.WithLogger(slog.New(slog.DiscardHandler)))
	}
	working := func(t *testing.T, source engine.Source) *fleet.Fleet {
		f := start(t, source)
		f.Send(t.Context(), "order", "o", "add", item{})
		until(t, "it works and is ready", func() bool {
			x, err := f.Store().Sync().Load(t.Context(), "o")
			return x != nil && err == nil && f.Ready(t.Context()) == nil
		})
		return f
	}
	notReady := func(t *testing.T, f *fleet.Fleet, want error) {
		if err := f.Ready(t.Context()); !errors.Is(err, want) {
			t.Errorf("got %v, want %v", err, want)
		}
	}
	t.Run("sqlite", func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "db")
		working(t, sqlite.File(path))
		notReady(t, start(t, sqlite.File(path, sqlite.WithReadOnly())), engine.ErrReadOnly)
	})
	t.Run("postgres", func(t *testing.T) {
		url := postgrestest.Schema(t)
		working(t, postgres.Server(url))
		notReady(t, start(t, postgres.Server(url+"&default_transaction_read_only=on")), engine.ErrReadOnly)
		notReady(t, start(t, postgres.Server(url+"&role=pg_read_all_data")), engine.ErrUnauthorized)
	})
	t.Run("rqlite", func(t *testing.T) {
		c := rqlitetest.Start(t)
		f := working(t, client.Cluster(c.URLs(), client.WithDialContext(c.DialContext)))
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute}, rqlitetest.Unauthorized()) // a user who may only query
		defer c.ClearFaults()
		notReady(t, f, engine.ErrUnauthorized)
	})
}
