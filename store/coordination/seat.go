package coordination

import (
	"sync"

	"github.com/quorate/quorate/store/engine"
)

// seat lets a [Lock] or [RWLock] value hold or await one lock at a time.
type seat struct {
	mu      sync.Mutex
	awaited string // the kind of lock that a call is acquiring, if any
	last    *hold  // the latest hold that was granted, or nil
}

// enter begins an acquisition, which must end with leave. It returns the value's previous hold, or nil.
func (s *seat) enter(kind string) (previous *hold, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	occupant := s.awaited
	if s.last != nil && !s.last.isGivenUp.Load() {
		occupant = s.last.kind
	}
	switch {
	case occupant == "":
		s.awaited = kind
		return s.last, nil
	case occupant == kindReadLock && kind == kindWriteLock:
		return nil, ErrUpgrade
	}
	return nil, ErrReentrant
}

// leave ends an acquisition. granted is nil if it has failed.
func (s *seat) leave(granted *hold) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.awaited = ""
	if granted != nil {
		s.last = granted
	}
}

// pendingRelease returns the statements of h's release if that is still in progress in the background. The next
// acquisition through the same Lock or RWLock repeats them, so that it is not blocked by its own predecessor. h may be
// nil.
func (h *hold) pendingRelease() []engine.Statement {
	if h == nil || h.isOver() {
		return nil
	}
	return h.releaseStatements(released)
}
