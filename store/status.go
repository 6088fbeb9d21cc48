package store

import "github.com/quorate/quorate/internal/sql/facts"

// Status is the lifecycle state of an [Execution]. [StatusDone], [StatusFailed] and
// [StatusCancelled] are final.
type Status string

// The statuses an Execution may have.
const (
	// StatusPending means created but not started. It is the status of a new execution.
	StatusPending Status = "PENDING"
	// StatusRunning means started but not finished.
	StatusRunning Status = "RUNNING"
	// StatusDone means finished normally.
	StatusDone Status = "DONE"
	// StatusCancelled means ended by a cancellation.
	StatusCancelled Status = "CANCELLED"
	// StatusSuspended means paused until it is resumed.
	StatusSuspended Status = "SUSPENDED"
	// StatusCancelling means that a cancellation is in progress. A fleet never sets this status,
	// and treats it like StatusRunning.
	StatusCancelling Status = "CANCELLING"
	// StatusFailed means ended by an error.
	StatusFailed Status = "FAILED"
)

var allStatuses = []Status{
	StatusPending, StatusRunning, StatusDone, StatusCancelled, StatusSuspended, StatusCancelling, StatusFailed,
}

// statusNames lists the valid statuses for error messages.
const statusNames = "PENDING, RUNNING, DONE, CANCELLED, SUSPENDED, CANCELLING, FAILED"

// Valid reports whether s is one of this package's Status constants. The empty Status is not.
func (s Status) Valid() bool {
	switch s {
	case StatusPending, StatusRunning, StatusDone, StatusCancelled,
		StatusSuspended, StatusCancelling, StatusFailed:
		return true
	}
	return false
}

// Finished reports whether s is final: done, cancelled or failed. A status that
// is not [Status.Valid] is not finished.
func (s Status) Finished() bool {
	return facts.IsFinished(string(s))
}
