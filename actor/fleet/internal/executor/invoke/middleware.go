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

// The mistakes of a middleware.
var (
	errSkipped      = fault.Permanent(errors.New("a middleware has returned nil without calling next"))
	errCalledAgain  = fault.Permanent(errors.New("a middleware has called next twice, or after it returned"))
	errOtherContext = fault.Permanent(errors.New("a middleware has given next a context that is not derived from its own"))
)

// layer is one call of a middleware. Whatever that does, the code within runs at most once, has ended when
// the layer does, and succeeds only by itself.
type middlewareCall struct {
	code  *Code
	inner []Middleware
	do    Func

	nextUsed atomic.Bool    // next was called, or it is too late for that
	nextDone sync.WaitGroup // next, which may be on another goroutine
	nextErr  error          // of next
}

func (c *Code) callMiddleware(ctx context.Context, middleware []Middleware, do Func) (err error) {
	l := &middlewareCall{code: c, inner: middleware[1:], do: do}
	l.nextDone.Add(1)
	defer func() {
		if !l.nextUsed.Swap(true) {
			err = cmp.Or(err, errSkipped)
			return
		}
		l.nextDone.Wait()
		if err == nil || makesEventWait(l.nextErr) {
			err = l.nextErr
		}
	}()
	return middleware[0](ctx, l.next)
}

// isFleets reports whether an error is no failure of the code, but tells the fleet to let the event wait.
func makesEventWait(err error) bool {
	return err != nil && (fault.IsUnreachable(err) || errors.Is(err, record.ErrUnhandled))
}

func (l *middlewareCall) next(ctx context.Context) error {
	if l.nextUsed.Swap(true) {
		return errCalledAgain
	}
	defer l.nextDone.Done()
	l.nextErr = fault.ErrExited // unless it returns
	l.nextErr = fault.Safely(func() error {
		switch c := l.code; {
		case ctx == nil || CodeOf(ctx) != c:
			return errOtherContext
		case len(l.inner) > 0:
			return c.callMiddleware(ctx, l.inner, l.do)
		default:
			return c.callInnermost(ctx, l.do)
		}
	})
	return l.nextErr
}

// innermost calls the code itself, whose events carry the values that its middleware has left in ctx.
func (c *Code) callInnermost(ctx context.Context, do Func) error {
	before, _ := process.ValuesIn(c)
	if values, err := process.ValuesIn(ctx); err != nil || values != before {
		if err := Ask(ctx, func(s *effects.Step) {
			s.Check(fault.Permanent(err))
			record.SetValues(&s.Event, values)
		}); err != nil {
			return err
		}
	}
	if err := c.callAndWarnOfSends(ctx, do); err != nil {
		return err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.step.Err
}
