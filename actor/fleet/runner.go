package fleet

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// runner is one call of Run. It takes part in the sharing of slots, and tells the scheduler what
// this process owns.
type runner struct {
	*Fleet
	ctx    context.Context   // for requests and handlers; it outlives that of Run
	queues map[string]*queue // by definition
	tasks  sync.WaitGroup    // background loops
	locks  executionLocks
	driver
	news
}

func newRunner(f *Fleet) *runner {
	r := &runner{Fleet: f, queues: make(map[string]*queue)}
	for name, d := range f.definitions {
		r.queues[name] = newQueue(d)
	}
	return r
}

func (r *runner) run(ctx context.Context, p *coordination.Provider) error {
	r.ctx, r.locks.provider, r.locks.lease = context.WithoutCancel(ctx), p, r.lease
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	var pauses pauses
	pauses.follow(ctx, r)
	r.startDriver(ctx)
	defer r.store.WatchSends(r.sent)()
	if r.isObserved() {
		r.tasks.Go(func() { r.reportStatus(ctx, p) })
	}
	r.tasks.Go(func() { r.expireReplies(ctx) })
	var definitions sync.WaitGroup
	for name, q := range r.queues {
		slots, err := p.Slots(record.SlotsPrefix+name, store.Slots, coordination.SlotsOptions{Lease: r.lease, Split: true})
		if err != nil {
			stop(err)
			break
		}
		definitions.Go(func() {
			err := pauses.whileNotPaused(ctx, name, func(ctx context.Context) error { return r.serve(ctx, q, slots) })
			if err != nil && ctx.Err() == nil {
				stop(err)
			}
		})
	}
	definitions.Wait()
	stop(nil)
	r.stopDriver()
	r.tasks.Wait()
	return context.Cause(ctx)
}

func slotOf(definition string, number int) int64 {
	return store.Slot(definition, "")&^0xff | int64(number)
}

// serve runs a definition until ctx ends and its slots are released. Handlers may go on after that, for
// the grace.
func (r *runner) serve(ctx context.Context, q *queue, slots *coordination.Slots) error {
	r.input(func(c *sched.Core) { c.Open(q.name) })
	stop := sync.OnceFunc(func() { r.input(func(c *sched.Core) { c.Stop(q.name) }) })
	defer stop()
	defer context.AfterFunc(ctx, stop)()
	return slots.Run(ctx, func(ctx context.Context, s *coordination.Slot) { r.own(ctx, q, s) })
}

// own handles the events of a slot until ctx ends, and returns when the slot may be released.
func (r *runner) own(ctx context.Context, q *queue, lease *coordination.Slot) {
	slot, released := r.gain(q, lease)
	defer context.AfterFunc(lease.Lease(), func() { r.input(func(c *sched.Core) { c.Lose(slot) }) })()
	if lease.Number == 0 && lease.Has("") {
		r.purge(ctx, q)
	}
	q.tenures[lease.Number].Store(lease)
	r.schedulePeriodic(ctx, q, lease)
	<-ctx.Done()
	q.tenures[lease.Number].CompareAndSwap(lease, nil)
	r.input(func(c *sched.Core) { c.Drain(slot) })
	if errors.Is(context.Cause(ctx), coordination.ErrLost) {
		r.observer.Lost(q.name)
	}
	<-released
}

// news limits log lines about what may hold for many events to one a minute.
type news struct {
	newsMu sync.Mutex
	quiet  map[string]time.Time
}

func (n *news) isNews(what string) bool {
	n.newsMu.Lock()
	defer n.newsMu.Unlock()
	now := time.Now()
	if now.Before(n.quiet[what]) {
		return false
	}
	if n.quiet == nil {
		n.quiet = make(map[string]time.Time)
	}
	n.quiet[what] = now.Add(time.Minute)
	return true
}
