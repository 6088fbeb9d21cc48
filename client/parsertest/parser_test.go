package parsertest

import (
	"errors"
	"os"
	"strings"
	"testing"

	rqlite10 "github.com/rqlite/sql"
	rqlite823 "parser.test/rqlite-8.23.0"
	rqlite843 "parser.test/rqlite-8.43.4"
)

// allStatements has each statement that Quorate sends to SQLite or rqlite. TestBounds keeps the file complete.
const allStatements = "../../actor/fleet/internal/testing/bounds/testdata/sqlite.sql"

// parsers do what a server does with a write: parse it, and walk the result in search of a RETURNING clause. 8.23.0 is
// the first release that returns such rows.
var parsers = map[string]func(sql string) error{
	"8.23.0": func(sql string) error {
		stmt, err := rqlite823.NewParser(strings.NewReader(sql)).ParseStatement()
		if err != nil {
			return err
		}
		var search search[*rqlite823.ReturningClause]
		err = rqlite823.Walk(rqlite823.VisitFunc(func(n rqlite823.Node) error {
			search.visit(n)
			return nil
		}), stmt)
		return search.result(err)
	},
	"8.43.4": func(sql string) error {
		stmt, err := rqlite843.NewParser(strings.NewReader(sql)).ParseStatement()
		if err != nil {
			return err
		}
		var search search[*rqlite843.ReturningClause]
		_, err = rqlite843.Walk(rqlite843.VisitFunc(func(n rqlite843.Node) (rqlite843.Node, error) {
			search.visit(n)
			return n, nil
		}), stmt)
		return search.result(err)
	},
	"10.2.7": func(sql string) error {
		stmt, err := rqlite10.NewParser(strings.NewReader(sql)).ParseStatement()
		if err != nil {
			return err
		}
		var search search[*rqlite10.ReturningClause]
		_, err = rqlite10.Walk(rqlite10.VisitFunc(func(n rqlite10.Node) (rqlite10.Node, error) {
			search.visit(n)
			return n, nil
		}), stmt)
		return search.result(err)
	},
}

// search looks for a node of the type Clause.
type search[Clause any] struct{ found bool }

// visit takes any value, because each version of the parser has its own type for nodes.
func (s *search[Clause]) visit(node any) {
	if _, ok := node.(Clause); ok {
		s.found = true
	}
}

func (s *search[Clause]) result(walkErr error) error {
	if walkErr == nil && !s.found {
		return errors.New("the parser did not see the RETURNING clause")
	}
	return walkErr
}

// returningStatements returns the statements of the file that have a RETURNING clause. The file shows a list of rows
// with one row, so each statement with such a list is also returned with two.
func returningStatements(t *testing.T) []string {
	file, err := os.ReadFile(allStatements)
	if err != nil {
		t.Fatal(err)
	}
	var stmts []string
	for entry := range strings.SplitSeq(string(file), "\n\n-- ") {
		_, sql, _ := strings.Cut(entry, "\n")
		if !strings.Contains(sql, "RETURNING") {
			continue
		}
		stmts = append(stmts, sql)
		before, rest, hasList := strings.Cut(sql, "VALUES (?,")
		if hasList {
			row, after, _ := strings.Cut(rest, ")")
			row = "(?," + row + ")"
			stmts = append(stmts, before+"VALUES "+row+","+row+after)
		}
	}
	return stmts
}

func TestServersFindEachReturningClause(t *testing.T) {
	stmts := returningStatements(t)
	// These end statements of the store, the coordination primitives and the event logs.
	for _, clause := range []string{"RETURNING token AS quorate_receipt", "RETURNING tat,", "RETURNING head_seq,"} {
		if !strings.Contains(strings.Join(stmts, "\n"), clause) {
			t.Errorf("found no statement with %q", clause)
		}
	}
	checkReturning(t, stmts)
}

func checkReturning(t *testing.T, stmts []string) {
	for release, parse := range parsers {
		for _, sql := range stmts {
			if err := parse(sql); err != nil {
				t.Errorf("rqlite %s would return no rows: %v\n%s", release, err, sql)
			}
		}
	}
}

// SQLite accepts these statements, so only the server's parser shows that their rows would be lost.
func TestRqlite8RejectsValidSQL(t *testing.T) {
	for _, sql := range []string{
		`WITH h AS MATERIALIZED (SELECT 1) INSERT INTO t(v) SELECT * FROM h RETURNING v`,
		`INSERT INTO t(name,key) VALUES(1,2) ON CONFLICT(name,key) DO NOTHING RETURNING name`,
	} {
		if parsers["8.43.4"](sql) == nil {
			t.Errorf("the parser accepts %s", sql)
		}
	}
}
