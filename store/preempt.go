package store

import (
	"sync"

	"github.com/quorate/quorate/internal/base/heldup"
)

// A commit that waits for a lock delays the later writes of its execution in the same process. An operator's request
// to stop that execution would wait too, and take effect too late. The request therefore preempts the commit, which
// fails instead of trying the lock again.

// preemptions counts the unreleased calls of PreemptLockWaits for each execution.
type preemptions struct {
	mu   sync.Mutex
	byID map[string]int
}

func (r *preemptions) add(id string, n int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.byID == nil {
		r.byID = make(map[string]int)
	}
	r.byID[id] += n
	if r.byID[id] == 0 {
		delete(r.byID, id)
	}
}

func (r *preemptions) has(id string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.byID[id] > 0
}

// PreemptLockWaits lets the commits of an execution fail with [engine.ErrLocked] if they have statements of the
// application and wait for a lock. That lasts until release is called.
func (b bridge) PreemptLockWaits(id string) (release func()) {
	b.s.preemptions.add(id, 1)
	return func() { b.s.preemptions.add(id, -1) }
}

// isPreempted reports whether p is a commit that must stop waiting for its lock.
func (s *Store) isPreempted(p part) bool {
	w := p.writes[0]
	return p.stage.State == heldup.Locked && hasStatements(w) && s.preemptions.has(w.Key())
}
