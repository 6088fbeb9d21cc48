package actor

import (
	"sync"
	"time"

	"github.com/quorate/quorate/internal/sql/rivals"
)

// pollInterval is how often a store reads its rivals' requests for a turn while it is busy.
const pollInterval = 250 * time.Millisecond

// turnRequests caches the rivals' requests for a turn. The zero value is ready to use.
type turnRequests struct {
	mu        sync.Mutex
	latest    rivals.Requests
	asOf      time.Time // when the poll that returned latest began
	isPolling bool
	activity  streak // of the store's commits, whatever their executions
}

// has reports whether a poll that began at or after the given time has found a request for an execution.
func (r *turnRequests) has(id string, since time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return !r.asOf.Before(since) && r.latest.Has(id)
}

// hasJoint reports whether a recent poll has found a transaction's request that includes one of the ids.
func (r *turnRequests) hasJoint(ids []string, now time.Time) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return now.Sub(r.asOf) < turnPeriod && r.latest.HasJoint(ids)
}

// resumeActivity precedes a group.
func (r *turnRequests) resumeActivity(now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if now.Sub(r.activity.idleSince) >= streakGap {
		r.activity = streak{began: now, idleSince: now}
	}
}

// noteCommit follows a commit, and reports whether the store is busy.
func (r *turnRequests) noteCommit(now time.Time) (isBusy bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.activity.commits++
	r.activity.idleSince = now
	return r.activity.isBusy(now)
}

// pollRivals reads the requests in the background if that is due. Only an owner may call it.
func (up *updater) pollRivals(now time.Time) {
	select {
	case <-up.core.closing: // A closing store does not pause.
		return
	default:
	}
	r := &up.turnRequests
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.isPolling || now.Sub(r.asOf) < pollInterval {
		return
	}
	r.isPolling = true
	up.owners.Go(func() {
		requests := up.requester.ReadOthers(up.ctx)
		r.mu.Lock()
		defer r.mu.Unlock()
		r.latest = requests
		r.asOf = now
		r.isPolling = false
	})
}
