// Package snapshots marks the queries whose statements should each see what was committed until it began, as if they
// had been sent one after the other.
//
// The mark is in the context, so it passes through engines that wrap others. An engine may ignore it, and run all
// statements on one snapshot. A caller for whom that matters has to ask the database which it was.
package snapshots

import "context"

type key struct{}

// Separate returns a context whose queries take a snapshot for each statement.
func Separate(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, true) }

// AreSeparate reports whether ctx comes from [Separate].
func AreSeparate(ctx context.Context) bool { return ctx.Value(key{}) != nil }
