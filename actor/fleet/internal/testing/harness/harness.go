// Package harness runs black-box tests of fleets on each engine, in fake time. Only tests import it.
//
// The engines are SQLite in memory, real servers and, where all tests run, a double of rqlite that fails now and then. The engine of a
// real server lives outside of the bubble, whose clock stands still while it works. A few tests run in real time, for
// what fake time cannot show: how a database wakes its clients, and kill -9.
package harness

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/bubble"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// Engines says how a test is run on each engine. The zero value takes one engine after the other, and
// starts a real rqlite node for each test.
type Engines struct {
	// Parallel makes the subtests parallel.
	Parallel bool
	// Calm keeps random faults away from the double of rqlite, for tests that count attempts or measure fake time.
	Calm bool
	// Cluster, if set, returns the URLs of a real rqlite that is empty. It is called before the subtest
	// becomes parallel.
	Cluster func(t *testing.T) []string
}

// each runs a test on an empty database of each engine. Open the source once, within a bubble.
func (e Engines) each(t *testing.T, test func(t *testing.T, source engine.Source)) {
	t.Run("sqlite", func(t *testing.T) {
		e.begin(t)
		test(t, sqlite.File(":memory:"))
	})
	t.Run("rqlitetest", func(t *testing.T) {
		testkit.LongOnly(t)
		e.begin(t)
		if e.Calm {
			test(t, bubble.Calm)
		} else {
			withFaults.Store(t.Name(), nil)
			t.Cleanup(func() { withFaults.Delete(t.Name()) })
			test(t, bubble.Troubled)
		}
	})
	t.Run("rqlited", func(t *testing.T) {
		urls := e.cluster(t)
		e.begin(t)
		test(t, bubble.Outside(t, client.Cluster(urls)))
	})
	t.Run("postgres", func(t *testing.T) {
		postgrestest.Require(t)
		e.begin(t)
		test(t, bubble.Outside(t, postgres.Server(postgrestest.Schema(t))))
	})
}

// withFaults holds the running tests whose engine has faults. Its keys are names, because a bubble has its own testing.T.
var withFaults sync.Map

// HasFaults reports whether [Engines] has given the test an engine that fails at random: see [bubble.Troubled].
func HasFaults(t *testing.T) bool {
	_, found := withFaults.Load(t.Name())
	return found
}

func (e Engines) begin(t *testing.T) {
	if e.Parallel {
		t.Parallel()
	}
}

func (e Engines) cluster(t *testing.T) []string {
	if e.Cluster != nil {
		return e.Cluster(t)
	}
	c, err := rqlited.Start(t.Context(), rqlited.Options{Binary: testkit.Rqlited(t), Nodes: 1, ExtraArgs: []string{"-fk"}})
	Must(t, err)
	t.Cleanup(func() { Must(t, c.Close()) })
	return c.URLs()
}

// Fleets runs a test on each engine in fake time, with one fleet.
func (e Engines) Fleets(t *testing.T, test func(t *testing.T, f *fleettest.Fleet), opts ...fleet.Option) {
	e.each(t, func(t *testing.T, source engine.Source) { fleettest.RunOn(t, source, test, opts...) })
}

// Everywhere runs a test on each engine in fake time. Call Open for each process.
func (e Engines) Everywhere(t *testing.T, test func(t *testing.T, eng engine.Engine)) {
	e.each(t, func(t *testing.T, source engine.Source) { inBubble(t, source, test) })
}

// These take one engine after the other.
var (
	Fleets     = Engines{}.Fleets
	Everywhere = Engines{}.Everywhere
	Untroubled = Engines{Calm: true}.Everywhere
)

// InMemory runs a test on SQLite in fake time.
func InMemory(t *testing.T, test func(*testing.T, engine.Engine)) {
	inBubble(t, sqlite.File(":memory:"), test)
}

func inBubble(t *testing.T, source engine.Source, test func(*testing.T, engine.Engine)) {
	faketime.Test(t, func(t *testing.T) {
		eng, err := source(t.Context())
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
