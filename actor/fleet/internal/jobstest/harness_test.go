package jobstest

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/bubble"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// each runs a test on an empty database of each engine. Open the source once, within a bubble.
func each(t *testing.T, test func(t *testing.T, source engine.Source)) {
	t.Run("sqlite", func(t *testing.T) { test(t, sqlite.File(":memory:")) })
	t.Run("rqlitetest", func(t *testing.T) { test(t, bubble.Troubled) })
	t.Run("rqlited", func(t *testing.T) {
		c, err := rqlited.Start(t.Context(), rqlited.Options{Binary: rqlited.Require(t), Nodes: 1})
		must(t, err)
		t.Cleanup(func() { must(t, c.Close()) })
		test(t, bubble.Outside(t, client.Cluster(c.URLs())))
	})
	t.Run("postgres", func(t *testing.T) { test(t, bubble.Outside(t, postgres.Server(postgrestest.Schema(t)))) })
}

// fleets runs a test on each engine in fake time, with one fleet.
func fleets(t *testing.T, test func(t *testing.T, f *fleettest.Fleet), opts ...fleet.Option) {
	each(t, func(t *testing.T, source engine.Source) { fleettest.RunOn(t, source, test, opts...) })
}

// everywhere runs a test on each engine in fake time. Call open for each process.
func everywhere(t *testing.T, test func(t *testing.T, eng engine.Engine)) {
	each(t, func(t *testing.T, source engine.Source) {
		synctest.Test(t, func(t *testing.T) {
			eng, err := source(t.Context())
			must(t, err)
			t.Cleanup(func() { must(t, eng.Close()) })
			test(t, eng)
		})
	})
}

// sharedEngine and sharedNotifier stay open when one of their fleets closes.
type (
	sharedEngine   struct{ engine.Engine }
	sharedNotifier struct{ engine.Notifier }
)

func (sharedEngine) Close() error   { return nil }
func (sharedNotifier) Close() error { return nil }

// open returns a fleet that stands for a process, and is closed with the test.
func open(t *testing.T, eng engine.Engine, opts ...fleet.Option) *fleet.Fleet {
	t.Helper()
	source := func(context.Context) (engine.Engine, error) {
		if n, ok := eng.(engine.Notifier); ok {
			return sharedNotifier{n}, nil
		}
		return sharedEngine{eng}, nil
	}
	f, err := fleet.Open(t.Context(), source, append([]fleet.Option{fleet.WithLogger(slog.New(slog.DiscardHandler))}, opts...)...)
	must(t, err)
	t.Cleanup(func() { must(t, f.Close(context.Background())) })
	return f
}

// run runs a fleet until stop is called or the test ends.
func run(t *testing.T, f *fleet.Fleet) (stop func()) {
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

// until waits for a condition.
func until(t *testing.T, what string, ok func() bool) {
	t.Helper()
	for began := time.Now(); !ok(); time.Sleep(time.Millisecond + time.Since(began)/10) {
		if time.Since(began) > 2*time.Minute {
			t.Fatalf("%s: not within 2 minutes", what)
		}
	}
}

// surely repeats an idempotent call until the troubled database has answered it.
func surely(t *testing.T, call func() error) {
	t.Helper()
	until(t, "an answer", func() bool {
		err := call()
		if !errors.Is(err, engine.ErrUnavailable) {
			must(t, err)
		}
		return err == nil
	})
}

// count returns the number of rows of a table, which a WHERE clause may follow.
func count(t *testing.T, f *fleet.Fleet, table string) int {
	t.Helper()
	results, err := f.Store().Sync().Engine().Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT count(*) AS n FROM " + table}})
	must(t, err)
	n, _ := results[0].Row(0)[0].Int()
	return int(n)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
