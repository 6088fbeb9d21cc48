package postgres

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func preparedAndNot(t *testing.T, test func(*testing.T, *Engine)) {
	t.Run("prepared", func(t *testing.T) { test(t, open(t, schema(t))) })
	t.Run("unprepared", func(t *testing.T) { test(t, open(t, schema(t), WithUnpreparedStatements())) })
}

func TestArrays(t *testing.T) {
	preparedAndNot(t, func(t *testing.T, e *Engine) {
		echo := func(args []engine.Value) engine.Statement {
			return engine.Statement{SQL: "SELECT unnest(?),unnest(?)", Args: args, Rows: 2, Arrays: true}
		}
		null := engine.Null()
		for _, args := range [][]engine.Value{
			{engine.Text(""), engine.Int(-1), engine.Text(`{"ä",NULL}\`), null},
			{null, engine.Blob("\x00\xff"), engine.Float(0.1), engine.Blob("")},
			{null, null, null, null},
		} {
			if got := exec(t, e, echo(args))[0].Values; !slices.Equal(got, args) {
				t.Errorf("got %v, want %v", got, args)
			}
		}
		for _, args := range [][]engine.Value{
			{engine.Int(1), null, engine.Float(1), null},
			{engine.Now(0), null, null, null},
			{engine.Untyped("1"), null, null, null},
			{null, null, null, null, null},
		} {
			_, err := e.Exec(t.Context(), []engine.Statement{echo(args)})
			if _, ok := errors.AsType[*engine.StatementError](err); !ok {
				t.Errorf("%v: %v", args, err)
			}
		}
	})
}

func TestExpectedCounts(t *testing.T) {
	preparedAndNot(t, func(t *testing.T, e *Engine) {
		for tail, returned := range map[string]int{";": 0, " -- comment": 0, " RETURNING k": 2} {
			for matches := range 4 {
				exec(t, e, st("DELETE FROM t"))
				remove := st("DELETE FROM t WHERE v<?"+tail, matches)
				remove.Expect = 2
				res, err := e.Exec(t.Context(), []engine.Statement{put("a", 0), put("b", 1), put("c", 2), put("d", 3), remove})
				left := number(t, e, "SELECT count(*) FROM t")
				if matches == 2 {
					if err != nil || res[4].RowsAffected != 2 || res[4].Len() != returned || left != 2 {
						t.Errorf("%q: %v, %v, %d rows left", tail, res, err, left)
					}
				} else if refused, ok := errors.AsType[*engine.StatementError](err); !ok || !refused.Miscounted || refused.Index != 4 || left != 0 {
					t.Errorf("%q, %d matches: %v, %d rows left", tail, matches, err, left)
				}
			}
		}
	})
}

// The server quotes a value that it cannot cast. The store would take a miscount for a conflict.
func TestAValueCannotPassForAMiscount(t *testing.T) {
	_, err := open(t, schema(t)).Exec(t.Context(), []engine.Statement{st("SELECT CAST(? AS bool)", miscounted)})
	if refused, ok := errors.AsType[*engine.StatementError](err); !ok || refused.Miscounted {
		t.Errorf("want a plain refusal, got %#v", refused)
	}
}

func TestLargeValuesUseLZ4UnlessAMethodIsChosen(t *testing.T) {
	stores := func(t *testing.T, e *Engine, method string) {
		exec(t, e, put(strings.Repeat("compressible", 1000), 1))
		if number(t, e, "SELECT count(*) FROM t WHERE pg_column_compression(k)=?", method) != 1 {
			t.Errorf("the value is not stored with %s", method)
		}
	}
	stores(t, open(t, schema(t)+"&default_toast_compression=pglz"), "pglz")
	preparedAndNot(t, func(t *testing.T, e *Engine) {
		if _, err := e.Exec(t.Context(), []engine.Statement{useLZ4}); err != nil {
			stores(t, e, "pglz") // the server was built without it
		} else {
			stores(t, e, "lz4")
		}
	})
}
