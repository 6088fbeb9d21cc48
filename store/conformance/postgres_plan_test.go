package conformance

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// remembering remembers the last query.
type remembering struct {
	engine.Engine
	last engine.Statement
}

func (e *remembering) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	e.last = stmts[len(stmts)-1]
	return e.Engine.Query(ctx, level, stmts)
}

// A page of a list, and what is due, are found by an index, and the table is
// neither read as a whole nor sorted: also a table of others, in another
// collation, which the store was given.
func TestPostgresPagesAreFoundByAnIndex(t *testing.T) {
	for _, adopted := range []bool{false, true} {
		eng := &remembering{Engine: openPostgres(t, postgrestest.Schema(t))}
		if adopted {
			if err := eng.Define(t.Context(), []string{`CREATE TABLE executions(id VARCHAR PRIMARY KEY,definition_id VARCHAR NOT NULL,data TEXT COLLATE "default" NOT NULL,version INTEGER NOT NULL)`}); err != nil {
				t.Fatal(err)
			}
		}
		st, err := store.New(t.Context(), eng, store.WithLogger(slog.New(slog.DiscardHandler)))
		if err != nil {
			t.Fatal(err)
		}
		for _, id := range []string{"b", "B", "a", "ä", "_"} {
			x := store.NewExecution("d")
			x.ID, x.Status = id, store.StatusRunning
			if _, err := st.Save(t.Context(), x); err != nil {
				t.Fatal(err)
			}
		}
		for _, q := range []store.ListQuery{
			{}, {Status: []store.Status{store.StatusRunning}}, {Status: []store.Status{store.StatusRunning, store.StatusDone}}, {DefinitionID: "d"}, {RootsOnly: true},
		} {
			q.Limit = 2
			var got []string
			for {
				page, err := st.List(t.Context(), q)
				if err != nil {
					t.Fatal(err)
				}
				if plan := explain(t, eng); strings.Contains(plan, "Seq Scan") || !strings.Contains(plan, "Index") {
					t.Errorf("adopted %t, %+v:\n%s", adopted, q, plan)
				}
				for _, it := range page.Items {
					got = append(got, it.ID)
				}
				if q.Cursor = page.Next; q.Cursor == "" {
					break
				}
			}
			if fmt.Sprint(got) != "[B _ a b ä]" {
				t.Errorf("adopted %t, %+v: listed %v", adopted, q, got)
			}
		}
		if _, err := st.DueTimers(t.Context(), store.TimerQuery{Due: time.Unix(1, 0), Limit: 10}); err != nil {
			t.Fatal(err)
		}
		if plan := explain(t, eng); !strings.Contains(plan, "quorate_timers_due") || strings.Contains(plan, "Sort") {
			t.Errorf("due timers:\n%s", plan)
		}
		if err := st.Engine().Close(); err != nil {
			t.Error(err)
		}
	}
}

func explain(t *testing.T, eng *remembering) string {
	t.Helper()
	res, err := eng.Engine.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: "EXPLAIN " + eng.last.SQL, Args: eng.last.Args}})
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	for i := range res[0].Len() {
		line, _ := res[0].Row(i)[0].Text()
		b.WriteString(line + "\n")
	}
	return b.String()
}

