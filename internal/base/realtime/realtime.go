// Package realtime lets a test in fake time open an engine that needs the real clock and network.
//
// The test cannot tell such a source from others before it has opened it, and then it is too late. So the source
// itself asks its context for a way out of the test's bubble. That also passes through sources that wrap others.
package realtime

import (
	"context"

	"github.com/quorate/quorate/store/engine"
)

// Opener opens a source in real time.
type Opener func(context.Context, engine.Source) (engine.Engine, error)

type key struct{}

// With returns a context in which the sources of [Source] are opened by open.
func With(ctx context.Context, open Opener) context.Context {
	return context.WithValue(ctx, key{}, open)
}

// Source marks a source as one that needs real time.
func Source(source engine.Source) engine.Source {
	return func(ctx context.Context) (engine.Engine, error) {
		if open, ok := ctx.Value(key{}).(Opener); ok {
			return open(ctx, source)
		}
		return source(ctx)
	}
}
