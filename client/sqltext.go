package client

import (
	"errors"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/sqllex"
	"github.com/quorate/quorate/store/engine"
)

// rqlite returns only the result of the last statement in a text, and does not even run the earlier ones if it expects
// rows. It takes a comment after the final semicolon for one more statement, whose result is empty.

// trimSQL removes the comments and semicolons that follow the semicolon of the last statement. It also removes a byte
// order mark, behind which rqlite does not recognize RETURNING.
func trimSQL(sql string) string {
	sql = strings.TrimPrefix(sql, "\ufeff")
	if !strings.Contains(sql, ";") {
		return sql
	}
	end := len(sql)
	for l := (sqllex.Lexer{SQL: sql, SQLite: true}); l.Next(); {
		if sql[l.Start] == ';' {
			end = min(end, l.End)
		} else {
			end = len(sql)
		}
	}
	return sql[:end]
}

// prepareQueries returns the application's queries in a form that rqlite answers correctly.
func prepareQueries(stmts []engine.Statement) ([]engine.Statement, error) {
	stmts = slices.Clone(stmts)
	for i := range stmts {
		if err := checkQuery(stmts[i].SQL); err != nil {
			return nil, refuseStatement("query", i, err.Error())
		}
		stmts[i].SQL = trimSQL(stmts[i].SQL)
	}
	return stmts, nil
}

// checkQuery refuses a text that rqlite would accept with a wrong result. The embedded engine refuses these too.
func checkQuery(sql string) error {
	sql, _, _ = strings.Cut(sql, "\x00") // SQLite stops reading there.
	verb, hasEnded, isEmpty := "", false, true
	for l := (sqllex.Lexer{SQL: sql, SQLite: true}); l.Next(); {
		switch token := sql[l.Start:l.End]; {
		case token == ";" && verb == "PRAGMA":
			verb = "" // A pragma that changes a setting takes effect when it is prepared, so a query may follow it.
		case token == ";":
			hasEnded = verb != ""
		case hasEnded:
			return errors.New("more than one statement in a text")
		case verb == "":
			verb, isEmpty = strings.ToUpper(token), false
		}
	}
	if isEmpty {
		// rqlite 8 reads rows from such a text without end, until the node runs out of memory.
		return errors.New("empty statement")
	}
	if verb == "BEGIN" || verb == "SAVEPOINT" {
		// The node would return the connection to its pool, and serve other clients' reads from the old snapshot.
		return errors.New("a query cannot begin a transaction")
	}
	return nil
}
