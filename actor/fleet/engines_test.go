package fleet_test

import (
	"context"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
	"github.com/quorate/quorate/store/storetest"
)

// Whatever depends on the database is tested on each engine, by on, everywhere and fleets in fake time,
// and by live in real time. The other tests are about what is above the store (options, the merging of
// states, observers, whose turn it is), or about the process itself, and need no other engine than
// SQLite.

var engines = harness.Engines{Parallel: true, Cluster: realCluster}

var (
	everywhere = engines.Everywhere
	fleets     = engines.Fleets
	onSQLite   = harness.InMemory
	run        = harness.Run
	until      = harness.Until
	surely     = harness.Surely
	must       = harness.Must
)

// live runs a test on each engine in real time, with processes that a database wakes. The test gets
// what database takes.
func live(t *testing.T, test func(t *testing.T, at string)) {
	t.Run("sqlite", func(t *testing.T) { test(t, filepath.Join(t.TempDir(), "fleet.db")) })
	t.Run("rqlitetest", func(t *testing.T) { test(t, strings.Join(rqlitetest.Start(t, rqlitetest.LogLimit(0)).URLs(), ",")) })
	t.Run("rqlited", func(t *testing.T) { test(t, strings.Join(realCluster(t), ",")) })
	t.Run("postgres", func(t *testing.T) { test(t, postgrestest.Schema(t)) })
}

// database returns a source for a file, or for the URLs of a server or of a cluster.
func database(at string) engine.Source {
	switch {
	case strings.HasPrefix(at, "postgres"):
		return postgres.Server(at)
	case strings.HasPrefix(at, "http"):
		return client.Cluster(strings.Split(at, ","))
	}
	return sqlite.File(at)
}

// on runs a test on each engine in fake time. A source opens the same database each time.
func on(t *testing.T, test func(t *testing.T, source engine.Source)) {
	t.Helper()
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		test(t, func(context.Context) (engine.Engine, error) { return notifying(&user{Engine: eng}, eng), nil })
	})
}

// shared is the real cluster that all tests use, one after the other.
var shared struct {
	sync.Once
	*rqlited.Cluster
	err error
}

// realCluster returns the URLs of a real rqlite that is empty.
func realCluster(t *testing.T) []string {
	t.Helper()
	binary := testkit.Rqlited(t)
	shared.Do(func() {
		shared.Cluster, shared.err = rqlited.Start(context.Background(), rqlited.Options{Binary: binary, Nodes: 3})
	})
	must(t, shared.err)
	eng, err := client.Open(t.Context(), shared.URLs())
	must(t, err)
	defer eng.Close()
	must(t, storetest.Reset(t.Context(), eng))
	return shared.URLs()
}

// remote skips the test on an embedded database, which loses no answers.
func remote(t *testing.T, source engine.Source) {
	t.Helper()
	if nature.IsEmbedded(harness.OpenEngine(t, source).Traits()) {
		t.Skip("an embedded database loses no answers: this runs on rqlitetest, and on PostgreSQL and real nodes if they are there")
	}
}

// remove deletes an execution that has finished.
func remove(t *testing.T, f *fleettest.Fleet, x *store.Execution) {
	t.Helper()
	surely(t, func() error {
		return f.Do(t.Context(), fleet.ActionDelete, store.Summary{ID: x.ID, Version: x.Version})
	})
}

// execute runs a statement that may run twice.
func execute(t *testing.T, f *fleet.Fleet, s engine.Statement) {
	t.Helper()
	surely(t, func() error {
		_, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{s})
		return err
	})
}

// failingReads returns an engine on which the reads of that name fail, as many times as left says.
func failingReads(eng engine.Engine, name string, left *atomic.Int64) engine.Engine {
	link := &wire.Wire{Engine: eng}
	link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		if stmts[0].Name == name && left.Add(-1) >= 0 {
			return nil, wire.ErrNotTaken
		}
		return send()
	})
	return link
}

// user is one of those who use an engine, which stays open when one of them closes it.
type user struct {
	engine.Engine
	closed atomic.Bool
}

func (u *user) Close() error { u.closed.Store(true); return nil }

func (u *user) err() error {
	if u.closed.Load() {
		return &engine.Error{Op: "use", Outcome: engine.NotApplied, Reason: engine.ErrClosed}
	}
	return nil
}

func (u *user) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if err := u.err(); err != nil {
		return nil, err
	}
	return u.Engine.Exec(ctx, stmts)
}

func (u *user) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if err := u.err(); err != nil {
		return nil, err
	}
	return u.Engine.Query(ctx, level, stmts)
}

// notifying returns an engine that notifies if the one beneath it does.
func notifying(eng, beneath engine.Engine) engine.Engine {
	if n, ok := beneath.(engine.Notifier); ok {
		return struct {
			engine.Engine
			notifications
		}{eng, n}
	}
	return eng
}

type notifications interface {
	Notification(channel string) engine.Statement
	Listen(ctx context.Context, channel string, wake func()) error
}

func storeOn(t *testing.T, eng engine.Engine) *actor.Store {
	t.Helper()
	st, err := store.New(t.Context(), eng)
	if err != nil {
		t.Fatal(err)
	}
	s, err := actor.New(st)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close(context.Background()) })
	return s
}
