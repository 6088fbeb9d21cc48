package jobrows

import (
	"strings"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// These expressions read a column that holds JSON. Each is null if the column holds anything else, since other services
// write rows too. Those for SQLite do without the operator ->: a program with an older SQLite could not open a file
// whose schema has it.

// hasKey tells, without parsing, that a key stands somewhere in a column.
func hasKey(d engine.Dialect, column, key string) string {
	return query.Instr(d) + `(CAST(` + column + ` AS TEXT),'"` + key + `":')>0`
}

// textAt is the value at a path. A string comes without its quotes.
func textAt(d engine.Dialect, column string, path ...string) string {
	text := `CAST(` + column + ` AS TEXT)`
	if d == engine.SQLite {
		return `CASE WHEN json_valid(` + text + `) THEN json_extract(` + text + `,` + pathOf(path) + `) END`
	}
	for _, key := range path {
		text = `quorate_json(` + text + `,'` + key + `')`
	}
	return text
}

// numberAt is the number at a path.
func numberAt(d engine.Dialect, column string, path ...string) string {
	if d == engine.SQLite {
		return textAt(d, column, path...)
	}
	return `CAST(substring(` + textAt(d, column, path...) + ` FROM '^[0-9]{1,18}') AS bigint)`
}

// lastAt is the last string of the array at a path.
func lastAt(d engine.Dialect, column string, path ...string) string {
	if d == engine.PostgreSQL {
		return valueAt(d, column, path...) + `->>-1`
	}
	return `json_extract(` + textAt(d, column, path...) + `,'$[#-1]')`
}

// valueAt is the JSON value for which the object at a path stands: see record.Pack. It is jsonb on PostgreSQL.
func valueAt(d engine.Dialect, column string, path ...string) string {
	last := len(path) - 1
	if d == engine.PostgreSQL {
		return `quorate_value(` + textAt(d, column, path[:last]...) + `,'` + path[last] + `')`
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
	pair := `json_extract(` + text + `,` + pathOf(path) + `,'$[0]')`
	return `CASE WHEN NOT json_valid(` + text + `) THEN NULL WHEN json_type(` + text + `,` + pathOf(path) + `) IS NOT NULL` +
		` THEN substr(` + pair + `,2,length(` + pair + `)-length('[,null]')) END`
}

func pathOf(keys []string) string { return `'$."` + strings.Join(keys, `"."`) + `"'` }
