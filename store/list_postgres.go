package store

import (
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// On PostgreSQL, each subquery of a list has an ORDER BY that only the intended index satisfies. The
// plan then does not depend on statistics: see [query.NoSort]. The documentation of package plan explains
// the other SQL idioms, such as OFFSET 0.

// withHiddenParameters returns the statement's SQL, in which the planner cannot see the values of the parameters. Those
// would make a new plan look cheaper than the prepared one, so that each list would be planned anew.
//
// It is only for a statement whose index is fixed by [query.NoSort]. Without a known limit, any other may get a full scan.
func (l *listBuilder) withHiddenParameters() string {
	if l.dialect != engine.PostgreSQL {
		return l.sql.String()
	}
	return strings.ReplaceAll(l.sql.String(), "?", "(SELECT ?)")
}

// labelOrder orders the rows of one label by id. Including the name keeps the planner from using the
// primary key.
func (l *listBuilder) labelOrder() string { return l.inDirection("l.name", "l.execution_id") }

// fromLabelOnPostgres scans the index for a label (l), and looks up the execution of each match (e).
func (l *listBuilder) fromLabelOnPostgres(label listLabel) {
	l.add(" FROM (")
	for i, value := range l.valuesOf(label) {
		if i > 0 {
			l.add(" UNION ALL ")
		}
		l.addName("(SELECT l.name,l.execution_id FROM "+label.table()+" l"+query.NoSort+" WHERE l.name=ANY(ARRAY[", label)
		l.add("]) AND l.value=? ORDER BY "+l.labelOrder()+")", value)
	}
	l.add(") l CROSS JOIN LATERAL (SELECT * FROM executions x WHERE " + l.inByteOrder("x.id") + "=l.execution_id OFFSET 0) e WHERE true")
}

// addLabelConditionOnPostgres appends the condition that the execution of l also has a label.
func (l *listBuilder) addLabelConditionOnPostgres(label listLabel) {
	values := l.valuesOf(label)
	l.addName(" AND (SELECT o.value FROM "+label.table()+" o WHERE o.execution_id=l.execution_id AND o.name||''=", label)
	l.add(") IN ("+query.Marks(len(values))+")", values...)
}

// maxSortedByTime chooses the plan for a list with an id prefix that is ordered by time. If fewer
// executions of a definition and status have the prefix, all of them are read and sorted. Otherwise
// the time index is scanned for the prefix.
const maxSortedByTime = 5000

// fromStatusIndexOnPostgres appends a FROM clause that yields, as e, at least the first page of each
// definition and status.
func (l *listBuilder) fromStatusIndexOnPostgres(limit engine.Value) {
	columns := "p.id,p.quorate_moved"
	if l.readsRowsOnce() {
		columns = "p.*"
	}
	executions := "SELECT " + columns + " FROM executions p" + query.NoSort + " WHERE p.quorate_list=k.y AND p.definition_id="
	// ANY keeps the definition in the sort order. With plain equality, the primary key would satisfy that
	// order too.
	byID, byTime := executions+"ANY(ARRAY[d.x])", executions+"d.x"
	idOrder := " ORDER BY " + l.inDirection("p.definition_id", l.inByteOrder("p.id"))
	timeOrder := " ORDER BY " + l.indexOrder("p")

	l.add(" FROM d CROSS JOIN k CROSS JOIN LATERAL (")
	switch {
	case !l.isOrderedByTime():
		l.add(byID)
		l.addRangeConditions("p")
		l.add(idOrder+" LIMIT ?) e", limit)
	case l.query.IDPrefix == "":
		l.add(byTime)
		l.addRangeConditions("p")
		l.add(timeOrder+" LIMIT ?) e", limit)
	default:
		most := strconv.Itoa(maxSortedByTime)
		l.add("SELECT count(*)<" + most + " AS few FROM (" + byID)
		l.addPrefixConditions("p")
		l.add(idOrder + " LIMIT " + most + ") c) prefix CROSS JOIN LATERAL ((" + byID + " AND prefix.few")
		l.addRangeConditions("p")
		l.add(idOrder + " LIMIT " + most + ") UNION ALL (" + byTime + " AND NOT prefix.few")
		l.addRangeConditions("p")
		l.add(timeOrder+" LIMIT ?)) e", limit)
	}
}
