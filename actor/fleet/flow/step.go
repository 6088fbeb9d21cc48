package flow

import (
	"context"
	"encoding/json"
	"errors"
	"reflect"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/json/statejson"
)

// Do runs a step and returns its result, or a [*StepError] if the step fails. Once its outcome is stored, a
// step never runs again. An interrupted step does run again, with the same key, so pass that key to other services as
// an idempotency key. Replays skip the step's function, so that function must not change the workflow's variables, or
// call any method of r except ID, Version and Logger.
//
// A crash or a database outage can interrupt a step. So can [fleet.Fleet.Resume], if several steps are executing.
// [fleet.Fleet.Suspend] lets executing steps finish.
//
// A step that returns an error or panics is retried like a job. The step may return [fleet.Permanent] or
// [fleet.Again], and takes the options [fleet.WithMaxAttempts], [fleet.WithRetryPause], [fleet.WithBackoff] and
// [fleet.WithTimeout]. [WithSharedCommit] reduces the number of commits for cheap steps.
//
// A step fails if it returns a Permanent error, or uses up the attempts that WithMaxAttempts has set at any level. With
// [fleet.WithHalt], using up those attempts parks the run instead. Without WithMaxAttempts, the step is retried until it
// succeeds or the run no longer needs it. The pause after its 24th attempt then applies to all later attempts, and is up
// to 5 minutes by default. Timers, messages and cancellation still reach the run.
//
// The step's context is cancelled when the run no longer needs the step: the run is cancelled, ends, or calls
// [Future.Cancel]. [context.Cause] then matches both [ErrCancelled] and [context.Canceled]. The cause does not match
// ErrCancelled if a deployment or [fleet.Fleet.Terminate] interrupts the step.
func Do[T any](r *Run, name string, do func(ctx context.Context, key string) (T, error), opts ...fleet.Option) (T, error) {
	f := Go(r, name, do, opts...)
	if f.o.isDetached {
		return f.Await()
	}
	return f.await() // Go has already checked the goroutine, which costs a walk of the stack
}

// Go is like [Do], but returns a future instead of waiting. The step starts when the workflow function next waits. Up
// to 100 steps of a run execute at once, or fewer while the process is short of CPU: see [fleet.WithConcurrency].
//
// If the workflow function returns successfully, the run finishes its remaining steps before it ends, except for
// those that lost in [First]. The failure of a step that is never awaited is only logged.
func Go[T any](r *Run, name string, do func(ctx context.Context, key string) (T, error), opts ...fleet.Option) *Future[T] {
	o := r.declareCode(runlog.Step, name, do != nil, opts)
	if o.Open() || o.State == runlog.Cancelled { // see reopenLosers
		o.Shape = statejson.ShapeOf(reflect.TypeFor[T]()) // stored with the result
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

// Undo registers a compensation. If the workflow's function returns an error, including [ErrCancelled], its
// compensations run one at a time in reverse order. Each compensation is a step with its own idempotency key, and
// takes the options of [Do]. It may have the same name as the step that it undoes. A compensation that fails
// permanently, or uses up its attempts (25 by default), parks the run.
//
// A step that fails may still have taken effect. So call Undo before the step, and identify the step's effect by the
// key from [Run.NextKey].
//
// A compensation, such as a refund, must not overtake the work that it undoes. So before a run compensates, it stops
// or awaits all its work in progress, including futures that lost in [First] or were cancelled:
//
//   - An executing step has its context cancelled, and is awaited. A step in backoff is not tried again.
//   - A child is cancelled, and awaited.
//   - A call is withdrawn or awaited: see [Call].
//   - If a child or call has not started, and its definition is paused or has no worker, the child or call is
//     discarded after 5 seconds. If the child or call has started, the run waits until a worker ends it.
//
// A step, child or call that succeeds despite the cancellation returns its result.
//
// Before it compensates, a run cannot wait for work that sends no reply: events that its steps have sent, messages
// that wait for a publisher, and children that a successful child has left running. Such work may take effect after
// the compensation. Use [Call] instead, or send the compensation to the same id or publisher, so that it arrives
// after the work that it undoes.
func (r *Run) Undo(name string, undo func(ctx context.Context, key string) error, opts ...fleet.Option) {
	r.register(name, undo, false, opts)
}

// register implements Undo and, if final is true, Finally.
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

// declareCode is [Run.declare] for a step or compensation. It parks the run if the function or an option is invalid.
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

// Sleep waits for d, counted from when the run first reached this call. To wait until a given time, compute d from
// [Run.Now]. The only possible error matches [ErrCancelled].
func Sleep(r *Run, name string, d time.Duration) error {
	_, err := After(r, name, d).Await()
	return err
}

// After is like [Sleep], but returns a future instead of waiting. Use it as a timer in [First].
func After(r *Run, name string, d time.Duration) *Future[struct{}] {
	o, isNew := r.declare(runlog.Sleep, name)
	if isNew {
		o.Due = r.dueAfter(d)
	}
	return &Future[struct{}]{o}
}

func dueAfter(d time.Duration) int64 { return time.Now().Add(max(d, 0)).UnixMicro() }

// Spawn starts a workflow or a [fleet.Job] as a child, which may run in any process that defines it. If the parent
// run fails or is cancelled, it cancels its children, and waits for them before it compensates. If the parent
// succeeds, its children keep running.
//
// If a job returns a [fleet.Permanent] error, it ends as failed, and the run gets that error. A job that runs out of
// attempts, or cannot decode its input or encode its result, is parked. The run then waits for it, unless the job has
// [fleet.WithoutParking].
func Spawn[In, Out any](r *Run, name string, child *fleet.Method[In, Out], in In) *Future[Out] {
	return request(r, runlog.Child, name, child, "", in)
}
