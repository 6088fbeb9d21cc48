package statistics_test

import (
	"context"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/sql/sqllex"
	"github.com/quorate/quorate/internal/sql/statistics"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
	"github.com/quorate/quorate/store/workspace"
	"github.com/quorate/quorate/store/workspace/rules"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func check(err error) { must(0, err) }

func exec(t *testing.T, eng engine.Engine, texts ...string) {
	for _, sql := range texts {
		must(eng.Exec(t.Context(), []engine.Statement{{SQL: sql}}))
	}
}

func rows(t *testing.T, eng engine.Engine, sql string) []query.Row {
	return query.RowsOf(must(eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: sql}}))...)
}

func openSQLite(t *testing.T) engine.Engine {
	eng := must(sqlite.Open(filepath.Join(t.TempDir(), "test.db"), sqlite.WithDurability(sqlite.Normal)))
	t.Cleanup(func() { check(eng.Close()) })
	return eng
}

func openRqlite(t *testing.T) engine.Engine {
	cluster := must(rqlited.Start(t.Context(), rqlited.Options{Binary: testkit.Rqlited(t), Nodes: 1}))
	t.Cleanup(func() { check(cluster.Close()) })
	eng := must(client.Cluster(cluster.URLs())(t.Context()))
	t.Cleanup(func() { check(eng.Close()) })
	return eng
}

func createTables(t *testing.T, eng engine.Engine) {
	check(must(store.New(t.Context(), eng)).Close())
	check(must(coordination.New(t.Context(), eng)).Close(t.Context()))
	logs := must(workspace.New(t.Context(), eng))
	must(rules.New(t.Context(), logs))
	check(logs.Close())
	for _, set := range declared.All {
		check(set.Component.Run(t.Context(), eng))
	}
}

// fill leaves n rows in some of our tables, and one in a table of the application.
func fill(t *testing.T, eng engine.Engine, n int) {
	for into, values := range map[string]string{
		`quorate_inbox(definition_id,execution_id,slot,due,event)`:                                      `'d','e'||i,0,i%2*1900000000000,'{}'`,
		`executions(id,definition_id,version,quorate_listed,data)`:                                      `'e'||i,'d',1,1,'{}'`,
		`quorate_labels(execution_id,name,value)`:                                                       `'e'||i,'n','v'`,
		`quorate_locks(name,token,released,fence,version,lease_us,deadline_us)`:                         `'l'||i,'','',1,1,1,0`,
		`quorate_ws_events(tenant_id,workspace_id,seq,event_id,event_type,ts,zone,token,headers,event)`: `'t','old',i,'e'||i,'a',1,0,'t','','{}'`,
	} {
		table, _, _ := strings.Cut(into, "(")
		exec(t, eng, `DELETE FROM `+table,
			fmt.Sprintf(`WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<%d) INSERT INTO %s SELECT %s FROM g WHERE i<=%[1]d`, n, into, values))
	}
	exec(t, eng, `CREATE TABLE IF NOT EXISTS orders(id TEXT PRIMARY KEY)`, `INSERT OR IGNORE INTO orders VALUES('o')`)
}

// explained returns a statement that asks for the plan of each query in the file of all statements. The plans of writes
// are tested by their bounds.
func explained(t *testing.T) (stmts []engine.Statement) {
	for _, entry := range strings.Split(string(must(os.ReadFile("../../../actor/fleet/internal/testing/bounds/testdata/sqlite.sql"))), "\n\n-- ")[1:] {
		title, sql, _ := strings.Cut(strings.TrimSuffix(strings.TrimSpace(entry), ";"), "\n")
		isQuery := strings.HasPrefix(sql, "SELECT") && !strings.Contains(sql, "…") && !strings.Contains(sql, "sqlite_")
		if !isQuery || strings.HasPrefix(title, "schema") {
			continue
		}
		var numbered strings.Builder // the file leaves out the numbers in lists
		n, from := 0, 0
		for l := (sqllex.Lexer{SQL: sql, SQLite: true}); l.Next(); {
			if l.Kind == sqllex.Param {
				n++
				numbered.WriteString(sql[from:l.Start] + "?" + strconv.Itoa(n))
				from = l.End
			}
		}
		stmts = append(stmts, engine.Statement{SQL: "EXPLAIN QUERY PLAN " + numbered.String() + sql[from:], Args: slices.Repeat([]engine.Value{engine.Int(1)}, n)})
	}
	if len(stmts) < 150 {
		t.Fatalf("only %d queries were found", len(stmts))
	}
	return stmts
}

// plans returns one for each statement.
func plans(t *testing.T, eng engine.Engine, stmts []engine.Statement) (all []string) {
	// EXPLAIN alone neither notices a new schema, nor is planned again.
	fresh := []engine.Statement{{SQL: `SELECT count(*) AS n FROM quorate_schema`}}
	for _, st := range stmts {
		st.SQL += " /* " + store.NewID() + " */"
		fresh = append(fresh, st)
	}
	for _, result := range must(eng.Query(t.Context(), engine.Linearizable, fresh))[1:] {
		var steps []string
		for _, row := range query.RowsOf(result) {
			steps = append(steps, row.Text(3))
		}
		all = append(all, strings.Join(steps, "; "))
	}
	return all
}

