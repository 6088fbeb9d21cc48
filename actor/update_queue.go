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

// updates holds the owner of each execution that is being updated.
type updates struct {
	c         *core
	db        database
	room      chan struct{}  // holds one for each update that is not settled
	unsettled sync.WaitGroup // counts the admitted updates that are not settled
	owners    sync.WaitGroup // their goroutines
	ctx       context.Context
	giveUp    context.CancelCauseFunc
	failures  *failures
	streaks   streaks

	// Updates do not share the synchronous store's requester, because they can starve that store's other commits too.
	requester    *rivals.Requester
	turnRequests turnRequests

	mu     sync.Mutex
	byID   map[string]*owner
	closed bool
}

func newUpdates(c *core, o *options) *updates {
	all := &updates{c: c, db: c.commits.db, room: make(chan struct{}, o.maxPending), failures: c.commits.failures, byID: make(map[string]*owner)}
	all.ctx, all.giveUp = context.WithCancelCause(context.Background())
	all.requester = rivals.NewRequester(c.st.Engine())
	return all
}

// admit queues u, after waiting for room.
func (all *updates) admit(u *update, try bool) error {
	if _, err := all.c.st.PrepareLoad(u.id); err != nil {
		return err
	}
	if u.fn == nil {
		return &store.InvalidError{Field: "fn", Reason: "is nil"}
	}
	if u.ctx.Err() != nil {
		return notApplied("update", retry.Ended(u.ctx))
	}
	select {
	case all.room <- struct{}{}:
	default:
		if try {
			return notApplied("update", batcher.ErrFull)
		}
		select {
		case all.room <- struct{}{}:
		case <-u.ctx.Done():
			return notApplied("update", all.c.commits.trouble.explain(retry.Ended(u.ctx)))
		case <-all.c.closing:
			return notApplied("update", batcher.ErrClosed)
		}
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.closed {
		<-all.room
		return notApplied("update", batcher.ErrClosed)
	}
	o := all.byID[u.id]
	if o == nil {
		o = newOwner(all, u.id)
		all.byID[u.id] = o
		all.owners.Go(o.run)
	}
	all.unsettled.Add(1)
	o.admitted++
	u.number = o.admitted
	u.queued = true
	u.admitted = time.Now()
	u.timer = time.AfterFunc(all.db.limit+all.grace(), func() { o.expire(u) })
	o.queue = append(o.queue, u)
	o.shortenPauseFor(u)
	return nil
}

// drain stops accepting updates, and waits until all are settled. If ctx ends first, it fails the
// queued updates and returns their number. The others end as soon as the lanes are closed.
func (all *updates) drain(ctx context.Context) (unsent int) {
	all.mu.Lock()
	all.closed = true
	all.mu.Unlock()
	settled := make(chan struct{})
	go func() {
		all.unsettled.Wait()
		close(settled)
	}()
	select {
	case <-settled:
		all.giveUp(nil) // An owner may still be loading for updates that have expired or were cancelled.
		return 0
	case <-ctx.Done():
	}
	var left []*update
	all.mu.Lock()
	for _, o := range all.byID {
		for _, u := range o.queue {
			if u.queued {
				u.queued = false
				left = append(left, u)
			}
		}
	}
	all.mu.Unlock()
	all.giveUp(batcher.ErrClosed) // Any earlier, the owners would settle updates before they are counted.
	for _, u := range left {
		u.settle(store.Committed{}, notApplied("update", batcher.ErrClosed))
	}
	return len(left)
}

// finishClose waits for the owners, and withdraws their requests for a turn. The lanes must be closed first.
func (all *updates) finishClose(ctx context.Context) {
	all.owners.Wait()
	all.requester.Close(ctx)
}

// hasWork reports whether an update waits. If none does the owner is released.
func (o *owner) hasWork() bool {
	o.all.mu.Lock()
	defer o.all.mu.Unlock()
	for len(o.queue) > 0 {
		if o.queue[0].queued {
			o.clock.advanceTo(o.queue[0].admitted)
			return true
		}
		o.queue = o.queue[1:]
	}
	delete(o.all.byID, o.id)
	return false
}

// next takes the oldest queued update whose number is at most upTo. It returns nil if there is none.
func (o *owner) next(upTo int) *update {
	o.all.mu.Lock()
	defer o.all.mu.Unlock()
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

func (o *owner) latest() int {
	o.all.mu.Lock()
	defer o.all.mu.Unlock()
	return o.admitted
}

// again puts the updates of the group back at the head of the queue, to run on a
// new state. Those whose time has passed fail.
func (o *owner) again(conflict error) {
	o.state = nil
	closed := o.all.ctx.Err() != nil
	var back, late []*update
	o.all.mu.Lock()
	for _, t := range o.group.turns {
		t.u.conflict = conflict
		if conflict != nil && t.u.firstConflict.IsZero() {
			t.u.firstConflict = time.Now()
		}
		if closed || !o.keepIfInTime(t.u) {
			late = append(late, t.u)
		} else {
			back = append(back, t.u)
		}
	}
	o.all.mu.Unlock()
	o.wait(back)
	for _, u := range late {
		if closed {
			u.settle(store.Committed{}, notApplied("update", batcher.ErrClosed))
		} else {
			u.settle(store.Committed{}, u.overdue())
		}
	}
}

// wait puts updates at the head of the queue.
func (o *owner) wait(back []*update) {
	o.all.mu.Lock()
	defer o.all.mu.Unlock()
	for _, u := range back {
		u.queued = true
	}
	o.queue = append(back, o.queue...)
}
