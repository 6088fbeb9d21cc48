package conformance

import (
	"log/slog"
	"os"
	"strings"
	"testing"

	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// The statements of docs/restore.md move on whatever is handed out in order.
func TestStatementsAfterARestore(t *testing.T) {
	text, err := os.ReadFile("../../docs/restore.md")
	if err != nil {
		t.Fatal(err)
	}
	blocks := strings.Split(string(text), "```sql\n")
	if len(blocks) != 3 {
		t.Fatalf("%d blocks of SQL", len(blocks)-1)
	}
	for name, c := range map[string]struct {
		block int
		open  func(t *testing.T) engine.Engine
	}{
		"sqlite":     {1, func(t *testing.T) engine.Engine { return openSQLite(t, ":memory:") }},
		"rqlitetest": {1, func(t *testing.T) engine.Engine { return openClient(t, rqlitetest.Start(t).URLs()) }},
		"rqlited": {1, func(t *testing.T) engine.Engine {
			cluster, err := rqlited.Start(t.Context(), rqlited.Options{Binary: testkit.Rqlited(t), Nodes: 3})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = cluster.Close() })
			return openClient(t, cluster.URLs())
		}},
		"postgres": {2, func(t *testing.T) engine.Engine { return openPostgres(t, postgrestest.Schema(t)) }},
	} {
		t.Run(name, func(t *testing.T) {
			eng := c.open(t)
			defer eng.Close()
			st, err := store.New(t.Context(), eng, store.WithLogger(slog.New(slog.DiscardHandler)))
			if err != nil {
				t.Fatal(err)
			}
			numbers := func() [3]int64 {
				x := store.NewExecution("d")
				done, err := st.Commit(t.Context(), &store.Commit{Execution: x, Emits: []store.Emit{{Event: store.Event{ID: "e"}}}, Spawns: []store.Spawn{{ChildID: "c"}},
					Sends: []store.Send{{DefinitionID: "d", ExecutionID: x.ID, Event: store.Event{ID: x.ID, Kind: "k"}}}})
				if err != nil {
					t.Fatal(err)
				}
				sent, err := st.Inbox(t.Context(), store.InboxQuery{})
				if err != nil {
					t.Fatal(err)
				}
				return [3]int64{done.Outbox.First, done.Spawns.First, sent[len(sent)-1].Seq}
			}
			before := numbers()
			sql, _, _ := strings.Cut(blocks[c.block], "```")
			for _, statement := range strings.Split(strings.TrimSpace(sql), "\n") {
				if _, err := eng.Exec(t.Context(), []engine.Statement{{SQL: strings.TrimSuffix(statement, ";")}}); err != nil {
					t.Fatalf("%s: %v", statement, err)
				}
			}
			after := numbers()
			for i := range after {
				if after[i] <= before[i]+1_000_000 || after[i] > before[i]+1_000_010 {
					t.Errorf("number %d was %d and is %d", i, before[i], after[i])
				}
			}
		})
	}
}
