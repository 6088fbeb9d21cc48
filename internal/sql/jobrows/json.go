package jobrows

import (
	"github.com/quorate/quorate/internal/sql/facts"
)

// These expressions add to those of package facts what only the views on PostgreSQL need.

// lastAt is the last string of the array at a path.
func lastAt(column string, path ...string) string {
	return valueAt(column, path...) + `->>-1`
}

// valueAt is the JSON value for which the object at a path stands: see record.Pack. It is jsonb.
func valueAt(column string, path ...string) string {
	last := len(path) - 1
	return `quorate_value(` + facts.SQLText(pg, column, path[:last]...) + `,'` + path[last] + `')`
}
