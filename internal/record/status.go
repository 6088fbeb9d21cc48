package record

import (
	"strings"

	"github.com/quorate/quorate/store"
)

// StatusQueued is what lists show of an execution in the phase [Queued]. It is never stored.
const StatusQueued store.Status = "QUEUED"

// StoredStatuses are all others.
var StoredStatuses = []store.Status{
	store.StatusPending, store.StatusRunning, store.StatusSuspended, store.StatusCancelling, store.StatusDone, store.StatusFailed, store.StatusCancelled,
}

// Cancelling is what operators see in place of a phase while a request to cancel waits.
const Cancelling = "cancelling"

// IsHalted tells from a summary whether an execution is in the phase [Halted].
func IsHalted(it *store.Summary) bool {
	return it.Status == store.StatusSuspended && strings.HasPrefix(it.Error, haltPrefix)
}
