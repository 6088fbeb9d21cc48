package flow

import (
	"errors"
	"fmt"
	"reflect"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// Errors that steps and waits return. Test for them with [errors.Is].
var (
	// ErrCancelled means that the run, or the child that was awaited, was cancelled. After
	// [fleet.Fleet.Cancel], the steps under way and all later ones return it.
	ErrCancelled = runlog.ErrCancelled
	// ErrTimeout means that [Receive] got no message in time. A step that takes too long fails with [fleet.ErrTimeout]
	// instead.
	ErrTimeout = errors.New("no message came in time") // journals hold this text
)

// StepError is the error of a step, wait, child or call that did not succeed. It is rebuilt from the journal, even
// the first time, so that every replay sees the same error.
//
// On a StepError, [errors.Is] recognises a wrapped sentinel error by its text. A custom Is method is honoured only if
// the function tests the error right after the step has failed. Matches with the sentinel errors of io/fs and context
// are always preserved.
//
// On a StepError, [errors.As] finds a wrapped error only if that error's data is in exported fields that JSON can
// encode. The target cannot be an interface type. A warning is logged if errors.As fails to find a type that the
// original error had.
//
// errors.Is and errors.As also work on the error that a parent or a caller gets. The journal stores an error's
// exported fields, so tag secrets with `json:"-"`. It keeps up to 32 wrapped errors of 256 bytes each for errors.Is,
// and up to 16 error types totalling 16 KiB for errors.As.
type StepError struct {
	// Step is the step's name in the journal.
	Step string
	// Attempts is the number of failed attempts of the step.
	Attempts int
	// Err is the original error, as reconstructed from the journal.
	Err error
}

// Error returns the step's name and the original text.
func (e *StepError) Error() string { return fmt.Sprintf("step %q: %v", e.Step, e.Err) }

// Unwrap returns Err.
func (e *StepError) Unwrap() error { return e.Err }

// mistake marks an error inside a step as a bug in the program. It parks the run, and the step is not retried. Journals
// store the names of error types, so this type must not be renamed.
type mistake struct{ error }

// storedError is the error of a journal entry, as the function receives it. The original error's Is method cannot be
// stored, so its answers are recorded in the journal.
type storedError struct {
	seen *runlog.Error
	of   *operation
}

func (e *storedError) Error() string { return e.seen.Text }
func (e *storedError) Unwrap() error { return e.seen }

// As always returns false, so that errors.As continues with the wrapped error. It warns if the journal could not store
// the target's type. It parks the run if that type has changed, because the function would take a different branch than
// before.
func (e *storedError) As(target any) bool {
	t, r := reflect.TypeOf(target).Elem(), e.of.run
	if !isCalledBy((*Run).call) || !r.executing.Load() || r.unwinding {
		return false
	}
	if err := e.seen.Misfit(t); r.m.accepted.Covers(err) {
		e.seen = e.seen.Converted(t)
		if !r.dry {
			e.of.Error = e.of.Error.Converted(t)
			r.m.log.touch(e.of.Entry)
		}
	} else if err != nil {
		r.requireFit(e.of.Kind, e.of.Name, fmt.Errorf("its error: %w", err))
	}
	if !r.dry && e.seen.HasLost(t) {
		r.m.turn.Worker.Warn("errors.As misses a type that the journal cannot hold", fmt.Errorf("step %q has failed with a %s; look for it inside the step", e.of.Name, t))
	}
	return false
}

// Is reports whether the original error's Is method matches target, and records a match in the journal for replays.
func (e *storedError) Is(target error) bool {
	learned, r := e.seen.Learn(target), e.of.run
	if learned == nil {
		return false
	}
	// The fields of the run may be read only from inside its function.
	inFunction := isCalledBy((*Run).call) && r.executing.Load()
	if inFunction && !r.dry && !r.unwinding {
		if latest := e.of.Error.Learn(target); latest != nil {
			e.of.Error = latest
			r.m.log.touch(e.of.Entry)
		}
	}
	return true
}
