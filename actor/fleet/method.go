package fleet

import (
	"context"
	"fmt"
	"reflect"
	"strings"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Method is a typed handle for starting a job or workflow, or for sending one kind of event. In is the type
// of the input and Out the type of the result, and both can be any type that encodes to JSON. [Job], [OnCall]
// and [NewMethod] return a Method. It is safe for concurrent use.
//
// An event's data is always stored as a JSON object, so a Method wraps other values: 4 is stored as
// {"$value": 4}. You must wrap such values yourself when you use [Fleet.Send], [Step.Send], [Step.Spawn] or
// an SQL INSERT. The wrapped form also appears in [Failure.Data], [Child.Result] and a job's stored state.
type Method[In, Out any] struct {
	// Go compiles every method again for each pair of types, so the methods only pass their arguments on to the address.
	addressed
	job *Definition[store.Object] // if Job has made it
}

// NewMethod returns a Method without registering a function for it. Use it in a process that enqueues or
// sends work but does not run it. For a job or workflow, pass [Start] as the kind. NewMethod panics if
// definition or kind is empty, or if the kind is reserved.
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

// OnCall is like [On], but registers a handler that returns a reply, and returns the Method for calling it.
// The reply is committed together with the handler's changes. A reply larger than 1 MiB of JSON is a
// [Permanent] error.
//
// If the handler returns an error, it is retried while the caller keeps waiting. Errors from [Reject] and
// Permanent are not retried.
func OnCall[S, In, Out any](d *Definition[S], kind string, handle func(ctx context.Context, s *Step[S], in In) (Out, error), opts ...Option) *Method[In, Out] {
	mustHaveFunction(d.d.name, handle != nil)
	m := NewMethod[In, Out](d.f, d.d.name, kind)
	d.on(kind, opts, func(ctx context.Context, s *Step[S]) error {
		var in In
		if err := readEvent(&s.to.Event, &in, unpack); err != nil {
			return err
		}
		out, err := handle(ctx, s, in)
		if err != nil {
			return err
		}
		return s.to.Reply(out)
	})
	d.f.process.MayHaveCallers.Store(true)
	return m
}

// Job registers a background job with the given name, and returns the Method for starting it with
// [Method.Enqueue]. Each job calls your function with its input, and is retried if the function returns an error.
// The result is stored as the job's state, and is passed to the job's parent if it has one. Job accepts the same
// options as [Define], and panics in the same cases.
//
// [Method.Send] starts a job at an id that you choose. Job ids are reusable, as with [WithReuse]: a job that
// is sent while another is running at the same id runs afterwards. A job scheduled with [At] joins its id's
// queue when it falls due. A job is parked if its id belongs to another definition, or to a record of [actor.RecordsOf].
//
// [Fleet.Cancel] cancels the context of a running job. If the job's function still succeeds, the job ends as done.
// Its successors are cancelled in either case: the jobs that it has enqueued at its own id, and those of the same
// definition that it has enqueued with [EnqueueTo] under a generated id. A job that cancels itself is an exception: see Cancel.
// A job that has already failed permanently still completes its [OnJobFailure] handler.
//
// # Changing the input type
//
// You may add or remove fields of In. But a stored value is not used if decoding drops stored data and the type has a
// field that the writer's type lacked, because a field may have been renamed or moved. A zero value does not count as
// data. The job then waits for a program whose type fits, without using attempts, and [Fleet.Jobs] and [Fleet.Status]
// say why. There are three cures:
//
//   - If a field was renamed or moved, restore it.
//   - If the new field is unrelated, tag it with `quorate:"new"`. On an embedded struct, the tag covers all its fields.
//   - Retry the job by its id with [Fleet.RetryJobs], which accepts the loss of the fields that the error names. A retry by
//     filters accepts nothing.
//
// The rule also holds for events, states, checkpoints, results, replies, and what a workflow stores. Where no work waits, as
// in [Method.Load] or for the reply to a call, the reader gets an error although the work has succeeded, and only the first
// two cures apply. An input with data in an unexported field is refused when it is enqueued.
//
// JSON that no Go struct has written, such as a map or the input of quorate_send, may lack fields and have unknown
// keys. So may an input that release 0.12 or earlier has enqueued. Rather than run with an empty input, such a job
// fails with a [Permanent] error if both of these are true:
//
//   - In is a struct that has none of the stored input's fields.
//   - A value in the stored input could be decoded into a required field of In, which suggests that the field was
//     renamed.
//
// A field of In counts as required unless it is a pointer or an interface, or is tagged omitempty or omitzero. If no
// stored value would fit a required field, the job runs with the zero value, because it may no longer need the data.
func Job[In, Out any](f *Fleet, name string, run func(ctx context.Context, in In) (Out, error), opts ...Option) *Method[In, Out] {
	mustHaveFunction(name, run != nil)
	job := f.defineJob(name, opts, func(ctx context.Context, start *store.Event) (any, error) {
		var in In
		if err := readEvent(start, &in, unpackInput); err != nil {
			return nil, err
		}
		return run(ctx, in)
	})
	m := NewMethod[In, Out](f, name, Start)
	m.job = job
	return m
}

// jobFunc decodes a job's input from its start event, and calls the application's function.
type jobFunc func(ctx context.Context, start *store.Event) (result any, err error)

func (f *Fleet) defineJob(name string, opts []Option, run jobFunc) *Definition[store.Object] {
	d := Define[store.Object](f, name, append([]Option{WithReuse(), func(o *options) { o.job = true }}, opts...)...)
	d.on(Start, nil, func(ctx context.Context, s *Step[store.Object]) error {
		result, err := run(ctx, &s.to.Event)
		if err != nil {
			return err
		}
		packed, err := record.PackPayload(result)
		if err != nil {
			return fault.BadValue(fmt.Errorf("the result: %w", err))
		}
		s.State = packed.Data
		if s.to.Commit.Execution.ParentID != "" {
			s.Result(s.State)
		}
		record.ResultMark.Set(s.to.Commit.Execution, packed.Shape)
		s.to.EndJob()
		return s.to.Reply(result)
	})
	f.process.MayHaveCallers.Store(true)
	return d
}

// OnJobFailure registers a function that runs when a job has failed permanently and would otherwise be parked. If
// the function returns nil, the job ends as failed, its parent is notified, and a waiting caller gets [ErrFailed].
// See [OnFailure] for the other return values and for retries.
//
// If the job's input cannot be decoded, the failure handler is not called, and the job is treated as if it had no
// failure handler. OnJobFailure panics if job was not returned by [Job].
func OnJobFailure[In, Out any](job *Method[In, Out], handle func(ctx context.Context, in In, failure Failure) error, opts ...Option) {
	if job.job == nil {
		panic(fmt.Sprintf("fleet: OnJobFailure of %s: the method is not from Job", hidden.Of(job).Definition))
	}
	mustHaveFunction(job.job.d.name, handle != nil)
	OnFailure(job.job, func(ctx context.Context, s *Step[store.Object], failure Failure) error {
		var in In
		input := record.PayloadOf(&s.to.Event)
		if err := checkNames(input, &in); err != nil {
			return err
		}
		if unpackInput(input, &in) != nil {
			return failure
		}
		s.Fail(failure)
		return handle(ctx, in, failure)
	}, opts...)
}

// Send sends the method's event to an id that you choose, without waiting for a reply. Jobs that are sent to
// the same id run one at a time, in order. See [Fleet.Send] for the future and its errors.
//
// The usual way to start a job or workflow is [Method.Enqueue]. It supports tenants with [Under], and can
// derive the id from your data with [For].
func (m *Method[In, Out]) Send(ctx context.Context, id string, in In, opts ...SendOption) *actor.DoneFuture {
	return hidden.Of(&m.addressed).send(ctx, id, in, opts)
}

func (a *address) send(ctx context.Context, id string, in any, opts []SendOption) *actor.DoneFuture {
	s, err := a.newSending(ctx, id, in, opts)
	return a.Fleet.send(ctx, &s, err)
}

// Load returns the result and the stored record of the latest job or workflow run at an id, without waiting
// for it to finish. result is the zero value unless the job or run is done. For a job's attempts and errors,
// use [Method.Info].
//
// x.Status is [StatusQueued] until the execution's first commit. A job commits only when it ends, so even a
// running job has that status.
//
// Load returns the same errors as [Definition.Load]. The error also matches [store.ErrInvalid] if the
// method's kind is not [Start].
func (m *Method[In, Out]) Load(ctx context.Context, id string) (result Out, x *store.Execution, err error) {
	x, err = hidden.Of(&m.addressed).load(ctx, id, &result)
	return result, x, err
}

// load decodes the result of a job or run that is done into the value that result points to.
func (a *address) load(ctx context.Context, id string, result any) (*store.Execution, error) {
	if a.Kind != Start {
		return nil, &store.InvalidError{Field: "method", Reason: "is not that of a job or a workflow"}
	}
	x, err := a.Fleet.queued.LatestStarted(ctx, a.Definition, id)
	_, expectsNothing := result.(*struct{})
	if err != nil || x.Status != store.StatusDone || expectsNothing {
		return x, err
	}
	err = record.ResultMark.Of(x).CheckForReader(record.Unpack(x.Context), reflect.TypeOf(result).Elem())
	if err == nil {
		err = unpack(record.Payload{Data: x.Context}, result)
	}
	if err != nil {
		return x, fmt.Errorf("the work has succeeded, but its result does not fit the caller's type: %w", err)
	}
	return x, nil
}
