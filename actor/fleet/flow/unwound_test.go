package flow

import "testing"

// below calls do with generic functions on the stack, such as Do and Go are.
//
//go:noinline
func below[T any](do func(), depth int) {
	if depth == 0 {
		do()
	} else {
		below[T](do, depth-1)
	}
}

// Each new step looks at its stack.
func TestLookForUnwindingAllocatesNothing(t *testing.T) {
	if n := testing.AllocsPerRun(20, func() { below[int](func() { unwoundBy(new(callStack).callers()) }, 2) }); n != 0 {
		t.Errorf("%v allocations", n)
	}
}
