package flow

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// Finally registers a step that runs at the end, whether the run succeeds, fails or is cancelled. Use it where other
// functions use defer, for example to release a lock. [fleet.Fleet.Terminate] skips it.
//
// Steps registered with Finally run in one sequence with the compensations, in reverse order of registration, and
// follow the same rules (see [Run.Undo]). A run that has registered a Finally cannot end if the deployed code lacks
// it. To remove a Finally, first empty its function, and delete the call once the runs that registered it have ended.
//
// Do not run a step with defer in place of Finally. A cancelled run skips such a step, with a warning. The step
// also does not start when the function is unwound for a wait. A deferred function that starts a step during a panic
// parks the run, even if it has first recovered from the panic.
func (r *Run) Finally(name string, do func(ctx context.Context, key string) error, opts ...fleet.Option) {
	r.register(name, do, true, opts)
}

// maxRecordedCancelErrors is how often a function may get ErrCancelled before its further cancelled operations are no
// longer added to the journal.
const maxRecordedCancelErrors = 100

// cancelsWithoutEntry reports whether a new operation gets ErrCancelled without a journal entry, because the function
// has already ignored many such errors. It also logs a warning for each step that a cancelled run skips. If the
// function keeps adding compensations or effects far beyond the journal's limit, cancelsWithoutEntry ends the function.
func (r *Run) cancelsWithoutEntry(kind runlog.Kind, name string) bool {
	if !r.sawCancel || !r.m.isClosing() || kind == runlog.Change {
		return false
	}
	if runsWhileClosing(kind) { // such an operation always needs its entry
		if r.cancelErrors > maxRecordedCancelErrors && len(r.m.log.named) >= r.m.MaxSteps+closingSteps {
			r.endCancelled()
		}
		return false
	}
	if kind == runlog.Step {
		r.m.turn.Worker.Warn("a cancelled run skips a step", fmt.Errorf("step %q: to clean up, use Run.Finally or Run.Undo", name))
	}
	return r.cancelErrors > maxRecordedCancelErrors
}

// countCancelError counts an ErrCancelled that the function is about to get. It ends a function that keeps ignoring the
// error.
func (r *Run) countCancelError() {
	r.cancelErrors++
	if r.m.isClosing() && r.cancelErrors > r.m.MaxSteps+closingSteps {
		r.endCancelled()
	}
}

// endCancelled ends the function's goroutine as if the function had returned ErrCancelled.
func (r *Run) endCancelled() {
	r.failure, r.unwinding = runlog.NewError(ErrCancelled), true
	runtime.Goexit()
}

// abortIfUnwinding parks the run if a deferred call tries to add a step during a panic or runtime.Goexit.
func (r *Run) abortIfUnwinding(stack *callStack) {
	switch cause, site := unwoundBy(stack.callers()); cause {
	case "runtime.Goexit":
		r.abort(fleet.Permanent(errors.New("the workflow has ended its goroutine")))
	case panicFunction:
		if !r.isStrict() {
			r.stopUnlessRecovered(site)
		} else if !r.m.header.CancelledTwice { // see ignoresPanic
			r.abort(fleet.Permanent(fmt.Errorf("the workflow panics at %s, and a deferred call then begins a step; use Run.Finally", site)))
		}
	}
}

// unwoundBy finds out whether callers include a deferred call that runs during a panic or runtime.Goexit. If so, cause
// is the name of that runtime function, and site is the application's file and line that led to it, as a stack trace
// prints them. Otherwise both are "".
func unwoundBy(callers []uintptr) (cause, site string) {
	for _, pc := range callers {
		switch name := functionAt(pc - 1); {
		case name == "":
		case name == "runtime.Goexit", name == panicFunction:
			cause = name
		case cause != "" && !strings.HasPrefix(name, "runtime.") && !strings.HasPrefix(name, "internal/"):
			file, line := runtime.FuncForPC(pc - 1).FileLine(pc - 1)
			return cause, fmt.Sprint(file, ":", line)
		}
	}
	return "", ""
}

// panicFunction is the name of the runtime's function that runs deferred calls during a panic. It is not exported,
// so a release of Go may rename it.
var panicFunction = func() (name string) {
	defer func() {
		var caller [1]uintptr
		runtime.Callers(2, caller[:])
		name = functionAt(caller[0] - 1)
		_ = recover()
	}()
	panic("flow: looking for the function that panics")
}()

// functions caches function names by program counter. Each new step needs them, and the runtime builds the name of a
// generic function again for each request.
var functions sync.Map

// functionAt returns the name of the function that contains pc, or "".
func functionAt(pc uintptr) string {
	name, found := functions.Load(pc)
	if !found {
		name, _ = functions.LoadOrStore(pc, runtime.FuncForPC(pc).Name())
	}
	return name.(string)
}
