package store

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// An rqlite node spends more on each cell of a result than SQLite spends on finding the row. So a result of many rows
// travels as one row, in which each cell joins the values of a column. The first cell has the number of rows, which
// shows whether a value contained the separator. The query is then repeated in the ordinary form.

const (
	minJoinedRows = 8
	// valueSeparator is a byte that JSON cannot contain, and that has a short escape.
	valueSeparator = "\b"
	// joinedNull stands for a null among texts. Quorate stores no text with that byte.
	joinedNull   = "\x00"
	joinedRowsAs = "joined_rows"
)

// resultColumn is a column that holds integers or texts, and nulls.
type resultColumn struct {
	name  string
	isInt bool
}

var loadedColumns = []resultColumn{{"version", true}, {"token", false}, {"definition", false}, {"created", true}, {"moved", true}, {"data", false}, {"withheld", true}}

var listedColumns = []resultColumn{{"id", false}, {"definition_id", false}, {"version", true}, {"list", false}, {"summary", false}, {"created", true},
	{"moved", true}, {"token", false}, {"data", false}, {"withheld", true}}

// joinedColumns has the columns of the statements that are worth joining, by the statement's name.
var joinedColumns = map[string][]resultColumn{
	"load":                  slices.Concat([]resultColumn{{"id", false}}, loadedColumns),
	"load for event":        slices.Concat([]resultColumn{{"n", true}, {"processed", true}}, loadedColumns),
	"load by key":           slices.Concat([]resultColumn{{"n", true}, {"id", false}}, loadedColumns),
	listAndLoadName:         listedColumns,
	listAndLoadName + byKey: slices.Concat(listedColumns, []resultColumn{{"sort_key", false}}),
}

// queryJoined is like query for statements in SQLite's dialect that return about the given number of rows.
func (s *Store) queryJoined(ctx context.Context, level Consistency, rowCount int, stmts []engine.Statement) ([]engine.Result, error) {
	if rowCount < minJoinedRows {
		return s.query(ctx, level, stmts)
	}
	joined := slices.Clone(stmts)
	for i, st := range stmts {
		if cols := joinedColumns[st.Name]; cols != nil {
			joined[i].SQL = joinColumns(st.SQL, cols)
		}
	}
	results, err := s.query(ctx, level, joined)
	for i := range results {
		// A test double answers by the statement's name, with ordinary rows.
		if results[i].Column(joinedRowsAs) == 0 && !splitColumns(&results[i], joinedColumns[stmts[i].Name]) {
			return s.query(ctx, level, stmts)
		}
	}
	return results, err
}

// joinColumns returns a query whose one row stands for the rows of sql. SQLite keeps their order for group_concat.
func joinColumns(sql string, cols []resultColumn) string {
	var b strings.Builder
	b.WriteString("SELECT count(*) AS " + joinedRowsAs)
	for _, c := range cols {
		null := "char(0)"
		if c.isInt {
			null = "''"
		}
		b.WriteString(",group_concat(ifnull(" + c.name + "," + null + "),'" + valueSeparator + "') AS " + c.name)
	}
	return b.String() + " FROM (" + sql + ")"
}

// splitColumns replaces the result of joinColumns by the rows that it stands for. It reports false if it cannot tell
// what those are.
func splitColumns(res *engine.Result, cols []resultColumn) bool {
	width := len(cols)
	if len(res.Columns) != width+1 || res.Len() != 1 {
		return false
	}
	rowCount, _ := res.Values[0].Int()
	cells := res.Values[1:]
	res.Columns, res.Values = res.Columns[1:], nil
	if rowCount == 0 {
		return true
	}
	for at, c := range cols {
		joined, _ := cells[at].Bytes()
		if int64(strings.Count(joined, valueSeparator))+1 != rowCount {
			return false
		}
		if res.Values == nil {
			res.Values = make([]engine.Value, int(rowCount)*width)
		}
		for text := range strings.SplitSeq(joined, valueSeparator) {
			v, ok := c.parse(text)
			if !ok {
				return false
			}
			res.Values[at] = v
			at += width
		}
	}
	return true
}

func (c resultColumn) parse(text string) (engine.Value, bool) {
	switch {
	case c.isInt && text == "", !c.isInt && text == joinedNull:
		return engine.Null(), true
	case c.isInt:
		n, err := strconv.ParseInt(text, 10, 64)
		return engine.Int(n), err == nil
	}
	return engine.Text(strings.Clone(text)), true // A row that the caller keeps must not hold on to the others.
}
