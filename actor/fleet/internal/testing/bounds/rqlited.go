package bounds

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/internal/sql/query"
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
	binary := rqlited.Require(t)
	sent := &sampling{byText: make(map[string]engine.Statement)}
	openStandIn := func(t testing.TB, r *record) engine.Engine {
		sent.Transactor = openRqlite(t, r).(engine.Transactor)
		return sent
	}
	if playOn(t, onRqlite, openStandIn, Database{Rows: pinnedRows}, cli) == nil {
		return
	}
	measured := sent.plans(t.Context(), sent.Transactor.Exec)
	t.Logf("the scenes have sent %d texts", len(measured))

	cluster := must(rqlited.Start(t.Context(), rqlited.Options{Binary: binary, Nodes: 1}))
	w := &world{T: t, ctx: t.Context(), eng: must(connect(cluster.URLs())(t.Context()))}
	defer func() { w.ok(cluster.Close()) }()
	defer func() { w.ok(w.eng.Close()) }()
	w.createTables()
	// rqlite explains a write only on a connection for reads. Package statistics tests that the one for writes forgets them too.
	ask := func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
		return w.eng.Query(ctx, engine.Linearizable, stmts)
	}
	changed := func() (problems []string) {
		for sql, plan := range sent.plans(w.ctx, ask) {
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

// isCoveredBy reports whether a plan has the steps of the measured one. It may omit sorts, because some releases of
// SQLite see that an index already gives the order.
func isCoveredBy(plan, measured string) bool {
	for step := range strings.Lines(measured) {
		rest, hasStep := strings.CutPrefix(plan, step)
		if !hasStep && strings.TrimSpace(step) != "USE TEMP B-TREE FOR ORDER BY" {
			return false
		}
		plan = rest
	}
	return plan == ""
}

// sampling keeps a statement for each text.
type sampling struct {
	engine.Transactor

	mu     sync.Mutex
	byText map[string]engine.Statement
}

func (e *sampling) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := e.Transactor.Query(ctx, level, stmts)
	if err == nil {
		e.keep(stmts)
	}
	return results, err
}

func (e *sampling) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := e.Transactor.Exec(ctx, stmts)
	if err == nil {
		e.keep(stmts)
	}
	return results, err
}

func (e *sampling) keep(stmts []engine.Statement) {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, st := range stmts {
		if st.Name != ownStatement && st.Name != "statistics" { // whose tables may be missing
			e.byText[st.SQL] = st
		}
	}
}

// plans returns the plan of each text.
func (e *sampling) plans(ctx context.Context, send request) map[string]string {
	plans := make(map[string]string)
	for texts := range slices.Chunk(slices.Sorted(maps.Keys(e.byText)), 100) {
		// EXPLAIN alone does not notice that the schema has changed. So a statement that does comes first.
		stmts := []engine.Statement{{SQL: `SELECT version AS version FROM quorate_schema`, Returning: true}}
		for _, sql := range texts {
			stmts = append(stmts, engine.Statement{SQL: `EXPLAIN QUERY PLAN ` + sql, Args: e.byText[sql].Args, Returning: true})
		}
		for i, result := range must(send(ctx, stmts))[1:] {
			var steps strings.Builder
			for _, row := range query.RowsOf(result) {
				// Releases of SQLite differ in these filters, which choose no index.
				if step := row.Text(3); !strings.HasPrefix(step, "BLOOM FILTER") {
					steps.WriteString("\t" + step + "\n")
				}
			}
			plans[texts[i]] = steps.String()
		}
	}
	return plans
}
