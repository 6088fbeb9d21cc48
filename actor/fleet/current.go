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

// Work describes the current attempt of a job, handler or workflow step. See [Current].
type Work struct {
	// Definition and ID identify the execution, and Kind is the kind of the event. In a workflow step, Step is
	// the step's name and Kind is [Start]. Key is an idempotency key, which is the same in every attempt.
	Definition, ID, Kind, Step, Key string
	// Attempt is the attempt number, starting at 1. Attempts interrupted by a crash or a shutdown are not
	// counted.
	Attempt int
}

// Current describes the job, handler or workflow step that ctx belongs to. It returns the zero Work for any
// other context, including a [Publisher]'s.
func Current(ctx context.Context) Work { return Work(invoke.CodeOf(ctx).Work()) }

// WithMiddleware wraps each attempt of a job, handler or workflow step. The middleware must call next at most
// once, with ctx or a context derived from it. next returns the wrapped code's error, or an
// [*actor.PanicError] if the code panicked.
//
// Pass WithMiddleware to [Open], [Job], [Define] or [On]. Middleware from all levels is combined: the fleet's is
// outermost, followed by the definition's and then the handler's. Within a level, the first one given is outermost.
// Middleware does not apply to publishers.
//
// A middleware can fail an attempt or replace its error, but cannot turn a failure into a success. If it
// returns nil after next has failed, the attempt still fails with the error of next.
//
// Three mistakes in a middleware cause a [Permanent] error: returning nil without calling next, calling next with an
// unrelated context, and calling next twice. A second call to next runs nothing.
//
// Middleware returns before the attempt is committed, so it does not see a commit that the database rejects. An
// [Observer] is notified of such a rejection.
func WithMiddleware(m func(ctx context.Context, next func(context.Context) error) error) Option {
	return func(o *options) {
		o.at(ofFleet|ofDefinition|ofHandler, "WithMiddleware", m != nil)
		o.middleware = append(slices.Clip(o.middleware), m)
	}
}

// Carry returns a context that holds a named value, such as a request id. When you send a job or event with that
// context, the value is stored with it. The job or handler reads the value with [Carried], and passes it on to the
// events, timers and children that it creates. A workflow run keeps the values that it was started with. An empty
// value removes the name.
//
// A send that uses a context from Carry fails with [store.ErrInvalid] if a name is empty, a name or value is not
// valid UTF-8, or all values together exceed 4 KiB as a JSON object.
//
// Values that a middleware adds with Carry are also passed on to new events, timers and children. An [OnChild]
// handler receives the values of the code that spawned the child, overridden by the values of the event that ended
// the child. A publisher receives no values.
func Carry(ctx context.Context, name, value string) context.Context {
	return process.Carry(ctx, name, value)
}

// Carried returns the value that [Carry] set for name, or "" if there is none.
func Carried(ctx context.Context, name string) string { return process.Carried(ctx, name) }

// Exec adds an SQL statement to the commit of the job, handler or workflow step that ctx belongs to. It does
// not run the statement immediately. The statement takes effect exactly once if the attempt succeeds, and not
// at all if the attempt fails. See [Step.Exec] for details.
//
// Any error from Exec is [Permanent], and fails the attempt even if you ignore it. Several goroutines may
// call Exec concurrently until the job, handler or step returns, but not concurrently with the methods of a
// [Step].
func Exec(ctx context.Context, sql string, args ...any) error {
	return invoke.Ask(ctx, func(s *effects.Step) { s.Exec(sql, args...) })
}

// Label sets a searchable label on the execution that ctx belongs to (see [Step.Label]). Like [Exec], it
// takes effect when the current attempt succeeds. A job also keeps the labels of the attempt that
// ends it as failed or parks it, unless it has [OnJobFailure]. Those of a parked job last until it is retried, and only
// searches for jobs find them, such as [JobQuery.Text]. Such a search finds a job only by the labels that it has set itself.
func Label(ctx context.Context, name, value string) error {
	return invoke.Ask(ctx, func(s *effects.Step) { s.Label(name, value) })
}

// Publish passes a message to the publisher of target (see [Step.Publish]). Like [Exec], it takes effect only
// when the job, handler or workflow step that ctx belongs to succeeds.
func Publish(ctx context.Context, target string, data any) error {
	return invoke.Ask(ctx, func(s *effects.Step) { s.Publish(target, data) })
}

// SendTo is like [Method.Send], but adds the event to the commit of the job, handler or workflow step that
// ctx belongs to. As with [Exec], the event is sent only if the attempt succeeds. SendTo rejects the [Once]
// option. To start a job without choosing its id, use [EnqueueTo].
func SendTo[In, Out any](ctx context.Context, m *Method[In, Out], id string, in In, opts ...SendOption) error {
	return hidden.Of(&m.addressed).sendTo(ctx, id, in, opts)
}

func (a *address) sendTo(ctx context.Context, id string, in any, opts []SendOption) error {
	s, err := a.newSending(ctx, id, in, opts)
	return invoke.Send(ctx, &a.Fleet.process, s.Send, s.once, err)
}

func (a *address) newSending(ctx context.Context, id string, in any, opts []SendOption) (sending, error) {
	s, err := a.prepare(ctx, id, in, opts)
	err = cmp.Or(err, s.useGivenID(ctx))
	return s, err
}

func (a *address) prepare(ctx context.Context, id string, in any, opts []SendOption) (sending, error) {
	data, err := packPayload(in)
	if err != nil {
		return sending{}, err
	}
	s, err := a.Fleet.prepare(ctx, a.Definition, id, a.Kind, nil, opts)
	data.PutInto(&s.Event) // as an argument it would move to the heap
	if a.IsQuestion() {
		record.MarkQuestion(&s.Event)
	}
	return s, err
}
