package record

import "github.com/quorate/quorate/store"

// IsRequestToWorker reports whether an event only asks a worker to cancel an execution, or to read it again. No caller
// waits for it.
func IsRequestToWorker(e *store.InboxEntry) bool {
	isRequest := e.Event.Kind == CancelKind && WithdrawnCall(&e.Event) == "" || e.Event.Kind == WakeKind
	return isRequest && !e.Parked
}
