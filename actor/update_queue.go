package actor

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/rivals"
	"github.com/quorate/quorate/store"
)

// updater holds the owner of each execution that is being updated.
type updater struct {
	core       *core
	db         database
	room       chan struct{}   // a semaphore with one token for each unfinished update
	unfinished sync.WaitGroup  // counts the admitted updates that are not finished
	owners     sync.WaitGroup  // the owners' goroutines, and their poll for rivals
	ctx        context.Context // used for the owners' requests; drain cancels it
	cancel     context.CancelCauseFunc
	failures   *failureReporter
	streaks    streaks

	// Updates do not share the synchronous store's requester, because they can starve that store's other commits too.
	requester    *rivals.Requester
	turnRequests turnRequests

	mu     sync.Mutex
	byID   map[string]*owner
	closed bool
}

func newUpdater(c *core, o *options) *updater {
	up := &updater{core: c, db: c.commits.db, room: make(chan struct{}, o.maxPending), failures: c.commits.failures, byID: make(map[string]*owner)}
	up.ctx, up.cancel = context.WithCancelCause(context.Background())
	up.requester = rivals.NewRequester(c.st.Engine())
	return up
}

// admit queues u, after waiting for room.
func (up *updater) admit(u *update, try bool) error {
	if _, err := up.core.st.PrepareLoad(u.id); err != nil {
		return err
	}
	if u.fn == nil {
		return &store.InvalidError{Field: "fn", Reason: "is nil"}
	}
	if u.ctx.Err() != nil {
		return notApplied("update", retry.Ended(u.ctx))
	}
	select {
	case up.room <- struct{}{}:
	default:
		if try {
			return notApplied("update", batcher.ErrFull)
		}
		select {
		case up.room <- struct{}{}:
		case <-u.ctx.Done():
			return notApplied("update", up.core.commits.trouble.explain(retry.Ended(u.ctx)))
		case <-up.core.closing:
			return notApplied("update", batcher.ErrClosed)
		}
	}
	up.mu.Lock()
	defer up.mu.Unlock()
	if up.closed {
		<-up.room
		return notApplied("update", batcher.ErrClosed)
	}
	o := up.byID[u.id]
	if o == nil {
		o = newOwner(up, u.id)
		up.byID[u.id] = o
		up.owners.Go(o.run)
	}
	up.unfinished.Add(1)
	o.admitted++
	u.number = o.admitted
	u.queued = true
	u.admitted = time.Now()
	u.timer = time.AfterFunc(up.db.limit+up.grace(), func() { o.expire(u) })
	o.queue = append(o.queue, u)
	o.shortenPauseFor(u)
	return nil
}

// drain stops accepting updates, and waits until all are finished. If ctx ends first, it fails the
// queued updates and returns their number. Updates that are being committed end when the write queue closes.
func (up *updater) drain(ctx context.Context) (unsent int) {
	up.mu.Lock()
	up.closed = true
	up.mu.Unlock()
	finished := make(chan struct{})
	go func() {
		up.unfinished.Wait()
		close(finished)
	}()
	select {
	case <-finished:
		up.cancel(nil) // An owner may still be loading for updates that have expired or were cancelled.
		return 0
	case <-ctx.Done():
	}
	var abandoned []*update
	up.mu.Lock()
	for _, o := range up.byID {
		for _, u := range o.queue {
			if u.queued {
				u.queued = false
				abandoned = append(abandoned, u)
			}
		}
	}
	up.mu.Unlock()
	up.cancel(batcher.ErrClosed) // Any earlier, the owners would finish updates before they are counted.
	for _, u := range abandoned {
		u.finish(store.Committed{}, notApplied("update", batcher.ErrClosed))
	}
	return len(abandoned)
}

// finishClose waits for the owners, and withdraws their requests for a turn. The read and write queues must be closed first.
func (up *updater) finishClose(ctx context.Context) {
	up.owners.Wait()
	up.requester.Close(ctx)
}

// continueOrRetire reports whether an update is queued. If none is, it unregisters the owner, whose goroutine must end.
func (o *owner) continueOrRetire() bool {
	o.updater.mu.Lock()
	defer o.updater.mu.Unlock()
	for len(o.queue) > 0 {
		if o.queue[0].queued {
			o.clock.advanceTo(o.queue[0].admitted)
			return true
		}
		o.queue = o.queue[1:]
	}
	delete(o.updater.byID, o.id)
	return false
}

// next takes the oldest queued update whose number is at most upTo. It returns nil if there is none.
func (o *owner) next(upTo int) *update {
	o.updater.mu.Lock()
	defer o.updater.mu.Unlock()
	for len(o.queue) > 0 && o.queue[0].number <= upTo {
		u := o.queue[0]
		o.queue = o.queue[1:]
		if u.queued {
			u.queued = false
			return u
		}
	}
	return nil
}

// lastAdmitted returns the number of the newest update.
func (o *owner) lastAdmitted() int {
	o.updater.mu.Lock()
	defer o.updater.mu.Unlock()
	return o.admitted
}

// retryGroup puts the updates of the group back at the head of the queue, to run on a
// freshly loaded state. An update fails instead if its time limit has passed, or if Close has given up.
// conflict is nil if the retry has another cause.
func (o *owner) retryGroup(conflict error) {
	o.state = nil
	closed := o.updater.ctx.Err() != nil
	var retries, failed []*update
	o.updater.mu.Lock()
	for _, r := range o.group.results {
		r.u.conflict = conflict
		if conflict != nil && r.u.firstConflict.IsZero() {
			r.u.firstConflict = time.Now()
		}
		if closed || !o.keepIfInTime(r.u) {
			failed = append(failed, r.u)
		} else {
			retries = append(retries, r.u)
		}
	}
	o.updater.mu.Unlock()
	o.requeue(retries)
	for _, u := range failed {
		if closed {
			u.finish(store.Committed{}, notApplied("update", batcher.ErrClosed))
		} else {
			u.finish(store.Committed{}, u.timeoutError())
		}
	}
}

// requeue puts updates at the head of the queue.
func (o *owner) requeue(retries []*update) {
	o.updater.mu.Lock()
	defer o.updater.mu.Unlock()
	for _, u := range retries {
		u.queued = true
	}
	o.queue = append(retries, o.queue...)
}
