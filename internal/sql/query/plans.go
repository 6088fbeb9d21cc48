package query

import "github.com/quorate/quorate/store/engine"

// These pieces leave a planner no choice. The doc comment of package tables says when each is needed.

// NoSort follows a table in a FROM clause of PostgreSQL, so that the statement's ORDER BY decides which index is read.
//
// It joins one row, which the planner takes for a thousand. Sorting those costs more than reading any index that has the
// order, whatever the statistics say. A column that is compared with = drops out of the order. To keep it there, compare
// it with BETWEEN, or with =ANY(ARRAY[…]) if it is the first of the index.
const NoSort = ` CROSS JOIN generate_series(1,(SELECT 1)) no_sort`

// NoSortOn returns [NoSort] for the dialect that needs it.
func NoSortOn(d engine.Dialect) string {
	if d == engine.PostgreSQL {
		return NoSort
	}
	return ""
}

// In follows a column that has to be among the values of a subquery. PostgreSQL would make a join of IN, and might begin
// that with the table. If an index is to find the rows, the column must be its first.
func In(d engine.Dialect, subquery string) string {
	if d == engine.PostgreSQL {
		return `=ANY(ARRAY(` + subquery + `))`
	}
	return ` IN (` + subquery + `)`
}

// Definitions returns the recursive table d(x), which has the definitions in some rows, and a NULL at its end. It takes one
// look into an index for each. rows is a table that is called n, with a WHERE clause.
func Definitions(rows string) string {
	first := func(condition string) string {
		return `(SELECT n.definition_id FROM ` + rows + condition + ` ORDER BY n.definition_id LIMIT 1)`
	}
	return `d(x) AS (SELECT ` + first(``) + ` UNION ALL SELECT ` + first(` AND n.definition_id>d.x`) + ` FROM d WHERE d.x IS NOT NULL)`
}

// Rare returns a condition on a column of an index, for which SQLite searches that index even if its statistics say that
// most rows have the same value there.
func Rare(d engine.Dialect, condition string) string {
	if d == engine.SQLite {
		return `unlikely(` + condition + `)`
	}
	return condition
}

// Unmerged ends a subquery whose columns should be computed once, however often they are used.
func Unmerged(d engine.Dialect) string {
	if d == engine.PostgreSQL {
		return ` OFFSET 0`
	}
	return ` LIMIT -1 OFFSET 0`
}
