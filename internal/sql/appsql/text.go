package appsql

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/sqllex"
	"github.com/quorate/quorate/store/engine"
)

// verbs begin the statements that cannot commit a transaction.
var verbs = map[engine.Dialect][]string{
	engine.SQLite:     {"INSERT", "UPDATE", "DELETE", "REPLACE", "WITH"},
	engine.PostgreSQL: {"INSERT", "UPDATE", "DELETE", "MERGE", "WITH", "SELECT"},
}

// normalize checks that sql is one statement that may be part of a commit, and that it has a parameter
// for each argument. It returns the text with ?1 for $1, and without what surrounds the statement.
// rqlite checks none of this: it would run a COMMIT behind a semicolon.
func normalize(sql string, args int, dialect engine.Dialect) (string, error) {
	if err := checkText(sql); err != nil {
		return "", err
	}
	l := sqllex.Lexer{SQL: sql, SQLite: dialect == engine.SQLite}
	if !l.Next() || !slices.Contains(verbs[dialect], strings.ToUpper(sql[l.Start:l.End])) {
		return "", fmt.Errorf("a statement must begin with one of %s", strings.Join(verbs[dialect], ", "))
	}
	text, start, end := []byte(sql), l.Start, l.End
	params := parameters{used: make([]bool, args)}
	depth, ended := 0, false
	for l.Next() {
		var err error
		switch token := sql[l.Start:l.End]; {
		case token == ";":
			ended = true
			continue
		case ended:
			err = errors.New("there is more than one statement")
		case token == "(":
			depth++
		case token == ")":
			depth--
		case depth == 0 && strings.EqualFold(token, "RETURNING"):
			err = errors.New("nobody can read the rows of RETURNING")
		case l.Kind == sqllex.Param:
			err = params.use(token[1:])
		case token == "$" && startsWithDigit(sql[l.End:]):
			text[l.Start] = '?'
			l.Next()
			err = params.use(sql[l.Start:l.End])
		case token == "$", l.SQLite && isNamePrefix(token):
			err = errors.New("named parameters are not supported")
		}
		if err != nil {
			return "", err
		}
		end = l.End
	}
	if l.Unclosed {
		return "", errors.New("a comment is not closed")
	}
	if i := slices.Index(params.used, false); i >= 0 {
		return "", fmt.Errorf("argument %d has no parameter", i+1)
	}
	return string(text[start:end]), nil
}

func startsWithDigit(s string) bool {
	return s != "" && '0' <= s[0] && s[0] <= '9'
}

// isNamePrefix reports whether SQLite takes a token for the beginning of a named parameter.
func isNamePrefix(token string) bool {
	return token == ":" || token == "@" || token == "#"
}

// parameters are those of one statement.
type parameters struct {
	used            []bool // by argument
	plain, numbered int
}

// use notes a parameter. The number of a plain ? is empty.
func (p *parameters) use(number string) error {
	if number == "" {
		p.plain++
		number = strconv.Itoa(p.plain)
	} else {
		p.numbered++
	}
	if p.plain > 0 && p.numbered > 0 {
		return errors.New("? is mixed with numbered parameters")
	}
	n, err := strconv.Atoi(number)
	if err != nil || n < 1 || n > len(p.used) {
		return fmt.Errorf("parameter %s has no argument", number)
	}
	p.used[n-1] = true
	return nil
}
