package postgres

import (
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/quorate/quorate/internal/sql/sqllex"
	"github.com/quorate/quorate/store/engine"
)

// text is a statement's SQL, split at its parameters.
type text struct {
	sql           string
	parts         []string // the SQL around the parameters; one longer than params
	params        []int    // the index of each parameter's argument
	count         int      // the number of arguments
	isPreparable  bool     // an ordinary statement, which can be prepared before the earlier ones have run
	isPlainSelect bool     // a SELECT that neither locks rows nor creates a table
	controlsTx    bool     // the statement begins or ends a transaction or savepoint

	counted atomic.Pointer[text] // the cached result of counting
}

// parse classifies a statement, and finds its parameters: ? and ?1 outside of literals, quoted names and comments.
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
				continue // the server will report the error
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

// padPart adds spaces where the next part would merge with a neighbouring parameter. LIMIT$1 would be one name.
func (t *text) padPart(part string, beforeParam bool) string {
	if len(t.parts) > 0 && part != "" && sqllex.Joins(part[0]) {
		part = " " + part
	}
	if beforeParam && part != "" && sqllex.Joins(part[len(part)-1]) {
		part += " "
	}
	return part
}

// sqlNow begins the expression for [engine.Now], which render completes with the offset and a parenthesis. The time is
// the start of the transaction in microseconds, by the server's clock, so it is the same for all its statements.
const sqlNow = `((extract(epoch from transaction_timestamp())*1000000)::bigint+`

// render returns the SQL with PostgreSQL's $n parameters. It wraps those whose argument is an [engine.Now] in sqlNow.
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
