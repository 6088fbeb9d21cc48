package handlers

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/replies"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// Executor is the [attempt.Executor] of one task.
type Executor struct {
	*invoke.Task
	Def   *Definition
	State *store.Execution // as it is stored
	memo  string           // see effects.Step

	variant Variant
	fold
}

// Variant is what an executor that is built on this one may do in its own way.
type Variant interface {
	// Apply carries out the verdict on an event.
	Apply(v lifecycle.Verdict, e *store.InboxEntry) error
	// Invoke calls a handler.
	Invoke(c *invoke.Call, h *Handler, s *effects.Step) error
}

// NewExecutor returns the executor of a task.
func (d *Definition) NewExecutor(task *invoke.Task) attempt.Executor {
	t := new(Executor)
	t.Init(d, task, t)
	return t
}

// Init prepares an executor for a task.
func (t *Executor) Init(d *Definition, task *invoke.Task, v Variant) {
	t.Task, t.Def, t.variant, task.Unrecorded = task, d, v, d.Unrecorded
	t.State, t.memo = task.Scheduled.Cache.State, task.Scheduled.Cache.Memo
}

func (t *Executor) Load(cached bool) (err error) {
	if p := t.Scheduled.Prefetch; cached && p != nil {
		if t.State, err = t.loaded(p.Await()); err == nil {
			return nil
		}
	}
	if !cached || !isRemembered(t.State) {
		t.State, err = t.load()
	}
	return err
}

// load returns the execution as it is stored, or a new one.
func (t *Executor) load() (*store.Execution, error) {
	return t.loaded(t.Store.Load(t.Ctx, t.ID).Await(t.Ctx))
}

func (t *Executor) loaded(x *store.Execution, err error) (*store.Execution, error) {
	switch {
	case errors.Is(err, store.ErrNotFound):
		x = record.New(t.Def.Name, t.ID)
		x.Priority = t.Def.Priority
		return x, nil
	case errors.Is(err, store.ErrInvalidData) && t.Def.handler(record.CancelKind) == nil:
		return t.cancelUnreadable(err)
	}
	return x, err
}

// cancelUnreadable ends an execution that cannot be read if a request to cancel waits, since that
// needs no state. Otherwise it returns broken.
func (t *Executor) cancelUnreadable(broken error) (*store.Execution, error) {
	ctx := t.Ctx
	cancel, err := t.Events().FindLasting(ctx, lifecycle.IsCancelRequest)
	if cancel == nil {
		return nil, cmp.Or(err, broken)
	}
	if row, err := lookup.Execution(ctx, t.Store.Sync(), t.ID); row.Definition != t.Def.Name {
		return nil, cmp.Or(err, broken)
	}
	if err := t.Control.EndUnreadable(ctx, t.ID, record.Cancelled, cancel.Seq, broken); err != nil {
		return nil, err
	}
	return t.Store.Load(ctx, t.ID).Await(ctx)
}

// isRemembered reports whether a state may serve the next events. Others keep events from being handled,
// and no commit would find out that they are old.
func isRemembered(x *store.Execution) bool {
	return x != nil && x.Version > 0 && x.Status == store.StatusRunning
}

func (t *Executor) Cache() sched.Cache {
	if !isRemembered(t.State) {
		return sched.Cache{}
	}
	return sched.Cache{State: t.State, Memo: t.memo}
}

func (t *Executor) Declines(e *store.InboxEntry, before bool) bool {
	if t.State.Status.Finished() && !t.Def.Restarts(t.State, e) {
		return false
	}
	if t.Def.handler(e.Event.Kind) == nil {
		return e.Event.Kind != record.CancelKind && !isUnheard(e)
	}
	return before
}

// isUnheard reports whether the end of a child has waited for so long that there is no program any more
// that handles it.
func isUnheard(e *store.InboxEntry) bool {
	return e.Passed && e.Attempts == 0 && strings.HasPrefix(e.Event.Kind, record.ChildPrefix) && time.Since(e.Event.CreatedTime) > 5*time.Minute
}

