package appsql

import (
	"slices"
	"strings"
)

// effects are what a statement, a view or the body of a trigger does. All names are in lower case.
type effects struct {
	writes []write
	reads  []string // the names that stand where a table or view may
	varies bool     // it reads the clock or draws a random value
}

// write is an INSERT, UPDATE, DELETE or DROP on one table.
type write struct {
	verb, table string
	// columns are those that it sets. nil stands for all of them.
	columns []string
	// replaces tells that it deletes the rows with which it conflicts.
	replaces bool
}

func (w write) sets(column string) bool {
	return w.columns == nil || slices.Contains(w.columns, column)
}

// add adds the effects of one statement, whose tokens have been located.
func (e *effects) add(ts tokens) {
	inserted := ""
	for i := range ts {
		switch {
		case ts.is(i, "INTO"):
			w := ts.insertAt(i)
			e.writes, inserted = append(e.writes, w), w.table
		case ts.is(i, "UPDATE") && ts.is(i-1, "DO"):
			e.writes = append(e.writes, write{verb: "UPDATE", table: inserted, columns: ts.updatedColumns(i)})
		case ts.is(i, "UPDATE") && ts.is(i+1, "OR"):
			e.writes = append(e.writes, write{verb: "UPDATE", table: ts.tableAt(i + 3), columns: ts.updatedColumns(i), replaces: ts.is(i+2, "REPLACE")})
		case ts.is(i, "UPDATE"):
			e.writes = append(e.writes, write{verb: "UPDATE", table: ts.tableAt(i + 1), columns: ts.updatedColumns(i)})
		case ts.is(i, "DELETE"):
			e.writes = append(e.writes, write{verb: "DELETE", table: ts.tableAt(i + 2)})
		case ts.is(i, "IN"), ts.is(i, "FROM", "JOIN", ",", "(") && ts[i].place.query != nil && ts[i].place.clause == inOther:
			e.reads = append(e.reads, ts.tableAt(i+1))
		}
	}
	e.varies = e.varies || ts.varies(span{0, len(ts) - 1})
}

// tableAt returns the name that begins at token i, without its schema.
func (ts tokens) tableAt(i int) string { return ts.at(ts.lastOfName(i)).name() }

// insertAt returns the INSERT whose INTO is token i.
func (ts tokens) insertAt(i int) write {
	w := write{verb: "INSERT", table: ts.tableAt(i + 1), replaces: ts.is(i-1, "REPLACE")}
	next := ts.lastOfName(i+1) + 1
	if ts.is(next, "AS") {
		next += 2
	}
	if ts.is(next, "DEFAULT") {
		w.columns = []string{}
	} else if ts.is(next, "(") {
		w.columns = ts.namesIn(next)
	}
	return w
}

// namesIn returns the list of names in the bracket that opens at token i, without words such as DESC behind them.
func (ts tokens) namesIn(i int) (names []string) {
	for k := i + 1; k < ts[i].partner; k++ {
		if ts.is(k-1, "(", ",") && !ts.is(k, "(") {
			names = append(names, ts[k].name())
		}
	}
	return names
}

// updatedColumns returns the columns that the UPDATE at token i sets.
func (ts tokens) updatedColumns(i int) (columns []string) {
	for _, t := range ts[i:] {
		if t.place.query == ts[i].place.query && t.place.clause == inNames {
			columns = append(columns, t.name())
		}
	}
	return columns
}

// variesAt is varies for the token or the bracket at i.
func (ts tokens) variesAt(i int) bool { return ts.varies(span{i, max(i, ts[i].partner)}) }

// varies reports whether the tokens of s read the clock or draw a random value.
func (ts tokens) varies(s span) bool {
	r := replicator{tokens: ts}
	for i := s.first; i <= s.last; i++ {
		c, isCall := r.sensitiveCall(i)
		if ts.isClockKeyword(i) || isCall && (strings.HasPrefix(c.function, "random") || r.readsClock(c)) {
			return true
		}
	}
	return false
}
