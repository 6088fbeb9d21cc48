package fleet

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/handlers"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/worker"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/sql/jobtally"
	"github.com/quorate/quorate/store"
)

// Definition is a kind of execution whose state is a Go type: see [Define].
//
// # What is refused
//
// A refused step counts as a [Permanent] error, so its event is parked or goes to [OnFailure]. The rules for a state also
// hold for checkpoints, for the results of workflows and their steps, and for the inputs of a workflow's children and
// calls. Events, messages, replies and the results of jobs have milder ones.
//
//   - NaN, a channel, a function, a cycle and text that is not UTF-8 are refused everywhere. So is a non-zero struct
//     without exported fields or a marshal method, such as most errors.
//   - A non-nil interface with methods, such as error, is refused in a state, unless an enclosing UnmarshalJSON restores
//     it. Elsewhere it is encoded as its value.
//   - A non-zero unexported field is refused in a state, and so is a field whose JSON name another one takes. Elsewhere
//     they are left out, which the log says once for each definition.
//   - A value that its own JSON or text methods do not read back is refused in a state. Elsewhere it is encoded by its
//     method.
//
// Locks, the internals of protobuf messages, and unexported fields inside a type with an unmarshal method are never a
// reason to refuse.
//
// # What counts as the same value
//
//   - Nil and empty slices and maps are the same. So are a nil pointer and a pointer to a nil pointer.
//   - A [time.Time] keeps its instant and offset, not its location. If the offset has seconds, it is stored in UTC.
//   - An any keeps its JSON, not its Go type. A number that float64 would round, such as 9007199254740993, comes back as a
//     json.Number. That holds for a handler's state and event and for [Definition.Load]; [store.Object.Decode] rounds as
//     encoding/json does.
//   - A type with both a marshal and an unmarshal method is trusted if the decoded value encodes to the same JSON again.
//     Some write other JSON each time, as with an encryption's nonce. Those are trusted if no exported field comes back
//     zero, and the decoded value decodes to itself again. Such a state costs one more decode for each step.
//   - Methods with pointer receivers are called everywhere, also on map values.
//
// # Fields that the type does not declare
//
// They stay under their name when a handler changes a struct field or map entry, even if it assigns the whole value. They
// stay with their elements when it appends to a list, and with the original when it copies a value. They are deleted with a
// map entry, a pointer that is set to nil, or a list that is emptied.
//
// The event waits for a program that declares them if the handler:
//
//   - edits, inserts, reorders or removes some elements of a list that holds unknown fields;
//   - appends an element that looks the same as one with unknown fields;
//   - removes a value with unknown fields and writes another of its type, as in renaming a map key;
//   - changes a value with unknown fields and writes its old content elsewhere.
//
// The reason is that only the values before and after the handler are compared. From [1, 2] to [2, 3], both elements may
// have changed, or the second may have moved to the front. An element with the same declared fields at the same index
// counts as unchanged. The handler has already run when such a change is found, and runs again on each try, so its external
// calls need [Step.Key]. The event's error gives the call of [Definition.RetireFields] that would end the wait.
//
// A type with JSON methods of its own is replaced as a whole when it changes. That includes the state's type. If it writes
// an object and drops a stored field, the log names the type. A [store.Object] or json.RawMessage keeps everything.
//
// An event that waits for another program uses up no attempts, and the later events of its execution wait behind it. Any
// process whose type fits handles it. Tag a new field omitzero: it then stays out of the states that do not use it, so
// fewer events wait during a rollout.
//
// # Types that hold less than is stored
//
// If a state cannot be decoded, as with 1.5 for an int, the event waits. null decodes as zero. A float32 rounds, and a
// short array drops elements: the handler gets the reduced value, and the log names the field. The loss is stored when a
// handler changes that number, or a list element that contains the number or array. If it changes such an array outside a
// list, the event waits.
type Definition[S any] struct {
	f     *Fleet
	d     *definition
	codec *statejson.Codec
}

// Load returns the state of an execution, and what else is stored of it, such as its status and
// outcome. It blocks until ctx ends at most. The errors are those of [actor.Store.Load], above
// all [store.ErrNotFound]. The state is migrated, see [Definition.Migrate]; x is as it is stored, so a
// queued execution is not found, or is the run before it: see [Fleet.Inspect].
func (d *Definition[S]) Load(ctx context.Context, id string) (state S, x *store.Execution, err error) {
	if queued.ShallTell(ctx, id) {
		if x, err = d.f.queued.Latest(ctx, d.d.name, id); err == nil && x.Status == StatusQueued {
			err = queued.ErrQueued
		}
	} else if x, err = d.f.store.Load(ctx, id).Await(ctx); err == nil && x.DefinitionID != d.d.name {
		err = fmt.Errorf("the execution %q is of another definition, %q: %w", id, x.DefinitionID, store.ErrNotFound)
	}
	if err != nil {
		return state, nil, err
	}
	migrated, err := d.d.migrations.view(x)
	if err == nil {
		_, err = d.decodeState(migrated, "", &state)
	}
	return state, x, err
}

