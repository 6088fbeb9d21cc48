package plan

import (
	"math/bits"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// Text is a statement over a list of rows, written as it is sent. Braces stand
// around the row that is repeated:
//
//	INSERT INTO outbox(target_id,event) VALUES {(?,?)}
type Text struct {
	name               string
	params             int // the number of parameters in a row
	before, row, after string
	singleRow          string // the text for one row

	chunks map[int]string // the texts by their number of rows, if it is chunked
	arrays string         // the text for an array of each column, if it has one

	returning, singleRowReturning bool
	isUnshared                    bool // each row gets a statement of its own, on any engine

	// These say which values precede a row's own values, in this order: the row's number, the execution's id, the
	// write's token, and the mark of its joint.
	hasRowNumber, hasID, hasToken, hasMark bool
}

// NewText parses a text. name identifies the statement in logs, metrics and test doubles.
func NewText(name, sql string) *Text {
	before, rest, _ := strings.Cut(sql, "{")
	row, after, _ := strings.Cut(rest, "}")
	t := &Text{name: name, params: strings.Count(row, "?"), before: before, row: row, after: after}
	t.returning = strings.Contains(after, " RETURNING ")
	return t.withSingleRow(before + row + after)
}

// withSingleRow sets simpler SQL for the case of one row, which the database parses and runs much faster. Its
// parameters are numbered.
func (t *Text) withSingleRow(sql string) *Text {
	t.singleRow = sql
	t.singleRowReturning = strings.Contains(sql, " RETURNING ")
	return t
}

// replacing returns a copy of the text in which one condition is replaced by another.
func (t Text) replacing(condition, by string) *Text {
	t.after = strings.ReplaceAll(t.after, condition, by)
	t.singleRow = strings.ReplaceAll(t.singleRow, condition, by)
	return &t
}

// chunkRows are the sizes of the statements of a chunked text, the largest first.
var chunkRows = [...]int{64, 16, 4}

// Chunked makes the text use statements of several rows even on an engine that prefers single rows. That is faster on
// a table with triggers, where SQLite journals the changed pages for each statement.
func (t *Text) Chunked() *Text {
	chunks := make(map[int]string)
	for _, rowCount := range chunkRows {
		chunks[rowCount] = t.sql(rowCount)
	}
	t.chunks = chunks
	return t
}

// chunkOf returns how many of the remaining rows go into the next statement, on an engine that prefers single rows.
func (t *Text) chunkOf(left int, traits *engine.Traits) int {
	for _, rowCount := range chunkRows {
		if t.chunks != nil && rowCount <= left && rowCount*t.params <= traits.MaxParams {
			return rowCount
		}
	}
	return 1
}

func (t *Text) unshared() *Text      { t.isUnshared = true; return t }
func (t *Text) withRowNumber() *Text { t.hasRowNumber = true; return t }
func (t *Text) withID() *Text        { t.hasID = true; return t }
func (t *Text) withToken() *Text     { t.hasToken = true; return t }
func (t *Text) withMark() *Text      { t.hasMark = true; return t }

// sql returns the statement for n rows.
func (t *Text) sql(n int) string {
	if n == 1 {
		return t.singleRow
	}
	if chunk, found := t.chunks[n]; found {
		return chunk
	}
	var b strings.Builder
	b.Grow(len(t.before) + n*(len(t.row)+1) + len(t.after))
	b.WriteString(t.before)
	for i := range n {
		if i > 0 {
			b.WriteByte(',')
		}
		b.WriteString(t.row)
	}
	b.WriteString(t.after)
	return b.String()
}

// Rows gathers the parameters of a text's rows, and cuts them into statements.
type Rows struct {
	Text *Text
	Args []engine.Value
	// Emit sets First and Count to the index of the first emitted statement, and the number of statements.
	First, Count int
}

// Len returns the number of rows.
func (r *Rows) Len() int { return len(r.Args) / r.Text.params }

// Emit appends the statements for the rows to stmts, as many as the engine's traits
// ask for.
func (r *Rows) Emit(stmts []engine.Statement, traits *engine.Traits) []engine.Statement {
	r.First, r.Count = len(stmts), 0
	for from := 0; from < r.Len(); r.Count++ {
		st := r.nextStatement(from, traits)
		stmts = append(stmts, st)
		from += st.Rows
	}
	return stmts
}

// nextStatement returns the statement that begins with the row at from.
func (r *Rows) nextStatement(from int, traits *engine.Traits) engine.Statement {
	t := r.Text
	if traits.Arrays && t.arrays != "" && traits.RowsPerStatement > 1 {
		return r.nextArrayStatement(from)
	}
	n := min(r.perStatement(traits), r.Len()-from)
	if n == 1 {
		n = t.chunkOf(r.Len()-from, traits)
	}
	if traits.Dialect == engine.PostgreSQL {
		// The engine caches prepared statements, so round down to a power of two to limit their number.
		n = 1 << (bits.Len(uint(n)) - 1)
	}
	returning := n > 1 && t.returning
	if n == 1 {
		returning = t.singleRowReturning
	}
	return engine.Statement{
		Name: t.name, Rows: n,
		SQL:       t.sql(n),
		Args:      r.Args[from*t.params : (from+n)*t.params],
		Returning: returning,
	}
}

// estimateStatements returns roughly how many statements Emit will produce.
func (r *Rows) estimateStatements(traits *engine.Traits) int {
	per := r.perStatement(traits)
	if per > 1 || r.Text.chunks == nil {
		return (r.Len() + per - 1) / per
	}
	n := 0
	for left := r.Len(); left > 0; n++ {
		left -= r.Text.chunkOf(left, traits)
	}
	return n
}

func (r *Rows) perStatement(traits *engine.Traits) int {
	if r.Text.isUnshared {
		return 1
	}
	return max(1, min(traits.RowsPerStatement, traits.MaxParams/r.Text.params))
}
