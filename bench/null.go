package main

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// nullEngine answers at once, as a database would in which every write wins. It
// measures what the library itself costs. Executions that were created in it can
// be loaded, each time at a higher version. What is not about executions, such as the
// making of the schema, it leaves to a SQLite database in memory.
type nullEngine struct {
	engine.Engine // the database

	docs sync.Map // id -> document
	seq  atomic.Int64
}

func newNullEngine() (*nullEngine, error) {
	db, err := sqlite.Open(":memory:")
	if err != nil {
		return nil, err
	}
	return &nullEngine{Engine: db}, nil
}

func (e *nullEngine) Traits() engine.Traits {
	return engine.Traits{
		Name: "null", MaxParams: 32766, RowsPerStatement: 1024, MaxBatchBytes: 8 << 20, Writers: 2, Readers: 2,
	}
}

func (e *nullEngine) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if stmts[0].Name == "" { // of the schema
		return e.Engine.Exec(ctx, stmts)
	}
	results := make([]engine.Result, len(stmts))
	for i, st := range stmts {
		rows := int64(st.Rows)
		results[i] = engine.Result{RowsAffected: rows, LastInsertID: e.seq.Add(rows)}
		if st.Name == "create" { // of each row the first value is the id, and the last two are the document and the version
			for row := range slices.Chunk(st.Args, len(st.Args)/st.Rows) {
				id, _ := row[0].Text()
				e.docs.Store(id, row[len(row)-2])
			}
		}
	}
	return results, nil
}

func (e *nullEngine) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if stmts[0].Name == "" {
		return e.Engine.Query(ctx, level, stmts)
	}
	results := make([]engine.Result, len(stmts))
	for i, st := range stmts {
		if st.Name != "load" {
			return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Err: fmt.Errorf("the null engine has no answer to %q", st.Name)}
		}
		values := make([]engine.Value, 0, len(st.Args)*len(loadColumns))
		for _, id := range st.Args {
			text, _ := id.Text()
			if doc, ok := e.docs.Load(text); ok {
				values = append(values, id, engine.Int(e.seq.Add(2)), nullToken, engine.Text("bench"), engine.Int(0), engine.Int(0), doc.(engine.Value))
			}
		}
		results[i] = engine.Result{Columns: loadColumns, Values: values}
	}
	return results, nil
}

var (
	loadColumns = []string{"id", "version", "token", "definition", "created", "moved", "data"}
	nullToken   = engine.Text("00000000000000000000000000000000")
)
