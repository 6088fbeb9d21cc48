// Package harness runs black-box tests of fleets on each engine, in fake time. Only tests import it.
package harness

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/bubble"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// Each runs a test on an empty database of each engine. Open the source once, within a bubble.
func Each(t *testing.T, test func(t *testing.T, source engine.Source)) {
	t.Run("sqlite", func(t *testing.T) { test(t, sqlite.File(":memory:")) })
	t.Run("rqlitetest", func(t *testing.T) { test(t, bubble.Troubled) })
	t.Run("rqlited", func(t *testing.T) {
		c, err := rqlited.Start(t.Context(), rqlited.Options{Binary: rqlited.Require(t), Nodes: 1})
		Must(t, err)
		t.Cleanup(func() { Must(t, c.Close()) })
		test(t, bubble.Outside(t, client.Cluster(c.URLs())))
	})
	t.Run("postgres", func(t *testing.T) { test(t, bubble.Outside(t, postgres.Server(postgrestest.Schema(t)))) })
}

// Fleets runs a test on each engine in fake time, with one fleet.
func Fleets(t *testing.T, test func(t *testing.T, f *fleettest.Fleet), opts ...fleet.Option) {
	Each(t, func(t *testing.T, source engine.Source) { fleettest.RunOn(t, source, test, opts...) })
}

// Everywhere runs a test on each engine in fake time. Call Open for each process.
func Everywhere(t *testing.T, test func(t *testing.T, eng engine.Engine)) {
	Each(t, func(t *testing.T, source engine.Source) {
		synctest.Test(t, func(t *testing.T) {
			eng, err := source(t.Context())
			Must(t, err)
			t.Cleanup(func() { Must(t, eng.Close()) })
			test(t, eng)
		})
	})
}

// InMemory runs a test on SQLite in fake time.
func InMemory(t *testing.T, test func(*testing.T, engine.Engine)) {
	synctest.Test(t, func(t *testing.T) {
		eng, err := sqlite.File(":memory:")(t.Context())
		Must(t, err)
		t.Cleanup(func() { Must(t, eng.Close()) })
		test(t, eng)
	})
}

// sharedEngine and sharedNotifier stay open when one of their fleets closes.
type (
	sharedEngine   struct{ engine.Engine }
	sharedNotifier struct{ engine.Notifier }
)

func (sharedEngine) Close() error   { return nil }
func (sharedNotifier) Close() error { return nil }

// Borrowed returns a source whose engine stays open.
func Borrowed(eng engine.Engine) engine.Source {
	return func(context.Context) (engine.Engine, error) {
		if n, ok := eng.(engine.Notifier); ok {
			return sharedNotifier{n}, nil
		}
		return sharedEngine{eng}, nil
	}
}

// Open returns a fleet that stands for a process, and is closed with the test.
func Open(t *testing.T, eng engine.Engine, opts ...fleet.Option) *fleet.Fleet {
	t.Helper()
	f, err := fleet.Open(t.Context(), Borrowed(eng), append([]fleet.Option{fleet.WithLogger(slog.New(slog.DiscardHandler))}, opts...)...)
	Must(t, err)
	t.Cleanup(func() { Must(t, f.Close(context.Background())) })
	return f
}

// Run runs a fleet until stop is called or the test ends.
func Run(t *testing.T, f *fleet.Fleet) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- f.Run(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			t.Errorf("Run: %v", err)
		}
	})
	t.Cleanup(stop)
	return stop
}

// Until waits for a condition.
func Until(t *testing.T, what string, ok func() bool) {
	t.Helper()
	for began := time.Now(); !ok(); time.Sleep(time.Millisecond + time.Since(began)/10) {
		if time.Since(began) > 2*time.Minute {
			t.Fatalf("%s: not within 2 minutes", what)
		}
	}
}

// Surely repeats an idempotent call until the troubled database has answered it.
func Surely(t *testing.T, call func() error) {
	t.Helper()
	Until(t, "an answer", func() bool {
		err := call()
		if !errors.Is(err, engine.ErrUnavailable) {
			Must(t, err)
		}
		return err == nil
	})
}

// Count returns the number of rows of a table, which a WHERE clause may follow.
func Count(t *testing.T, f *fleet.Fleet, table string) int {
	t.Helper()
	results, err := f.Store().Sync().Engine().Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT count(*) AS n FROM " + table}})
	Must(t, err)
	n, _ := results[0].Row(0)[0].Int()
	return int(n)
}

// OfOneSlot returns ids that have the same owner.
func OfOneSlot(definition string, n int) (ids []string) {
	for i := 0; len(ids) < n; i++ {
		if id := fmt.Sprint("x", i); store.Slot(definition, id)%store.Slots == 7 {
			ids = append(ids, id)
		}
	}
	return ids
}

// Must ends the test after an error.
func Must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
