package actor

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/rivals"
	"github.com/quorate/quorate/store"
)

// updater admits updates, and holds their owners.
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
	habit      habit
	sweeper    *sweeper

	// Updates do not share the synchronous store's requester, because they can starve that store's other commits too.
	requester    *rivals.Requester
	turnRequests turnRequests

	mu       sync.Mutex
	byID     map[string]*owner // the latest owner of each execution
	all      map[*owner]struct{}
	enqueued uint64 // how often an update has been given to an owner
	closed   bool
}

func newUpdater(c *core, o *options) *updater {
	up := &updater{core: c, db: c.commits.db, room: make(chan struct{}, o.maxPending), failures: c.commits.failures}
	up.byID, up.all = make(map[string]*owner), make(map[*owner]struct{})
	up.ctx, up.cancel = context.WithCancelCause(context.Background())
	up.requester = rivals.NewRequester(c.st.Engine())
	up.sweeper = startSweeper(c.st, o.log)
	return up
}

// admit queues u, after waiting for room.
func (up *updater) admit(u *transaction, try bool) error {
	for _, id := range u.ids {
		if _, err := up.core.st.PrepareLoad(id); err != nil {
			return err
		}
	}
	if u.fn == nil {
		return &store.InvalidError{Field: "fn", Reason: "is nil"}
	}
	if u.ctx.Err() != nil {
		return notApplied(u.name, retry.Ended(u.ctx))
	}
	select {
	case up.room <- struct{}{}:
	default:
		if try {
			return notApplied(u.name, batcher.ErrFull)
		}
		select {
		case up.room <- struct{}{}:
		case <-u.ctx.Done():
			return notApplied(u.name, up.core.commits.trouble.explain(retry.Ended(u.ctx)))
		case <-up.core.closing:
			return notApplied(u.name, batcher.ErrClosed)
		}
	}
	up.mu.Lock()
	defer up.mu.Unlock()
	if up.closed {
		<-up.room
		return notApplied(u.name, batcher.ErrClosed)
	}
	up.unfinished.Add(1)
	u.admitted = time.Now()
	u.timer = time.AfterFunc(up.db.limit+up.grace(), u.expire)
	up.enqueue(u)
	return nil
}

// drain stops accepting updates, and waits until all are finished. If ctx ends first, it fails the updates that are queued or
// wait for a function, and returns their number. Updates that are being committed end when the write queue closes.
func (up *updater) drain(ctx context.Context) (unsent int) {
	up.sweeper.close()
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
	var abandoned []*transaction
	up.mu.Lock()
	for o := range up.all {
		for _, u := range o.queue {
			if u.queued {
				u.queued = false
				abandoned = append(abandoned, u)
			}
		}
	}
	up.mu.Unlock()
	up.cancel(batcher.ErrClosed) // Any earlier, the owners would finish updates before they are counted.
	abandoned = append(abandoned, up.abandonCalls()...)
	for _, u := range abandoned {
		u.finish(store.Committed{}, notApplied(u.name, batcher.ErrClosed))
	}
	return len(abandoned)
}

// finishClose waits for the owners, and withdraws their requests for a turn. The read and write queues must be closed first.
func (up *updater) finishClose(ctx context.Context) {
	up.owners.Wait()
	up.requester.Close(ctx)
}

// continueOrRetire returns the oldest queued update. If there is none, it retires the owner, whose goroutine must end.
func (o *owner) continueOrRetire() *transaction {
	o.updater.mu.Lock()
	defer o.updater.mu.Unlock()
	for len(o.queue) > 0 {
		if o.queue[0].queued {
			o.clock.advanceTo(o.queue[0].admitted)
			return o.queue[0]
		}
		o.queue = o.queue[1:]
	}
	o.retire()
	return nil
}

// nextIDs returns the executions that the next group may need, and the number of the last update that they cover.
func (o *owner) nextIDs() (ids []string, upTo int) {
	o.updater.mu.Lock()
	defer o.updater.mu.Unlock()
	if len(o.ids) <= 1 {
		return o.ids, o.admitted
	}
	for _, u := range o.queue[:min(len(o.queue), o.groupLimit)] {
		if len(ids) >= maxGroupIDs {
			break
		}
		ids, upTo = append(ids, u.ids...), u.number
	}
	slices.Sort(ids)
	return slices.Compact(ids), upTo
}

// next takes the oldest queued update whose number is at most upTo. It returns nil if there is none.
func (o *owner) next(upTo int) *transaction {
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

// retryGroup puts the updates of the group back at the head of the queue. conflict is nil if the retry has another cause.
func (o *owner) retryGroup(conflict error) {
	var retries []*transaction
	for _, r := range o.group.results {
		if r.u.mayRunAgain(conflict) {
			retries = append(retries, r.u)
		}
	}
	o.requeue(retries)
}

// mayRunAgain reports whether an update that has run may be queued again. It fails the update instead if its time limit
// has passed, or if Close has given up.
func (u *transaction) mayRunAgain(conflict error) bool {
	if u.updater.ctx.Err() != nil {
		u.finish(store.Committed{}, notApplied(u.name, batcher.ErrClosed))
		return false
	}
	u.updater.mu.Lock()
	u.conflict = conflict
	if conflict != nil && u.firstConflict.IsZero() {
		u.firstConflict = time.Now()
	}
	isInTime := u.keepIfInTime()
	u.updater.mu.Unlock()
	if !isInTime {
		u.finish(store.Committed{}, u.timeoutError())
	}
	return isInTime
}

// readmit queues an update again, behind the other updates of the executions that it now needs.
func (up *updater) readmit(u *transaction, ids []string) {
	if !u.mayRunAgain(u.conflict) {
		return
	}
	up.mu.Lock()
	defer up.mu.Unlock()
	u.ids = ids
	u.admitted = u.limitBegan()
	up.enqueue(u)
}

// requeue puts updates at the head of the queue.
func (o *owner) requeue(retries []*transaction) {
	o.updater.mu.Lock()
	defer o.updater.mu.Unlock()
	for _, u := range retries {
		u.queued = true
	}
	o.queue = append(retries, o.queue...)
}
