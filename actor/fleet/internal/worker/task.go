package worker

import (
	"context"
	"math/rand/v2"
	"runtime/pprof"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/actor/fleet/internal/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/source"
	"github.com/quorate/quorate/internal/hidden"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// task is one task of the scheduler in this process. It is the Host of its attempt and of its executor.
type task struct {
	invoke.Task
	w       *worker
	def     *Definition
	lease   *coordination.Slot // nil for a guest
	permits *permitdb.Lease    // nil without limits
	attempt attempt.Attempt

	chores    sync.WaitGroup
	lock      atomic.Pointer[heldLock]
	abandoned atomic.Bool
	ring      func() // see Watch; under the core's lock
}

func newTask(w *worker, st *sched.Task, lease *coordination.Slot) *task {
	t := &task{w: w, def: w.definitions[st.Definition], lease: lease}
	t.Env, t.Host, t.Scheduled, t.ID = &w.Env, t, st, st.Execution
	t.attempt = attempt.Attempt{Task: st, Host: t, Executor: t.def.NewExecutor(&t.Task)}
	return t
}

func (t *task) work() {
	pprof.SetGoroutineLabels(t.def.labels)
	defer func() {
		if c := t.Call(); c != nil {
			t.attempt.Exited(c.Event, c.End(fault.ErrExited))
		}
		t.w.finish(t.Scheduled, t.attempt.Close())
		t.answer()
	}()
	t.attempt.Run()
}

// Owned reports whether a handler may start at this moment. A process that has stalled finds out
// before any context is cancelled.
func (t *task) Owned() bool {
	lock := t.lock.Load()
	switch {
	case t.Cancelled(),
		t.lease != nil && !t.lease.Valid(),
		lock != nil && !lock.Valid(),
		t.permits != nil && !t.permits.Valid():
		return false
	}
	return true
}

// Entitled reports whether a running handler is still the only one of its execution. Unlike
// Owned, it holds after a handover.
func (t *task) Entitled() bool {
	leased := t.lease != nil && t.lease.Valid() // first, since a handover takes the lock before it ends the lease
	if lock := t.lock.Load(); lock != nil {
		leased = lock.Valid()
	}
	return leased && !t.Cancelled()
}

func (t *task) Stuck(c *invoke.Call) (stuck bool) {
	t.w.input(func(core *sched.Core) { stuck = t.Call() == c && core.Stuck(t.Scheduled) })
	return stuck
}

func (t *task) Watch(ring func()) (o sched.Outlook) {
	t.w.input(func(c *sched.Core) { t.ring, o = ring, c.Watch(t.Scheduled) })
	return o
}

func (t *task) Taken(seqs []int64) { t.w.input(func(c *sched.Core) { c.Taken(t.Scheduled, seqs) }) }

func (t *task) abandon() {
	t.abandoned.Store(true)
	if t.Call() != nil {
		t.Log.Error("fleet: a handler goes on although its context has ended; others take its execution over", "definition", t.def.Name, "execution", t.ID)
	}
	t.Unlock()
}

func (*task) Now() time.Time  { return time.Now() }
func (*task) Random() float64 { return rand.Float64() }

func (t *task) Begin() (ok bool) {
	if t.Owned() {
		t.w.input(func(c *sched.Core) { ok = c.Begin(t.Scheduled) })
	}
	return ok
}

func (t *task) Returned() {
	t.w.input(func(c *sched.Core) { c.Returned(t.Scheduled, t.Calls) })
	t.chores.Wait()
}

func (t *task) Inbox(q store.InboxQuery) ([]store.InboxEntry, error) {
	return source.New(t.Ctx, t.Store).Inbox(q)
}

func (t *task) Defer(e store.InboxEntry) error {
	_, err := t.Store.Defer(t.Ctx, e).Await(t.Ctx)
	return err
}

func (t *task) TellOwner(gone []int64) {
	// If the last process stops, a wake event would wait and count as late.
	if t.Scheduled.Guest || t.Stopping.Err() == nil {
		t.SendUrgent(t.Ctx, t.def.Name, t.ID, record.WakeKind, record.Wake{Discarded: gone, Handled: true})
	}
}

func (t *task) Unreachable(err error) {
	if t.IsNews("database") {
		t.Log.Warn("fleet: events have to wait for the database", "execution", t.ID, "error", err)
	}
}

func (t *task) Failed(e *store.InboxEntry, f attempt.Failure) {
	name := t.def.Name
	switch f.Kind {
	case attempt.Unhandled:
		if t.IsNews("kind/" + name) {
			t.Log.Warn("fleet: events wait for a process that knows their kind and state", "definition", name, "kind", e.Event.Kind, "execution", t.ID, "reason", f.Text)
		}
	case attempt.Unreadable:
		if t.IsNews("unreadable/" + name) {
			t.Log.Error("fleet: an execution cannot be read, so its events wait", "definition", name, "execution", t.ID, "error", f.Text)
		}
	case attempt.Retry, attempt.Permanent, attempt.Declined:
		if e.ExhaustedAfter == e.Attempts {
			t.Log.Warn("fleet: an event goes to its OnFailure handler", "definition", name, "kind", e.Event.Kind, "execution", t.ID, "event", e.Event.ID, "attempts", e.Attempts, "error", f.Text)
		}
		if e.Parked {
			if record.IsCall(&e.Event) {
				t.Replies.Check(record.CallID(&e.Event))
			}
			t.Log.Error("fleet: an event is parked", "definition", name, "kind", e.Event.Kind, "execution", t.ID, "event", e.Event.ID, "attempts", e.Attempts, "error", fault.Text(f.Err))
		}
		t.Observer.Failed(t.Handling(&e.Event, e.Attempts, f.Err), e.Parked)
	}
}

// CallDirectly lets a call be handled before it is stored, or else sends it. The future is that of a send: it succeeds
// once the step or the event is stored. It is nil if the caller has to send the event itself.
func (d *Definition) CallDirectly(ctx context.Context, e store.Send) *actor.DoneFuture {
	w := d.servedBy.Load()
	if w == nil || !e.At.IsZero() {
		return nil
	}
	held := hidden.Of(w.Store).Hold(ctx, e)
	if held == nil {
		return nil
	}
	call, started := &sched.Direct{Entry: store.InboxEntry{Send: e}, Send: held}, false
	w.input(func(c *sched.Core) { started = c.StartDirect(call) })
	if !started {
		held.Release()
	}
	return held.Future()
}

// answer follows the end of a task, so that a caller who goes on at once finds the mailbox free.
func (t *task) answer() {
	if len(t.Undelivered) > 0 {
		t.Replies.Deliver(t.Undelivered)
	}
	if call := t.Scheduled.Direct; call != nil {
		call.Send.Release()
	}
}