// Wait loads an execution until what is stored of it meets a condition, and returns that as
// [Definition.Load] does. A web service answers like that when an event has been handled, rather than
// sent. There may be no execution yet.
//
// It blocks until ctx ends at most; then the event still waits, or has failed, and [Fleet.Inspect] says
// why. Its looks are a millisecond apart at first and half a second in the end, so it is for moments,
// not for days. Errors are the context's, and those of [actor.Store.Load].
func (d *Definition[S]) Wait(ctx context.Context, id string, until func(state S, x *store.Execution) bool) (state S, x *store.Execution, err error) {
	for pause := time.Millisecond; ; pause = min(2*pause, 500*time.Millisecond) {
		state, x, err = d.Load(ctx, id)
		switch {
		case err == nil && until(state, x):
			return state, x, nil
		case err != nil && !errors.Is(err, store.ErrNotFound):
			return state, x, err
		case !retry.Sleep(ctx, pause):
			return state, x, fmt.Errorf("wait for the execution %q: %w", id, retry.Ended(ctx))
		}
	}
}

// definition is what a process knows of a kind of execution, or of a publisher.
type definition struct {
	name string
	options
	worker     worker.Definition
	handlers   handlers.Definition
	migrations migrations
}

func (f *Fleet) newDefinition(name string, o options) *definition {
	d := &definition{name: name, options: o}
	d.worker = worker.Definition{
		Name: name, Priority: o.priority, Workers: o.concurrency, Periodic: o.periodic, Job: o.job, Kinds: make(map[string][]worker.Limit),
		NewExecutor: d.handlers.NewExecutor, Lead: func(ctx context.Context) { f.cleanUp(ctx, d) },
	}
	d.handlers = handlers.Definition{
		Rules:  lifecycle.Rules{Name: name, Reuse: o.reuse, Job: o.job, Halt: o.halt, ParkStrays: o.parkStrays, CreatedBy: o.createdBy, Knows: d.worker.Knows},
		Policy: o.policy(), Priority: o.priority, Periodic: o.periodic, Trace: o.trace, Payloads: o.payloads,
		Handlers: make(map[string]*handlers.Handler), AroundSteps: o.aroundSteps(),
		OwnTransaction: o.ownTransaction,
	}
	if o.job {
		d.handlers.Tally = jobtally.New(name)
		d.handlers.Unrecorded, d.handlers.History = o.unrecorded, o.history
		d.handlers.WithoutParking, d.handlers.FailedJobsExpire = o.unparked, o.keepFailed > 0
	}
	return d
}

// definition returns the one of that name, or nil.
func (f *Fleet) definition(name string) *definition {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.definitions[name]
}

// rulesOf returns those of a definition, or nil if this process does not know it.
func (f *Fleet) rulesOf(name string) *lifecycle.Rules {
	if d := f.definition(name); d != nil {
		return &d.handlers.Rules
	}
	return nil
}

// AnyKind stands for all kinds of events that have no handler of their own: see [On]. Those are also
// timers and the ends of children, but not the request to cancel, which [OnCancel] is for.
const AnyKind = "*"

// Define adds a definition to a fleet. Its executions keep their state as JSON, as package
// encoding/json encodes S. A step whose state would not decode to the same value again, such as one
// with data in an unexported field, is refused: its event is parked with the field's name.
//
// Stored fields that S does not declare are kept, so an old program does not erase what a new one
// wrote. Where that takes a guess, as when a handler edits a list whose elements have such fields,
// or where S cannot decode the state, the event waits for a program that can handle it. See
// [Definition.RetireFields] for fields that are gone for good. Types with JSON methods of their own
// have to keep unknown fields themselves.
//
// A generic machine takes [store.Object] for S, and for its events. Define panics if the name is
// empty or taken, an option is wrong, or [Fleet.Run] is under way.
func Define[S any](f *Fleet, name string, opts ...Option) *Definition[S] {
	o, err := f.options.with(ofDefinition, opts)
	must("define "+name, err)
	codec, news := statejson.New(reflect.TypeFor[S]()), new(process.News)
	codec.OnLoss = func(field string) {
		if news.IsNews(field) {
			f.options.log.Warn("fleet: a state's type drops stored digits or elements; widen it, or add a migration", "definition", name, "field", field)
		}
	}
	codec.OnDrop = func(of reflect.Type) {
		if news.IsNews("type " + of.String()) {
			f.options.log.Warn("fleet: a type's own JSON methods drop a stored field; unless that is meant, let them keep fields that they do not know", "definition", name, "type", of.String())
		}
	}
	return &Definition[S]{f, f.define(f.newDefinition(name, o)), codec}
}

// defining takes the lock for a change of a definition. It panics if Run would not see that.
func (f *Fleet) defining(name string) (unlock func()) {
	f.mu.Lock()
	if f.life != nil {
		f.mu.Unlock()
		panic(fmt.Sprintf("fleet: %s is defined while Run is under way; define all before", name))
	}
	return f.mu.Unlock
}

