package coordination

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store/engine"
)

// Members are read when they change. A member whose renewal is late is probed by all, so its slots are taken as soon
// as they expire. A death on the same host reaches the predecessors within an interval, and the rest one interval
// later. More is read in two cases:
//
//   - While a member's deadline is more than a lease ahead, or under WithoutSharedClock, members and slots are read
//     each interval, to time the rows that do not change.
//   - A process may have joined unannounced, so some process reads the members of each name about every 15 s.

// slotWatch tells the [Slots] of a provider when to read their members again, at a cost that
// depends neither on the number of names nor on that of members.
//
// Each interval it reads the epoch, a counter that all names share, and probes a few members. A
// process raises the epoch after it has left, and whenever its view of the members has changed.
// So what one process finds out, all do. Only the division of slots depends on this: their locks
// keep them exclusive.
type slotWatch struct {
	p *Provider

	mu          sync.Mutex
	waiters     map[time.Duration][]*slotWaiter // by interval; each key has a goroutine
	unannounced bool                            // the epoch has to be raised
	announcing  bool                            // a goroutine is raising it
}

// slotWaiter is a [Slots.Run] between two rounds.
type slotWaiter struct {
	name   string
	epoch  int64
	probed []member
	due    func() bool // whether it needs a round even if the members are the same
	wake   chan struct{}
}

// The epoch is the version of a lock that nobody can take.
const (
	epochSQL      = `SELECT version FROM quorate_locks WHERE name='~'`
	raiseEpochSQL = `INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us) VALUES('~','','',0,1,0,0)
ON CONFLICT(name) DO UPDATE SET version=quorate_locks.version+1`
)

func parseEpoch(res *engine.Result) (epoch int64) {
	if res.Len() > 0 {
		epoch, _ = res.Fields(0, 1)[0].Int()
	}
	return epoch
}

// wait blocks until the first tick at which the waiter needs a round, or until ctx or the
// provider ends.
func (w *slotWatch) wait(ctx context.Context, interval time.Duration, waiter *slotWaiter) {
	waiter.wake = make(chan struct{})
	w.mu.Lock()
	if _, running := w.waiters[interval]; !running {
		w.p.spawn(func(ctx context.Context) { w.run(ctx, interval) })
	}
	w.waiters[interval] = append(w.waiters[interval], waiter)
	w.mu.Unlock()
	select {
	case <-waiter.wake:
	case <-ctx.Done():
	case <-w.p.quit:
	}
}

// run ticks until nobody waits.
func (w *slotWatch) run(ctx context.Context, interval time.Duration) {
	for {
		select {
		case <-time.After(w.p.nextTick(interval)):
		case <-w.p.quit:
			return
		}
		w.mu.Lock()
		w.startAnnouncing() // if the last attempt failed
		waiters := w.waiters[interval]
		if len(waiters) == 0 {
			delete(w.waiters, interval)
			w.mu.Unlock()
			return
		}
		w.waiters[interval] = nil
		w.mu.Unlock()

		waiters = wakeIf(waiters, func(s *slotWaiter) bool { return s.due() })
		if len(waiters) > 0 {
			epoch, same := w.probe(ctx, waiters)
			waiters = wakeIf(waiters, func(s *slotWaiter) bool { return !same || s.epoch != epoch })
		}

		w.mu.Lock()
		w.waiters[interval] = append(waiters, w.waiters[interval]...)
		w.mu.Unlock()
	}
}

// wakeIf returns the waiters that it has not woken.
func wakeIf(waiters []*slotWaiter, wake func(*slotWaiter) bool) []*slotWaiter {
	left := waiters[:0]
	for _, s := range waiters {
		if wake(s) {
			close(s.wake)
		} else {
			left = append(left, s)
		}
	}
	return left
}

// probe reads the epoch, and reports whether the probed members are known to be in the same
// states. A provider renews leases of one length together, so one of its rows stands for all.
func (w *slotWatch) probe(ctx context.Context, waiters []*slotWaiter) (epoch int64, same bool) {
	stmts := []engine.Statement{{SQL: epochSQL}}
	var probed []member
	for _, s := range waiters {
		for _, m := range s.probed {
			if !slices.ContainsFunc(probed, m.alike) {
				probed = append(probed, m)
				stmts = append(stmts, statement(memberRowSQL, engine.Text(s.name), w.p.expiryCutoff(), engine.Text(m.token)))
			}
		}
	}
	// A stale probe only causes a needless round, or delays one by an interval.
	res, processes, err := w.p.readInGroup(enginectx.Poll.Mark(ctx), stmts)
	if err != nil {
		return 0, false // the rounds report it
	}
	for i, m := range probed {
		if rows := &res[1+i]; rows.Len() == 0 || m.updated(rows.Fields(0, 4), processes).state != m.state {
			return 0, false
		}
	}
	return parseEpoch(&res[0]), true
}

// announce raises the epoch in the background. Calls at about the same time share a write.
func (w *slotWatch) announce() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.unannounced = true
	w.startAnnouncing()
}

// startAnnouncing is called with the lock held.
func (w *slotWatch) startAnnouncing() {
	if !w.unannounced || w.announcing {
		return
	}
	w.announcing = w.p.spawn(func(ctx context.Context) {
		w.mu.Lock()
		defer w.mu.Unlock()
		for failed := false; w.unannounced && !failed; {
			w.unannounced = false
			w.mu.Unlock()
			// All processes want this row, so it is locked last in its request.
			_, err := w.p.writes.do(ctx, "", "~", []engine.Statement{{SQL: raiseEpochSQL}})
			w.mu.Lock()
			failed = err != nil
			w.unannounced = w.unannounced || failed
		}
		w.announcing = false
	})
}
