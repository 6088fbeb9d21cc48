// Package byindex marks the requests whose statements are written to find their rows by indexes, whatever the statistics say.
// Those are Quorate's own. The application sends its statements through the same engine, and a join of its tables may need a
// scan or a hash.
//
// PostgreSQL's engine goes by the mark behind a pooler, where each transaction makes its own settings. The mark is in the
// context, so it passes through engines that wrap others. Never hand such a context to the application's code.
package byindex

import "context"

type key struct{}

// Mark returns the context for such a request.
func Mark(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, true) }

// IsMarked reports whether ctx comes from [Mark].
func IsMarked(ctx context.Context) bool { return ctx.Value(key{}) != nil }
