package actor

import (
	"errors"
	"testing"
)

func TestDeprecatedNames(t *testing.T) {
	var f Future[int]
	if err := f.Err(); err != nil {
		t.Errorf("pending: %v", err)
	}
	f.resolve(0, &CloseError{Unsent: 2, Err: ErrPending}, nil)
	if left, ok := errors.AsType[*Leftover](f.Err()); !ok || left.Unsent != 2 || !errors.Is(left, ErrStillPending) {
		t.Errorf("resolved: %v", f.Err())
	}
}
