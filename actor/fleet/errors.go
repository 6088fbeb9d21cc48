package fleet

import (
	"errors"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/publishing"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
)

var (
	// ErrTimeout is the [context.Cause] of a job's or handler's context after the attempt has timed out. See
	// [WithTimeout].
	ErrTimeout = fault.ErrTimeout
	// ErrStopped is the [context.Cause] of a job's or handler's context when its process is shutting down, the
	// process no longer owns the execution, the job was cancelled, or the execution was terminated.
	ErrStopped = fault.ErrStopped
	// ErrStray is the error of an event that cannot be delivered, because its execution has finished or does not
	// exist. See [WithStraysDropped].
	ErrStray = record.ErrStray
	// ErrNotRunning is returned by [Fleet.Ready] when [Fleet.Run] is not running or is shutting down.
	ErrNotRunning = errors.New("fleet: this process does not run the fleet")
)

// Permanent marks an error as not retryable. When a job or handler returns it, the remaining attempts are
// skipped. By default the job or event is then parked as a dead letter. See [OnJobFailure], [OnFailure] and
// [WithoutParking] for alternatives.
func Permanent(err error) error { return fault.Permanent(err) }

// Delivered returns an error with which a [Publisher] reports partial success: the first n messages were
// delivered and are not retried, and the next one failed with err. If err is nil, Delivered returns nil, so
// all messages count as delivered regardless of n.
func Delivered(n int, err error) error {
	if err == nil {
		return nil
	}
	return publishing.Partial{N: n, Err: err}
}

// Again returns an error that snoozes the current job or event: it runs again after the given delay, without
// using up an attempt. Later events of the same execution wait in the meantime.
//
// errors.Is(err, Again(0)) matches an Again error with any delay. [Fleet.Status] counts a snoozed event as
// delayed, or as retrying if an earlier attempt has failed.
func Again(after time.Duration) error { return fault.Again(after) }

// RejectedError is a handler's refusal of a call: see [Reject].
type RejectedError struct {
	// Code is a machine-readable reason, such as "seat_taken". Message is a human-readable explanation.
	Code    string `json:"code"`
	Message string `json:"message"`
}

// Error returns the code and the message.
func (e *RejectedError) Error() string { return "rejected: " + e.Code + ": " + e.Message }

// Reject returns an error with which a handler refuses a call. The event is removed, none of the handler's
// changes are stored, and the caller gets a [*RejectedError]. If the call was the first event for its id, no
// execution is created.
//
// If the event came from Send rather than Call, no caller could see the rejection, so Reject is treated as a
// [Permanent] error.
func Reject(code, message string) error { return Permanent(&RejectedError{code, message}) }

// rejection finds the refusal in a handler's error, or returns nil.
func rejection(err error) *process.Rejection {
	rejected, _ := errors.AsType[*RejectedError](err)
	return (*process.Rejection)(rejected)
}