func (t *Executor) Commit() (stopped, set []string, err error) {
	if err := t.clearPlaceholder(); err != nil {
		return nil, nil, err
	}
	if !t.ran {
		return nil, nil, t.Drop(t.Ctx, t.events, t.Next.Replies)
	}
	if t.Def.Trace {
		if err := t.trace(); err != nil {
			return nil, nil, err
		}
	}
	replies.Forward(&t.Next, t.events)
	if t.needsNoRecord() {
		return nil, nil, t.dropUnrecorded()
	}
	lostTicks, err := t.ticksToLose()
	if err != nil {
		return nil, nil, err
	}
	committed, err := t.store()
	if err != nil {
		return nil, nil, err
	}
	t.reportLostTicks(lostTicks)
	*t.State = *committed.Execution()                   // steps work on copies, so it is the task's alone
	if t.Def.Job && len(t.Next.Takes) > len(t.events) { // see takeDuplicate
		t.Host.Taken(slices.DeleteFunc(t.Next.Takes, t.hasTaken))
	}
	if t.failed && t.State.Status == store.StatusFailed {
		t.Log.Warn("fleet: an execution has failed", "definition", t.Def.Name, "execution", t.ID, "error", t.State.Error)
	}
	if t.Def.HasDirect {
		t.Undelivered = t.Next.Replies
	} else if len(t.Next.Replies) > 0 {
		t.Replies.Deliver(t.Next.Replies)
	}
	if len(t.Next.Stops) > 0 {
		for i := range t.Next.Sends {
			set = append(set, t.Next.Sends[i].Event.ID)
		}
	}
	return t.Next.Stops, set, nil
}

// dropWaiting is Drop for events that wait behind the task's own, which the scheduler then has to forget.
func (t *Executor) dropWaiting(events []*store.InboxEntry, answers []store.Reply) error {
	err := t.Drop(t.Ctx, events, answers)
	if err == nil {
		t.Host.Taken(process.Seqs(events))
	}
	return err
}

func (t *Executor) Current() (bool, error) {
	x, err := t.load()
	return err == nil && x.Version == t.State.Version, err
}

func (t *Executor) Interrupt() error {
	if t.Def.Job {
		if err := t.interruptJob(); err != nil {
			return err
		}
	}
	x, err := t.Store.Load(t.Ctx, t.ID).Await(t.Ctx)
	if err == nil && x.Status.Finished() && x.Version != t.State.Version { // a reused id runs on a finished row
		t.Cancel()
	}
	if errors.Is(err, store.ErrNotFound) || err == nil && x.Status.Finished() { // that may be an earlier job's
		return t.InterruptDeleted()
	}
	return err
}

// InterruptDeleted cancels a handler whose event was deleted with its execution.
func (t *Executor) InterruptDeleted() error {
	c := t.Call()
	wake, err := t.Events().FindLasting(t.Ctx, func(e *store.InboxEntry) bool {
		return e.Event.Kind == record.WakeKind && record.WakeIn(e).Deleted && (c == nil || slices.Contains(record.WakeIn(e).Discarded, c.Event.Seq))
	})
	if wake != nil {
		t.Cancel()
	}
	return err
}

var errNoCall = errors.New("the handler has not begun")

// interruptJob cancels a running job if a request to cancel was sent after it. OnFailure may complete.
func (t *Executor) interruptJob() error {
	var job *store.InboxEntry
	if c := t.Call(); c != nil {
		job = c.Event
	}
	switch {
	case job == nil && t.Def.OnFailure != nil:
		return errNoCall // the scheduler asks again
	case job != nil && lifecycle.IsExhausted(job):
		return nil
	}
	request, err := t.Events().FindLasting(t.Ctx, func(e *store.InboxEntry) bool { return lifecycle.InterruptsJob(e, job) })
	if request != nil {
		t.Cancel()
	}
	return err
}
