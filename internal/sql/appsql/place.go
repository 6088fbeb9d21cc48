package appsql

import (
	"slices"
	"strings"
)

// place is where a token stands in its statement. That tells how often SQLite evaluates it.
type place struct {
	query  *query // nil outside of any
	clause clause
	// inWindow tells that it is in the brackets behind OVER.
	inWindow bool
}

// query is one SELECT, VALUES, UPDATE or DELETE.
type query struct {
	outer   place // of the bracket that holds it
	open    int   // the index of that bracket, or -1
	writes  bool  // it is an UPDATE or DELETE
	hasFrom bool  // for one that writes: beside its own table
	from    int   // the index of that FROM
}

type clause uint8

const (
	inOther     clause = iota // FROM, LIMIT and what precedes any query
	inValues                  // the columns of a SELECT, SET and VALUES
	inCondition               // WHERE, ON, GROUP BY and HAVING
	inOrder
	inConflictTarget
	inReturning
	inNames // the columns that an INSERT, a SET or USING names
)

// isPerRow reports whether an expression here is evaluated for each row of its own query.
func (p place) isPerRow() bool {
	hasRows := p.query != nil && (p.query.writes || p.query.hasFrom)
	return hasRows && (p.clause == inValues || p.clause == inCondition || p.clause == inOrder)
}

// within reports whether the test holds for the place of a query that surrounds this one.
func (p place) within(test func(place) bool) bool {
	for p.query != nil {
		if p = p.query.outer; test(p) {
			return true
		}
	}
	return false
}

// maxDepth is far beyond the depth of brackets that SQLite takes.
const maxDepth = 5000

// locate pairs the brackets, and gives each token its place. It reports false if they are too deep.
func (ts tokens) locate() bool {
	type bracket struct {
		open  int
		outer place
	}
	open := []bracket{{open: -1}}
	var here place
	for i := range ts {
		inner := open[len(open)-1]
		// FILTER and OVER have clauses too, which are not the query's.
		isOwn := here.query != nil && here.query.open == inner.open
		switch word := ts[i].word; {
		case word == "(":
			if open = append(open, bracket{i, here}); len(open) > maxDepth {
				return false
			}
			if ts.opensNames(i, isOwn && here.isSet()) {
				here.clause = inNames
			}
			here.inWindow = here.inWindow || ts.is(i-1, "OVER")
		case word == ")" && inner.open >= 0:
			ts[inner.open].partner = i
			here, open = inner.outer, open[:len(open)-1]
		case word == "SELECT", word == "VALUES":
			here = place{query: &query{outer: inner.outer, open: inner.open}, clause: inValues}
		case word == "UPDATE", word == "DELETE":
			here = place{query: &query{outer: inner.outer, open: inner.open, writes: true}, clause: inOther}
		case isOwn && word == "FROM" && !ts.is(i-1, "DISTINCT", "DELETE"):
			here.query.hasFrom, here.query.from = true, i
			here.clause = inOther
		case isOwn:
			here.clause = ts.clauseAt(i, here.clause)
		}
		ts[i].place = here
		if isOwn && here.isSet() && ts.is(i-1, "SET", ",") {
			ts[i].place.clause = inNames
		}
	}
	return true
}

// onlyTable returns the name by which a SELECT knows its table, if it reads just one.
func (ts tokens) onlyTable(q *query) (name string, ok bool) {
	endsFrom := func(i int) bool {
		return i >= len(ts) || ts.is(i, ")", ";", "WHERE", "GROUP", "ORDER", "LIMIT", "UNION", "EXCEPT", "INTERSECT", "RETURNING")
	}
	last := ts.lastOfName(q.from + 1)
	if q.writes || !ts.at(last).isName() {
		return "", false
	}
	switch {
	case ts.is(last+1, "AS"):
		last += 2
	case !endsFrom(last + 1):
		last++
	}
	return ts.at(last).text, ts.at(last).isName() && endsFrom(last+1)
}

// isCommonTable reports whether the statement defines a table of this name in a WITH.
func (ts tokens) isCommonTable(name string) bool {
	for i := range ts {
		last := max(i, ts.at(i+1).partner) // behind its columns, if it names them
		if ts.is(last+1, "AS") && ts.is(last+2, "(", "NOT", "MATERIALIZED") && ts[i].name() == name {
			return true
		}
	}
	return false
}

var aggregates = []string{
	"avg", "count", "group_concat", "max", "median", "min", "percentile", "percentile_cont", "percentile_disc", "string_agg", "sum", "total",
	"json_group_array", "json_group_object", "jsonb_group_array", "jsonb_group_object",
}

// mayMergeRows reports whether a row of a SELECT may stand for several rows of its table, or for none.
func (ts tokens) mayMergeRows(q *query) bool {
	for i := range ts {
		isAggregate := ts.is(i+1, "(") && slices.Contains(aggregates, ts[i].name())
		if ts[i].place.query == q && (isAggregate || ts.is(i, "GROUP", "DISTINCT")) {
			return true
		}
	}
	return false
}

// writtenTable returns the name of the table that a statement writes to, as it is spelt there.
func (ts tokens) writtenTable() string {
	verb := slices.IndexFunc(ts, func(t token) bool { return slices.Contains([]string{"INTO", "UPDATE", "DELETE"}, t.word) })
	first := verb + 1
	switch {
	case verb < 0:
		_, first = ts.object()
	case ts.is(first, "OR"):
		first += 2
	case ts.is(first, "FROM"):
		first++
	}
	var table strings.Builder
	for i := first; i <= ts.lastOfName(first); i++ {
		table.WriteString(ts.at(i).text)
	}
	return table.String()
}

func (p place) isSet() bool { return p.query != nil && p.query.writes && p.clause == inValues }

// clauseAt returns the clause that token i begins, or else the present one.
func (ts tokens) clauseAt(i int, present clause) clause {
	switch word := ts[i].word; {
	case word == "RETURNING":
		return inReturning
	case word == "ON" && ts.is(i+1, "CONFLICT"):
		return inConflictTarget
	case present == inConflictTarget: // with its WHERE, up to the UPDATE
	case word == "SET":
		return inValues
	case word == "WHERE", word == "ON", word == "GROUP", word == "HAVING":
		return inCondition
	case word == "ORDER":
		return inOrder
	case word == "JOIN", word == "LIMIT":
		return inOther
	}
	return present
}

// opensNames reports whether the bracket at i holds the names of columns. inSet says that it is directly in a SET.
func (ts tokens) opensNames(i int, inSet bool) bool {
	if ts.is(i-1, "USING") || inSet && ts.is(i-1, "SET", ",") {
		return true
	}
	table := i - 1
	if ts.is(table-1, "AS") {
		table -= 2
	}
	if ts.is(table-1, ".") {
		table -= 2
	}
	return ts.is(table-1, "INTO", "WITH", "RECURSIVE")
}
