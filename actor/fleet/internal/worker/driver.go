package worker

import (
	"cmp"
	"context"
	"runtime"
	"runtime/pprof"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/actor/fleet/internal/sched/permit"
	"github.com/quorate/quorate/internal/base/bell"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// driver connects the scheduler's core to the real world, by giving it a lock, a clock and goroutines. It makes no
// decisions: withCore passes inputs to the core, and perform starts the effects that the core asks for.
type driver struct {
	// coreMu guards the core and the other fields of this group.
	coreMu        sync.Mutex
	core          *sched.Core
	timer         *time.Timer               // wakes the core for its next deadline; nil once the driver has stopped
	timerDueAt    time.Time                 // when timer fires
	permitLease   *permitdb.Lease           // the lease under which the process holds permits, or nil
	ownedSlots    map[*sched.Slot]ownedSlot // the slots that the core has not released yet
	active        map[*sched.Task]*task     // the tasks that have neither finished nor been abandoned
	guestsToCheck []*task                   // collects the guests of one Flush for a single call of checkGuests

	sentMu      sync.Mutex
	pendingSent [][]store.InboxEntry // events that this process has stored, and that the core gets before its next input

	finishedMu sync.Mutex
	finished   []*task // tasks that have ended, but have not been reported to the core yet

	activeCount    sync.WaitGroup        // counts the active tasks
	reads          chan *feed.Read       // to runInboxReads; never blocks, because only one read is in flight
	permitRequests chan []permit.Request // to runPermitExchanges; likewise
	stopExchanges  context.CancelFunc
	goroutines     *goroutinePool

	slotsChanged chan struct{} // tells listenToSlots that the process has gained or released a slot
}

// ownedSlot links one of the core's slots to its lease.
type ownedSlot struct {
	lease    *coordination.Slot
	released *sync.WaitGroup // shared by all slots of the lease; done when the core has released them all
}

// startDriver creates the scheduler's core, and starts the goroutines that serve it. The inbox is read until ctx ends.
func (w *worker) startDriver(ctx context.Context) {
	cfg := w.coreConfig()
	definitions, limited := w.scheduledDefinitions()
	// Exchanges of permits outlive ctx, because handlers still hold permits during the grace period.
	exchangeCtx, stopExchanges := context.WithCancel(w.ctx)
	w.env.Stopping = ctx
	w.driver = driver{
		core:           sched.New(cfg, definitions),
		ownedSlots:     make(map[*sched.Slot]ownedSlot),
		active:         make(map[*sched.Task]*task),
		reads:          make(chan *feed.Read, 1),
		permitRequests: make(chan []permit.Request, 1),
		stopExchanges:  stopExchanges,
		goroutines:     &goroutinePool{entryLock: &w.coreMu},
		slotsChanged:   make(chan struct{}, 1),
		timer:          time.AfterFunc(time.Hour, w.tickCore), // the first input sets the real time
	}
	w.background.Go(func() { w.runInboxReads(ctx) })
	w.background.Go(func() { w.runPermitExchanges(exchangeCtx) })
	w.background.Go(func() { w.listen(ctx) })
	if len(limited) > 0 {
		w.background.Go(func() { w.warnOfOtherLimits(ctx, limited) })
	}
}

// coreConfig returns the scheduler's default limits, adapted to the worker's options, the machine and the database.
func (w *worker) coreConfig() sched.Config {
	cfg := sched.Defaults()
	cfg.Grace = w.Grace
	cfg.Workers = cmp.Or(w.Concurrency, cfg.Workers)
	// These two limits must not keep a high concurrency from being used.
	cfg.Active = max(cfg.Active, cfg.Workers)
	cfg.Commits = max(cfg.Commits, cfg.Workers)
	cfg.MinHandlers = sched.HandlersPerCore * runtime.GOMAXPROCS(0)
	// If write transactions run concurrently, the feed must expect rows to become visible out of order.
	cfg.Feed.Concurrent = nature.Interleaves(w.process.Store.Sync().Traits())
	cfg.Feed.IsReplicated = nature.IsReplicated(w.process.Store.Sync().Traits())
	return cfg
}

// scheduledDefinitions returns the worker's definitions in the form that the scheduler needs, and the names of those
// that have limits. It also sets their profile labels.
func (w *worker) scheduledDefinitions() (definitions []sched.Definition, limited []string) {
	canonicalLimits := make(map[permit.Limit]*permit.Limit)
	for name, d := range w.definitions {
		d.profileLabels = pprof.WithLabels(context.Background(), pprof.Labels("definition", name))
		scheduled := sched.Definition{
			Name:       name,
			Priority:   d.Priority,
			Workers:    d.Workers,
			OwnWorkers: d.Publisher,
			Job:        d.Job,
			Workflow:   d.Workflow,
			ReusesIDs:  d.ReusesIDs,
			HasHandler: d.HasHandler,
		}
		w.applyLimits(d, &scheduled, canonicalLimits)
		definitions = append(definitions, scheduled)
		if scheduled.Needs != nil { // the definition has limits
			limited = append(limited, name)
		}
	}
	return definitions, limited
}

// stopDriver waits for the remaining tasks, and then stops the timer, the exchanges of permits and the goroutine pool.
// All slots must have been released, so that no new task can start.
func (w *worker) stopDriver() {
	w.activeCount.Wait()
	w.withCore(func(*sched.Core) {
		w.timer.Stop()
		w.timer = nil // withCoreLocked starts no more effects from now on
	})
	w.stopExchanges()
	w.goroutines.stop()
}

// withCore calls input with the core locked and its clock updated, and then starts the effects that result. All inputs
// reach the core this way.
func (w *worker) withCore(input func(*sched.Core)) {
	w.coreMu.Lock()
	defer w.coreMu.Unlock()
	w.withCoreLocked(input)
}

// tickCore lets the core act on the time and on pending sends, without any other input.
func (w *worker) tickCore() { w.withCore(func(*sched.Core) {}) }

// withCoreLocked gives the core the current time, the pending sends and then input. Unless the driver has stopped, it
// then starts the resulting effects, and sets the timer for the core's next deadline. The caller holds coreMu.
func (w *worker) withCoreLocked(input func(*sched.Core)) {
	now := time.Now()
	w.core.Tick(now)
	for _, sent := range w.takePendingSent() {
		w.core.Sent(sent)
	}
	input(w.core)
	if w.timer == nil { // the driver has stopped
		return
	}
	effects, wake := w.core.Flush()
	for _, e := range effects {
		w.perform(e)
	}
	clear(effects) // the core reuses the slice, which must not keep finished tasks in memory
	if len(w.guestsToCheck) > 0 {
		go w.checkGuests(w.guestsToCheck)
		w.guestsToCheck = nil
	}
	// A timer that fires too early is harmless, so it is not reset for a later time.
	wouldFireLate := wake.Before(w.timerDueAt)
	hasFired := !w.timerDueAt.After(now)
	if wouldFireLate || hasFired {
		w.timerDueAt = wake
		w.timer.Reset(wake.Sub(now))
	}
}

// takePendingSent empties the queue that queueSent fills, and returns its batches of events.
func (w *worker) takePendingSent() [][]store.InboxEntry {
	w.sentMu.Lock()
	pending := w.pendingSent
	w.pendingSent = nil
	w.sentMu.Unlock()
	return pending
}

// queueSent is called by the store with events that this process has stored. The store's next batch waits for this
// call, so queueSent only queues the events, and schedules a call of tickCore to pass them to the core. tickCore runs
// in the goroutine pool, because a new goroutine would first have to grow its stack.
func (w *worker) queueSent(events []store.InboxEntry) {
	w.sentMu.Lock()
	defer w.sentMu.Unlock()
	isTickScheduled := len(w.pendingSent) > 0
	w.pendingSent = append(w.pendingSent, events)
	if !isTickScheduled {
		w.goroutines.run(w.tickCore)
	}
}

// perform starts an effect that the core has requested. It runs under coreMu, so it must neither block nor call the
// application's code, which includes the logger.
func (w *worker) perform(e sched.Effect) {
	t := w.active[e.Task] // nil unless the effect concerns a task that is active
	switch e.Action {
	case sched.Read:
		w.reads <- e.Read
	case sched.ExchangePermits:
		w.permitRequests <- e.PermitRequests
	case sched.StartPrefetch:
		// If the store's queue is full, this load fails at once, and the task loads the execution itself.
		loading := w.nonBlockingStore.Load(w.env.Stopping, e.Prefetch.Execution)
		e.Prefetch.Await = func() (*store.Execution, error) { return loading.Await(w.env.Stopping) }
	case sched.ReadPriorities:
		ids := e.Executions
		w.background.Go(func() { w.readPriorities(w.env.Stopping, ids) })
	case sched.MeasureRunQueue:
		negligible := w.core.NegligibleRunQueue()
		w.background.Go(func() { w.measureCPU(negligible) })
	case sched.Start:
		w.startTask(e.Task)
	case sched.Proceed, sched.Refuse:
		mayProceed := e.Action == sched.Proceed
		t.resumed <- mayProceed
	case sched.AdmitBranch:
		close(e.Branch.Admitted)
	case sched.MarkRunning, sched.HandOver, sched.ResetCrashScore, sched.CancelIfEnded:
		w.startSideAction(t, e.Action)
	case sched.NotifyWatcher:
		if t != nil { // an earlier effect of the same Flush may have abandoned the task
			t.notifyWatcher()
		}
	case sched.Cancel:
		t.invoker.Cancel()
		if e.Task.Direct != nil {
			go e.Task.Direct.Send.Release() // send the call through the inbox now, because the handler may never return
		}
	case sched.Abandon:
		delete(w.active, e.Task)
		go func() {
			defer w.activeCount.Done()
			t.abandon()
		}()
	case sched.ReleaseSlot:
		w.ownedSlots[e.Slot].released.Done()
		delete(w.ownedSlots, e.Slot)
		bell.Ring(w.slotsChanged)
	case sched.ReportRollback:
		w.logRollback(e.Text)
	case sched.ReportOverflow:
		w.logOverflow(e.Text)
	}
}

// startTask registers a task as active, and queues it for a goroutine. The caller holds coreMu.
func (w *worker) startTask(scheduled *sched.Task) {
	t := newTask(w, scheduled, w.ownedSlots[scheduled.Slot].lease)
	t.permitLease = w.permitLease
	w.active[scheduled] = t
	w.activeCount.Add(1)
	w.goroutines.run(t.run)
}

// startSideAction performs an action for t in another goroutine, while t's handler runs, and reports the result to the
// core. A guest's CancelIfEnded is only queued here: withCoreLocked passes the queue to checkGuests. The caller holds
// coreMu.
func (w *worker) startSideAction(t *task, action sched.Action) {
	scheduled := t.invoker.Scheduled
	// A guest is a task for an execution that another process owns. Guests share the reads for their checks.
	if action == sched.CancelIfEnded && scheduled.Guest {
		t.sideActions.Add(1)
		w.guestsToCheck = append(w.guestsToCheck, t)
		return
	}
	t.sideActions.Go(func() {
		ok := t.attempt.DoSideAction(action)
		w.withCore(func(c *sched.Core) { c.SideActionDone(scheduled, action, ok) })
	})
}

// logRollback logs why the inbox is read again. It does so in another goroutine, because the caller holds coreMu.
func (w *worker) logRollback(reason string) {
	w.background.Go(func() {
		if reason == feed.NewServer { // nothing shows that commits were lost
			w.process.Log.Info("fleet: the inbox is read again", "reason", reason)
			return
		}
		w.process.Log.Warn("fleet: the database may have been rolled back, so the inbox is read again", "reason", reason)
	})
}

// logOverflow logs that a definition has too many mailboxes, unless that was logged recently. It does so in another
// goroutine, because the caller holds coreMu.
func (w *worker) logOverflow(definition string) {
	if w.env.News.IsNews("overflow/" + definition) {
		w.background.Go(func() {
			w.process.Log.Warn("fleet: too many executions have events waiting in this process; events of further executions stay in the database until there is room", "definition", definition)
		})
	}
}

// gainSlots adds the slots of a lease to the core, and prompts listenToSlots to listen for their notifications. numbers
// holds the numbers of those slots. The WaitGroup released is done when the core has released all of them.
func (w *worker) gainSlots(d *Definition, lease *coordination.Slot, numbers []int) (slots []*sched.Slot, released *sync.WaitGroup) {
	released = new(sync.WaitGroup)
	released.Add(len(numbers))
	w.withCore(func(c *sched.Core) {
		for _, number := range numbers {
			slot := c.AddSlot(d.Name, slotID(d.Name, number), lease.Has, lease.Abandoned)
			w.ownedSlots[slot] = ownedSlot{lease: lease, released: released}
			slots = append(slots, slot)
		}
	})
	bell.Ring(w.slotsChanged)
	return slots, released
}

// queueFinished queues a task that has ended, for finishQueued to report to the core. Tasks whose commits shared a
// request end at the same time, and the queue lets them share one acquisition of coreMu.
func (w *worker) queueFinished(t *task) {
	w.finishedMu.Lock()
	defer w.finishedMu.Unlock()
	isReportScheduled := len(w.finished) > 0
	w.finished = append(w.finished, t)
	if !isReportScheduled {
		w.goroutines.run(w.finishQueued)
	}
}

// finishQueued reports all queued tasks to the core, and then delivers their replies. It takes coreMu before it empties
// the queue, so that it includes the tasks that ended while it waited for the lock.
func (w *worker) finishQueued() {
	w.coreMu.Lock()
	w.finishedMu.Lock()
	finished := w.finished
	w.finished = nil
	w.finishedMu.Unlock()
	w.withCoreLocked(func(c *sched.Core) {
		for _, t := range finished {
			c.Finish(t.invoker.Scheduled, t.result)
		}
	})
	// The tasks had to stay in w.active until now, because effects of the input above may still have referred to them.
	for _, t := range finished {
		wasAbandoned := w.active[t.invoker.Scheduled] == nil // such a task is counted as done by the effect Abandon
		if !wasAbandoned {
			delete(w.active, t.invoker.Scheduled)
			w.activeCount.Done()
		}
	}
	w.coreMu.Unlock()
	for _, t := range finished {
		t.deliverReplies()
		t.attempt.Recycle() // the task is over, so its executor's memory can be reused
	}
}
