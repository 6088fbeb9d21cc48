package inboxrow

import (
	"strconv"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

const (
	// PriorityKey is in the Meta of an event that was sent with a priority, from 0 to MaxPriority.
	PriorityKey = "quorate_priority"
	MaxPriority = 4

	// priorityMember lacks its first quote, since each event is searched for it, and SQLite stops wherever the first byte fits.
	priorityMember = PriorityKey + `":`
)

// The index of such events, by which a worker finds them behind a backlog. It goes by the event's text, so it is only
// a hint: a payload may have a member of the same name.

// SQLPrioritized is the condition of that index.
func SQLPrioritized(d engine.Dialect) string {
	return `name IS NULL AND parked+0=0 AND ` + priorityAt(d) + `>0`
}

// SQLPriority is the priority of one of its rows, as a text.
func SQLPriority(d engine.Dialect) string {
	return `substr(event,` + priorityAt(d) + `+` + strconv.Itoa(len(priorityMember)) + `,1)`
}

// SQLNotBefore is [Row.NotBefore] in milliseconds.
const SQLNotBefore = `(CASE WHEN retry_at>due THEN retry_at ELSE due END)`

func priorityAt(d engine.Dialect) string { return query.Instr(d) + `(event,'` + priorityMember + `')` }
