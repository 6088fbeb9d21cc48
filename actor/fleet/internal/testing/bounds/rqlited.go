package bounds

import (
	"context"
	"fmt"
	"maps"
	"sync"
	"testing"

	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// RunOnRqlited tests the bounds on a real rqlite, after it has gathered statistics of tables with each of some numbers of rows.
//
// rqlite does not tell how much work a statement did, but it tells the plan. So the scenes are played and judged once, on a
// SQLite that takes rqlite's place. Each of their statements must then have the same plan on the real one.
//
// The caller gives connect, since the tests of package client import this package.
func RunOnRqlited(t *testing.T, connect func(urls []string) engine.Source, sizes []int, cli CLI) {
	binary := testkit.Rqlited(t)
	sent := &sampling{reads: make(samples), writes: make(samples)}
	openStandIn := func(t testing.TB, r *record) engine.Engine {
		sent.Transactor = openRqlite(t, r).(engine.Transactor)
		return sent
	}
	if playOn(t, onRqlite, openStandIn, Database{Rows: pinnedRows}, cli) == nil {
		return
	}
	createDeclaredTables(t.Context(), sent.Transactor)
	onStandIn := explainWith(t.Context(), sent.Transactor.Exec)
	measured := sent.reads.plans(onStandIn)
	maps.Copy(measured, sent.writes.plans(onStandIn))
	t.Logf("the scenes have sent %d texts", len(measured))

	cluster := must(rqlited.Start(t.Context(), rqlited.Options{Binary: binary, Nodes: 1}))
	w := &world{T: t, ctx: t.Context(), eng: must(connect(cluster.URLs())(t.Context()))}
	defer func() { w.ok(cluster.Close()) }()
	defer func() { w.ok(w.eng.Close()) }()
	w.createTables()
	createDeclaredTables(w.ctx, w.eng)
	ask := func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
		return w.eng.Query(ctx, engine.Linearizable, stmts)
	}
	changed := func() (problems []string) {
		plans := sent.writes.plans(explainWrites(w.ctx, cluster.URLs()[0]))
		maps.Copy(plans, sent.reads.plans(explainWith(w.ctx, ask)))
		for sql, plan := range plans {
			if !isCoveredBy(plan, measured[sql]) {
				problems = append(problems, fmt.Sprintf("%s\nhas the plan\n%s\nbut its work was measured with\n%s", sql, plan, measured[sql]))
			}
		}
		return problems
	}
	// The second is what each node runs once a day.
	gatherings := []string{`ANALYZE`, `PRAGMA optimize=0x10002`}
	misled := make(map[string]int)
	for _, rows := range sizes {
		w.empty(w.filledTables())
		w.fillWith(rows)
		for _, gather := range gatherings {
			w.own("%s", gather)
			// Other connections read the statistics when the schema changes.
			w.own(`CREATE VIEW touched AS SELECT 1`)
			w.own(`DROP VIEW touched`)
			n := len(changed())
			misled[gather] += n
			t.Logf("%s with %d rows changes %d plans", gather, rows, n)
			w.ok(must(store.New(w.ctx, w.eng)).Close()) // a writer starts
			for _, problem := range changed() {
				t.Errorf("after %s with %d rows, %s", gather, rows, problem)
			}
		}
	}
	for _, gather := range gatherings {
		if misled[gather] == 0 {
			t.Errorf("%s has changed no plan, so this test shows nothing", gather)
		}
	}
}

// createDeclaredTables creates the tables of keys and watches, which their scenes drop.
func createDeclaredTables(ctx context.Context, eng engine.Engine) {
	for _, set := range declared.All {
		if err := set.Component.Run(ctx, eng); err != nil {
			panic(err)
		}
	}
}

// sampling keeps a statement for each text.
type sampling struct {
	engine.Transactor

	mu            sync.Mutex
	reads, writes samples
}

func (e *sampling) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := e.Transactor.Query(ctx, level, stmts)
	if err == nil {
		e.keep(e.reads, stmts)
	}
	return results, err
}

func (e *sampling) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := e.Transactor.Exec(ctx, stmts)
	if err == nil {
		e.keep(e.writes, stmts)
	}
	return results, err
}

func (e *sampling) keep(into samples, stmts []engine.Statement) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, st := range stmts {
		if st.Name != ownStatement && st.Name != "statistics" { // whose tables may be missing
			into[st.SQL] = st
		}
	}
}
