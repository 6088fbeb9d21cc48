package postgres

import (
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/quorate/quorate/internal/sql/sqllex"
	"github.com/quorate/quorate/store/engine"
)

// text is a statement's text, taken apart at its parameters.
type text struct {
	sql           string
	parts         []string // what stands between the parameters, one more than there are
	params        []int    // the argument of each parameter, from 0
	count         int      // arguments
	isPreparable  bool     // a statement that the server can prepare before those in front of it have run
	isPlainSelect bool     // a SELECT that neither locks rows nor makes a table
	controlsTx    bool     // begins or ends a transaction

	counted atomic.Pointer[text] // see counting
}

// parse finds the parameters of a statement: ? and ?1 outside of literals, quoted
// names and comments.
func parse(sql string) *text {
	t := &text{sql: sql}
	from := 0
	for l := (sqllex.Lexer{SQL: sql}); l.Next(); {
		if l.Kind != sqllex.Param {
			continue
		}
		n := t.count
		if digits := sql[l.Start+1 : l.End]; digits != "" {
			v, err := strconv.Atoi(digits)
			if err != nil || v < 1 || v > maxParams {
				continue // the server says what is wrong with it
			}
			n = v - 1
		}
		t.parts = append(t.parts, t.padPart(sql[from:l.Start], true))
		t.params = append(t.params, n)
		t.count = max(t.count, n+1)
		from = l.End
	}
	t.parts = append(t.parts, t.padPart(sql[from:], false))
	switch firstWord(sql) {
	case "SELECT":
		t.isPreparable, t.isPlainSelect = true, !hasWord(sql, "INTO", "FOR")
	case "INSERT", "UPDATE", "DELETE", "MERGE", "WITH", "VALUES":
		t.isPreparable = true
	case "BEGIN", "COMMIT":
		t.isPreparable, t.controlsTx = true, true
	case "START", "END", "ROLLBACK", "ABORT", "SAVEPOINT", "RELEASE", "PREPARE":
		t.controlsTx = true
	}
	return t
}

// apart keeps the next part from running into the parameters around it: LIMIT$1 would be one name.
func (t *text) padPart(part string, beforeParam bool) string {
	if len(t.parts) > 0 && part != "" && sqllex.Joins(part[0]) {
		part = " " + part
	}
	if beforeParam && part != "" && sqllex.Joins(part[len(part)-1]) {
		part += " "
	}
	return part
}

// sqlNow is the present in microseconds by the server's clock: when the
// transaction began, the same for all its statements.
const sqlNow = `((extract(epoch from transaction_timestamp())*1000000)::bigint+`

// render returns the text with PostgreSQL's parameters, for arguments of these
// kinds.
func (t *text) render(args []engine.Value) string {
	var b strings.Builder
	n := 0
	for _, p := range t.parts {
		n += len(p) + 4
	}
	b.Grow(n)
	for i, p := range t.params {
		b.WriteString(t.parts[i])
		now := p < len(args) && args[p].Kind() == engine.KindNow
		if now {
			b.WriteString(sqlNow)
		}
		b.WriteByte('$')
		b.WriteString(strconv.Itoa(p + 1))
		if now {
			b.WriteByte(')')
		}
	}
	b.WriteString(t.parts[len(t.parts)-1])
	return b.String()
}

func firstWord(sql string) string {
	for l := (sqllex.Lexer{SQL: sql}); l.Next(); {
		if l.Kind == sqllex.Word {
			return strings.ToUpper(sql[l.Start:l.End])
		}
		if sql[l.Start] != '(' && sql[l.Start] != ';' {
			return ""
		}
	}
	return ""
}

// hasWord reports whether one of the words is in sql, outside of literals.
func hasWord(sql string, words ...string) bool {
	for l := (sqllex.Lexer{SQL: sql}); l.Next(); {
		if l.Kind != sqllex.Word {
			continue
		}
		for _, w := range words {
			if strings.EqualFold(sql[l.Start:l.End], w) {
				return true
			}
		}
	}
	return false
}
