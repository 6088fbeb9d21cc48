package record

import (
	"errors"
	"fmt"
	"strings"
)

// The row of an event has no column for why it was parked. It has only the text of an error, which every release writes
// and reads. The texts of these errors are therefore a stored format: they must never change, and an error that wraps
// one must begin with its text.
var (
	// ErrStray is fleet.ErrStray.
	ErrStray = errors.New("the execution has finished or was never there")
	// ErrFirstParked parks an event behind the one that would create its execution.
	ErrFirstParked = errors.New("the event that creates the execution is parked: replay that one first, or both together")
	// ErrRefused parks an event of a workflow, and lets the run continue.
	ErrRefused = errors.New("the workflow does not accept the event")
	// ErrNoRoom is the refusal of a message that does not fit into the journal.
	ErrNoRoom = fmt.Errorf("%w: the journal has no room for it", ErrRefused)
	// ErrNotStarted is the refusal of a message that comes before the start of its run.
	ErrNotStarted = fmt.Errorf("%w: the run has not started", ErrRefused)
	// ErrUnhandled leaves an event to a process that knows its kind. The event is not parked.
	ErrUnhandled = errors.New("no process that runs its definition knows this kind of event")
)

// Reason is why the fleet has parked an event, or left it to other processes.
type Reason uint8

// The reasons. Each except the first represents the error of the same name.
const (
	OtherReason Reason = iota // the event has no error, or one that the fleet does not act on
	Stray
	FirstParked
	Refused // for any reason other than NoRoom and NotStarted
	NoRoom
	NotStarted
	Unhandled
)

// ReasonIn reads the reason from the error in an event's row.
func ReasonIn(text string) Reason {
	beginsWith := func(err error) bool { return strings.HasPrefix(text, err.Error()) }
	switch {
	case beginsWith(ErrStray):
		return Stray
	case beginsWith(ErrFirstParked):
		return FirstParked
	case beginsWith(ErrNoRoom):
		return NoRoom
	case beginsWith(ErrNotStarted):
		return NotStarted
	case beginsWith(ErrRefused):
		return Refused
	case text == ErrUnhandled.Error():
		return Unhandled
	}
	return OtherReason
}

// IsRefusal reports whether a workflow has refused the event, for whatever reason.
func (r Reason) IsRefusal() bool { return r == Refused || r == NoRoom || r == NotStarted }
