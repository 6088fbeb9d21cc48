package oncall

import (
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
)

// StoreQueue describes the waiting rows of one of the store's own tables. Those are the application's to handle, so
// they raise no alarm.
type StoreQueue struct {
	Table, What string
	// Execution is the id of the oldest row's execution, or "".
	Execution string
}

// StoreQueues returns a description for each table in which rows wait, or may wait unseen.
func StoreQueues(q fleet.StoreQueues) (found []StoreQueue) {
	if q.Error != "" {
		return []StoreQueue{{Table: "store", What: "its timers, outbox and spawns cannot be read: " + q.Error}}
	}
	if q.OverdueTimers.N > 0 {
		what := words.Count(q.OverdueTimers) + " overdue, the oldest by " + words.Short(q.Late())
		found = append(found, StoreQueue{Table: "timers", What: what, Execution: q.OverdueExecution})
	}
	if q.Outbox.N > 0 {
		found = append(found, StoreQueue{Table: "outbox", What: words.Count(q.Outbox) + " waiting"})
	}
	if q.Spawns.N > 0 {
		found = append(found, StoreQueue{Table: "spawns", What: words.Count(q.Spawns) + " waiting"})
	}
	return found
}
