package flow

import (
	"context"
	"errors"
	"strings"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/store"
)

// Message is the name of messages with values of type T. Declare it once, and the compiler checks
// senders and receivers:
//
//	const decided = flow.Message[Decision]("decided")
//
// A message is an event of that kind, so anything that sends events can send one. The names "start" and
// "*" are reserved, and those that begin with "fleet:" or "timer:".
type Message[T any] string

func (m Message[T]) check() error {
	hasReservedPrefix := strings.HasPrefix(string(m), record.OwnPrefix) || strings.HasPrefix(string(m), record.TimerPrefix)
	if m == fleet.Start || m == fleet.AnyKind || hasReservedPrefix {
		return &store.InvalidError{Field: "message", Reason: "has a reserved name"}
	}
	return names.Check("message", string(m), maxName)
}

// Send sends a message to a run, as [fleet.Fleet.Send] does. The run keeps it in its journal, in order, for its [Receive].
//
// A message that comes before the run's start is parked for the time being. The run fetches it, at the latest when it
// first waits for a message. But if the id has finished before, the message is a stray: see [fleet.WithStraysParked].
//
// So is one that comes after the run's end, or was not received by then. A run that has failed keeps those instead, and
// gets them if it is mended or restarted.
//
// A message beyond the limits of [WithJournalLimit] is parked, and so are later ones of its name. Mend the run once it has room.
func Send[T, In, Out any](ctx context.Context, workflow *fleet.Method[In, Out], id string, message Message[T], value T, opts ...fleet.SendOption) *actor.DoneFuture {
	if workflow == nil {
		return actor.Failed[struct{}](errNoWorkflow)
	}
	to := hidden.Of(workflow)
	if err := message.check(); err != nil {
		return to.Fleet.Store().RejectSend(ctx, err)
	}
	return fleet.NewMethod[T, struct{}](to.Fleet, to.Definition, string(message)).Send(ctx, id, value, opts...)
}

// Receive returns the oldest message of that name which the run has not received. The error matches
// [ErrTimeout] if none arrives within timeout, or [ErrCancelled]. With a timeout of 0 it takes only a
// message that was sent already. To wait without a timeout, use [Expect].
//
// A message that was sent before the timeout counts, even if it is handled later. One that was sent after it stays for
// the next Receive of its name. So take approvals with [Answer], which can turn a late one away.
//
// A message that does not decode into T is parked with the error, and the next one is taken. Mend the run once the
// code can read it.
func Receive[T any](r *Run, message Message[T], timeout time.Duration) (T, error) {
	f, isNew := expect(r, message)
	if isNew {
		f.o.Due = r.clock.dueAfter(timeout)
	}
	return f.Await()
}

// Expect returns a future for a message: see [Receive]. It takes one only when it is awaited or wins in
// [First], so a future that is dropped loses none.
func Expect[T any](r *Run, message Message[T]) *Future[T] {
	f, _ := expect(r, message)
	return f
}

func expect[T any](r *Run, message Message[T]) (f *Future[T], isNew bool) {
	r.require("receive", string(message), message.check())
	if r.m.process.Questions.Has(r.m.name, string(message)) {
		r.require("receive", string(message), errors.New("it is a question, which only flow.Answer gets"))
	}
	o, isNew := r.declare(runlog.Receive, string(message))
	o.message, o.accepts = string(message), fits[T]
	return &Future[T]{o}, isNew
}
