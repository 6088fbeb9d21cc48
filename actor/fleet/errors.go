package fleet

import (
	"errors"
	"time"
)

var (
	// ErrTimeout is the cause with which the context of a handler ends that ran for too
	// long: see [WithTimeout].
	ErrTimeout = errors.New("fleet: the handler has run for too long")
	// ErrStopped is the cause with which the context of a handler ends when its process
	// does not own the execution any more or is to stop, or the execution was terminated.
	ErrStopped = errors.New("fleet: this process gives the execution back")
	// ErrStray is why an event is parked whose execution has finished or was never there: see
	// [WithStraysParked].
	ErrStray = errors.New("the execution has finished or was never there")
	// ErrNotRunning is what [Fleet.Ready] returns while [Fleet.Run] is not under way, or is to
	// end.
	ErrNotRunning = errors.New("fleet: this process does not run the fleet")
)

// permanent is an error that no retry mends.
type permanent struct{ error }

func (p permanent) Unwrap() error { return p.error }

// Permanent marks an error of a handler that would come again each time: the event is parked
// at once.
func Permanent(err error) error {
	if err == nil {
		return nil
	}
	return permanent{err}
}

// delivered is an error of a publisher that has done a part of its work.
type delivered struct {
	n int
	error
}

func (d delivered) Unwrap() error { return d.error }

// Delivered is returned by a [Publisher] that fails on its way: the first n messages were delivered
// and do not come again, and err is why the next one was not.
func Delivered(n int, err error) error {
	if err == nil {
		return nil
	}
	return delivered{n, err}
}

// again is no failure: the event is to be handled later.
type again struct{ after time.Duration }

func (a again) Error() string { return "to be handled again in " + a.after.String() }

// Again is returned by a handler that wants its event again after a pause. That does not
// count as an attempt. Later events of the execution wait.
func Again(after time.Duration) error { return again{max(0, after)} }
