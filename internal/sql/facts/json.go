package facts

import (
	"strings"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// These expressions read a column that holds JSON. They find nothing if the column holds anything else, since other
// services write rows too. Those for SQLite do without the operator ->: a program with an older SQLite could not open a
// file whose schema has it.

// SQLText is the value at a path, or null. A string comes without its quotes.
func SQLText(d engine.Dialect, column string, path ...string) string {
	text := `CAST(` + column + ` AS TEXT)`
	if d == engine.SQLite {
		return `CASE WHEN json_valid(` + text + `) THEN json_extract(` + text + `,` + sqlitePath(path) + `) END`
	}
	for _, key := range path {
		text = `quorate_json(` + text + `,'` + key + `')`
	}
	return text
}

// SQLNumber is the number at a path, or null.
func SQLNumber(d engine.Dialect, column string, path ...string) string {
	if d == engine.SQLite {
		return SQLText(d, column, path...)
	}
	return `CAST(substring(` + SQLText(d, column, path...) + ` FROM '^[0-9]{1,18}') AS bigint)`
}

// SQLRareNumber is [SQLNumber] for a key that few rows have. The other rows are not parsed.
func SQLRareNumber(d engine.Dialect, column string, path ...string) string {
	return `CASE WHEN ` + mentions(d, column, path[len(path)-1]) + ` THEN ` + SQLNumber(d, column, path...) + ` END`
}

// SQLHas tells that there is a value at a path.
func SQLHas(d engine.Dialect, column string, path ...string) string {
	return `CASE WHEN ` + mentions(d, column, path[len(path)-1]) + ` THEN ` + SQLText(d, column, path...) + ` IS NOT NULL ELSE false END`
}

// mentions tells, without parsing, that a word stands in quotes somewhere in a column. It may be a user's.
func mentions(d engine.Dialect, column, word string) string {
	return query.Instr(d) + `(CAST(` + column + ` AS TEXT),'"` + word + `"')>0`
}

// sqlitePath returns the argument by which SQLite's functions take a path.
func sqlitePath(keys []string) string { return `'$."` + strings.Join(keys, `"."`) + `"'` }
