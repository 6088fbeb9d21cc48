package client

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

// eightRows repeats the row between braces, and its arguments.
func eightRows(sql string, args ...engine.Value) engine.Statement {
	before, rest, _ := strings.Cut(sql, "{")
	row, after, _ := strings.Cut(rest, "}")
	return engine.Statement{SQL: before + row + strings.Repeat(","+row, 7) + after, Rows: 8, Args: slices.Repeat(args, 8)}
}

func TestRowsAreCondensed(t *testing.T) {
	s := eightRows(`INSERT INTO "t?" VALUES {(?,?,1,?,?)} -- ?`, engine.Int(-7), engine.Text("a"), engine.Null(), engine.Text("b"))
	s.Args[5] = engine.Text("');")
	got, err := appendStatements(nil, []engine.Statement{s})
	want := `[["INSERT INTO \"t?\" VALUES (-7,?,1,NULL,?),(-7,?,1,NULL,?2)` + strings.Repeat(",(-7,?1,1,NULL,?2)", 6) + ` -- ?","a","b","');"]]`
	if string(got) != want {
		t.Errorf("got %s, %v\nwant %s", got, err, want)
	}
	s.Args[29] = engine.Float(math.NaN())
	if _, err := appendStatements(nil, []engine.Statement{s}); err == nil || !strings.Contains(err.Error(), "parameter 30") {
		t.Errorf("the error does not count as the caller does: %v", err)
	}
}

func TestOnlyPlainListsAreCondensed(t *testing.T) {
	for _, sql := range []string{
		`SELECT a FROM t ORDER BY {(?)}`, `SELECT a FROM t ORDER BY (VALUES (1)),{(?)}`, `VALUES {(1-?)}`, `VALUES {(?-1)}`, `VALUES {(1?)}`,
		`VALUES (?1),{(?)}`, `VALUES {(?)},(:a)`, `VALUES {(?)},($a)`, `VALUES {(?)},(?)`, `VALUES {(1)},(?)`, `VALUES {(?)};SELECT 1`, `SELECT 'VALUES {(?)}'`,
	} {
		s := eightRows(sql, engine.Int(-1))
		if got, args := condense(&s); got != s.SQL || len(args) != 8 {
			t.Errorf("%s became %s", sql, got)
		}
	}
}
