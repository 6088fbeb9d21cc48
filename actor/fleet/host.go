package fleet

import (
	"context"
	"errors"
	"math/rand/v2"
	"runtime/pprof"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/source"
	"github.com/quorate/quorate/internal/inboxrow"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// queue is a definition during one call of Run.
type queue struct {
	*definition
	labels context.Context // of its handlers, for profiles
	outlet *outlet         // of a publisher
}

func newQueue(d *definition) *queue {
	q := &queue{definition: d, labels: pprof.WithLabels(context.Background(), pprof.Labels("definition", d.name))}
	if d.publish != nil {
		q.outlet = &outlet{publish: d.publish, timeout: d.timeout}
	}
	return q
}

// task is one task of the scheduler in this process. It is the attempt's Host (this file) and, for
// handlers, its Executor (executor.go).
type task struct {
	r       *runner
	q       *queue
	id      string             // of the execution
	lease   *coordination.Slot // nil for a guest
	permits *permitdb.Lease    // nil without limits
	attempt attempt.Attempt

	// These belong to its worker.
	state  *store.Execution
	own    string // see step
	folded *fold
	calls  int // of handlers

	unsaved []*runlog.Entry // what a workflow's turn has put into its latest commit, until that is stored

	chores    sync.WaitGroup
	lock      atomic.Pointer[heldLock]
	call      atomic.Pointer[call] // the handler that runs
	cancelled atomic.Bool
	abandoned atomic.Bool
}

func newTask(r *runner, st *sched.Task, lease *coordination.Slot) *task {
	t := &task{r: r, q: r.queues[st.Definition], id: st.Execution, lease: lease, state: st.Cache.State, own: st.Cache.Memo}
	t.attempt = attempt.Attempt{Task: st, Host: t, Executor: t}
	if t.q.outlet != nil {
		t.attempt.Executor = &relay{task: t}
	}
	return t
}

var errExited = errors.New("the handler has ended its goroutine")

func (t *task) work() {
	pprof.SetGoroutineLabels(t.q.labels)
	defer func() {
		if c := t.call.Load(); c != nil {
			t.attempt.Exited(c.event, c.end(errExited))
		}
		t.r.finish(t.attempt.Task, t.attempt.Close())
	}()
	t.attempt.Run()
}

// isOwned reports whether a handler may start at this moment. A process that has stalled finds out
// before any context is cancelled.
func (t *task) isOwned() bool {
	lock := t.lock.Load()
	return !t.Cancelled() && (t.lease == nil || t.lease.Valid()) && (lock == nil || lock.Valid()) && (t.permits == nil || t.permits.Valid())
}

// cancel ends the context of the handler that runs, and lets no other one start.
func (t *task) cancel() {
	t.cancelled.Store(true)
	if c := t.call.Load(); c != nil {
		c.cancel(ErrStopped)
	}
}

func (t *task) abandon() {
	t.abandoned.Store(true)
	if t.call.Load() != nil {
		t.r.log.Error("fleet: a handler goes on although its context has ended; others take its execution over", "definition", t.q.name, "execution", t.id)
	}
	t.Unlock()
}

func (t *task) Cancelled() bool { return t.cancelled.Load() }
func (*task) Now() time.Time    { return time.Now() }
func (*task) Random() float64   { return rand.Float64() }

func (t *task) Begin() (ok bool) {
	if t.isOwned() {
		t.r.input(func(c *sched.Core) { ok = c.Begin(t.attempt.Task) })
	}
	return ok
}

func (t *task) Returned() {
	t.r.input(func(c *sched.Core) { c.Returned(t.attempt.Task, t.calls) })
	t.chores.Wait()
}

func (t *task) Inbox(q store.InboxQuery) ([]store.InboxEntry, error) {
	return source.New(t.r.ctx, t.r.store).Inbox(q)
}

func (t *task) Defer(e store.InboxEntry) error {
	_, err := t.r.store.Defer(t.r.ctx, e).Await(t.r.ctx)
	return err
}

func (t *task) TellOwner(gone []int64) {
	// If the last process stops, a wake event would wait and count as late.
	if t.attempt.Task.Guest || t.r.stopping.Err() == nil {
		t.r.sendUrgent(t.r.ctx, t.q.name, t.id, record.WakeKind, inboxrow.Discarded{Seqs: gone, Handled: true})
	}
}

func (t *task) Unreachable(err error) {
	if t.r.isNews("database") {
		t.r.log.Warn("fleet: events have to wait for the database", "execution", t.id, "error", err)
	}
}

func (t *task) Failed(e *store.InboxEntry, f attempt.Failure) {
	r := t.r
	switch f.Kind {
	case attempt.Unhandled:
		if r.isNews("kind/" + t.q.name) {
			r.log.Warn("fleet: events wait for a process that knows their kind and state", "definition", t.q.name, "kind", e.Event.Kind, "execution", t.id, "reason", f.Text)
		}
	case attempt.Unreadable:
		if r.isNews("unreadable/" + t.q.name) {
			r.log.Error("fleet: an execution cannot be read, so its events wait", "definition", t.q.name, "execution", t.id, "error", f.Text)
		}
	case attempt.Retry, attempt.Permanent, attempt.Declined:
		if e.ExhaustedAfter == e.Attempts {
			r.log.Warn("fleet: an event goes to its OnFailure handler", "definition", t.q.name, "kind", e.Event.Kind, "execution", t.id, "event", e.Event.ID, "attempts", e.Attempts, "error", f.Text)
		}
		if e.Parked {
			if record.IsCall(&e.Event) {
				r.replies.Check(record.CallID(&e.Event))
			}
			r.log.Error("fleet: an event is parked", "definition", t.q.name, "kind", e.Event.Kind, "execution", t.id, "event", e.Event.ID, "attempts", e.Attempts, "error", textOf(f.Err))
		}
		r.observer.Failed(Handling{Definition: t.q.name, Execution: t.id, Kind: e.Event.Kind, Key: e.Event.ID, Attempt: e.Attempts, Traceparent: record.TraceOf(&e.Event), Err: f.Err}, e.Parked)
	}
}
