package actor

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"sync"
	"time"

	"github.com/cenkalti/backoff/v4"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// One goroutine owns the updates of an execution. It loads once, and runs each waiting function on a copy of what the
// one before has made, so one that fails leaves no trace. The changes of such a group travel as one commit, and the
// next group builds on that without loading.
//
// A function that skips or fails may have seen a state that is older than its call. So its result counts only if the
// group's commit wins, which proves that the state was current, or if the state was read after the call began.

// UpdateFuture is the future of an update.
type UpdateFuture = Future[store.Committed]

// Update loads an execution, lets fn modify it, and commits the result. fn receives a commit that holds the
// loaded execution, and may also add timers, outbox entries and other effects. If another writer changes the
// execution first, Update calls fn again with the new state, until the store's time limit passes. Like
// [Store.Commit], Update blocks only while the queue is full, and ctx limits only that wait.
//
// Updates of one execution run one at a time, and each sees the changes of the previous ones. Updates that
// are queued together are stored as one commit, with one new version. If an update marks an event as processed or
// adds a trace step, later updates go into the next commit. If an update fires a timer that no longer exists, the
// update fails with [store.ErrGone].
//
// The function passed to Update runs on one of the store's goroutines. It may run several times, so it must not
// keep state between calls. It must return quickly, and must not wait for another update of the same execution. If it
// panics, that update's future fails with a [*PanicError], and other updates are not affected.
//
// If the function passed to Update returns an error, the future fails with that error. The exception is
// [store.ErrSkip], which resolves the future with a zero Committed and no error. See [Store.Load] and [Store.Commit]
// for the other errors.
func (s *Store) Update(ctx context.Context, id string, fn func(*store.Commit) error) *UpdateFuture {
	u := &update{all: s.updates, id: id, fn: fn, ctx: ctx}
	u.op = u
	if err := s.updates.admit(u, s.try); err != nil {
		u.fail(err)
	}
	return &u.UpdateFuture
}

// updates holds the owner of each execution that is being updated.
type updates struct {
	c        *core
	limit    time.Duration
	room     chan struct{}  // holds one for each update that is not settled
	owners   sync.WaitGroup // their goroutines
	ctx      context.Context
	giveUp   context.CancelCauseFunc
	failures *failures

	mu     sync.Mutex
	byID   map[string]*owner
	closed bool
}

func newUpdates(c *core, o *options) *updates {
	all := &updates{c: c, limit: c.st.TimeLimit(), room: make(chan struct{}, o.maxPending), failures: c.commits.failures, byID: make(map[string]*owner)}
	all.ctx, all.giveUp = context.WithCancelCause(context.Background())
	return all
}

// update is one call of Update.
type update struct {
	UpdateFuture
	all      *updates
	id       string
	fn       func(*store.Commit) error
	ctx      context.Context // for its values
	deadline time.Time
	timer    *time.Timer
	conflict error // the last one it met; written while it is not queued

	// guarded by the lock of updates
	number int  // of the execution's updates
	queued bool // it waits for its turn, and may leave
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
		o = &owner{all: all, id: u.id, pause: retry.Pauses()}
		o.pause.MaxInterval = 100 * time.Millisecond // rivals do not get fewer with time
		all.byID[u.id] = o
		all.owners.Go(o.run)
	}
	o.admitted++
	u.number, u.queued, u.deadline = o.admitted, true, time.Now().Add(all.limit)
	// A moment later than the limit, so that a load that ends then can say why.
	u.timer = time.AfterFunc(all.limit+min(all.limit/10, 250*time.Millisecond), func() {
		if u.leave() {
			u.settle(store.Committed{}, u.overdue())
		}
	})
	o.queue = append(o.queue, u)
	return nil
}

// leave takes u off the queue, and reports whether it was there. Who did so
// settles it.
func (u *update) leave() bool {
	u.all.mu.Lock()
	defer u.all.mu.Unlock()
	was := u.queued
	u.queued = false
	return was
}

func (u *update) cancel() bool {
	if !u.leave() {
		return false
	}
	u.settle(store.Committed{}, notApplied("update", ErrCancelled))
	return true
}

// overdue is the error of an update whose time has passed. It has left the queue.
func (u *update) overdue() error {
	if u.conflict != nil {
		return notApplied("update", fmt.Errorf("%w: %w", errUpdateOverdue, u.conflict))
	}
	return notApplied("update", u.all.c.commits.trouble.explain(errQueuedTooLong))
}

func (u *update) pending(why error) error {
	return &engine.Error{Op: "update", Outcome: engine.Unknown, Err: u.all.c.commits.trouble.explain(why)}
}

