package record

import (
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// One chosen id may have the children of several parents in turn, so it does not tell whose messages and children are
// found under it. Therefore what such a child publishes or spawns names that child's parent. Only an erasure reads this.
// Releases up to 0.4 neither write nor mind it.

// behalfKey is in the Meta of a message or a start, and in the History of the child that the start begins.
const behalfKey = "quorate_on_behalf_of"

// MarkBehalf notes on a message or a start what [ChosenBy] says of its sender.
func MarkBehalf(e *store.Event, chosenBy string) error {
	if chosenBy == "" {
		return nil
	}
	return e.Meta.Set(behalfKey, chosenBy)
}

// keepBehalf lets a child remember the mark of its start.
func keepBehalf(x *store.Execution, start *store.Event) {
	if chosenBy := get[string](start.Meta, behalfKey); chosenBy != "" {
		_ = x.History.Set(behalfKey, chosenBy) // a string always encodes
	}
}

// SQLBehalfOfEvent is the mark of a row of the inbox, or null.
func SQLBehalfOfEvent(d engine.Dialect) string { return sqlBehalf(d, "event", "meta") }

// SQLBehalfOfExecution is the mark of a row of the executions, or null.
func SQLBehalfOfExecution(d engine.Dialect) string { return sqlBehalf(d, "data", "history") }

// sqlBehalf parses only the rows that have the key's text.
func sqlBehalf(d engine.Dialect, column, field string) string {
	text := `CAST(` + column + ` AS TEXT)`
	hasKey := `(` + text + `,'"` + behalfKey + `"')>0`
	if d == engine.PostgreSQL {
		return `CASE WHEN strpos` + hasKey + ` THEN quorate_json(quorate_json(` + text + `,'` + field + `'),'` + behalfKey + `') END`
	}
	return `CASE WHEN instr` + hasKey + ` AND json_valid(` + text + `) THEN json_extract(` + text + `,'$.` + field + `.` + behalfKey + `') END`
}
