// Package failure sorts what an engine says about a write that failed, for all
// packages that send writes.
package failure

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// ErrTimeout is the cause of a context that ended because a call took longer than its
// store allows.
var ErrTimeout = errors.New("the store's time limit passed")

// ErrRowsMissing says that the server applied a request, but did not return the rows of a RETURNING clause. It would do
// the same again, so resending the request is useless.
var ErrRowsMissing = errors.New("the server returned no rows for RETURNING")

// Refused reports whether the database refused a statement.
func Refused(err error) bool {
	var refused *engine.StatementError
	return errors.As(err, &refused)
}

// Splittable reports whether one of several writes in a request may be to blame, so
// that the others could be applied without it.
func Splittable(err error) bool {
	return Refused(err) || errors.Is(err, engine.ErrTooLarge) || errors.Is(err, engine.ErrProtocol)
}

// Why wraps the reason for an unknown outcome. That reason may be a later request
// which was certainly not applied; errors.Is must not take that for the outcome of
// them all, so the result never matches one of the three kinds of outcome.
func Why(err error) error { return why{err} }

type why struct{ error }

// Is reports whether target is in the error, the kinds of outcome left aside.
func (w why) Is(target error) bool {
	switch target {
	case engine.ErrNotApplied, engine.ErrApplied, engine.ErrOutcomeUnknown:
		return false
	}
	return errors.Is(w.error, target)
}

// As finds target in the error.
func (w why) As(target any) bool { return errors.As(w.error, target) }

// WithEnd joins errors with the reason why ctx ended, if it did and they do not say so.
func WithEnd(ctx context.Context, errs ...error) error {
	err := errors.Join(errs...)
	if ctx.Err() == nil || errors.Is(err, context.Cause(ctx)) && errors.Is(err, ctx.Err()) {
		return err
	}
	return errors.Join(retry.Ended(ctx), err)
}

// WithTrouble adds to err why requests do not get through to the database, if eng knows. It is for
// a caller that stops waiting before the engine has returned an error of its own.
func WithTrouble(eng engine.Engine, err error) error {
	if t, ok := eng.(engine.Troubled); ok {
		if why := t.Trouble(); why != nil {
			return fmt.Errorf("%w; %w", err, why)
		}
	}
	return err
}
