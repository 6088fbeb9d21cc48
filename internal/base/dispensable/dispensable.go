// Package dispensable marks the queries that only make something happen sooner.
//
// An engine whose user has rationed its requests refuses them, so that they use up nothing that the application needs.
// The mark is in the context, so it passes through engines that wrap others.
package dispensable

import (
	"context"
	"errors"
)

// ErrRationed is the cause of such a refusal.
var ErrRationed = errors.New("the requests of this engine are limited")

type key struct{}

// Mark returns a context whose queries an engine may refuse.
func Mark(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, true) }

// IsMarked reports whether ctx comes from [Mark].
func IsMarked(ctx context.Context) bool { return ctx.Value(key{}) != nil }
