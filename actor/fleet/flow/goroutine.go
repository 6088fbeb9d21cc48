package flow

import (
	"errors"
	"reflect"
	"runtime"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// This file keeps other goroutines than the function's away from a Run.

var (
	errInStep    = mistake{errors.New("flow: a Run is used inside a step")}
	errGoroutine = mistake{errors.New("flow: a Run is used by another goroutine than its workflow's; use flow.Go for parallel steps")}
)

// enter reports whether the caller may use the run, which is parked otherwise. A step is stopped by a
// panic. In a goroutine of the application's, that would end the process.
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

// isCalledBy reports whether a function that is never inlined is on the caller's stack. Goroutines have no
// cheaper identity.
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
