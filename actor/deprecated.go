package actor

// ErrStillPending is the former name of ErrPending.
//
// Deprecated: Use [ErrPending].
var ErrStillPending = ErrPending

// Leftover counts the operations that a Close gave up on.
//
// Deprecated: Use [CloseError], which Close returns as its error.
type Leftover = CloseError

// Err returns the error of a resolved future, and nil while it is pending. It never blocks.
//
// Deprecated: Use [Future.Poll], which distinguishes a pending future from one that succeeded.
func (f *Future[T]) Err() error {
	_, _, err := f.Poll()
	return err
}
