package inboxrow

import (
	"github.com/quorate/quorate/internal/query"
	"github.com/quorate/quorate/store/engine"
)

// The conditions of the indexes by which operators find rows among a million timers. A query has to repeat one to the
// letter. They imply that of no other index, which leaves the planner no choice.

// SQLPlain and SQLLasting are those of the indexes by definition and by execution.
const (
	SQLPlain   = `due=0 AND parked=0`
	SQLLasting = `(name IS NOT NULL OR due>0 OR parked=1)`
)

// SQLAside selects the events that are delayed, urgent or parked, without timers.
const SQLAside = `name IS NULL AND due+parked>0`

// SQLTick selects the timers that may be the tick of a schedule.
func SQLTick(d engine.Dialect) string {
	return `name IS NOT NULL AND ` + query.Instr(d) + `(event,'"` + TickKey + `"')>0`
}

// TickKey is in the Meta of a tick.
const TickKey = "cron_tick"
