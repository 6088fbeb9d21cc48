package fleet

import (
	"cmp"
	"context"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/feed"
	"github.com/quorate/quorate/actor/fleet/internal/permit"
	"github.com/quorate/quorate/actor/fleet/internal/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

// driver gives the scheduler's core a lock, a clock and goroutines. It decides nothing.
type driver struct {
	coreMu  sync.Mutex // taken by input alone
	core    *sched.Core
	timer   *time.Timer     // nil when the driver has stopped
	alarm   time.Time       // of the timer
	permits *permitdb.Lease // nil while there is none
	tenures map[*sched.Slot]tenure
	active  map[*sched.Task]*task // neither finished nor abandoned

	sentMu  sync.Mutex
	unheard [][]store.InboxEntry // sent by this process; the core hears of them before any other input

	stopping context.Context
	working  sync.WaitGroup // counts the active tasks
	reads    chan *feed.Read
	asks     chan []permit.Ask
	endAsks  context.CancelFunc
	hands    chan *task
	spare    atomic.Int64 // goroutines that wait for hands

	slotsMoved chan struct{} // wakes the listener
}

type tenure struct {
	lease    *coordination.Slot
	released chan struct{}
}

// priorities is the number of priorities.
const priorities = sched.Priorities

// startDriver starts the scheduler, which reads the inbox until ctx ends.
func (r *runner) startDriver(ctx context.Context) {
	cfg := sched.Defaults()
	cfg.Workers, cfg.Grace = cmp.Or(r.concurrency, cfg.Workers), r.grace
	cfg.Active, cfg.Commits = max(cfg.Active, cfg.Workers), max(cfg.Commits, cfg.Workers)
	cfg.Feed.Concurrent = r.store.Sync().Traits().Dialect == engine.PostgreSQL
	var definitions []sched.Definition
	for name, q := range r.queues {
		definitions = append(definitions, sched.Definition{
			Name: name, Priority: q.priority, Workers: q.concurrency, OwnWorkers: q.outlet != nil,
			Knows: func(kind string) bool { return q.handler(kind) != nil },
		})
		r.applyLimits(q.definition, &definitions[len(definitions)-1])
	}
	asking, endAsks := context.WithCancel(r.ctx) // handlers hold permits during the grace too
	r.driver = driver{
		asks: make(chan []permit.Ask, 1), endAsks: endAsks, slotsMoved: make(chan struct{}, 1),
		core: sched.New(cfg, definitions), tenures: make(map[*sched.Slot]tenure), active: make(map[*sched.Task]*task),
		stopping: ctx, reads: make(chan *feed.Read, 1), hands: make(chan *task),
		timer: time.AfterFunc(time.Hour, func() { r.input(func(*sched.Core) {}) }),
	}
	r.tasks.Go(func() { r.read(ctx) })
	r.tasks.Go(func() { r.exchange(asking) })
	r.tasks.Go(func() { r.listen(ctx) })
}

// stopDriver waits for the last tasks. All slots are released by then, so no new one starts.
func (r *runner) stopDriver() {
	r.working.Wait()
	r.input(func(*sched.Core) {
		r.timer.Stop()
		r.timer = nil
	})
	r.endAsks()
	close(r.hands)
}

// input tells the core something, and starts what follows from it.
func (r *runner) input(tell func(*sched.Core)) {
	r.coreMu.Lock()
	defer r.coreMu.Unlock()
	now := time.Now()
	r.core.Tick(now)
	r.sentMu.Lock()
	unheard := r.unheard
	r.unheard = nil
	r.sentMu.Unlock()
	for _, sent := range unheard {
		r.core.Sent(sent)
	}
	if tell(r.core); r.timer == nil {
		return
	}
	effects, wake := r.core.Flush()
	for _, e := range effects {
		r.perform(e)
	}
	clear(effects)
	if wake.Before(r.alarm) || !r.alarm.After(now) {
		r.alarm = wake
		r.timer.Reset(wake.Sub(now))
	}
}

// sent takes events that this process has stored. The store's next batch waits for it, so it leaves the
// work to another goroutine.
func (r *runner) sent(events []store.InboxEntry) {
	r.sentMu.Lock()
	defer r.sentMu.Unlock()
	if r.unheard = append(r.unheard, events); len(r.unheard) == 1 {
		go r.input(func(*sched.Core) {})
	}
}

// perform starts an effect. It runs under the lock, so it neither blocks nor calls the application.
func (r *runner) perform(e sched.Effect) {
	switch t := r.active[e.Task]; e.Action {
	case sched.Read:
		r.reads <- e.Read
	case sched.Exchange:
		r.asks <- e.Asks
	case sched.Load:
		var x *store.Execution
		var err error
		p, loaded := e.Prefetch, make(chan struct{}) // waiting for a sync.Once would stop fake time
		p.Await = func() (*store.Execution, error) { <-loaded; return x, err }
		r.tasks.Go(func() {
			defer close(loaded)
			x, err = r.store.Load(r.stopping, p.Execution).Await(r.stopping)
		})
	case sched.Start:
		t := newTask(r, e.Task, r.tenures[e.Task.Slot].lease)
		t.permits, r.active[e.Task] = r.permits, t
		r.working.Add(1)
		select {
		case r.hands <- t:
		default:
			go r.work(t)
		}
	case sched.Note, sched.HandOver, sched.Acquit, sched.Check:
		t.chores.Go(func() {
			ok := t.attempt.Chore(e.Action)
			r.input(func(c *sched.Core) { c.ChoreDone(e.Task, e.Action, ok) })
		})
	case sched.Cancel:
		t.cancel()
	case sched.Abandon:
		delete(r.active, e.Task)
		go func() {
			defer r.working.Done()
			t.abandon()
		}()
	case sched.Release:
		close(r.tenures[e.Slot].released)
		delete(r.tenures, e.Slot)
		r.slotMoved()
	case sched.Rollback:
		r.tasks.Go(func() {
			r.log.Warn("fleet: the database may have been rolled back, so the inbox is read again", "reason", e.Text)
		})
	case sched.Overflow:
		if r.isNews("overflow/" + e.Text) {
			r.tasks.Go(func() {
				r.log.Warn("fleet: so many executions have events waiting in this process that those of others stay in the database", "definition", e.Text)
			})
		}
	}
}

// gain hands a slot to the core. The channel is closed when the core lets it go.
func (r *runner) gain(q *queue, lease *coordination.Slot) (slot *sched.Slot, released chan struct{}) {
	released = make(chan struct{})
	r.input(func(c *sched.Core) {
		slot = c.Gain(q.name, slotOf(q.name, lease.Number), lease.Has, lease.Abandoned)
		r.tenures[slot] = tenure{lease, released}
	})
	r.slotMoved()
	return slot, released
}

func (r *runner) finish(t *sched.Task, res *sched.Result) {
	r.input(func(c *sched.Core) {
		if r.active[t] != nil {
			delete(r.active, t)
			c.Finish(t, res)
			r.working.Done()
		}
	})
}

// maxSpare is how many goroutines wait for tasks. A new one would have to grow its stack first.
const maxSpare = 2048

func (r *runner) work(t *task) {
	// The collector halves a stack of which less than a quarter is in use, and the next task would grow it again.
	var ballast [1280]byte
	defer runtime.KeepAlive(&ballast)
	for t != nil {
		t.work()
		if t = nil; r.spare.Add(1) <= maxSpare {
			t = <-r.hands // closed when the driver stops
		}
		r.spare.Add(-1)
	}
}
