package rivals

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store/engine"
)

// RetryDelay is the longest delay that a starving writer should put between attempts. A longer one would waste much of
// its rival's pause.
const RetryDelay = 50 * time.Millisecond

const (
	// A writer is starving once its consecutive conflicts on an execution reach both bounds.
	starvingConflicts = 3
	StarvingAfter     = 500 * time.Millisecond

	// forgetAfter is how long after its last conflict a writer is assumed to have given up.
	forgetAfter = 3 * time.Second

	// maxTracked limits the executions whose conflicts are tracked, and so also the size of a row.
	maxTracked = 1024

	checkInterval = 100 * time.Millisecond // how often the row is compared with the conflicts
	renewInterval = time.Second            // how often an unchanged row is written again
	closeTimeout  = 250 * time.Millisecond // how long Close tries to delete the row
)

// Requester tracks a writer's conflicts, and requests turns on the executions on which that writer is starving.
// Without recent conflicts, it has no timer or goroutine and sends nothing. It is safe for concurrent use.
// A nil Requester tracks nothing.
type Requester struct {
	eng    engine.Engine
	name   string          // identifies its row
	ctx    context.Context // ends with Close
	cancel context.CancelFunc

	// isActive is set while a check is scheduled or running. It lets successful commits skip the lock.
	isActive atomic.Bool

	mu      sync.Mutex
	losses  map[string]losses // by execution
	joints  map[any][]string  // the ids of each transaction that asks for a joint turn
	checkAt time.Time         // when the latest check that was scheduled is due

	checking  chan struct{} // full while a check runs, and after Close
	written   rowData       // what the row should contain; used by the running check, and then by Close
	writtenAt time.Time
	closeOnce sync.Once
}

// losses is a series of conflicts on one execution, without a successful commit in between.
type losses struct {
	count       int
	first, last time.Time
	base        int64 // the version on which the last commit was based
}

func (l losses) isStarving() bool {
	return l.count >= starvingConflicts && l.last.Sub(l.first) >= StarvingAfter
}

// NewRequester returns a requester that stores its requests through eng.
func NewRequester(eng engine.Engine) *Requester {
	r := &Requester{eng: eng, name: ids.Random(), checking: make(chan struct{}, 1)}
	r.losses, r.joints = make(map[string]losses), make(map[any][]string)
	r.ctx, r.cancel = context.WithCancel(context.Background())
	r.ctx.Done() // The first call creates the channel. That must not happen in a bubble: see scheduleCheck.
	return r
}

// Lost records a conflict of a commit that was based on the given version. It does not wait for the database.
func (r *Requester) Lost(id string, base int64) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	l, isTracked := r.losses[id]
	// No pause can help a writer that creates an existing execution, or that retries without loading again.
	isHopeless := base == 0 || base == l.base
	hasRoom := isTracked || len(r.losses) < maxTracked
	if isHopeless || !hasRoom || r.ctx.Err() != nil {
		return
	}
	l.count++
	l.base = base
	l.last = time.Now()
	if !isTracked {
		l.first = l.last
	}
	r.losses[id] = l
	r.isActive.Store(true)
	r.scheduleCheck()
}

// Won records a successful commit, which ends any request for that execution.
func (r *Requester) Won(id string) {
	if r == nil || !r.isActive.Load() {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.losses, id)
}

// AskForJoint requests a turn on all executions of a transaction at once, until WithdrawJoint is called for it.
func (r *Requester) AskForJoint(transaction any, ids []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.ctx.Err() != nil {
		return
	}
	r.joints[transaction] = ids
	r.isActive.Store(true)
	r.scheduleCheck()
}

// WithdrawJoint ends the request of a transaction, if it has one.
func (r *Requester) WithdrawJoint(transaction any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.joints, transaction)
}

// IsStarving reports whether the writer needs a turn on an execution.
func (r *Requester) IsStarving(id string) bool {
	if r == nil {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.losses[id].isStarving()
}

// scheduleCheck makes sure that a check is due soon. It is called with the lock held.
//
// In an application's tests, the timer may belong to a bubble of package synctest that ends before the store does. Such
// a timer never fires, and stopping it is a fatal error. So nothing stops the timer or waits for it.
func (r *Requester) scheduleCheck() {
	if left := time.Until(r.checkAt); left > 0 && left <= checkInterval {
		return
	}
	r.checkAt = time.Now().Add(checkInterval)
	time.AfterFunc(checkInterval, r.check)
}

// check brings the row up to date, and schedules the next check if there is anything left to track or to withdraw.
func (r *Requester) check() {
	select {
	case r.checking <- struct{}{}:
	default:
		return // The running check schedules the next one.
	}
	r.updateRow()

	r.mu.Lock()
	defer r.mu.Unlock()
	isIdle := len(r.losses)+len(r.joints) == 0 && r.written.isEmpty()
	<-r.checking
	if isIdle || r.ctx.Err() != nil {
		r.isActive.Store(false)
		return
	}
	r.scheduleCheck()
}

// updateRow writes the row if the starving executions have changed, or if it needs a renewal.
func (r *Requester) updateRow() {
	row := rowData{Keys: r.starvingKeys(), Joint: r.jointKeys()}
	needsRenewal := !row.isEmpty() && time.Since(r.writtenAt) >= renewInterval
	if !needsRenewal && row.equals(r.written) {
		return
	}
	err := r.writeRow(r.ctx, row)
	isDeletion := row.isEmpty()
	isInterruptedByClose := err != nil && r.ctx.Err() != nil
	if isDeletion && isInterruptedByClose {
		return // r.written keeps the old row, so Close deletes it.
	}
	// Other errors need no retry. The next renewal repeats a failed write, and the row expires after a failed deletion.
	r.written = row
	r.writtenAt = time.Now()
}

// jointKeys returns the sorted keys of the executions for which transactions ask for a joint turn, up to maxTracked.
func (r *Requester) jointKeys() []key {
	r.mu.Lock()
	defer r.mu.Unlock()
	var keys []key
	for _, ids := range r.joints {
		for _, id := range ids {
			keys = append(keys, keyOf(id))
		}
	}
	slices.Sort(keys)
	keys = slices.Compact(keys)
	return keys[:min(len(keys), maxTracked)]
}

// starvingKeys forgets old conflicts, and returns the sorted keys of the executions on which the writer is starving.
func (r *Requester) starvingKeys() []key {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := time.Now()
	var keys []key
	for id, l := range r.losses {
		if now.Sub(l.last) >= forgetAfter {
			delete(r.losses, id)
		} else if l.isStarving() {
			keys = append(keys, keyOf(id))
		}
	}
	slices.Sort(keys)
	return keys
}

// Close stops the background work. If there are open requests, it briefly tries to withdraw them, unless ctx has ended.
func (r *Requester) Close(ctx context.Context) {
	if r == nil {
		return
	}
	r.closeOnce.Do(func() {
		r.cancel()
		r.checking <- struct{}{} // This waits for a running check, and keeps later ones out.
		if r.written.isEmpty() || ctx.Err() != nil {
			return
		}
		ctx, cancel := context.WithTimeout(ctx, closeTimeout)
		defer cancel()
		_ = r.writeRow(ctx, rowData{}) // The row expires anyway.
	})
}
