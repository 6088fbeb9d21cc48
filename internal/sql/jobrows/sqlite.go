package jobrows

import (
	"fmt"
	"strings"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/sqllex"
)

// A node of rqlite keeps two idle connections for reads, and each further one parses the whole schema. So every byte of a
// view costs all who read, also the application. The expressions of package facts each check their JSON, and views that are
// made of them are more than twice as long. These are written out instead, and give a name to what they need twice: j is a
// row's JSON, or null if it is not valid. SQLite puts such a subquery back in place when it plans.
//
// A program with an older SQLite has to be able to open the file. So they do without -> and NOT MATERIALIZED.

// compact returns a statement without its comments, and without the spaces beside its signs.
func compact(sql string) string {
	var text strings.Builder
	var last sqllex.Lexer
	for l := (sqllex.Lexer{SQL: sql, SQLite: true}); l.Next(); last = l {
		partsWords := last.Kind != sqllex.Other && l.Kind != sqllex.Other
		if partsWords || sql[last.Start:last.End] == "strftime" {
			text.WriteByte(' ')
		}
		text.WriteString(sql[l.Start:l.End])
	}
	return text.String()
}

// sqliteMillis is the time by the database's clock.
//
// rqlite parses each statement in which the name of a time function is followed by a bracket, and replaces 'now' by the
// time at which it gets the statement. The space keeps the view's text as it is. The two halves keep the view on the clock
// even if rqlite parses it.
const sqliteMillis = `(strftime ('%J', 'n' || 'ow') - 2440587.5) * 86400000`

// sqliteTime turns seconds since 1970 into a text, since SQLite has no type for times. Such texts are ordered as their times.
func sqliteTime(seconds string) string {
	return `strftime ('%Y-%m-%dT%H:%M:%fZ', ` + seconds + `, 'unixepoch')`
}

// validJSON is the text of a column, or null if that is no JSON. Other services write rows too.
func validJSON(column string) string {
	return fmt.Sprintf(`CASE WHEN json_valid(CAST(%s AS TEXT)) THEN CAST(%[1]s AS TEXT) END`, column)
}

// pairAt is the text [value,null] for a path in j, or null if nothing is there. Only for several paths does json_extract
// leave values as they are written, so it also asks for one that no object has.
func pairAt(path string) string {
	return fmt.Sprintf(`CASE WHEN json_type(j, '%s') NOTNULL THEN json_extract(j, '%[1]s', '$[0]') END`, path)
}

// unpacked is the JSON for which the value of such a pair stands: see record.Pack.
func unpacked(pair string) string {
	const packed = `[{"` + inboxrow.Packed + `":`
	between := func(prefix, suffix string) string {
		return fmt.Sprintf(`substr(p, %d, length(p) - %d)`, len(prefix)+1, len(prefix+suffix))
	}
	return `(
		SELECT CASE
			WHEN instr(p, '` + packed + `') = 1 AND json_remove(p, '$[0].` + inboxrow.Packed + `') = '[{},null]'
			THEN ` + between(packed, `},null]`) + `
			ELSE ` + between(`[`, `,null]`) + `
		END
		FROM (SELECT ` + pair + ` p)
	)`
}
