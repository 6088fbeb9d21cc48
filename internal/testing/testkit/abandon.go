package testkit

import (
	"context"

	"github.com/quorate/quorate/internal/base/grace"
)

// Abandon calls a Close method so that it gives up at once. An ended context alone would get a grace period.
func Abandon(closeMethod func(context.Context) error) error {
	ctx, release := grace.ForClose(context.Background(), 0)
	defer release()
	ctx, cancel := context.WithCancel(ctx)
	cancel()
	return closeMethod(ctx)
}
