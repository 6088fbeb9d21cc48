package fleet

import (
	"context"
	"fmt"
	"strings"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Method sends one kind of event, with a payload and a reply that the compiler checks. Both may be any
// JSON value. [OnCall], [Job] and [NewMethod] return one. It is safe for concurrent use.
//
// An event's data is always a JSON object, so a method wraps any other value: 4 is stored as {"$value": 4}. Write that form
// yourself in [Fleet.Send], [Step.Send], [Step.Spawn] and an INSERT. Expect it in [Failure.Data], in [Child.Result] and in
// a job's state.
type Method[In, Out any] struct {
	// Go compiles every method again for each pair of types, so the methods only pass their arguments on to the address.
	addressed
	job *Definition[store.Object] // if Job has made it
}

// NewMethod returns a method without its handler, for a process that only sends. The kind of a [Job] is
// [Start]. It panics if a name is empty or the kind is reserved.
func NewMethod[In, Out any](f *Fleet, definition, kind string) *Method[In, Out] {
	m := new(Method[In, Out])
	*hidden.Of(&m.addressed) = newAddress(f, definition, kind)
	return m
}

func newAddress(f *Fleet, definition, kind string) address {
	reserved := kind == AnyKind || strings.HasPrefix(kind, record.OwnPrefix)
	if definition == "" || kind == "" || reserved {
		panic(fmt.Sprintf("fleet: method %q of %q: a name is empty or reserved", kind, definition))
	}
	return address{Fleet: f, Definition: definition, Kind: kind}
}

// OnCall is [On] for a handler that replies. The reply, 1 MiB of JSON at most, is stored with the step.
// An error leads to another attempt while the caller waits, unless it comes from [Reject] or [Permanent].
// A reply that is too large is a Permanent error too.
func OnCall[S, In, Out any](d *Definition[S], kind string, handle func(ctx context.Context, s *Step[S], in In) (Out, error), opts ...Option) *Method[In, Out] {
	mustHaveFunction(d.d.name, handle != nil)
	m := NewMethod[In, Out](d.f, d.d.name, kind)
	read := d.f.newPayloadReader(d.d, unpack)
	d.on(kind, opts, func(ctx context.Context, s *Step[S]) error {
		var in In
		if err := read(&s.to.Event, &in); err != nil {
			return err
		}
		out, err := handle(ctx, s, in)
		if err != nil {
			return err
		}
		return s.to.Reply(out)
	})
	d.f.process.Answers.Store(true)
	return m
}

// Job defines executions that run one function and finish, with its result as their state and as what
// a parent gets. Start one with [Method.Enqueue], or with [Method.Send] at an id of your own. That may be used again,
// as with [WithReuse]: a job that is sent while its id runs, runs afterwards.
// [Fleet.Cancel] cancels the function's context. The options and panics are those of [Define].
//
// A job with [At] joins the line of its id when it is due. A cancelled job whose function succeeds all the same ends as
// done, and one that has already failed still completes its [OnJobFailure].
//
// A job that waits may have been sent before the fields of In were renamed. So that it does not run on zero values,
// it is parked if both of these hold:
//
//   - In is a struct, and has none of the payload's fields.
//   - One of the payload's values would suit a required field of In.
//
// A field is required unless it is a pointer or an interface, or has the option omitempty or omitzero.
// If only the first holds, the job runs on the zero value, since it may not need the data. Each process logs that once
// for each set of lost fields, up to 16 sets.
func Job[In, Out any](f *Fleet, name string, run func(ctx context.Context, in In) (Out, error), opts ...Option) *Method[In, Out] {
	mustHaveFunction(name, run != nil)
	job := f.defineJob(name, opts, func(ctx context.Context, start *store.Event, read payloadReader) (any, error) {
		var in In
		if err := read(start, &in); err != nil {
			return nil, err
		}
		return run(ctx, in)
	})
	m := NewMethod[In, Out](f, name, Start)
	m.job = job
	return m
}

// jobFunc decodes a job's input from its start event, and calls the application's function.
type jobFunc func(ctx context.Context, start *store.Event, read payloadReader) (result any, err error)

func (f *Fleet) defineJob(name string, opts []Option, run jobFunc) *Definition[store.Object] {
	d := Define[store.Object](f, name, append([]Option{WithReuse(), func(o *options) { o.job = true }}, opts...)...)
	read := f.newPayloadReader(d.d, unpack)
	d.on(Start, nil, func(ctx context.Context, s *Step[store.Object]) error {
		result, err := run(ctx, &s.to.Event, read)
		if err != nil {
			return err
		}
		if s.State, err = record.Pack(result); err != nil {
			return Permanent(fmt.Errorf("the result: %w", err))
		}
		f.process.CheckFields(name, s.ID, result)
		if s.to.Commit.Execution.ParentID != "" {
			s.Result(s.State)
		}
		s.to.EndJob()
		return s.to.Reply(result)
	})
	f.process.Answers.Store(true)
	return d
}

// OnJobFailure is [OnFailure] for a method that [Job] has returned, and panics for any other. If handle
// returns nil, the job ends as failed, which its parent hears, and a caller gets [ErrFailed]. A job
// whose payload cannot be decoded is parked without a call of handle.
func OnJobFailure[In, Out any](job *Method[In, Out], handle func(ctx context.Context, in In, failure Failure) error, opts ...Option) {
	if job.job == nil {
		panic(fmt.Sprintf("fleet: OnJobFailure of %s: the method is not from Job", hidden.Of(job).Definition))
	}
	mustHaveFunction(job.job.d.name, handle != nil)
	OnFailure(job.job, func(ctx context.Context, s *Step[store.Object], failure Failure) error {
		var in In
		if unpackInput(failure.Data, &in) != nil {
			return failure
		}
		s.Fail(failure)
		return handle(ctx, in, failure)
	}, opts...)
}

// Send sends the event without asking for a reply: see [Fleet.Send].
func (m *Method[In, Out]) Send(ctx context.Context, id string, in In, opts ...SendOption) *actor.DoneFuture {
	return hidden.Of(&m.addressed).send(ctx, id, in, opts)
}

func (a *address) send(ctx context.Context, id string, in any, opts []SendOption) *actor.DoneFuture {
	s, err := a.newSending(ctx, id, in, opts)
	return a.Fleet.send(ctx, &s, err)
}

// Load returns the state of the latest job or workflow run that was sent to an id, without waiting for its end. The
// Status of x is [StatusQueued] until the first step is stored, which for a job is its end. result is zero unless the
// job or run is done. Load may go through the due events of the definition. The errors are those of [Definition.Load],
// and [store.ErrInvalid] unless the method's kind is [Start].
func (m *Method[In, Out]) Load(ctx context.Context, id string) (result Out, x *store.Execution, err error) {
	x, err = hidden.Of(&m.addressed).load(ctx, id, &result)
	return result, x, err
}

// load decodes the result of a job or run that is done into the value that result points to.
func (a *address) load(ctx context.Context, id string, result any) (*store.Execution, error) {
	if a.Kind != Start {
		return nil, &store.InvalidError{Field: "method", Reason: "is not that of a job or a workflow"}
	}
	x, err := a.Fleet.queued.Latest(ctx, a.Definition, id)
	_, expectsNothing := result.(*struct{})
	if err == nil && x.Status == store.StatusDone && !expectsNothing {
		err = unpack(x.Context, result)
	}
	return x, err
}
