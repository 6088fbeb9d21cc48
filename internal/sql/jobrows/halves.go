package jobrows

import (
	"cmp"
	"slices"
	"strings"
)

// Each half of the view reads its table in a part for each state. There the state is a constant, so a database leaves out the
// parts that a query does not ask for. Parts give their conditions as a column, since PostgreSQL takes a join into a
// UNION ALL only if nothing in it has a WHERE.

// half is the rows of the view that come from one table.
type half struct {
	table, name string
	id          string // its column with the job's id
	// texts and numbers are the columns that isShown and values read, beside id, definition_id and state.
	texts, numbers []string
	parts          []part
	isShown        string
	// values are by their names in valueColumns. One that is missing is null.
	values map[string]string
}

// part is the rows of a table that have one state.
type part struct {
	state     State
	condition string
}

// valueColumns follow id, definition and state in the view.
var valueColumns = []string{"input", "result", "error", "attempts", "attempts_left", "sent_at", "next_attempt_at", "finished_at"}

func (h half) value(column string) string { return cmp.Or(h.values[column], "NULL") }

// inParts selects id, definition_id, state and is_in beside some columns.
func (h half) inParts(columns []string) string {
	var selects []string
	for _, p := range h.parts {
		own := []string{
			asText(h.id) + ` AS id`,
			asText("definition_id") + ` AS definition_id`,
			collated(`CAST('`+string(p.state)+`' AS TEXT)`) + ` AS state`,
			p.condition + ` AS is_in`,
		}
		selects = append(selects, `SELECT `+strings.Join(append(own, columns...), ",")+` FROM `+h.table+` `+h.name)
	}
	return strings.Join(selects, ` UNION ALL `)
}

// asText gives a column the same type in all parts, also if others have made its table.
func asText(column string) string {
	return collated(`CAST(` + column + ` AS TEXT)`)
}

// selectBoth makes the values once, from the rows of all parts. Whatever is within a half, or in the view's WHERE, the
// planner copies into each part, and evaluates before a join has chosen its rows. So isShown is in a subquery of its own.
func selectBoth(waiting, stored half) string {
	either := func(ofWaiting, ofStored string) string {
		return `CASE WHEN ` + waiting.name + `.seq IS NOT NULL THEN ` + ofWaiting + ` ELSE ` + ofStored + ` END`
	}
	columns := []string{stored.name + `.id AS id`, stored.name + `.definition_id AS definition`, stored.name + `.state AS state`}
	for _, column := range valueColumns {
		columns = append(columns, either(waiting.value(column), stored.value(column))+` AS `+column)
	}
	parts := waiting.inParts(slices.Concat(waiting.typed(), stored.nulls())) +
		` UNION ALL ` + stored.inParts(slices.Concat(waiting.nulls(), stored.typed()))
	// Each half knows the same row under its own name.
	return `SELECT ` + strings.Join(columns, ",") + ` FROM (` + parts + `) ` + waiting.name +
		` CROSS JOIN LATERAL (SELECT ` + waiting.name + `.*) ` + stored.name +
		` CROSS JOIN LATERAL ` + firstRow(`1 AS v WHERE `+either(waiting.isShown, stored.isShown)) + ` shown WHERE ` + waiting.name + `.is_in`
}

// firstRow returns a subquery for the first row of a SELECT, which is given without that word and has one column v.
//
// PostgreSQL charges each row for all subqueries, and by that sum it decides to compile and optimize a query, which takes
// seconds for this view. So an empty series goes first, which it takes for a thousand rows. It then expects to need a
// thousandth of the whole, and compiles only for so many jobs that reading them takes longer.
func firstRow(selection string) string {
	return `(SELECT NULL AS v FROM generate_series(1,(SELECT 0 AS n)) no_rows UNION ALL SELECT ` + selection + ` LIMIT 1)`
}

// typed returns the half's columns for its own parts, and nulls those for the parts of the other.
func (h half) typed() []string { return h.cast(func(column string) string { return column }) }
func (h half) nulls() []string { return h.cast(func(string) string { return "NULL" }) }

func (h half) cast(value func(column string) string) (columns []string) {
	for _, column := range h.texts {
		columns = append(columns, asText(value(column))+` AS `+column)
	}
	for _, column := range h.numbers {
		columns = append(columns, `CAST(`+value(column)+` AS BIGINT) AS `+column)
	}
	return columns
}
