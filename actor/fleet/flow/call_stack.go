package flow

import "runtime"

// A callStack holds the calls that led to [Run.declare]. Walking the stack is a large part of a step's cost, so the
// checks that need it share one walk.
type callStack struct {
	frames [64]uintptr
	depth  int
}

// callers returns the program counters, innermost first. Its caller must be exactly one frame below [Run.declare].
func (s *callStack) callers() []uintptr {
	const ownFrames = 4 // These are runtime.Callers, this method, its caller and declare.
	if s.depth == 0 {
		s.depth = runtime.Callers(ownFrames, s.frames[:])
	}
	return s.frames[:s.depth]
}
