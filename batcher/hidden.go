package batcher

import "github.com/quorate/quorate/internal/base/hidden"

// inside gives this module access to a bridge, through [hidden.Of]. It is not part of the API.
type inside[T any] = hidden.Field[bridge[T]]

// bridge has the methods of a batcher that only package actor may call.
type bridge[T any] struct{ b *Batcher[T] }
