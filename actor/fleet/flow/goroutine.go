package flow

import (
	"errors"
	"reflect"
	"runtime"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// This file ensures that only the workflow function's own goroutine uses a Run.

var (
	errInStep    = mistake{errors.New("flow: a Run is used inside a step")}
	errGoroutine = mistake{errors.New("flow: a Run is used by another goroutine than its workflow's; use flow.Go for parallel steps")}
)

// enter reports whether the caller is on the workflow function's goroutine, and so may use the run. Any other caller
// gets the run parked. In a step, enter panics, which stops the step. In a goroutine that the application has started,
// a panic would end the process, so enter returns false there.
func (r *Run) enter() bool {
	switch {
	case r.executing.Load() && isCalledBy((*Run).call):
		r.exitIfStopped()
		return true
	case isCalledBy(execute):
		panic(errInStep)
	}
	r.m.misused.Store(true)
	return false
}

// exitIfStopped ends the function's goroutine if it is being unwound, or if another goroutine has used the Run.
func (r *Run) exitIfStopped() {
	if !r.unwinding && r.m.misused.Load() {
		r.fault, r.unwinding = fleet.Permanent(errGoroutine), true
	}
	if r.unwinding {
		runtime.Goexit()
	}
}

// detached returns an operation that is not in the journal, and never runs.
func (r *Run) detached(kind runlog.Kind, name string) *operation {
	return &operation{Entry: &runlog.Entry{Kind: kind, Name: name, State: runlog.Cancelled}, run: r, isDetached: true}
}

// isCalledBy reports whether function is on the caller's stack. function must never be inlined. There is no cheaper way
// to identify a goroutine.
func isCalledBy(function any) bool {
	entry := runtime.FuncForPC(reflect.ValueOf(function).Pointer()).Entry()
	var stack [32]uintptr
	for skip, n := 0, len(stack); n == len(stack); skip += n {
		n = runtime.Callers(skip, stack[:])
		for _, pc := range slices.Backward(stack[:n]) {
			if f := runtime.FuncForPC(pc - 1); f != nil && f.Entry() == entry {
				return true
			}
		}
	}
	return false
}