func TestNoPlanDependsOnStatistics(t *testing.T) {
	testkit.Slow(t)
	for name, open := range map[string]func(*testing.T) engine.Engine{"sqlite": openSQLite, "rqlite": openRqlite} {
		t.Run(name, func(t *testing.T) {
			eng, stmts := open(t), explained(t)
			createTables(t, eng)
			want, misled := plans(t, eng, stmts), 0
			for _, n := range []int{0, 1, 2, 10, 10_000} {
				fill(t, eng, n)
				for _, gather := range []string{"ANALYZE", "PRAGMA optimize=0x10002"} {
					if name == "sqlite" && gather != "ANALYZE" {
						continue // the engine lets no statement set a pragma
					}
					// With the table, the connections that read load the statistics, as new ones would.
					exec(t, eng, gather, `CREATE TABLE new(a)`, `DROP TABLE new`)
					if !slices.Equal(plans(t, eng, stmts), want) {
						misled++
					}
					check(statistics.Remove(t.Context(), eng, false))
					for i, got := range plans(t, eng, stmts) {
						if got != want[i] {
							t.Errorf("after %s with %d rows, %s\nhas the plan %s\nwant %s", gather, n, stmts[i].SQL, got, want[i])
						}
					}
				}
			}
			if misled < 4 {
				t.Errorf("the statistics have changed plans only %d times", misled)
			}
			if left := rows(t, eng, `SELECT DISTINCT tbl FROM sqlite_stat1`); len(left) != 1 || left[0].Text(0) != "orders" {
				t.Errorf("statistics are left of %v, want those of the application", left)
			}
		})
	}
}

func hasStatistics(t *testing.T, eng engine.Engine, table string) bool {
	return rows(t, eng, `SELECT 1 FROM sqlite_stat1 WHERE tbl='`+table+`'`) != nil
}

func TestEachWriterRemovesThem(t *testing.T) {
	quiet := slog.New(slog.DiscardHandler)
	for name, open := range map[string]func(*testing.T, engine.Engine) (write func()){
		"store": func(t *testing.T, eng engine.Engine) func() {
			s := must(store.New(t.Context(), eng))
			t.Cleanup(func() { check(s.Close()) })
			return func() { must(s.Commit(t.Context(), &store.Commit{Execution: store.NewExecution("d")})) }
		},
		"coordination": func(t *testing.T, eng engine.Engine) func() {
			p := must(coordination.New(t.Context(), eng, coordination.WithLogger(quiet)))
			t.Cleanup(func() { check(p.Close(context.Background())) })
			return func() { must(p.AcquireLease(t.Context(), store.NewID(), "holder", time.Minute)) }
		},
		"event log": func(t *testing.T, eng engine.Engine) func() {
			s := must(workspace.New(t.Context(), eng))
			t.Cleanup(func() { check(s.Close()) })
			return func() {
				must(s.Append(t.Context(), workspace.Ref{Tenant: "t", Workspace: "w"}, must(workspace.NewEntry("new", struct{}{}))))
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				eng := openSQLite(t)
				createTables(t, eng)
				fill(t, eng, 1)
				exec(t, eng, "ANALYZE")
				write := open(t, eng)
				if hasStatistics(t, eng, "executions") {
					t.Error("they are there after opening")
				}
				exec(t, eng, "ANALYZE")
				for range 100 {
					write()
				}
				if synctest.Wait(); !hasStatistics(t, eng, "executions") {
					t.Error("it has looked again at once")
				}
				time.Sleep(10 * time.Second)
				if synctest.Wait(); hasStatistics(t, eng, "executions") {
					t.Error("they are there after a hundred writes and ten seconds")
				}
			})
		})
	}
}

func TestOneLargeWriteRemovesThem(t *testing.T) {
	testkit.Slow(t)
	const n = 200
	ref := workspace.Ref{Tenant: "t", Workspace: "w"}
	var entries []workspace.Entry
	for range n {
		entries = append(entries, must(workspace.NewEntry("new", struct{}{})))
	}
	for name, write := range map[string]func(context.Context, *store.Store, *workspace.Store){
		"append": func(ctx context.Context, _ *store.Store, logs *workspace.Store) {
			must(logs.Append(ctx, ref, entries...))
		},
		"transaction": func(ctx context.Context, _ *store.Store, logs *workspace.Store) {
			check(logs.Transact(ctx, ref, func(ctx context.Context, tx *workspace.Tx) error { return tx.Append(ctx, entries...) }))
		},
		"commit": func(ctx context.Context, s *store.Store, _ *workspace.Store) {
			c := &store.Commit{Execution: store.NewExecution("d")}
			for range n {
				c.Sends = append(c.Sends, store.Send{DefinitionID: "d", ExecutionID: store.NewID(), Event: store.Event{ID: "1", Kind: "new"}})
			}
			must(s.Commit(ctx, c))
		},
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				cluster := rqlitetest.Start(t, rqlitetest.Nodes(1), rqlitetest.InMemoryNetwork())
				eng := must(client.Open(t.Context(), cluster.URLs(), client.WithDialContext(cluster.DialContext)))
				defer eng.Close()
				createTables(t, eng)
				s, logs := must(store.New(t.Context(), eng)), must(workspace.New(t.Context(), eng))
				defer s.Close()
				defer logs.Close()
				fill(t, eng, 1)
				exec(t, eng, "ANALYZE")
				write(t.Context(), s, logs)
				time.Sleep(11 * time.Second)
				if hasStatistics(t, eng, "quorate_ws_events") {
					t.Error("they are there eleven seconds later")
				}
			})
		})
	}
}

func TestATableWithOneOfOurNamesIsLeftAloneWithoutAStore(t *testing.T) {
	eng := openSQLite(t)
	exec(t, eng, `CREATE TABLE outbox(id TEXT PRIMARY KEY)`, `INSERT INTO outbox VALUES('a')`, `CREATE TABLE quorate_locks(id TEXT PRIMARY KEY)`, `INSERT INTO quorate_locks VALUES('a')`, "ANALYZE")
	check(statistics.Remove(t.Context(), eng, false))
	if !hasStatistics(t, eng, "outbox") || hasStatistics(t, eng, "quorate_locks") {
		t.Error("want statistics of outbox only")
	}
}
