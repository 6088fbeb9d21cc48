package plan

import (
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// With an array for each column, one text serves any number of rows. PostgreSQL plans it once, and does
// not compile an expression for each value, as it does for a list of VALUES.

// arrayBytes bounds the values of one statement. The server copies an array several times, and for a
// large one gets new pages from the kernel each time.
const arrayBytes = 256 << 10

// withArrays returns a text that binds arrays where the engine can, if its rows are a WITH query.
func (t Text) withArrays() *Text {
	if head, ok := strings.CutSuffix(t.before, " AS (VALUES "); ok && strings.Trim(t.row, "(?,)") == "" {
		// The subquery hides the length. The planner would otherwise plan anew for each short array.
		t.arrays = head + " AS (SELECT unnest((SELECT ?))" + strings.Repeat(",unnest(?)", t.params-1) + t.after
	}
	return &t
}

// withArrays returns a copy of the form in which [Text.withArrays] has been applied to each statement.
func (f form) withArrays() form {
	for s, t := range f {
		if t != nil {
			f[s] = t.withArrays()
		}
	}
	return f
}

// nextArrayStatement returns the statement that begins with the row at from. A single row needs no arrays.
func (r *Rows) nextArrayStatement(from int) engine.Statement {
	t := r.Text
	args := r.Args[from*t.params:]
	n := len(args) / t.params
	size := 0
	for i := range args {
		size += args[i].Size()
		if size > arrayBytes {
			n = i / t.params
			break
		}
	}
	if n <= 1 {
		return engine.Statement{Name: t.name, Rows: 1, SQL: t.singleRow, Args: args[:t.params], Returning: t.singleRowReturning}
	}
	return engine.Statement{Name: t.name, Rows: n, SQL: t.arrays, Args: args[:n*t.params], Returning: t.returning, Arrays: true}
}
