//go:build extra

package sim

import (
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// task is the Host and the Executor of an attempt.
type task struct {
	*sched.Task
	w       *world
	p       *process
	tenure  *tenure
	attempt attempt.Attempt

	worker, sideThread *thread
	inSideAction       bool
	lock               *lease
	calls              int
	started            time.Duration
	holder             *holder // of the permits when it started
	cancelled          bool
	first, running     *store.InboxEntry
	resumed            []sched.Action // the answers to Resume that the handler has not seen

	state execution
	// What Handle has made.
	next   execution
	takes  []*store.InboxEntry
	strays int // the last ones of takes
	sends  []row
	stops  []string
}

func (p *process) startTask(st *sched.Task) {
	t := &task{Task: st, w: p.w, p: p, holder: p.holder, started: p.w.now}
	if !st.Guest {
		t.tenure = p.tenures[slices.IndexFunc(p.tenures, func(t *tenure) bool { return t.slot == st.Slot })]
	}
	t.attempt = attempt.Attempt{Task: st, Host: t, Executor: t}
	p.tasks = append(p.tasks, t)
	p.w.spawn(p, func(th *thread) {
		t.worker = th
		t.attempt.Run()
		t.attempt.Conclude()
		res := t.attempt.Close()
		p.w.log("%s finishes %s from #%d: gone %v, hold %d, sharing %d", p.name, st.Execution, st.Events[0].Seq, res.Gone, res.Hold, res.Sharing)
		t.forget()
		p.input(func() { p.core.Finish(st, res) })
	})
}

func (t *task) forget() {
	t.Unlock()
	t.p.tasks = slices.DeleteFunc(t.p.tasks, func(other *task) bool { return other == t })
}

func (t *task) doSideAction(a sched.Action) {
	t.inSideAction = true
	t.w.spawn(t.p, func(th *thread) {
		t.sideThread = th
		ok := t.attempt.DoSideAction(a)
		if t.sideThread, t.inSideAction = nil, false; ok && a == sched.HandOver {
			t.w.seen["handover"]++
		}
		t.p.input(func() { t.p.core.SideActionDone(t.Task, a, ok) })
	})
}

// conn is the side action's while there is one: the worker makes no request then.
func (t *task) conn() connection {
	if t.sideThread != nil {
		return connection{t.p, t.sideThread}
	}
	return connection{t.p, t.worker}
}

// entitled reports whether a valid lease covers the task.
func (t *task) entitled() bool {
	if !slices.Contains(t.p.tasks, t) {
		return false
	}
	if t.lock != nil {
		return t.lock.valid()
	}
	return t.Guest || t.tenure.valid()
}

// write makes a request that changes the execution or its rows.
func (t *task) write(rows []row, apply func(*database) error) error {
	return t.conn().request(rows, func(d *database) error {
		if !t.entitled() {
			t.w.excuse(t.Execution, "a write lands after its lease")
		}
		return apply(d)
	})
}

func (t *task) Now() time.Time       { return t.p.clock() }
func (t *task) Random() float64      { return t.w.rand.Float64() }
func (t *task) Cancelled() bool      { return t.cancelled }
func (t *task) LogUnreachable(error) {}

func (t *task) Inbox(q store.InboxQuery) ([]store.InboxEntry, error) { return t.conn().Inbox(q) }

func (t *task) Defer(e store.InboxEntry) error {
	return t.write(nil, func(d *database) error {
		t.w.log("%s defers #%d: attempts %d, crashes %d, delegated %t, parked %t", t.p.name, e.Seq, e.Attempts, e.Crashes, e.Passed, e.Parked)
		d.deferRow(e)
		return nil
	})
}

func (t *task) Recall(e store.InboxEntry) error {
	return t.write(nil, func(d *database) error {
		if r := d.find(&e); r != nil && r.Passed && !r.Parked && r.Crashes == 0 && r.Attempts == e.Attempts {
			t.w.log("%s recalls #%d", t.p.name, e.Seq)
			t.w.seen["recalled"]++
			r.Passed, r.slot = false, store.Slot(e.DefinitionID, e.ExecutionID)
		}
		return nil
	})
}

func (t *task) TellOwner(gone []int64) { t.w.sendFrom(t.p, t.w.wakeRow(t.Execution, gone...)) }

func (t *task) Lock() (bool, error) {
	lock := &lease{holder: t.p, term: t.p.term, released: true}
	err := t.conn().request(nil, func(*database) error {
		if !t.w.locks[t.Execution].valid() {
			t.w.locks[t.Execution], lock.released = lock, false
		}
		return nil
	})
	if lock.released = lock.released || err != nil || !slices.Contains(t.p.tasks, t); lock.valid() {
		t.lock = lock
	}
	return lock.valid(), err
}

func (t *task) Unlock() {
	if t.lock != nil {
		t.lock.released = true
	}
}

func (t *task) owned() bool {
	return !t.cancelled && (t.Guest || t.tenure.valid()) && (t.lock == nil || t.lock.valid())
}

// awaitAnswer reports whether the answer to AwaitCPU or Resume is Proceed.
func (t *task) awaitAnswer() bool {
	for len(t.resumed) == 0 {
		t.worker.sleep(5 * time.Millisecond)
	}
	if len(t.resumed) > 1 {
		t.w.fail("%s answers a task of %s twice", t.p.name, t.Execution)
	}
	proceeds := t.resumed[0] == sched.Proceed
	t.resumed = nil
	return proceeds
}

func (t *task) Begin() (ok bool) {
	for waits := t.w.config.MinHandlers > 0; waits && t.owned(); {
		t.p.input(func() { waits = t.p.core.AwaitCPU(t.Task) })
		if waits && !t.awaitAnswer() {
			t.w.seen["turned back"]++
			return false
		}
	}
	if t.owned() {
		t.p.input(func() { ok = t.p.core.Begin(t.Task) })
	}
	return ok
}

func (t *task) Returned() {
	if t.w.hasLargeEvents {
		t.StateBytes, t.CommitBytes = t.w.rand.IntN(1500), t.w.rand.IntN(1500)
	}
	t.p.input(func() { t.p.core.Returned(t.Task, t.calls) })
	for t.inSideAction {
		t.worker.sleep(5 * time.Millisecond)
	}
}

func (t *task) Failed(e *store.InboxEntry, f attempt.Failure) {
	t.w.checkParked(e, f)
	t.w.checkJob(e, f)
	if f.Err == attempt.ErrCrashed {
		if e.Parked {
			t.w.seen["crash loop parked"]++
		}
		if !t.w.scripts[e.Event.ID].kills {
			t.w.fail("the bystander #%d is given up for crashes", e.Seq)
		}
	}
}

func (t *task) stored() (x execution, err error) {
	err = t.conn().request(nil, func(d *database) error { x = d.executions[t.Execution]; return nil })
	return x, err
}

func (t *task) Load(cached bool) (err error) {
	if x := t.Task.Cache.State; cached && x != nil {
		t.state = execution{x.Version, x.Status, len(t.Task.Cache.Memo)}
	} else if cached && t.Prefetch != nil {
		t.state = t.prefetched()
	} else if t.state, err = t.stored(); err != nil {
		t.state = execution{}
	}
	return err
}

func (t *task) prefetched() execution {
	x, err := t.Prefetch.Await()
	isCurrent := t.entitled() && !t.w.excused[t.Execution] && !t.w.rolledBack
	if err == nil {
		return execution{x.Version, x.Status, len(x.Outcome)}
	}
	t.w.seen["new execution not loaded"]++
	// Only an operator's commit may have come between, and that leaves a wake event.
	hasWake := slices.ContainsFunc(t.w.db.rows, func(r row) bool { return r.ExecutionID == t.Execution && r.Event.Kind == inboxrow.WakeKind })
	if isCurrent && !hasWake && t.w.db.executions[t.Execution].version > 0 {
		t.w.fail("%s takes the stored execution %s for a new one", t.p.name, t.Execution)
	}
	return execution{status: store.StatusRunning}
}

// yield is what a workflow's turn does around the commit before a step. It reports whether the step may run.
func (t *task) yield() bool {
	t.p.input(func() { t.p.core.Yield(t.Task, 100) })
	t.worker.sleep(t.w.latency())
	var waits bool
	t.p.input(func() { waits = t.p.core.Resume(t.Task) })
	if !waits {
		return true
	}
	proceeds := t.awaitAnswer()
	if proceeds {
		t.w.seen["resumed"]++
	} else {
		t.w.seen["refused a worker"]++
	}
	return proceeds
}

func (t *task) Cache() sched.Cache {
	if t.state.status != store.StatusRunning || t.state.version == 0 {
		return sched.Cache{}
	}
	return sched.Cache{State: &store.Execution{Version: t.state.version, Status: t.state.status}, Memo: string(make([]byte, t.state.heard))}
}

func (t *task) IsStateCurrent() (bool, error) {
	x, err := t.stored()
	return x.version == t.state.version, err
}

func (t *task) CancelIfEnded() error {
	x, err := t.stored()
	t.cancelled = t.cancelled || err == nil && x.status.Finished()
	return err
}

func (t *task) Declines(e *store.InboxEntry, _ bool) bool {
	return !t.p.knows(e.Event.Kind) && !t.state.status.Finished()
}

func (t *task) Running() (*store.InboxEntry, string) {
	return t.running, inboxrow.Note(epoch, 1, t.p.name) + inboxrow.Until(t.Now().Add(20*time.Second))
}

var errUnhandled, errSnooze, errFailed = errors.New("unhandled"), errors.New("later"), errors.New("failed")

func (t *task) Classify(e *store.InboxEntry, err error) attempt.Failure {
	f := attempt.Failure{Err: err, Text: err.Error(), Backoff: 500 * time.Millisecond, MaxAttempts: 3}
	f.HasFallback = t.w.fallbackOf(e) != noFallback
	switch err {
	case errCheckpoint:
		f.Kind = attempt.Unreachable
	case errDeclined:
		f.Kind = attempt.FallbackRefused
	case errUnhandled:
		f.Kind = attempt.Unhandled
	case errSnooze:
		f.Kind, f.Backoff = attempt.Snooze, t.w.scripts[e.Event.ID].snooze
	}
	return f
}

func (t *task) Handle(events []*store.InboxEntry) (out attempt.Outcome) {
	t.next, t.first = t.state, events[0]
	defer func() { out.Ending = t.ending(out) }()
	for i, e := range events {
		switch {
		case i > 0 && !t.owned(), slices.Contains(t.stops, e.Name):
			return out
		case e.Event.Kind == inboxrow.WakeKind, t.next.status.Finished():
			t.strays++
		case t.next.status == store.StatusSuspended && record.RowOf(e).Class > inboxrow.Urgent:
			out.Suspended = true
		case t.Housekeeping:
			out.NeedsWorker = i == 0
			return out
		case !t.p.knows(e.Event.Kind):
			out.Err = errUnhandled
		case i == 0 && t.w.oneIn(4) && !(t.yield() && t.owned()):
			return out
		default:
			out.Err = t.call(e)
		}
		if out.Err != nil || out.Suspended {
			break
		}
		t.takes = append(t.takes, e)
		out.Handled++
	}
	return out
}

func (t *task) ending(out attempt.Outcome) sched.Ending {
	switch {
	case out.NeedsWorker && t.first.Event.Kind == inboxrow.CancelKind:
		t.w.seen["cleanup went first"]++
		return sched.Closing
	case t.next.status.Finished():
		if t.Housekeeping && t.Class > inboxrow.Cancel {
			t.w.seen["dropped without a worker"]++
		}
		return sched.Ended
	}
	return sched.NotEnding
}

// call is the handler.
func (t *task) call(e *store.InboxEntry) error {
	w, s := t.w, t.w.scripts[e.Event.ID]
	w.log("%s calls %s #%d %s, guest %t, locked %t", t.p.name, t.Execution, e.Seq, e.Event.Kind, t.Guest, t.lock != nil)
	w.checkCall(t, e)
	w.checkLimits(t, e)
	w.checkLine(t, e)
	if t.FromSharedQueue && !w.line.isJudged {
		w.seen["claimed in a storm"]++
	}
	if t.Guest && feed.IsOffer(e) {
		w.seen["stolen"]++
	}
	t.calls++
	w.progressAt = w.now
	t.running, w.running = e, append(w.running, t)
	var outage error
	if s.memo {
		outage = t.memo(e)
	}
	for began := w.now; w.now < began+s.takes && (s.hangs || !t.cancelled); {
		t.worker.sleep(min(began+s.takes-w.now, 300*time.Millisecond))
		if s.hangs && w.now > began+2*time.Second {
			t.p.input(func() { t.p.core.Stuck(t.Task) })
		}
	}
	t.running, w.running = nil, slices.DeleteFunc(w.running, func(other *task) bool { return other == t })
	w.progressAt, s.returnedAt = w.now, w.now
	switch {
	case outage != nil:
		return outage
	case e.ExhaustedAfter > 0 && s.fallback == compensates:
		w.seen["compensated"]++
	case e.ExhaustedAfter > 0 && s.fallback == declines:
		return errDeclined
	case s.kills:
		t.p.crash()
		t.worker.park()
	case t.cancelled && !s.hangs:
		return errFailed
	case s.snooze == day || s.snooze > 0 && e.RetryAt.IsZero():
		return errSnooze
	case s.failures > 0:
		s.failures--
		return errFailed
	}
	if s.stops {
		t.stops = []string{"tick"}
		t.sends = slices.DeleteFunc(t.sends, func(r row) bool { return r.Name == "tick" })
	}
	if s.timer > 0 {
		timer := w.newRow(t.Execution, "timer", t.Now(), &script{failures: w.rand.IntN(5) / 4})
		timer.At, timer.Name, timer.delayed = t.Now().Add(s.timer).Truncate(time.Millisecond), "tick", true
		t.sends = append(t.sends, timer)
	}
	t.sends = append(t.sends, t.nextTick(e)...)
	if s.sendsTo != "" {
		t.sends = append(t.sends, w.newRow(s.sendsTo, "old", t.Now(), &script{stops: w.oneIn(2)}))
	}
	switch e.Event.Kind {
	case "ended":
		t.next.heard++
	case inboxrow.CancelKind:
		t.next.status, t.sends = store.StatusCancelled, append(t.sends, w.endRows(t.Execution)...)
	}
	return nil
}

func (*task) Submit() {}

func (t *task) Commit() (stops, set []string, err error) {
	ran := len(t.takes) - t.strays
	if ran > 0 {
		t.next.version++
	}
	for i := range t.sends {
		set, t.sends[i].sent = append(set, t.sends[i].Event.ID), t.w.step
	}
	err = t.write(t.sends, func(d *database) error {
		if ran > 0 {
			if d.executions[t.Execution] != t.state || slices.ContainsFunc(t.takes, func(e *store.InboxEntry) bool { return d.find(e) == nil }) {
				return store.ErrConflict
			}
			if slices.ContainsFunc(t.takes[:ran], func(e *store.InboxEntry) bool { return t.w.scripts[e.Event.ID].refused }) {
				return errStatement
			}
			d.executions[t.Execution] = t.next
		}
		for i, e := range t.takes {
			if i >= ran {
				d.remove(*e, dropped)
				continue
			}
			t.w.checkOrder(t, d.find(e))
			d.remove(*e, handled)
		}
		for i := len(d.rows) - 1; i >= 0; i-- {
			if r := &d.rows[i]; r.ExecutionID == t.Execution && slices.Contains(t.stops, r.Name) {
				t.w.log("%s stops the timer #%d", t.p.name, r.Seq)
				d.remove(r.InboxEntry, stopped)
			}
		}
		return nil
	})
	if err == nil {
		t.state = t.next
		t.w.progressAt = t.w.now
	}
	return t.stops, set, err
}
