package store_test

import (
	"context"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// stepCounter runs each list a second time, on a connection that counts the steps of SQLite's virtual machine.
type stepCounter struct {
	engine.Engine
	conn  *sqlite3.Conn
	steps int
}

func (e *stepCounter) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if stmts[0].Name == "list" {
		if err := e.count(stmts[0]); err != nil {
			return nil, err
		}
	}
	return e.Engine.Query(ctx, level, stmts)
}

func (e *stepCounter) count(list engine.Statement) error {
	s, _, err := e.conn.Prepare(list.SQL)
	if err != nil {
		return err
	}
	defer s.Close()
	for i, arg := range list.Args {
		if n, isInt := arg.Int(); isInt {
			err = s.BindInt64(i+1, n)
		} else {
			text, _ := arg.Text()
			err = s.BindText(i+1, text)
		}
		if err != nil {
			return err
		}
	}
	err = s.Exec()
	e.steps += s.Status(sqlite3.STMTSTATUS_VM_STEP, false)
	return err
}

func TestEveryPageOfAListByTimeCostsTheSame(t *testing.T) {
	const records = 2000
	succeed := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	ctx, path := t.Context(), filepath.Join(t.TempDir(), "list.db")
	eng, err := sqlite.Open(path, sqlite.WithDurability(sqlite.Normal))
	succeed(err)
	defer eng.Close()
	counter := &stepCounter{Engine: eng}
	s, err := store.New(ctx, counter)
	succeed(err)
	defer s.Close()
	counter.conn, err = sqlite3.Open(path)
	succeed(err)
	defer counter.conn.Close()

	// Each definition has 500 executions with the same time.
	before, after := time.Now().Add(-2*time.Hour), time.Now()
	const fill = `WITH RECURSIVE g(i) AS (SELECT 0 UNION ALL SELECT i+1 FROM g WHERE i+1<?1)` +
		` INSERT INTO executions(id,definition_id,version,commit_token,quorate_moved,quorate_list,quorate_listed,quorate_summary,data)` +
		` SELECT ?2||i,?2,1,'0',?3+i/500,?2,1,'','{}' FROM g`
	moved := after.Add(-time.Hour).UnixMicro()
	_, err = eng.Exec(ctx, []engine.Statement{testkit.Statement(fill, records, "DONE", moved), testkit.Statement(fill, records, "RUNNING", moved)})
	succeed(err)

	for name, q := range map[string]store.ListQuery{
		"moved since":     {DefinitionID: "RUNNING", MovedSince: before},
		"not moved since": {DefinitionID: "RUNNING", NotMovedSince: after},
		"finished before": {DefinitionID: "DONE", FinishedBefore: after},
		"between":         {DefinitionID: "DONE", MovedSince: before, FinishedBefore: after},
	} {
		for _, q.NewestFirst = range []bool{false, true} {
			q.Limit, q.Cursor = 50, ""
			var costs []int
			seen := make(map[string]bool)
			for len(costs) == 0 || q.Cursor != "" {
				counter.steps = 0
				page, err := s.List(ctx, q)
				succeed(err)
				for _, e := range page.Items {
					seen[e.ID] = true
				}
				costs, q.Cursor = append(costs, counter.steps), page.Next
			}
			if len(seen) != records || len(costs) != records/q.Limit || slices.Max(costs) > costs[0]*5/4 {
				t.Errorf("%s, newest first %t: %d executions in pages of these steps: %v", name, q.NewestFirst, len(seen), costs)
			}
		}
	}
}
