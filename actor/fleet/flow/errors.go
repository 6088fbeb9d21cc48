package flow

import (
	"errors"
	"fmt"

	"github.com/quorate/quorate/internal/runlog"
)

// Errors of steps, for errors.Is.
var (
	// ErrCancelled means that the run, or the child that was awaited, was cancelled. After
	// [fleet.Fleet.Cancel], the steps under way and all later ones return it.
	ErrCancelled = runlog.ErrCancelled
	// ErrTimeout means that [Receive] got no message in time. A step that takes too long has fleet.ErrTimeout.
	ErrTimeout = errors.New("no message came in time") // journals hold this text
)

// StepError is the error of every step that has not succeeded. It is made from the journal, even the first
// time, so that all replays see the same. The journal keeps texts: errors.Is finds a sentinel that the
// original error wrapped by its text, and errors.As finds none of the original types.
type StepError struct {
	// Step is the step's name in the journal.
	Step string
	// Attempts is how often its function has failed.
	Attempts int
	// Err stands for the original error.
	Err error
}

// Error returns the step's name and the original text.
func (e *StepError) Error() string { return fmt.Sprintf("step %q: %v", e.Step, e.Err) }

// Unwrap returns Err.
func (e *StepError) Unwrap() error { return e.Err }

// mistake is an error inside a step that is the program's, so it parks the run.
type mistake struct{ error }
