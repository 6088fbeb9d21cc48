package flow

import (
	"context"
	"encoding/json"
	"errors"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// Do runs a step and returns its result, or a [*StepError] after its last attempt. A step whose outcome is
// stored never runs again. One that is interrupted does, with the same key: pass that on as an idempotency
// key. do must not use r, nor change variables of the workflow, since replays skip it.
//
// A crash or an outage of the database can interrupt a step. So can [fleet.Fleet.Resume], while several steps execute.
// [fleet.Fleet.Suspend] lets executing steps finish.
//
// Errors and panics are retried as a handler's are, with [fleet.Permanent], [fleet.Again] and the options
// [fleet.WithMaxAttempts], [fleet.WithRetryPause], [fleet.WithBackoff] and [fleet.WithTimeout]. With [fleet.WithHalt], a step that
// runs out of attempts parks the run instead of returning its error. Cheap steps may have [WithSharedCommit].
//
// If the run gives an executing step up, by being cancelled or ending or by [Future.Cancel], then [context.Cause] of the
// step's context matches [ErrCancelled] as well as [context.Canceled]. It does not when a deployment interrupts the step,
// nor after [fleet.Fleet.Terminate].
func Do[T any](r *Run, name string, do func(ctx context.Context, key string) (T, error), opts ...fleet.Option) (T, error) {
	f := Go(r, name, do, opts...)
	if f.o.isDetached {
		return f.Await()
	}
	return f.await() // Go has checked the goroutine, which takes a walk of the stack
}

// Go is [Do] without waiting. The step starts when the function next waits, beside up to 99 others. A run
// that succeeds first finishes its steps, except those that have lost in [First]. The failure of a
// step that is never awaited is only logged.
func Go[T any](r *Run, name string, do func(ctx context.Context, key string) (T, error), opts ...fleet.Option) *Future[T] {
	o := r.declareCode(runlog.Step, name, do != nil, opts)
	if o.Open() || o.State == runlog.Cancelled { // see reopenLosers
		o.do = func(ctx context.Context, key string) (json.RawMessage, error) {
			result, err := do(ctx, key)
			if err != nil {
				return nil, err
			}
			value, err := encode(result)
			if err != nil {
				return nil, mistake{err}
			}
			return value, nil
		}
	}
	if o.Open() {
		r.queue = append(r.queue, o)
	}
	return &Future[T]{o}
}

// Undo registers a compensation. If the workflow's function returns an error, also after a cancellation, its
// compensations run one by one, the last first. Each is a step with the options of [Do] and a key of its own,
// and may have the name of the step that it undoes. One that fails for good parks the run.
//
// A step that fails may have taken effect. To cover that, call Undo before it, and undo by [Run.NextKey].
//
// A refund must not come before its charge. So the run first stops or awaits what it has under way, including the losers
// of [First] and futures that were cancelled:
//
//   - A step that executes has its context cancelled, and is awaited. One in backoff is not tried again.
//   - A child is cancelled, and awaited.
//   - A call is withdrawn or awaited: see [Call].
//   - A child or call that has not begun is discarded after 5 seconds, if its definition is paused or has no worker.
//     One that has begun needs a worker.
//
// A step, child or call that succeeds all the same returns its result.
//
// A run cannot wait for what has no reply: events that its steps have sent, messages that wait for a publisher, and the
// children that a successful child has left running. These may take effect after the compensation. Use [Call] instead.
// Or send the compensation by the same route, to the same id or publisher, so that it arrives after them.
func (r *Run) Undo(name string, undo func(ctx context.Context, key string) error, opts ...fleet.Option) {
	r.register(name, undo, false, opts)
}

func (r *Run) register(name string, undo func(ctx context.Context, key string) error, final bool, opts []fleet.Option) {
	o := r.declareCode(runlog.Undo, name, undo != nil, opts)
	r.compensates = true
	if o.Final != final && !r.dry && !o.isDetached {
		o.Final = final
		r.m.log.touch(o.Entry)
	}
	o.do = func(ctx context.Context, key string) (json.RawMessage, error) { return nil, undo(ctx, key) }
	if !o.isDetached {
		r.undos = append(r.undos, o)
		r.search.found(o)
	}
}

func (r *Run) declareCode(kind runlog.Kind, name string, hasFunction bool, opts []fleet.Option) *operation {
	policy, err := r.m.policy(opts)
	if !hasFunction {
		err = errors.New("the function is nil")
	} else if policy.SharedCommit && kind != runlog.Step {
		err = errors.New("WithSharedCommit is not for compensations")
	}
	r.require(string(kind), name, err)
	o, _ := r.declare(kind, name)
	o.policy = policy
	return o
}

// Sleep waits until d after the run first came here. Its only error matches [ErrCancelled].
func Sleep(r *Run, name string, d time.Duration) error {
	_, err := After(r, name, d).Await()
	return err
}

// After is [Sleep] without waiting, for [First].
func After(r *Run, name string, d time.Duration) *Future[struct{}] {
	o, isNew := r.declare(runlog.Sleep, name)
	if isNew {
		o.Due = r.clock.dueAfter(d)
	}
	return &Future[struct{}]{o}
}

func dueAfter(d time.Duration) int64 { return time.Now().Add(max(d, 0)).UnixMicro() }

// Spawn starts a workflow or a [fleet.Job] as a child, which any process may run. A run that fails or is
// cancelled cancels its children, and waits for them before it compensates. They outlive one that succeeds.
func Spawn[In, Out any](r *Run, name string, child *fleet.Method[In, Out], in In) *Future[Out] {
	return request(r, runlog.Child, name, child, "", in)
}
