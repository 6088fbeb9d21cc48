package fleet

import (
	"cmp"
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/internal/base/hidden"
)

// Work is one attempt of a handler, a job or a workflow's step.
type Work struct {
	// Definition and ID name the execution, and Kind is [Step.Kind]. A workflow's step has a Step, and the kind [Start].
	// Key is the same in each attempt: an idempotency key.
	Definition, ID, Kind, Step, Key string
	// Attempt is 1 the first time. Tries that were cut short by a crash or a shutdown do not count.
	Attempt int
}

// Current returns the work that ctx belongs to. It is zero for any other context, also a [Publisher]'s.
func Current(ctx context.Context) Work { return Work(invoke.CodeOf(ctx).Work()) }

// WithMiddleware wraps each attempt of a handler, job or workflow's step; the first one given is outermost. next returns
// the code's error, and its panic as an [*actor.PanicError]. Call it once, with ctx or a context derived from it. A middleware
// may fail an attempt or replace its error. It cannot make one succeed: if it returns nil, the error of next stands, or there is
// a [Permanent] one if next was not called. For [Open], [Define] and [On], whose middleware adds up.
//
// The fleet's is outermost, then comes the definition's, and then the handler's. Publishers have none. A middleware does
// not see the commit: the [Observer] hears if that is refused. Calling next with an unrelated context is a Permanent error.
// So is a second call, which runs nothing.
func WithMiddleware(m func(ctx context.Context, next func(context.Context) error) error) Option {
	return func(o *options) {
		o.at(ofFleet|ofDefinition|ofHandler, "WithMiddleware", m != nil)
		o.middleware = append(slices.Clip(o.middleware), m)
	}
}

// Carry returns a context with a value, such as a tenant, for the code that handles the events which are sent under it. What
// that code sends, sets and spawns carries it on, and a workflow's run keeps the values of its start. An empty value removes the name.
// Sends fail with [store.ErrInvalid] after an empty name, a text that is not UTF-8, or more than 4 KiB in all as a JSON object.
//
// What a middleware adds is carried on too. [OnChild] gets the values of the code that has spawned the child, and those of
// the event that has ended the child replace any of the same name. A publisher gets none.
func Carry(ctx context.Context, name, value string) context.Context {
	return process.Carry(ctx, name, value)
}

// Carried returns the value of that name, or "": see [Carry].
func Carried(ctx context.Context, name string) string { return process.Carried(ctx, name) }

// Exec is [Step.Exec] for the work that ctx belongs to. The statement takes effect once, with the handler's step, the job's end
// or the outcome of the workflow's step, and not at all if the attempt fails. An error is [Permanent], and fails the attempt
// even if it is ignored. Goroutines of the work may call it at once until that returns, but not beside the methods of a [Step].
func Exec(ctx context.Context, sql string, args ...any) error {
	return invoke.Ask(ctx, func(s *effects.Step) { s.Exec(sql, args...) })
}

// Label is [Step.Label] for the work that ctx belongs to: see [Exec].
func Label(ctx context.Context, name, value string) error {
	return invoke.Ask(ctx, func(s *effects.Step) { s.Label(name, value) })
}

// Publish is [Step.Publish] for the work that ctx belongs to: see [Exec].
func Publish(ctx context.Context, target string, data any) error {
	return invoke.Ask(ctx, func(s *effects.Step) { s.Publish(target, data) })
}

// SendTo is [Method.Send] with the commit of the work that ctx belongs to: see [Exec]. It refuses [Once].
func SendTo[In, Out any](ctx context.Context, m *Method[In, Out], id string, in In, opts ...SendOption) error {
	return hidden.Of(&m.addressed).sendTo(ctx, id, in, opts)
}

func (a *address) sendTo(ctx context.Context, id string, in any, opts []SendOption) error {
	s, err := a.newSending(ctx, id, in, opts)
	return invoke.Send(ctx, &a.Fleet.process, s.Send, s.once, err)
}

func (a *address) newSending(ctx context.Context, id string, in any, opts []SendOption) (sending, error) {
	s, err := a.prepare(ctx, id, in, opts)
	return s, cmp.Or(err, s.checkGivenID())
}

func (a *address) prepare(ctx context.Context, id string, in any, opts []SendOption) (sending, error) {
	data, err := packPayload(in)
	if err != nil {
		return sending{}, err
	}
	s, err := a.Fleet.prepare(ctx, a.Definition, id, a.Kind, nil, opts)
	s.Event.Data = data // as an argument it would move to the heap
	a.Fleet.process.CheckFields(a.Definition, s.prefix+id, in)
	if a.IsQuestion() {
		record.MarkQuestion(&s.Event)
	}
	return s, err
}
