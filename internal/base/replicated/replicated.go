// Package replicated marks the queries that decide whether a write succeeded.
//
// A PostgreSQL primary shows a commit whose wait for the synchronous standby was cancelled,
// although a failover would lose it. A marked query returns only once the standby has what was read.
// The mark is in the context, so it passes through engines that wrap others, and those that have
// no need of it never see it.
package replicated

import "context"

type key struct{}

// Require returns a context whose queries read only what survives a failover.
func Require(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, true) }

// Required reports whether ctx comes from [Require].
func Required(ctx context.Context) bool { return ctx.Value(key{}) != nil }
