// Package fault decides what the error of a handler, a step or a publisher means for its event.
package fault

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"strings"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/errortext"
)

// The first two are exported by package fleet. Package record has the errors by whose texts stored events are
// recognized.
var (
	ErrTimeout = errors.New("fleet: the handler has run for too long")
	ErrStopped = errors.New("fleet: this process gives the execution back")
	ErrExited  = errors.New("the handler has ended its goroutine")
)

type (
	permanent   struct{ error }
	badValue    struct{ error }
	unreachable struct{ error }
	mismatch    struct{ error }
	again       struct{ after time.Duration }
)

func (p permanent) Unwrap() error     { return p.error }
func (b badValue) Unwrap() error      { return b.error }
func (u unreachable) Unwrap() error   { return u.error }
func (mismatch) Is(target error) bool { return target == record.ErrUnhandled }
func (again) Is(target error) bool    { _, ok := target.(again); return ok }
func (a again) Error() string         { return "to be handled again in " + a.after.String() }

// Permanent marks an error that no retry can fix. Nil stays nil.
func Permanent(err error) error {
	if err == nil {
		return nil
	}
	return permanent{err}
}

// BadValue is [Permanent] for an input or checkpoint that cannot be decoded, a result that cannot be encoded, a prefix
// that its caller must not erase, or a scope that its caller must name. Unlike an error that the application returns, it says
// nothing about the work, and another program may succeed.
func BadValue(err error) error { return permanent{badValue{err}} }

// IsBadValue reports whether an error is marked by [BadValue].
func IsBadValue(err error) bool { return is[badValue](err) }

// Unreachable marks a failure of the database: the event waits, and no attempt is counted. Nil stays nil.
func Unreachable(err error) error {
	if err == nil {
		return nil
	}
	return unreachable{err}
}

// Mismatch leaves an event to a program that fits what is stored.
func Mismatch(err error) error { return mismatch{err} }

// Again returns an error that asks for the event to be handled again after a delay. It does not count as a failure.
func Again(after time.Duration) error { return again{max(0, after)} }

// IsUnreachable reports whether an error is marked by [Unreachable].
func IsUnreachable(err error) bool { return is[unreachable](err) }

// IsAgain reports whether an error comes from [Again].
func IsAgain(err error) bool { return is[again](err) }

func is[E error](err error) bool {
	_, ok := errors.AsType[E](err)
	return ok
}

// Classify converts an application's error to a failure, which is a snooze or permanent if the error is marked so.
func Classify(err error, p attempt.Policy) attempt.Failure {
	f := attempt.Failure{Err: err, Backoff: p.Backoff, Schedule: p.Schedule, MaxAttempts: p.MaxAttempts}
	if wait, ok := errors.AsType[again](err); ok {
		f.Kind, f.Backoff = attempt.Snooze, wait.after
	} else if is[permanent](err) {
		f.Kind = attempt.Permanent
	}
	return f
}

// Explain is Classify for the error of an event, which may also be the fleet's. It adds the text to store.
func Explain(err error, p attempt.Policy) attempt.Failure {
	f := Classify(err, p)
	f.Text = Text(err)
	if IsUnreachable(err) {
		f.Kind = attempt.Unreachable
	} else if errors.Is(err, record.ErrUnhandled) {
		f.Kind = attempt.Unhandled
	}
	if panicked, _ := errors.AsType[*actor.PanicError](err); panicked != nil {
		f.Text += "\n" + string(panicked.Stack[:min(len(panicked.Stack), errortext.MaxText)])
	}
	return f
}

// WithCause adds to an error the reason why its function's context has ended, if it has.
func WithCause(ctx context.Context, err error) error {
	if cause := context.Cause(ctx); err != nil && cause != nil && !errors.Is(err, cause) {
		return fmt.Errorf("%w: %w", cause, err)
	}
	return err
}

// Safely calls a function of the application, and turns its panic into an error. It does the same for a panic in a
// method of the returned error, which usually means that the error holds a nil pointer.
func Safely(f func() error) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = &actor.PanicError{Value: v, Stack: debug.Stack()}
		}
		if err != nil {
			err = usable(err)
		}
	}()
	return f()
}

// unmatched is an error that no chain contains, so that a search for it visits the whole chain.
type unmatched struct{}

// Error is for Is methods that compare texts.
func (unmatched) Error() string { return "fault: no error has this text" }

// usable returns err, or a replacement if one of err's methods panics.
func usable(err error) (checked error) {
	defer func() {
		if v := recover(); v != nil {
			checked = fmt.Errorf("the returned error, a %T, panics when it is used (is it a nil pointer?): %v", err, v)
		}
	}()
	_, _, _ = err.Error(), errors.Is(err, unmatched{}), errors.As(err, new(unmatched))
	return err
}

// Text returns an error's text as every engine can store it.
func Text(err error) string {
	text := "<nil>"
	if err != nil {
		text = usable(err).Error()
	}
	return errortext.Storable(strings.ReplaceAll(text, "\x00", "\uFFFD"), errortext.MaxText)
}
