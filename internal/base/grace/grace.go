// Package grace decides how long a Close method waits for the work that it has accepted.
//
// A program usually closes with the context that its shutdown signal has cancelled. That context says nothing about
// how long the program can wait, so a context that has ended before the call gets a grace period. A context that ends
// during the call stops it.
package grace

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

// Period is the usual grace period. It outlasts a change of leader and a full queue.
const Period = 10 * time.Second

// decided marks a context that [ForClose] has returned.
type decided struct{}

// ForClose returns the context for which a Close method waits. If ctx has ended, the result ends after period, with a
// cause that matches the error and the cause of ctx. Otherwise it ends with ctx.
//
// Only the outermost Close decides. The ones to which it passes the result get no grace period of their own.
func ForClose(ctx context.Context, period time.Duration) (context.Context, context.CancelFunc) {
	if ctx.Value(decided{}) != nil {
		return ctx, func() {}
	}
	ctx = context.WithValue(ctx, decided{}, true)
	if ctx.Err() == nil {
		return ctx, func() {}
	}
	cause := fmt.Errorf("waited %v for a context that had already ended: %w", period, retry.Ended(ctx))
	return context.WithTimeoutCause(context.WithoutCancel(ctx), period, cause)
}
