package invoke

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"sync/atomic"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
)

// Middleware is what fleet.WithMiddleware takes.
type Middleware = func(ctx context.Context, next func(context.Context) error) error

// These errors report a middleware that misuses next.
var (
	errSkipped      = fault.Permanent(errors.New("a middleware has returned nil without calling next"))
	errCalledAgain  = fault.Permanent(errors.New("a middleware has called next twice, or after it returned"))
	errOtherContext = fault.Permanent(errors.New("a middleware has given next a context that is not derived from its own"))
)

// middlewareCall is one call of a middleware. Whatever the middleware does, it guarantees three things: the inner code
// runs at most once, it has ended when callMiddleware returns, and the attempt succeeds only if the inner code has
// succeeded.
type middlewareCall struct {
	code  *Code
	inner []Middleware // the middleware that next still has to call before do
	do    Func

	nextUsed atomic.Bool    // next was called, or the middleware has returned without calling it
	nextDone sync.WaitGroup // waits for next, which may run on another goroutine
	nextErr  error          // the result of next
}

// callMiddleware calls the first middleware, with a next function that calls the remaining ones and then do. It fails
// if the middleware does not call next. If the middleware returns while next is still running on another goroutine,
// callMiddleware waits for next.
func (c *Code) callMiddleware(ctx context.Context, middleware []Middleware, do Func) (err error) {
	m := &middlewareCall{code: c, inner: middleware[1:], do: do}
	m.nextDone.Add(1)
	defer func() {
		wasNextCalled := m.nextUsed.Swap(true) // This also makes any later call of next fail.
		if !wasNextCalled {
			err = cmp.Or(err, errSkipped)
			return
		}
		m.nextDone.Wait()
		// A middleware may replace the code's error with its own, with two exceptions. It cannot turn an error into a
		// success. Nor can it replace an error that only makes the event wait, which would then count as a failure.
		if err == nil || makesEventWait(m.nextErr) {
			err = m.nextErr
		}
	}()
	return middleware[0](ctx, m.next)
}

// makesEventWait reports whether err is not a failure of the application's code, but makes the event wait: for the
// database, or for a program that can handle it.
func makesEventWait(err error) bool {
	return err != nil && (fault.IsUnreachable(err) || errors.Is(err, record.ErrUnhandled))
}

// next is the function that the middleware receives. It calls the next middleware, or else the application's code, and
// turns a panic into an error. It fails if it is called twice or too late, or if ctx does not belong to the attempt.
func (m *middlewareCall) next(ctx context.Context) error {
	wasUsed := m.nextUsed.Swap(true)
	if wasUsed {
		return errCalledAgain
	}
	defer m.nextDone.Done()
	m.nextErr = fault.ErrExited // This error stays if the code calls runtime.Goexit.
	m.nextErr = fault.Safely(func() error {
		switch c := m.code; {
		case ctx == nil || CodeOf(ctx) != c:
			return errOtherContext
		case len(m.inner) > 0:
			return c.callMiddleware(ctx, m.inner, m.do)
		default:
			return c.callInnermost(ctx, m.do)
		}
	})
	return m.nextErr
}

// callInnermost calls the application's code with ctx, the context that the last middleware has passed to next. If the
// code returns nil although one of its requests for an effect has failed, callInnermost returns that request's error,
// so that the middleware sees it.
func (c *Code) callInnermost(ctx context.Context, do Func) error {
	// The events that the code sends inherit the fleet's values from the step's event. If the middleware has changed
	// the values in ctx, they are therefore copied to that event. Invalid values fail the attempt.
	originalValues, _ := process.ValuesIn(c)
	values, valuesErr := process.ValuesIn(ctx)
	if valuesErr != nil || values != originalValues {
		err := Ask(ctx, func(s *effects.Step) {
			s.Check(fault.Permanent(valuesErr))
			record.SetValues(&s.Event, values)
		})
		if err != nil {
			return err
		}
	}
	if err := do(ctx, c.step); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.step.Err
}
