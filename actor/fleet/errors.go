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
	// ErrTimeout is the cause with which the context of a handler ends that ran for too
	// long: see [WithTimeout].
	ErrTimeout = fault.ErrTimeout
	// ErrStopped is the cause with which the context of a handler ends when its process
	// does not own the execution any more or is to stop, or the execution was terminated.
	ErrStopped = fault.ErrStopped
	// ErrStray is why an event is parked whose execution has finished or was never there: see
	// [WithStraysParked].
	ErrStray = record.ErrStray
	// ErrNotRunning is what [Fleet.Ready] returns while [Fleet.Run] is not under way, or is to
	// end.
	ErrNotRunning = errors.New("fleet: this process does not run the fleet")
)

// Permanent marks an error of a handler that would come again each time: the event is parked
// at once.
func Permanent(err error) error { return fault.Permanent(err) }

// Delivered is returned by a [Publisher] that fails on its way: the first n messages were delivered
// and do not come again, and err is why the next one was not. If err is nil it returns nil, so all
// messages count as delivered, whatever n is.
func Delivered(n int, err error) error {
	if err == nil {
		return nil
	}
	return publishing.Partial{N: n, Err: err}
}

// Again is returned by a handler that wants its event again after a pause. That does not
// count as an attempt. Later events of the execution wait. For errors.Is, Again(0) matches any pause.
// [Fleet.Status] counts the event as delayed meanwhile, or as retrying if an earlier attempt has failed.
func Again(after time.Duration) error { return fault.Again(after) }

// RejectedError is a handler's refusal of a call: see [Reject].
type RejectedError struct {
	// Code is for programs, such as "seat_taken", and Message for people.
	Code    string `json:"code"`
	Message string `json:"message"`
}

// Error returns the code and the message.
func (e *RejectedError) Error() string { return "rejected: " + e.Code + ": " + e.Message }

// Reject returns the error with which a handler refuses a call. The event is removed, nothing of the step
// is stored, and the caller gets a [*RejectedError]. If the event was only sent, nobody would hear of
// that, so the error is [Permanent].
// If the call was the first event of its id, no execution is created.
func Reject(code, message string) error { return Permanent(&RejectedError{code, message}) }

// rejection finds the refusal in a handler's error, or returns nil.
func rejection(err error) *process.Rejection {
	rejected, _ := errors.AsType[*RejectedError](err)
	return (*process.Rejection)(rejected)
}