func mustHaveFunction(definition string, has bool) {
	if !has {
		panic(fmt.Sprintf("fleet: define %s: a function is nil", definition))
	}
}

func (f *Fleet) define(d *definition) *definition {
	defer f.defining(d.name)()
	if d.name == "" || f.definitions[d.name] != nil {
		panic(fmt.Sprintf("fleet: %q is empty or defined twice", d.name))
	}
	f.useLimits(d.name, d.namedLimits)
	f.definitions[d.name] = d
	return d
}

// On sets the handler of a kind of event. It runs on a goroutine of its own, never beside
// another one of the same execution, and may run several times for one event. Everything it
// asks for happens if it returns nil, and nothing otherwise: then it runs again, after a
// pause. See [Permanent] and [Again] for errors that say more. On panics if handle is nil, the kind
// has a handler already, or [Fleet.Run] is under way.
//
// Fields of the event's data that E does not declare are ignored. If it declares none of them, as after a rename, the
// handler runs on the zero value. Each process logs that once for each set of lost fields, up to 16 sets for a handler.
//
// Data that E cannot decode is a [Permanent] error, so that bad input does not block the execution. Give an event whose
// type changes a new kind.
func On[S, E any](d *Definition[S], kind string, handle func(ctx context.Context, s *Step[S], event E) error, opts ...Option) {
	mustHaveFunction(d.d.name, handle != nil)
	read := d.f.newPayloadReader(d.d, decode)
	d.on(kind, opts, func(ctx context.Context, s *Step[S]) error {
		var e E
		if err := read(&s.to.Event, &e); err != nil {
			return err
		}
		return handle(ctx, s, e)
	})
}

// OnTimer sets the handler of a timer: see [Step.After]. It panics if the name is empty or has a
// handler already.
func OnTimer[S any](d *Definition[S], name string, handle func(ctx context.Context, s *Step[S]) error, opts ...Option) {
	if name == "" {
		panic(fmt.Sprintf("fleet: a timer of %s has no name", d.d.name))
	}
	d.on(record.TimerPrefix+name, opts, handle)
}

// OnChild sets the handler for the end of a child of another definition: see [Step.Spawn].
func OnChild[S any](d *Definition[S], definition string, handle func(ctx context.Context, s *Step[S], c Child) error, opts ...Option) {
	mustHaveFunction(d.d.name, handle != nil)
	On(d, record.ChildPrefix+definition, func(ctx context.Context, s *Step[S], c record.Child) error {
		if record.EndedChild(&s.to.Event) == "" {
			return Permanent(errors.New("the event is not the end of a child"))
		}
		c.Status = c.EndStatus()
		return handle(ctx, s, Child(c))
	}, opts...)
}

// OnCancel sets the handler for [Fleet.Cancel]. The execution goes on until a handler ends it, most
// of the time with [Step.Cancel], which cancels its children too. Without this handler that happens
// at once.
//
// If the first event has not been handled yet, the handler gets the zero State, since an attempt
// may have left something to undo. Unless it ends the execution, its step is not stored, and it runs
// again after the events that wait. Where the first event cannot run, because it is parked, suspended
// or not due, the execution ends as cancelled with this step.
func OnCancel[S any](d *Definition[S], handle func(ctx context.Context, s *Step[S]) error, opts ...Option) {
	d.on(record.CancelKind, opts, handle)
}

func (d *Definition[S]) on(kind string, opts []Option, handle func(ctx context.Context, s *Step[S]) error) {
	mustHaveFunction(d.d.name, handle != nil)
	level := ofHandler
	if d.d.periodic {
		level |= ofPeriodic
	}
	o, err := d.d.options.with(level, opts)
	must(fmt.Sprintf("handler of %s for %q", d.d.name, kind), errors.Join(err, process.ErrIfReserved(kind)))
	defer d.f.defining(d.d.name)()
	if d.d.handlers.Handlers[kind] != nil {
		panic(fmt.Sprintf("fleet: %s has two handlers for %q", d.d.name, kind))
	}
	d.f.useLimits(d.d.name, o.namedLimits)
	d.d.handlers.Handlers[kind], d.d.worker.Kinds[kind] = d.newHandler(o, handle), o.limits
	d.d.handlers.Handlers[kind].Direct.Store(o.direct)
	d.d.handlers.HasDirect = d.d.handlers.HasDirect || o.direct
}

func (d *Definition[S]) newHandler(o options, handle func(ctx context.Context, s *Step[S]) error) *handlers.Handler {
	return &handlers.Handler{Policy: o.policy(), Middleware: o.middleware, Call: func(ctx context.Context, raw *effects.Step) error {
		s := &Step[S]{ID: raw.ID, Kind: raw.Event.Kind, Attempt: raw.Attempt, step: step{raw}}
		stored, err := d.readState(raw, &s.State)
		if err != nil {
			return err
		}
		if err := handle(ctx, s); err != nil {
			return err
		}
		next, err := d.writeState(raw, stored, &s.State)
		if err == nil {
			raw.Commit.Execution.Context = next
		}
		return err
	}}
}
