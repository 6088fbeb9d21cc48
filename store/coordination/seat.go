package coordination

import (
	"sync"

	"github.com/quorate/quorate/store/engine"
)

// seat lets a [Lock] or [RWLock] value hold or await one lock at a time.
type seat struct {
	mu      sync.Mutex
	awaited string // the kind of lock that a call is acquiring, if any
	last    *hold  // the latest that was granted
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

// pendingRelease returns the statements of a release that is still going on in the background. The value's next
// acquisition repeats them, so that it is not refused because of its own predecessor. h may be nil.
func (h *hold) pendingRelease() []engine.Statement {
	if h == nil || h.isOver() {
		return nil
	}
	return h.releaseStatements(released)
}
