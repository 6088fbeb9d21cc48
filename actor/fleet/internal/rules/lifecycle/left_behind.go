package lifecycle

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Parked events outlive their execution, and the id's next execution shares their inbox. An old click must not check out
// a new cart, so only an operator who names such an event by its number has it delivered.

// IsLeftBehind reports whether e was parked for an earlier execution of its id, or for none. x is what is stored under
// that id, or nil. The strays of a failed run have a rule of their own: see [MissedByRun].
func IsLeftBehind(x *store.Execution, e *store.InboxEntry) bool {
	if !IsParkedMessage(e) {
		return false // A start is for the execution that it begins, and [IsObsolete] judges the fleet's own events.
	}
	if IsParkedStray(e) {
		return true
	}
	mayHaveSeveralExecutions := x != nil && record.IsReusable(x)
	return mayHaveSeveralExecutions && isOfEarlierExecution(x, e)
}

// isOfEarlierExecution reports whether e was parked before the current execution of a reusable id began. If x has finished,
// the current execution is the one that comes next.
func isOfEarlierExecution(x *store.Execution, e *store.InboxEntry) bool {
	if x.Status.Finished() {
		return wasParkedBefore(e, x.FinishedAt)
	}
	// These two belong to x, although they may have been parked before x was stored.
	haltsIt := record.IsHaltedBy(x, e)
	waitsForItsFirstEvent := record.ReasonIn(e.Error) == record.FirstParked && !record.HasStarted(x)
	return !haltsIt && !waitsForItsFirstEvent && wasParkedBefore(e, x.CreatedAt)
}

// IsParkedStray reports whether an event was parked with the decision [ParkStray].
func IsParkedStray(e *store.InboxEntry) bool {
	return e.Parked && record.ReasonIn(e.Error) == record.Stray
}

// IsParkedMessage reports whether e is a parked event of the application, other than the start of a job or run.
func IsParkedMessage(e *store.InboxEntry) bool {
	return e.Parked && e.Event.Kind != record.StartKind && !record.IsOwn(e)
}

// CameTooLate reports whether e was parked because x had finished.
func CameTooLate(x *store.Execution, e *store.InboxEntry) bool {
	return IsParkedStray(e) && !wasParkedBefore(e, x.FinishedAt)
}

func wasParkedBefore(e *store.InboxEntry, t time.Time) bool {
	return e.ParkedAt().Before(t.Truncate(time.Millisecond))
}
