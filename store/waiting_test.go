package store_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// reader explains each query before it runs.
type reader struct {
	engine.Engine
	t *testing.T
}

func (r *reader) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	for _, st := range stmts {
		if strings.Contains(st.SQL, "sqlite_master") || strings.Contains(st.SQL, "quorate_schema") {
			continue
		}
		results, err := r.Engine.Query(ctx, level, []engine.Statement{{SQL: "EXPLAIN QUERY PLAN " + st.SQL, Args: st.Args}})
		if err != nil {
			return nil, err
		}
		for i := range results[0].Len() {
			detail, _ := results[0].Row(i)[results[0].Column("detail")].Text()
			table := strings.Fields(detail + " - -")[1]
			all := strings.HasPrefix(detail, "SCAN") && (table == "e" || table == "executions" || table == "quorate_inbox" || table == "quorate_labels")
			if few := strings.Contains(detail, "quorate_inbox_"); all && !few || strings.Contains(detail, "AUTOMATIC") {
				r.t.Errorf("%s\n\t%s", st.SQL, detail)
			}
		}
	}
	return r.Engine.Query(ctx, level, stmts)
}

// What an operator asks for goes through no table of which every execution has a row.
func TestLooksScanNoTable(t *testing.T) {
	inner, err := sqlite.Open(":memory:")
	if err != nil {
		t.Fatal(err)
	}
	defer inner.Close()
	s, err := store.New(t.Context(), &reader{inner, t})
	if err != nil {
		t.Fatal(err)
	}
	x := store.NewExecution("order")
	x.Status, x.Error = store.StatusFailed, "bank 7 is closed"
	if _, err := s.Save(t.Context(), x); err != nil {
		t.Fatal(err)
	}
	old := time.Now().Add(time.Hour)
	failed := []store.Status{store.StatusFailed}
	for _, q := range []store.ListQuery{
		{Status: failed}, {DefinitionID: "order"}, {DefinitionID: "order", Status: failed, RootsOnly: true}, {FinishedBefore: old}, {NotMovedSince: old},
		{ParentID: "p"}, {Labels: []store.Label{{Name: "customer", Value: "ann"}}, Status: failed}, {Error: "bank 8 is closed", DefinitionID: "order"},
	} {
		if _, err := s.List(t.Context(), q); err != nil {
			t.Error(err)
		}
		if _, err := s.Count(t.Context(), q); err != nil {
			t.Error(err)
		}
		if _, err := s.Errors(t.Context(), q); err != nil {
			t.Error(err)
		}
	}
	if _, err := s.Waiting(t.Context(), x.ID, "order"); err != nil {
		t.Error(err)
	}
}

// A store that must find its tables makes none, and needs no right to write.
func TestMustExist(t *testing.T) {
	path := t.TempDir() + "/x.db"
	empty, err := sqlite.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := store.New(t.Context(), empty, store.WithMustExist()); err == nil || !strings.Contains(err.Error(), "no executions") {
		t.Errorf("an empty database: %v", err)
	}
	if _, err := store.New(t.Context(), empty); err != nil {
		t.Fatal(err)
	}
	if err := empty.Close(); err != nil {
		t.Fatal(err)
	}
	s, err := store.Open(t.Context(), sqlite.File(path, sqlite.WithReadOnly()), store.WithMustExist())
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if _, err := s.List(t.Context(), store.ListQuery{}); err != nil {
		t.Error(err)
	}
}
