package oncall

import (
	"cmp"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/polling"
)

// StoreQueue describes rows of the store's own tables that wait for the application.
type StoreQueue struct {
	// Table is outbox, timers, expired or spawns. Name is the target, or the definition and the name of the timers.
	Table, Name string
	// What says how many wait, and since when. Cause says why, or is empty if they have not waited long.
	What, Cause string
	Error       string
	// Execution is the id of the oldest row's execution, or "".
	Execution string
	IsStuck   bool
}

// IsOutbox reports whether the rows are messages.
func (q StoreQueue) IsOutbox() bool { return q.Table == polling.OutboxTable }

// StoreQueues returns a description for each queue in which rows wait, or may wait unseen. A queue is stuck if it fails, or
// is later than tolerated.
func StoreQueues(all fleet.StoreQueues, tolerated time.Duration) (found []StoreQueue) {
	if all.Error != "" {
		return []StoreQueue{{Table: "store", What: "its timers, outbox and spawns cannot be read", Error: all.Error}}
	}
	for _, q := range all.ByName.All() {
		described := StoreQueue{Table: q.Table, Name: q.Name, What: describeWaiting(q), Error: q.Error, Execution: q.Execution}
		if q.Table == polling.TimersTable {
			described.Name = cmp.Or(q.DefinitionID, "no record") + " " + q.Name
		}
		described.IsStuck = q.IsFailing() || q.Late() > tolerated
		if described.IsStuck {
			described.Cause = describeCause(q)
		}
		found = append(found, described)
	}
	if all.Spawns.N > 0 {
		found = append(found, StoreQueue{Table: "spawns", What: words.Count(all.Spawns) + " waiting"})
	}
	return found
}

func describeWaiting(q fleet.StoreQueue) string {
	count, late := words.Count(q.Waiting), words.Short(q.Late())
	switch {
	case q.Table == polling.TimersTable:
		return count + " overdue, the oldest by " + late
	case q.Table == tables.ExpiredTable:
		return count + " not deleted, the oldest for " + late
	case q.Since.IsZero():
		return count + " waiting"
	}
	return count + " waiting, the oldest for " + late
}

func describeCause(q fleet.StoreQueue) string {
	switch {
	case q.IsHung:
		return "the function of Relay has not returned"
	case q.IsFailing():
		return "failed " + words.Ago(q.FailedAt)
	case q.IsRunning:
		return "a process is working through them"
	case q.Table == polling.OutboxTable:
		return "no process runs Relay for this target"
	case q.Table == polling.TimersTable:
		return "no process runs RunTimers for this name"
	}
	return "no process that uses records is running, or its log says why the sweep fails"
}

// CountStuck returns how many of the queues are stuck.
func CountStuck(queues []StoreQueue) (n int) {
	for _, q := range queues {
		if q.IsStuck {
			n++
		}
	}
	return n
}
