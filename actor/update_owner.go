package actor

import (
	"errors"
	"time"

	"github.com/cenkalti/backoff/v4"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// One goroutine owns the updates of an execution. It loads once, and runs each waiting function on a copy of what the
// one before has made, so one that fails leaves no trace. The changes of such a group travel as one commit, and the
// next group builds on that without loading.
//
// A function that skips or fails may have seen a state that is older than its call. So its result counts only if the
// group's commit wins, which proves that the state was current, or if the state was read after the call began.

// owner runs the updates of one execution, on a goroutine that ends when none is
// left.
type owner struct {
	all   *updates
	id    string
	pause *backoff.ExponentialBackOff // after conflicts

	// guarded by the lock of updates
	clock    updateClock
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

func newOwner(all *updates, id string) *owner {
	o := &owner{all: all, id: id, pause: retry.Pauses()}
	o.pause.MaxInterval = 100 * time.Millisecond // rivals do not get fewer with time
	return o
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
