// Package overtime decides what happens to an operator's change when its caller gives up.
//
// A change is what an action does to one execution, or to a group of events. It reads, makes a first write, and may
// follow that up, for example by telling a parent or an owner. If it stopped the moment its context ends, each Ctrl-C
// would leave an uncertain count and some half-made changes. If it ignored its context, it could begin long after its
// caller has given up, and a hanging database would hold that caller for minutes.
//
// So a change that has not begun to write stops with its context. One that has begun gets a short overtime. If that is
// not enough, its first write is withdrawn if it is still queued. Otherwise the error says that the outcome is unknown.
//
// It says so too if any other failure, such as an outage, stops a change between two of its writes.
package overtime

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// These are the times that the parts of an action get after the end of its context. They follow each other, and add up
// to less than two seconds.
const (
	// ForChange is for a change that has begun to write.
	ForChange = time.Second
	// ForReport is for the entry in the audit log.
	ForReport = 700 * time.Millisecond
	// ForClose is for closing the CLI's store after an interrupted command.
	ForClose = 100 * time.Millisecond
)

// change is the context of one change.
type change struct{ extension }

// Change makes one change. The function must pass the context that it gets to [Write] or [Submit] for each write. If ctx
// is that of a change already, the function becomes a part of that change.
func Change(ctx context.Context, do func(context.Context) error) error {
	if _, isPart := ctx.(*change); isPart {
		return do(ctx)
	}
	if ctx.Err() != nil {
		return notBegun(ctx)
	}
	c := &change{extension{Context: ctx, length: ForChange}}
	defer c.start()()
	err := do(c)
	c.mu.Lock()
	hasWritten := c.mayBeApplied
	c.mu.Unlock()
	if hasWritten {
		return AfterWrite(ctx, err)
	}
	return err
}

// AfterWrite returns the error of a change that has failed with err after one of its writes may have had an effect. The
// verdict in err is only that of the last request.
func AfterWrite(ctx context.Context, err error) error {
	switch {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return Uncertain(failure.WithEnd(ctx, err))
	case IsOvertaken(err): // The change has stopped at a known point.
		return Partial(err)
	}
	return Uncertain(err)
}

// IsOvertaken reports whether a change has failed only because somebody else has changed or deleted its execution.
func IsOvertaken(err error) bool {
	hasMoved := errors.Is(err, store.ErrConflict) || errors.Is(err, store.ErrNotFound)
	return hasMoved && !errors.Is(err, engine.ErrOutcomeUnknown)
}

// Write makes a write of a change. It refuses a first write if the caller has given up. Outside of a change, as in a
// worker, it only calls the function.
func Write(ctx context.Context, write func() error) error {
	c, isChange := ctx.(*change)
	if !isChange {
		return write()
	}
	if err := Refusal(ctx); err != nil {
		return err
	}
	c.mu.Lock()
	c.writes++
	c.isFollowUp = c.mayBeApplied
	c.mu.Unlock()

	err := write()

	c.mu.Lock()
	defer c.mu.Unlock()
	c.writes--
	if err == nil || errors.Is(err, engine.ErrOutcomeUnknown) || errors.Is(err, engine.ErrApplied) {
		c.mayBeApplied = true
	}
	c.endIfIdle()
	return err
}

// Refusal returns an error if the caller of a change has given up before any of its writes has had an effect. The
// function of an update has to check that, since the store may call it much later than it has accepted the update.
func Refusal(ctx context.Context) error {
	c, isChange := ctx.(*change)
	if !isChange {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.Context.Err() != nil && !c.mayBeApplied {
		return notBegun(c.Context)
	}
	return nil
}

// Without returns the context of a change's caller. It is for a follow-up whose failure is not an error, and which is
// therefore not worth keeping the caller waiting.
func Without(ctx context.Context) context.Context {
	if c, isChange := ctx.(*change); isChange {
		return c.Context
	}
	return ctx
}

// OnlyForFollowUp is [Without] until a write of the change has had an effect, and then returns ctx. It is for a write
// that begins with reads of its own, and so must stop when the caller gives up.
func OnlyForFollowUp(ctx context.Context) context.Context {
	c, isChange := ctx.(*change)
	if !isChange {
		return ctx
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.mayBeApplied {
		return ctx
	}
	return c.Context
}

// Future is any future of package actor.
type Future[T any] interface {
	Await(context.Context) (T, error)
	Cancel() bool
}

// Submit is [Write] for a write of the asynchronous store.
func Submit[T any, F Future[T]](ctx context.Context, submit func() F) error {
	return Write(ctx, func() error {
		_, err := Await(ctx, submit())
		return err
	})
}

// SubmitAlone makes a change that has only one write.
func SubmitAlone[T any](ctx context.Context, submit func(context.Context) *actor.Future[T]) (value T, _ error) {
	err := Change(ctx, func(ctx context.Context) error {
		return Write(ctx, func() (err error) {
			value, err = Await(ctx, submit(ctx))
			return err
		})
	})
	return value, err
}

// Await waits for a future within [Write]. When the overtime is over, it withdraws a first write that is still queued. A
// follow-up stays in the queue, since it is better late than never.
func Await[T any](ctx context.Context, future Future[T]) (T, error) {
	value, err := future.Await(ctx)
	return value, settle(ctx, err, future.Cancel)
}

// settle is the part of [Await] that does not depend on the future's type.
func settle(ctx context.Context, err error, withdraw func() bool) error {
	c, isChange := ctx.(*change)
	if !isChange {
		return err
	}
	c.mu.Lock()
	c.mayBeApplied = c.mayBeApplied || err == nil
	isFollowUp := c.isFollowUp
	c.mu.Unlock()
	if errors.Is(err, actor.ErrPending) && !isFollowUp && withdraw() {
		return notBegun(ctx)
	}
	return err
}

func notBegun(ctx context.Context) error {
	return &engine.Error{Op: "change", Outcome: engine.NotApplied, Err: retry.Ended(ctx)}
}

// Uncertain returns the error of a change that may have been made in part. It does not read as "nothing has happened".
func Uncertain(err error) error {
	if errors.Is(err, engine.ErrOutcomeUnknown) && !errors.Is(err, engine.ErrNotApplied) {
		return err
	}
	return &engine.Error{Op: "change", Outcome: engine.Unknown, Err: failure.Why(err)}
}

// Partial returns the error of an action that has made some of its changes. It does not read as "nothing has happened".
func Partial(err error) error {
	if errors.Is(err, engine.ErrNotApplied) && !errors.Is(err, engine.ErrOutcomeUnknown) {
		return failure.Why(err)
	}
	return err
}

// Graver returns the error to report of two. That is the first one, unless the second admits that more has happened.
func Graver(first, second error) error {
	if gravityOf(second) > gravityOf(first) {
		return second
	}
	return first
}

func gravityOf(err error) int {
	switch {
	case err == nil:
		return 0
	case errors.Is(err, engine.ErrOutcomeUnknown):
		return 3
	case errors.Is(err, engine.ErrNotApplied):
		return 1
	}
	return 2
}
