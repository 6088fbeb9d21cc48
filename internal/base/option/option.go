// Package option is what the options of all packages have in common.
package option

import "github.com/quorate/quorate/store/engine"

// Apply lets the options set what to holds. It skips those that are nil.
func Apply[T any, F ~func(*T)](to *T, opts []F) {
	for _, opt := range opts {
		if opt != nil {
			opt(to)
		}
	}
}

// Default gives v its default if it is 0. If it is negative, the error is an
// [*engine.InvalidError] about the option or field of that name.
func Default[N ~int | ~int64](name string, v *N, otherwise N) error {
	switch {
	case *v < 0:
		return &engine.InvalidError{Field: name, Reason: "is negative"}
	case *v == 0:
		*v = otherwise
	}
	return nil
}
