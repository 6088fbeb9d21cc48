package batcher

import "github.com/quorate/quorate/internal/base/hidden"

// inside is what this module reaches through [hidden.Of]. It is no part of the API.
type inside[T any] = hidden.Field[bridge[T]]

// bridge lets an item keep its place in the order of its key while it is not known whether it has to be sent.
type bridge[T any] struct{ b *Batcher[T] }