// settle resolves an update that was admitted. It is called once.
func (u *update) settle(done store.Committed, err error) {
	u.timer.Stop()
	if err != nil {
		u.fail(err)
	} else {
		u.resolve(done, nil, nil)
	}
	<-u.all.room
}

func (u *update) fail(err error) {
	u.all.failures.report(u.ctx, Failure{Op: "update", ID: u.id, Err: err}, func(err error, unseen *round) bool {
		return u.resolve(store.Committed{}, err, unseen)
	})
}

// drain takes no more updates and waits until all are settled. If ctx ends first it
// fails those that wait for their turn, and returns their number. The others then
// end as soon as the lanes are closed.
func (all *updates) drain(ctx context.Context) (unsent int) {
	all.mu.Lock()
	all.closed = true
	all.mu.Unlock()
	settled := make(chan struct{})
	go func() { all.owners.Wait(); close(settled) }()
	select {
	case <-settled:
		all.giveUp(nil)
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
	all.giveUp(batcher.ErrClosed) // not before they are counted: their owners would settle them
	for _, u := range left {
		u.settle(store.Committed{}, notApplied("update", batcher.ErrClosed))
	}
	return len(left)
}

// owner runs the updates of one execution, on a goroutine that ends when none is
// left.
type owner struct {
	all   *updates
	id    string
	pause *backoff.ExponentialBackOff // after conflicts

	// guarded by the lock of updates
	queue    []*update
	admitted int

	state *store.Execution // what the next updates build on; nil before it is loaded
	// asOf is the last update that began before state was read or committed. Later
	// ones may build on it, because their commit tests it, but a decision to change
	// nothing would be blind to what others committed meanwhile.
	asOf    int
	group   *group
	calling *update // whose function runs
	alone   int     // how many of the next updates go one by one
}

// A group ends when it holds as many updates, or as many bytes beside the state.
const (
	maxGroup      = 1000
	maxGroupBytes = 1 << 20
)

// group is the updates that land together.
type group struct {
	turns   []turn
	changes int // how many of them change something
	commit  store.Commit
	write   *store.Write // of the last of these by itself
}

// turn is an update that has run.
type turn struct {
	u             *update
	err           error // it changes nothing: it was skipped, or it failed
	emits, spawns int
}

func (o *owner) run() {
	defer o.revive()
	for o.hasWork() {
		if o.state == nil && !o.load() {
			continue
		}
		o.gather()
		if o.group.changes > 0 {
			o.commit()
		} else {
			o.decide()
		}
	}
}

// hasWork reports whether an update waits. If none does the owner is released.
func (o *owner) hasWork() bool {
	o.all.mu.Lock()
	defer o.all.mu.Unlock()
	for len(o.queue) > 0 {
		if o.queue[0].queued {
			return true
		}
		o.queue = o.queue[1:]
	}
	delete(o.all.byID, o.id)
	return false
}

// next gives the next update its turn, if one waits that was admitted up to the
// given number.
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

// load reads the state. If that fails, so do the updates that waited for it.
func (o *owner) load() bool {
	asOf, c := o.latest(), o.all.c
	value, err := c.st.PrepareLoad(o.id)
	if err == nil {
		r := newRead(o.all.ctx, c.trouble, takeExecution)
		c.loads.submit(o.all.ctx, readKey{load, o.id, ""}, false, r, value)
		o.state, err = r.Await(context.Background())
	}
	if err != nil {
		for u := o.next(asOf); u != nil; u = o.next(asOf) {
			u.settle(store.Committed{}, err)
		}
		return false
	}
	o.asOf = asOf
	return true
}

// gather lets updates run one after the other, each on what the one before it made
// of the state, and merges what they want to happen.
func (o *owner) gather() {
	g := &group{}
	o.group = g
	size, bytes := maxGroup, 0
	if o.alone > 0 {
		o.alone--
		size = 1
	}
	state := o.state
	for len(g.turns) < size && bytes < maxGroupBytes {
		u := o.next(o.latest())
		if u == nil {
			return
		}
		c := &store.Commit{Execution: state.Clone()}
		var w *store.Write
		err := o.call(u, c)
		if err == nil {
			w, err = o.prepare(c)
		}
		if err != nil {
			g.turns = append(g.turns, turn{u: u, err: err})
			continue
		}
		if len(c.Fires) > 0 && len(g.commit.Fires)+len(g.commit.Timers) > 0 {
			o.wait([]*update{u}) // for the next commit, which reports whether the timer is still there
			return
		}
		g.turns = append(g.turns, turn{u: u, emits: len(c.Emits), spawns: len(c.Spawns)})
		g.changes++
		g.write, state = w, c.Execution
		g.commit.Join(c)
		if c.ProcessedEvent != "" || c.Trace != nil || hidden.Of(o.all.c.st).HasEarlierJob(c) {
			return
		}
		if len(c.Emits)+len(c.Timers)+len(c.Spawns)+len(c.Sends)+len(c.Children)+len(c.Replies) > 0 {
			bytes += w.Size()
		}
	}
}

// call runs the function of u.
func (o *owner) call(u *update, c *store.Commit) (err error) {
	o.calling = u
	defer func() {
		if v := recover(); v != nil {
			o.calling = nil
			err = notApplied("update", &PanicError{Value: v, Stack: debug.Stack()})
		}
	}()
	err = u.fn(c)
	o.calling = nil
	return err
}

// revive goes on after a function has ended the goroutine.
func (o *owner) revive() {
	u := o.calling
	if u == nil {
		return
	}
	o.calling = nil
	u.settle(store.Committed{}, notApplied("update", &PanicError{}))
	o.again(nil)
	o.all.owners.Go(o.run)
}

// prepare checks the commit of one update by itself, so that it fails alone.
func (o *owner) prepare(c *store.Commit) (*store.Write, error) {
	w, err := o.all.c.st.PrepareCommit(c)
	if err != nil {
		return nil, err
	}
	if c.Execution.ID != o.id || c.Execution.Version != o.state.Version {
		return nil, &store.InvalidError{Field: "Execution", Reason: "has another id or version than the one to update"}
	}
	return w, nil
}

// decide settles updates that change nothing. Those that may have missed a commit
// run again.
func (o *owner) decide() {
	late := o.group.turns[:0]
	for _, t := range o.group.turns {
		if t.u.number > o.asOf {
			late = append(late, t)
		} else {
			t.settle(store.Committed{})
		}
	}
	o.group.turns = late
	if len(late) > 0 {
		o.again(nil)
	}
}

func (t turn) settle(done store.Committed) {
	switch {
	case t.err == nil:
		t.u.settle(done, nil)
	case errors.Is(t.err, store.ErrSkip):
		t.u.settle(store.Committed{}, nil)
	default:
		t.u.settle(store.Committed{}, t.err)
	}
}

// commit sends what was gathered and settles the updates in it.
func (o *owner) commit() {
	g, asOf := o.group, o.latest()
	done, err := o.send(g)
	switch {
	case err == nil:
		o.state, o.asOf = done.Execution(), asOf
		o.pause.Reset()
		outbox, spawns := done.Outbox, done.Spawns
		for _, t := range g.turns { // also those that change nothing: the state they saw was the latest
			done.Outbox, done.Spawns = cut(&outbox, t.emits), cut(&spawns, t.spawns)
			t.settle(done)
		}
	case errors.Is(err, store.ErrConflict) && !errors.Is(err, store.ErrGone):
		o.again(err)
		retry.Sleep(o.all.ctx, o.pause.NextBackOff())
	case g.changes > 1 && mayBeCausedByChange(err):
		o.alone = len(g.turns) // one of them is to blame, or they are too much together
		o.again(nil)
	default:
		unchanged := g.turns[:0]
		for _, t := range g.turns {
			if t.err != nil {
				unchanged = append(unchanged, t)
			} else {
				t.u.settle(store.Committed{}, err)
			}
		}
		g.turns = unchanged
		o.again(nil)
	}
}

// mayBeCausedByChange reports whether a commit has surely failed, and its content may be the reason.
func mayBeCausedByChange(err error) bool {
	return !isOpen(err) && !errors.Is(err, store.ErrClosed) && !errors.Is(err, store.ErrRolledBack)
}

func (o *owner) send(g *group) (store.Committed, error) {
	c, w := o.all.c, g.write
	if g.changes > 1 {
		var err error
		if w, err = c.st.PrepareCommit(&g.commit); err != nil {
			return store.Committed{}, err
		}
	}
	f := c.newCommit(o.all.ctx, w)
	f.sent.ctx = nil // each update reports its own failure
	f.sent.submit(o.all.ctx, false)
	return f.Await(context.Background())
}

// cut takes the first n numbers of r.
func cut(r *store.SeqRange, n int) store.SeqRange {
	if n == 0 || r.Len < n {
		return store.SeqRange{}
	}
	first := store.SeqRange{First: r.First, Len: n}
	r.First += int64(n)
	r.Len -= n
	return first
}

// again puts the updates of the group back at the head of the queue, to run on a
// new state. Those whose time has passed fail.
func (o *owner) again(conflict error) {
	o.state = nil
	closed, now := o.all.ctx.Err() != nil, time.Now()
	var back, late []*update
	for _, t := range o.group.turns {
		t.u.conflict = conflict
		if closed || !now.Before(t.u.deadline) {
			late = append(late, t.u)
		} else {
			back = append(back, t.u)
		}
	}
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
