// Package hidden lets an exported type carry a value that other packages of this module can reach, and
// its users cannot. The type embeds a Field under an unexported alias.
package hidden

// Field holds the value.
type Field[T any] struct{ value T }

func (f *Field[T]) field() *T { return &f.value }

// Holder is a pointer to a type that embeds a Field.
type Holder[T any] interface{ field() *T }

// Of returns the value.
func Of[T any](h Holder[T]) *T { return h.field() }
