package jobrows

import (
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store/engine"
)

// These expressions add to those of package facts what only the views need.

// lastAt is the last string of the array at a path.
func lastAt(d engine.Dialect, column string, path ...string) string {
	if d == engine.PostgreSQL {
		return valueAt(d, column, path...) + `->>-1`
	}
	return `json_extract(` + facts.SQLText(d, column, path...) + `,'$[#-1]')`
}

// valueAt is the JSON value for which the object at a path stands: see record.Pack. It is jsonb on PostgreSQL.
func valueAt(d engine.Dialect, column string, path ...string) string {
	last := len(path) - 1
	if d == engine.PostgreSQL {
		return `quorate_value(` + facts.SQLText(d, column, path[:last]...) + `,'` + path[last] + `')`
	}
	const begin = `{"` + inboxrow.Packed + `":`
	isPacked := `instr(o,'` + begin + `')=1 AND json_remove(o,'$."` + inboxrow.Packed + `"')='{}'`
	inside := `substr(o,length('` + begin + `')+1,length(o)-length('` + begin + `')-1)`
	return `(SELECT CASE WHEN ` + isPacked + ` THEN ` + inside + ` ELSE o END FROM (SELECT ` + literalAt(column, path) + ` AS o))`
}

// literalAt is the JSON text at a path, on SQLite. Only for several paths does json_extract leave values as they are
// written. So it also asks for one that no object has, and takes the first item out of [value,null].
func literalAt(column string, path []string) string {
	text := `CAST(` + column + ` AS TEXT)`
	pair := `json_extract(` + text + `,` + facts.SQLitePath(path) + `,'$[0]')`
	return `CASE WHEN NOT json_valid(` + text + `) THEN NULL WHEN json_type(` + text + `,` + facts.SQLitePath(path) + `) IS NOT NULL` +
		` THEN substr(` + pair + `,2,length(` + pair + `)-length('[,null]')) END`
}
