package flow

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// Future is a step, timer, message, child or call that a run can wait for. Only the goroutine of the workflow's
// function may use it.
type Future[T any] struct{ o *operation }

// Await waits for the outcome, and may be called again. The error is a [*StepError].
func (f *Future[T]) Await() (value T, err error) {
	if !f.o.run.enter() {
		return value, &StepError{Step: f.o.Name, Err: errGoroutine}
	}
	return f.await()
}

// await is Await for a caller that has already checked the goroutine.
func (f *Future[T]) await() (value T, err error) {
	r := f.o.run
	f.o.noteAwaited()
	if err := r.scout.inventedFailure(f.o); err != nil {
		return value, err
	}
	if r.search.skips(f.o, reflect.TypeFor[T]().Size() > 0) || r.scout.skips(f.o) {
		r.scout.stopAtQuantity(r, reflect.TypeFor[T]())
		return invented[T](r.scout), nil
	}
	if err := r.await(f.o); err != nil {
		return value, err
	}
	if _, empty := any(value).(struct{}); f.o.Kind == runlog.Call && len(f.o.Value) == 0 && !empty {
		return value, &StepError{Step: f.o.Name, Err: errNoValue}
	}
	value, err = read[T](r, f.o.Entry) // decode even the first time, so that replays get the same value
	r.requireFit(f.o.Kind, f.o.Name, err)
	return value, nil
}

// Awaitable is a [*Future] of any type.
type Awaitable interface{ operation() *operation }

func (f *Future[T]) operation() *operation { return f.o }

// All waits for all futures, even if some fail. It returns their results in order, and the error of the first failed
// future in argument order.
func All[T any](futures ...*Future[T]) (results []T, first error) {
	for _, f := range futures {
		f.o.noteAwaited()
	}
	results = make([]T, len(futures))
	for i, f := range futures {
		var err error
		results[i], err = f.Await()
		first = cmp.Or(first, err)
	}
	return results, first
}

// First waits until one of the futures has succeeded or failed, and returns its index. The journal stores the winner
// under name. The other futures continue until the run ends, and may still be awaited. The only possible error
// matches [ErrCancelled].
//
// The winner of First is the future whose outcome was stored first, whether it is a message, a child, a deadline or a
// step. So a message or a child's result still wins if a backlog or an executing step delays its delivery. To decide
// between a message and a step, First compares timestamps from the sender's clock and the worker's, so clock skew can
// affect the result.
func First(r *Run, name string, futures ...Awaitable) (int, error) {
	if len(futures) == 0 {
		r.require("first", name, errors.New("there are no futures"))
	}
	o, _ := r.declare(runlog.First, name)
	for _, f := range futures {
		candidate := f.operation()
		candidate.noteAwaited()
		if !o.isDetached {
			candidate.raced, o.candidates = true, append(o.candidates, candidate)
		}
	}
	if i, invents := r.scout.inventedWinner(o, len(futures)); invents {
		return i, nil
	}
	winner, err := (&Future[string]{o}).Await()
	if err != nil {
		return -1, err
	}
	i := slices.IndexFunc(o.candidates, func(candidate *operation) bool { return candidate.Name == winner })
	if i < 0 {
		r.require("first", o.Name, fmt.Errorf("its winner %q is not among the futures", winner))
	}
	return i, nil
}

// Cancel cancels the future, unless it has already ended. Its error then matches [ErrCancelled]. The run itself
// continues.
//
// For an executing step, Cancel cancels the step's context. For a child, it asks the child to end. After Cancel,
// Await still waits for the step or child, and returns its result if it succeeds anyway. A call that was already sent
// still takes effect, unless the run withdraws it: see [Call].
func (f *Future[T]) Cancel() {
	o, r := f.o, f.o.run
	if !r.enter() || r.dry || !o.Open() {
		return
	}
	m, again := r.m, o.CancelledByFunction
	o.CancelledByFunction = true
	switch x, executes := m.executing[o.Entry]; {
	case executes:
		x.cancel(errStepCancelled)
	case m.log.children[o.Child] != o.Entry:
		m.log.fail(o.Entry, errFutureCancelled())
	case !again:
		m.turn.Children.CancelChild(o.Child)
		m.log.touch(o.Entry)
		m.unsaved = true
	}
}

// errFutureCancelled returns the error of an entry that [Future.Cancel] has ended. Such an entry gets the state Failed,
// because Cancelled would mean that the whole run is cancelled.
func errFutureCancelled() *runlog.Error {
	return &runlog.Error{Text: "the future was cancelled", Causes: []string{ErrCancelled.Error()}}
}
