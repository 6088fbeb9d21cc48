package changes_test

import (
	"context"
	"iter"
	"log/slog"
	"maps"
	"path/filepath"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

func TestMain(m *testing.M) {
	slog.SetDefault(slog.New(slog.DiscardHandler))
	goleak.VerifyTestMain(m)
}

type account struct {
	Balance int
	Note    string `json:",omitempty"`
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// database is an empty one.
type database struct {
	source  engine.Source
	cluster *rqlitetest.Cluster // if it is simulated
	isFile  bool
}

func newSQLite(t *testing.T) database {
	return database{source: sqlite.File(filepath.Join(t.TempDir(), "test.db")), isFile: true}
}

func newSimulated(t *testing.T) database {
	cluster := rqlitetest.Start(t, rqlitetest.Nodes(3), rqlitetest.LogLimit(0))
	return database{source: rqliteAt(cluster.URLs()), cluster: cluster}
}

func newRqlite(t *testing.T) database {
	cluster, err := rqlited.Start(t.Context(), rqlited.Options{Binary: testkit.Rqlited(t), Nodes: 1})
	must(t, err)
	t.Cleanup(func() { must(t, cluster.Close()) })
	return database{source: rqliteAt(cluster.URLs())}
}

func newPostgres(t *testing.T) database {
	postgrestest.Require(t)
	return database{source: postgresAt(postgrestest.Schema(t))}
}

func newPooled(t *testing.T) database {
	postgrestest.Require(t)
	return database{source: postgresAt(pgcluster.NewBouncer(t, postgrestest.Database(t)).URL)}
}

func rqliteAt(urls []string) engine.Source {
	return func(ctx context.Context) (engine.Engine, error) { return client.Open(ctx, urls) }
}

func postgresAt(url string) engine.Source {
	return func(ctx context.Context) (engine.Engine, error) { return postgres.Open(ctx, url) }
}

func onEngines(t *testing.T, test func(*testing.T, database)) {
	testkit.Slow(t)
	t.Run("sqlite", func(t *testing.T) { test(t, newSQLite(t)) })
	t.Run("rqlitetest", func(t *testing.T) { test(t, newSimulated(t)) })
	t.Run("postgres", func(t *testing.T) { test(t, newPostgres(t)) })
	t.Run("rqlite", func(t *testing.T) { test(t, newRqlite(t)) })
}

// process is a store with its own engine.
type process struct {
	*actor.Records[account]
	t     *testing.T
	store *actor.Store
	eng   engine.Engine
}

// start opens a process, whose engine may be wrapped.
func (db database) start(t *testing.T, wraps ...func(engine.Engine) engine.Engine) process {
	t.Helper()
	eng, err := db.source(t.Context())
	must(t, err)
	t.Cleanup(func() { eng.Close() })
	wrapped := eng
	for _, wrap := range wraps {
		wrapped = wrap(wrapped)
	}
	st, err := store.New(t.Context(), wrapped)
	must(t, err)
	s, err := actor.New(st)
	must(t, err)
	t.Cleanup(func() {
		must(t, s.Close(context.Background()))
		must(t, st.Close())
	})
	return process{actor.RecordsOf[account](s, "account"), t, s, eng}
}

func (p process) put(id string, balance int) {
	p.t.Helper()
	_, err := p.Upsert(p.t.Context(), id, func(a *account, _ *store.Commit) error {
		a.Balance = balance
		return nil
	}).Await(p.t.Context())
	must(p.t, err)
}

func (p process) exec(sql ...string) {
	p.t.Helper()
	var stmts []engine.Statement
	for _, text := range sql {
		stmts = append(stmts, engine.Statement{SQL: text})
	}
	_, err := p.eng.Exec(p.t.Context(), stmts)
	must(p.t, err)
}

func (p process) count(rows string) int64 {
	p.t.Helper()
	results, err := p.eng.Query(p.t.Context(), engine.Linearizable, []engine.Statement{{SQL: `SELECT count(*) AS n FROM ` + rows}})
	must(p.t, err)
	n, _ := results[0].Row(0)[0].Int()
	return n
}

// watcher pulls batches, and applies them to balances.
type watcher struct {
	t        *testing.T
	next     func() (actor.Changes[account], error, bool)
	stop     func()
	balances map[string]int
	position actor.Position
	batches  int
}

func (p process) watch(after actor.Position, idPrefixes ...string) *watcher {
	ctx, cancel := context.WithTimeout(p.t.Context(), time.Minute)
	w := &watcher{t: p.t, balances: make(map[string]int)}
	w.next, w.stop = iter.Pull2(p.Watch(ctx, after, idPrefixes...))
	p.t.Cleanup(func() {
		cancel()
		w.stop()
	})
	return w
}

// pull applies batches up to a complete one, or an error.
func (w *watcher) pull() error {
	for {
		changes, err, _ := w.next()
		if err != nil {
			return err
		}
		for _, r := range changes.Records {
			w.balances[r.ID] = r.Value.Balance
		}
		for _, id := range changes.Deleted {
			delete(w.balances, id)
		}
		w.position = changes.Position
		w.batches++
		if changes.Complete {
			return nil
		}
	}
}

// reach pulls until the watcher has these balances.
func (w *watcher) reach(want map[string]int) *watcher {
	w.t.Helper()
	for {
		if err := w.pull(); err != nil {
			w.t.Fatalf("the watcher has %v, want %v: %v", w.balances, want, err)
		}
		if maps.Equal(w.balances, want) {
			return w
		}
	}
}

// spy is an engine whose requests a test intercepts. A nil function passes them on.
type spy struct {
	engine.Engine
	query func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error)
	exec  func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error)
}

func (s spy) wrap(eng engine.Engine) engine.Engine {
	s.Engine = eng
	return s
}

func (s spy) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if s.query == nil || stmts[0].Name != "watch state" && stmts[0].Name != "watch probe" {
		return s.Engine.Query(ctx, level, stmts)
	}
	return s.query(ctx, s.Engine, stmts)
}

func (s spy) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if s.exec == nil || len(stmts) == 0 || stmts[0].Name != "watch mark" {
		return s.Engine.Exec(ctx, stmts)
	}
	return s.exec(ctx, s.Engine, stmts)
}
