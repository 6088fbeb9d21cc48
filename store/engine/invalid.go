package engine

import "errors"

// ErrInvalid means that the input was rejected before anything was sent. Every [*InvalidError]
// matches it.
var ErrInvalid = errors.New("invalid input")

// InvalidError says which input was refused and why. All packages of this module
// report invalid arguments and options with it. It matches [ErrInvalid] and
// [ErrNotApplied], and [ErrTooLarge] where a limit was exceeded.
type InvalidError struct {
	// Field is the input's name, such as "Execution.ID" or "WithMaxConns".
	Field string
	// Reason says what is wrong with it. It never contains the value.
	Reason string
	// TooLarge says that a limit was exceeded.
	TooLarge bool
}

// Error returns a message that says which input is invalid, and why.
func (e *InvalidError) Error() string { return "invalid input: " + e.Field + " " + e.Reason }

// Is reports whether target is ErrInvalid or ErrNotApplied. If e.TooLarge is set, ErrTooLarge also
// matches.
func (e *InvalidError) Is(target error) bool {
	if target == ErrTooLarge {
		return e.TooLarge
	}
	return target == ErrInvalid || target == ErrNotApplied
}