// What the store does all the time does not go through whole tables, though PostgreSQL takes them
// for empty, as they were when it last looked.
func TestPostgresTakesGrownTablesForEmpty(t *testing.T) {
	// Rows that were removed stay in an index as long as a transaction is open in the database.
	eng := openPostgres(t, postgrestest.Database(t), postgres.WithMaxConns(1))
	defer eng.Close()
	st, err := store.New(t.Context(), eng, store.WithLogger(slog.New(slog.DiscardHandler)), store.WithTraceMax(2))
	if err != nil {
		t.Fatal(err)
	}
	const batch = 16
	last := int64(0)
	trace, later := store.Object{}, time.Now().Add(time.Hour)
	stays := 0 // how many timers and events each execution leaves behind
	step := func() {
		t.Helper()
		var writes []*store.Write
		for range batch {
			x := store.NewExecution("d")
			event := store.Event{ID: x.ID}
			w, err := st.PrepareCommit(&store.Commit{Execution: x, ProcessedEvent: x.ID, Emits: []store.Emit{{Event: event}}, Trace: &trace, Labels: []store.Label{{Name: "n", Value: "v"}},
				Timers: []store.TimerOp{store.Schedule("stays", later)}[:stays],
				Sends:  []store.Send{{DefinitionID: "d", ExecutionID: x.ID, Event: event, At: later, Name: "goes"}, {DefinitionID: "d", ExecutionID: x.ID, Event: event, At: later, Name: "stays"}}[:1+stays]})
			if err != nil {
				t.Fatal(err)
			}
			writes = append(writes, w)
		}
		var reads []*store.Read
		for _, w := range writes {
			r, err := st.PrepareLoadForEvent(w.Key(), w.Key())
			if err != nil {
				t.Fatal(err)
			}
			reads = append(reads, r)
		}
		check := func(_ int, err error) {
			if err != nil {
				t.Fatal(err)
			}
		}
		st.Apply(t.Context(), writes, check)
		st.Fetch(t.Context(), reads, check)
		for _, timer := range []store.TimerOp{store.Schedule("t", time.Unix(1, 0)), store.CancelTimer("t")} {
			for i, w := range writes {
				next, err := st.PrepareCommit(&store.Commit{Execution: w.Next(), Timers: []store.TimerOp{timer}, Stops: []string{"goes"}, Trace: &trace})
				if err != nil {
					t.Fatal(err)
				}
				if reads[i], err = st.PrepareLoad(w.Key()); err != nil {
					t.Fatal(err)
				}
				writes[i] = next
			}
			st.Apply(t.Context(), writes, check)
			st.Fetch(t.Context(), reads, check)
		}
		sends := make([]*store.Write, batch)
		for i, w := range writes {
			send, err := st.PrepareSend(store.Send{DefinitionID: "d", ExecutionID: w.Key(), Event: store.Event{ID: "taken"}})
			check(i, err)
			sends[i] = send
		}
		st.Apply(t.Context(), sends, check)
		newest := count(t, eng, "SELECT pg_sequence_last_value(pg_get_serial_sequence('quorate_inbox','seq'))")
		for i, w := range writes {
			writes[i], err = st.PrepareCommit(&store.Commit{Execution: w.Next(), Takes: []int64{newest - batch + 1 + int64(i)}})
			check(i, err)
		}
		st.Apply(t.Context(), writes, check)
		sent, err := st.PendingOutbox(t.Context(), store.OutboxQuery{After: last, Limit: batch})
		if err != nil {
			t.Fatal(err)
		}
		var seqs []int64
		for _, e := range sent {
			seqs = append(seqs, e.Seq)
			last = max(last, e.Seq)
		}
		if err := st.AckOutbox(t.Context(), seqs...); err != nil {
			t.Fatal(err)
		}
		if _, err := st.List(t.Context(), store.ListQuery{DefinitionID: "d", Limit: batch}); err != nil {
			t.Fatal(err)
		}
		if err := st.Delete(t.Context(), writes[0].Next()); err != nil {
			t.Fatal(err)
		}
	}
	read := func() int64 {
		t.Helper()
		if _, err := eng.Exec(t.Context(), []engine.Statement{{SQL: "SELECT pg_stat_force_next_flush()"}}); err != nil {
			t.Skip("this server does not say at once what it has read, as PostgreSQL 15 does:", err)
		}
		res, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT sum(idx_tup_read)::bigint AS n FROM pg_stat_user_indexes"}})
		if err != nil {
			t.Fatal(err)
		}
		n, _ := res[0].Row(0)[0].Int()
		return n
	}
	for range 40 {
		step()
	}
	before := read()
	step()
	small := read() - before
	// Plans that PostgreSQL makes from now on believe that the tables stay empty.
	if _, err := eng.Exec(t.Context(), []engine.Statement{{SQL: "DELETE FROM executions"}, {SQL: "DELETE FROM processed_events"}, {SQL: "DELETE FROM trace"}}); err != nil {
		t.Fatal(err)
	}
	if err := eng.Define(t.Context(), []string{"ANALYZE"}); err != nil {
		t.Fatal(err)
	}
	stays = 1
	for range 100 {
		step()
	}
	before = read()
	step()
	if large := read() - before; large > 3*small {
		t.Errorf("a step reads %d rows of indexes, and %d when there was little", large, small)
	}
}
