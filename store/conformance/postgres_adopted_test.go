package conformance

import (
	"fmt"
	"log/slog"
	"testing"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// The store works on tables that others have made in their own way: in parts, or with ids that are
// compared otherwise.
func TestPostgresTablesOfOthers(t *testing.T) {
	eng := openPostgres(t, postgrestest.Schema(t))
	defer eng.Close()
	ddl := []string{
		`CREATE TABLE executions(id varchar COLLATE "POSIX" PRIMARY KEY,definition_id varchar NOT NULL,data text COLLATE "default" NOT NULL,version integer NOT NULL)`,
		`CREATE TABLE trace(execution_id text COLLATE "C" NOT NULL,idx bigint NOT NULL,entry text COLLATE "C" NOT NULL,PRIMARY KEY(execution_id,idx)) PARTITION BY HASH(execution_id)`,
	}
	for i := range 4 {
		ddl = append(ddl, fmt.Sprintf(`CREATE TABLE trace_%d PARTITION OF trace FOR VALUES WITH (MODULUS 4,REMAINDER %d)`, i, i))
	}
	if err := eng.Define(t.Context(), ddl); err != nil {
		t.Fatal(err)
	}
	st, err := store.New(t.Context(), eng, store.WithLogger(slog.New(slog.DiscardHandler)), store.WithTraceMax(2))
	if err != nil {
		t.Fatal(err)
	}
	var all []*store.Execution
	for i := range 8 {
		x := store.NewExecution("d")
		for step := range 2 + i {
			next, err := st.Commit(t.Context(), &store.Commit{Execution: x, Trace: &store.Object{}, ProcessedEvent: fmt.Sprint("e", step), Spawns: []store.Spawn{{ChildID: "c"}}, Labels: []store.Label{{Name: "n", Value: "v"}}})
			if err != nil {
				t.Fatal(err)
			}
			x = next.Execution()
		}
		all = append(all, x)
	}
	if n := count(t, eng, `SELECT count(*) AS n FROM trace`); n != 16 {
		t.Errorf("8 executions with traces of 2 steps have %d steps", n)
	}
	for _, x := range all[1:] {
		if err := st.Delete(t.Context(), x); err != nil {
			t.Fatal(err)
		}
	}
	for _, table := range []string{"executions", "trace", "processed_events", "quorate_labels"} {
		if n := count(t, eng, `SELECT count(*) AS n FROM `+table); n != 1 && n != 2 {
			t.Errorf("%d rows of %s are left of one execution", n, table)
		}
	}
}
