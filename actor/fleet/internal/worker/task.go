package worker

import (
	"context"
	"math/rand/v2"
	"runtime/pprof"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/data/source"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// task is one task of the scheduler in this process. It is the Host of its attempt and of its executor.
type task struct {
	invoker     invoke.Task // starts and cancels the application's code
	w           *worker
	def         *Definition
	lease       *coordination.Slot // nil for a guest
	permitLease *permitdb.Lease    // nil without limits
	attempt     attempt.Attempt
	result      *sched.Result // nil until the attempt is closed

	sideActions   sync.WaitGroup
	lock          atomic.Pointer[heldLock]
	abandoned     atomic.Bool
	versionWatch  versionWatch // of a guest; used by its chores
	notifyWatcher func()       // see Watch; under the core's lock
	resumed       chan bool    // ends a wait in Begin or Resume; made when it is first needed
}

func newTask(w *worker, st *sched.Task, lease *coordination.Slot) *task {
	t := &task{w: w, def: w.definitions[st.Definition], lease: lease}
	t.invoker = invoke.Task{Ctx: w.ctx, Process: w.process, Env: &w.env, Host: t, Scheduled: st, ID: st.Execution}
	return t
}

// run calls the handlers. While their commit is on its way, the task has no goroutine.
func (t *task) run() {
	pprof.SetGoroutineLabels(t.def.profileLabels)
	t.attempt = attempt.Attempt{Task: t.invoker.Scheduled, Host: t, Executor: t.def.NewExecutor(&t.invoker)}
	hasExited := true // The application's code may end the goroutine.
	defer func() {
		if hasExited {
			t.close()
		}
	}()
	t.attempt.Run()
	hasExited = false
	if commit := t.invoker.Submitted; commit != nil {
		hidden.Of(t.w.process.Store).After(commit, func() { t.w.goroutines.run(t.conclude) })
		return
	}
	t.conclude()
}

func (t *task) conclude() {
	pprof.SetGoroutineLabels(t.def.profileLabels)
	defer t.close()
	t.attempt.Conclude()
}

func (t *task) close() {
	if c := t.invoker.Call(); c != nil {
		t.attempt.HandlerExited(c.Event, c.End(fault.ErrExited))
	}
	t.result = t.attempt.Close()
	t.w.queueFinished(t)
}

// Owned reports whether a handler may start at this moment. A process that has stalled finds out
// before any context is cancelled.
func (t *task) Owned() bool {
	lock := t.lock.Load()
	switch {
	case t.invoker.Cancelled(),
		t.lease != nil && !t.lease.Valid(),
		lock != nil && !lock.Valid(),
		t.permitLease != nil && !t.permitLease.Valid():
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
	return leased && !t.invoker.Cancelled()
}

func (t *task) Cancelled() bool { return t.invoker.Cancelled() }

func (t *task) Stuck(c *invoke.Call) (stuck bool) {
	t.w.withCore(func(core *sched.Core) { stuck = t.invoker.Call() == c && core.Stuck(t.invoker.Scheduled) })
	return stuck
}

func (t *task) Yield(size int) {
	t.w.withCore(func(c *sched.Core) { c.Yield(t.invoker.Scheduled, size) })
}

func (t *task) Resume() bool {
	if t.resumed == nil {
		t.resumed = make(chan bool, 1)
	}
	var waits bool
	t.w.withCore(func(c *sched.Core) { waits = c.Resume(t.invoker.Scheduled) })
	if !waits {
		return !t.abandoned.Load()
	}
	return <-t.resumed && t.Owned()
}

func (t *task) Watch(notify func()) (o sched.PendingEvents) {
	t.w.withCore(func(c *sched.Core) { t.notifyWatcher, o = notify, c.Watch(t.invoker.Scheduled) })
	return o
}

func (t *task) Taken(seqs []int64) {
	t.w.withCore(func(c *sched.Core) { c.EventsConsumed(t.invoker.Scheduled, seqs) })
}

func (t *task) abandon() {
	t.abandoned.Store(true)
	if t.invoker.RunsCode() {
		t.w.process.Log.Error("fleet: a handler is still running after its context has ended, and another process may take over its execution; make it return when ctx is done", "definition", t.def.Name, "execution", t.invoker.ID)
	}
	t.Unlock()
}

func (*task) Now() time.Time  { return time.Now() }
func (*task) Random() float64 { return rand.Float64() }

func (t *task) Begin() (ok bool) {
	for t.Owned() {
		var waits bool
		t.w.withCore(func(c *sched.Core) {
			if waits = c.AwaitCPU(t.invoker.Scheduled); waits {
				t.resumed = make(chan bool, 1)
			} else {
				ok = c.Begin(t.invoker.Scheduled)
			}
		})
		if !waits || !<-t.resumed {
			break
		}
	}
	return ok
}

func (t *task) Returned() {
	t.w.withCore(func(c *sched.Core) { c.Returned(t.invoker.Scheduled, t.invoker.Calls) })
	t.sideActions.Wait()
}

func (t *task) Inbox(q store.InboxQuery) ([]store.InboxEntry, error) {
	return source.New(t.w.ctx, t.w.process.Store).Inbox(q)
}

func (t *task) Defer(e store.InboxEntry) error {
	_, err := t.w.process.Store.Defer(t.w.ctx, e).Await(t.w.ctx)
	return err
}

func (t *task) Recall(e store.InboxEntry) error {
	return tables.Inbox{Store: t.w.process.Store.Sync()}.Recall(t.w.ctx, &e)
}

func (t *task) TellOwner(gone []int64) {
	// If the last process stops, a wake event would wait and count as late.
	if t.invoker.Scheduled.Guest || t.w.env.Stopping.Err() == nil {
		t.w.process.SendUrgent(t.w.ctx, t.def.Name, t.invoker.ID, record.WakeKind, record.Wake{Discarded: gone, Handled: true})
	}
}

func (t *task) Unreachable(err error) {
	if t.w.env.News.IsNews("database") {
		t.w.process.Log.Warn("fleet: a database request failed; the affected events wait until the database answers again", "execution", t.invoker.ID, "error", err)
	}
}

func (t *task) Failed(e *store.InboxEntry, f attempt.Failure) {
	name := t.def.Name
	switch f.Kind {
	case attempt.Unhandled:
		if t.w.env.News.IsNews("kind/" + name) {
			t.w.process.Log.Warn("fleet: events wait for a process that knows their kind and state", "definition", name, "kind", e.Event.Kind, "execution", t.invoker.ID, "reason", f.Text)
		}
	case attempt.Unreadable:
		if t.w.env.News.IsNews("unreadable/" + name) {
			t.w.process.Log.Error("fleet: an execution cannot be read, so its events wait", "definition", name, "execution", t.invoker.ID, "error", f.Text)
		}
	case attempt.Retry, attempt.Permanent, attempt.Declined:
		if e.ExhaustedAfter == e.Attempts {
			t.w.process.Log.Warn("fleet: an event goes to its OnFailure handler", "definition", name, "kind", e.Event.Kind, "execution", t.invoker.ID, "event", e.Event.ID, "attempts", e.Attempts, "error", f.Text)
		}
		if e.Parked {
			if record.IsCall(&e.Event) {
				t.w.process.Replies.Check(record.CallID(&e.Event))
			}
			t.w.process.Log.Error("fleet: an event is parked", "definition", name, "kind", e.Event.Kind, "execution", t.invoker.ID, "event", e.Event.ID, "attempts", e.Attempts, "error", fault.Text(f.Err))
		}
		t.w.process.Observer.Failed(t.invoker.Handling(&e.Event, e.Attempts, f.Err), e.Parked)
	}
}

// CallDirectly lets a call be handled before it is stored, or else sends it. The future is that of a send: it succeeds
// once the step or the event is stored. It is nil if the caller has to send the event itself.
func (d *Definition) CallDirectly(ctx context.Context, e store.Send) *actor.DoneFuture {
	w := d.servedBy.Load()
	if w == nil || !e.At.IsZero() {
		return nil
	}
	held := hidden.Of(w.process.Store).Hold(ctx, e)
	if held == nil {
		return nil
	}
	call, started := &sched.DirectCall{Entry: store.InboxEntry{Send: e}, Send: held}, false
	w.withCore(func(c *sched.Core) { started = c.StartDirect(call) })
	if !started {
		held.Release()
	}
	return held.Future()
}

// answer follows the end of a task, so that a caller who goes on at once finds the mailbox free.
func (t *task) deliverReplies() {
	if len(t.invoker.Undelivered) > 0 {
		t.w.process.Replies.Deliver(t.invoker.Undelivered)
	}
	if call := t.invoker.Scheduled.Direct; call != nil {
		call.Send.Release()
	}
}
