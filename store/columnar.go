package store

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// An rqlite node spends more on each cell of a result than SQLite spends on finding the row. So a result of many rows
// travels as one cell, which joins the number of rows and then the values of each column. That number shows whether a
// value contained the separator. The query is then repeated in the ordinary form.
//
// The node also compiles each statement twice, which costs as much as reading a page. So the lists of a request that
// differ only in their texts share one statement, with a row for each.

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
	groups := groupLists(stmts)
	joined := make([]engine.Statement, len(groups))
	for i, group := range groups {
		joined[i] = joinGroup(stmts, group)
	}
	answers, err := s.query(ctx, level, joined)
	if err != nil {
		return nil, err
	}
	results := make([]engine.Result, len(stmts))
	for i, group := range groups {
		if !splitGroup(answers[i], joinedColumns[joined[i].Name], group, results) {
			return s.query(ctx, level, stmts)
		}
	}
	return results, nil
}

// groupLists returns the indexes of the statements that can be sent as one. Any statement but a list is alone in its group.
func groupLists(stmts []engine.Statement) (groups [][]int) {
	for i, st := range stmts {
		at := -1
		if strings.HasPrefix(st.Name, listAndLoadName) {
			at = slices.IndexFunc(groups, func(group []int) bool { return differOnlyInTexts(stmts[group[0]], st) })
		}
		if at < 0 {
			groups = append(groups, []int{i})
		} else {
			groups[at] = append(groups[at], i)
		}
	}
	return groups
}

func isText(v engine.Value) bool { return v.Kind() == engine.KindText }

func differOnlyInTexts(a, b engine.Statement) bool {
	return a.SQL == b.SQL && slices.EqualFunc(a.Args, b.Args, func(x, y engine.Value) bool { return x == y || isText(x) && isText(y) })
}

// joinGroup returns a statement whose result has a cell for each statement of a group. A statement that joinedColumns does
// not name is returned unchanged.
func joinGroup(stmts []engine.Statement, group []int) engine.Statement {
	st := stmts[group[0]]
	cols := joinedColumns[st.Name]
	if cols == nil {
		return st
	}
	st.SQL = joinColumns(st.SQL, cols)
	if len(group) == 1 {
		return st
	}
	// The statement becomes a subquery that runs once for each row of a table with the group's text arguments:
	//
	//	SELECT (… texts.column1 … LIMIT ?) AS joined_rows FROM (VALUES (?),(?)) texts
	//
	// The other arguments are the same for the whole group. They remain parameters, since a LIMIT cannot refer to a column.
	var args []engine.Value
	parts := strings.Split(st.SQL, "?")
	textCount := 0
	for i, arg := range st.Args {
		if isText(arg) {
			textCount++
			parts[i] += "texts.column" + strconv.Itoa(textCount)
		} else {
			parts[i] += "?"
			args = append(args, arg)
		}
	}
	for _, i := range group {
		args = append(args, slices.DeleteFunc(slices.Clone(stmts[i].Args), func(v engine.Value) bool { return !isText(v) })...)
	}
	rows := slices.Repeat([]string{"(" + query.Marks(textCount) + ")"}, len(group))
	st.SQL = "SELECT (" + strings.Join(parts, "") + ") AS " + joinedRowsAs + " FROM (VALUES " + strings.Join(rows, ",") + ") texts"
	st.Args = args
	return st
}

// joinColumns returns a query whose one cell stands for the rows of sql, and is null without any. SQLite keeps their order
// for group_concat.
func joinColumns(sql string, cols []resultColumn) string {
	var b strings.Builder
	b.WriteString("SELECT count(*)")
	for _, c := range cols {
		null := "char(0)"
		if c.isInt {
			null = "''"
		}
		b.WriteString("||'" + valueSeparator + "'||group_concat(ifnull(" + c.name + "," + null + "),'" + valueSeparator + "')")
	}
	return b.String() + " AS " + joinedRowsAs + " FROM (" + sql + ")"
}

// splitGroup sets the results of a group's statements from the answer to joinGroup. It reports false if it cannot.
func splitGroup(answer engine.Result, cols []resultColumn, group []int, results []engine.Result) (ok bool) {
	// The answer has ordinary rows if joinGroup has left the statement unchanged, or if it comes from a test double.
	if isJoined := answer.Column(joinedRowsAs) == 0; !isJoined {
		results[group[0]] = answer
		return len(group) == 1
	}
	if len(answer.Values) != len(group) {
		return false
	}
	for i, cell := range answer.Values {
		if results[group[i]], ok = splitColumns(cell, cols); !ok {
			return false
		}
	}
	return true
}

// splitColumns returns the rows that the cell of joinColumns stands for, or false if it cannot tell what those are.
func splitColumns(cell engine.Value, cols []resultColumn) (res engine.Result, ok bool) {
	width := len(cols)
	res.Columns = make([]string, width)
	for at, c := range cols {
		res.Columns[at] = c.name
	}
	if cell.IsNull() {
		return res, true
	}
	joined, _ := cell.Bytes()
	count, joined, _ := strings.Cut(joined, valueSeparator)
	valueCount := strings.Count(joined, valueSeparator) + 1
	rowCount := valueCount / width
	if valueCount%width != 0 || count != strconv.Itoa(rowCount) {
		return res, false
	}
	res.Values = make([]engine.Value, valueCount)
	n := 0
	for text := range strings.SplitSeq(joined, valueSeparator) {
		row, at := n%rowCount, n/rowCount
		if res.Values[row*width+at], ok = cols[at].parse(text); !ok {
			return res, false
		}
		n++
	}
	return res, true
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
