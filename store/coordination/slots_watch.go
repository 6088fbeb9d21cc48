package coordination

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store/engine"
)

// A process normally reads the members only when they change. All processes probe a member whose renewal is late, so
// its slots are taken as soon as they expire. A member's predecessors on the same host detect its death within an
// interval, and the other members learn of it one interval later. Two cases need more reads:
//
//   - While a member's deadline is more than a lease ahead, or with WithoutSharedClock, members and slots are read in
//     each interval, to measure how long their rows stay unchanged.
//   - A process may have joined without an announcement, so some process reads the members of each name about once in
//     auditIntervals intervals, by default every 15 s.

// slotWatch notifies the [Slots] of a provider when they must read their members again. Its cost depends neither on the
// number of names nor on the number of members.
//
// In each interval it reads the epoch, a counter that all names share, and probes a few members. A process increments
// the epoch after it has left, and whenever its view of the members has changed. A change that one process detects thus
// reaches all processes. Only the even distribution of slots depends on this. Their locks keep them exclusive in any
// case.
type slotWatch struct {
	p *Provider

	mu          sync.Mutex
	waiters     map[time.Duration][]*slotWaiter // by interval; each key has a goroutine
	unannounced bool                            // the epoch must be incremented
	announcing  bool                            // a goroutine is incrementing the epoch
}

// slotWaiter is a [Slots.Run] between two rounds.
type slotWaiter struct {
	name   string
	epoch  int64
	probed []member
	due    func() bool // reports whether a round is needed even if the members are unchanged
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

// run checks the waiters of one interval at each tick, and wakes those that need a round. It returns when there are no
// waiters, or the provider closes.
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

// wakeIf wakes the waiters for which wake is true, and returns the others.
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

// probe reads the epoch, and reports whether the states of the probed members are certainly unchanged. A provider
// renews its leases of one length together, so one of its rows represents them all.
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
		return 0, false // the waiters wake, and their rounds report the error
	}
	for i, m := range probed {
		if rows := &res[1+i]; rows.Len() == 0 || m.updated(rows.Fields(0, 4), processes).state != m.state {
			return 0, false
		}
	}
	return parseEpoch(&res[0]), true
}

// announce increments the epoch in the background. Calls at about the same time share a write.
func (w *slotWatch) announce() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.unannounced = true
	w.startAnnouncing()
}

// startAnnouncing starts a goroutine that increments the epoch, if that is needed and none is running. The caller must
// hold w.mu.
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
