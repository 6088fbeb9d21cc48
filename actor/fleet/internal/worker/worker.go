// Package worker runs the definitions of a process: it takes part in the sharing of slots, drives the
// scheduler, and holds leases, locks and permits. What events mean is up to each definition's executor.
//
// # The life of an event
//
// A send puts the event into the table quorate_inbox. The process that owns its execution puts it into that
// execution's mailbox (package sched), and a task calls the handler with the cached state (package attempt). Then one
// commit stores the new state and all that the handler has asked for, and removes the event's row.
//
// # Ownership
//
// A claim for each event would be a write for each event. So the executions of a definition fall by hash into 64
// slots, which its processes share by leases. An owner caches states, and need not load them. It checks its lease
// before each call of a handler.
//
// Leases only make this fast. Correctness comes from the commit, which fails unless the event's row is still there
// and the execution's version is unchanged. So a process that has stalled and lost its slots can store nothing. If
// one dies before its commit, nothing has happened, and the next owner handles the event with the same key.
package worker

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// Definition is what a worker has to know of one.
type Definition struct {
	Name              string
	Priority, Workers int
	Publisher         bool
	Periodic          bool
	Job, Workflow     bool
	Reused            bool // the workflow has WithReuse
	// Kinds are those that have a handler, each with its limits.
	Kinds       map[string][]Limit
	NewExecutor func(*invoke.Task) attempt.Executor
	// Lead runs while this process owns the first slot.
	Lead func(context.Context)

	profileLabels context.Context                                // of its handlers, for profiles
	slotLeases    [store.Slots]atomic.Pointer[coordination.Slot] // of the slots that this process owns
	servedBy      atomic.Pointer[worker]                         // nil while it does not run
}

// Knows reports whether the definition has a handler for a kind of event.
func (d *Definition) Knows(kind string) bool {
	_, ok := lifecycle.ForKind(d.Kinds, kind)
	return ok
}

// Owns reports whether this process owns an execution at the moment.
func (d *Definition) Owns(id string) bool { return d.leaseOf(id) != nil }

// leaseOf returns the lease under which this process owns an execution, or nil.
func (d *Definition) leaseOf(id string) *coordination.Slot {
	slot := d.slotLeases[store.Slot(d.Name, id)%store.Slots].Load()
	if slot == nil || !slot.Has(id) {
		return nil
	}
	return slot
}

// Config is the options of a worker.
type Config struct {
	Lease, Grace time.Duration
	Concurrency  int
	// Beside run for as long as the worker.
	Beside []func(context.Context)
}

// worker is one call of Run.
type worker struct {
	Config
	ctx               context.Context // for requests and handlers; it outlives that of Run
	process           *process.Process
	nonBlockingStore  *actor.Store // the process's store, for calls under the core's lock
	env               invoke.Env
	definitions       map[string]*Definition
	limitUses         permitdb.Uses  // applyLimits fills it before any goroutine starts
	background        sync.WaitGroup // background loops
	locks             executionLocks
	isWatchingChanges atomic.Bool // see watchChanges
	// sqlSendsTurn has room for the one call of watchSQLSends that reads.
	sqlSendsSemaphore chan struct{}
	// cannotListen tells that notifications never arrive, as behind a pooler.
	cannotListen atomic.Bool
	driver
}

func newWorker(ctx context.Context, p *process.Process, leases *coordination.Provider, cfg Config, definitions map[string]*Definition) *worker {
	return &worker{
		Config:           cfg,
		ctx:              process.WithValues(context.WithoutCancel(ctx), store.Object{}),
		process:          p,
		nonBlockingStore: p.Store.Try(),
		env:              invoke.Env{Control: control.Operator{Process: p}},
		definitions:      definitions,
		limitUses:        make(permitdb.Uses),
		locks:            executionLocks{provider: leases, lease: cfg.Lease},

		sqlSendsSemaphore: make(chan struct{}, 1),
	}
}

// Run handles events until ctx ends, and returns its cause or why it could not go on.
func Run(ctx context.Context, p *process.Process, leases *coordination.Provider, cfg Config, definitions map[string]*Definition) (err error) {
	slots := make(map[*Definition]*coordination.Slots)
	for name, d := range definitions {
		if slots[d], err = leases.Slots(record.SlotsOf(name), store.Slots, coordination.SlotsOptions{Lease: cfg.Lease, Split: true}); err != nil {
			return err
		}
		hidden.Of(slots[d]).WantsBundle = p.BundlesSlots.Load()
	}
	w := newWorker(ctx, p, leases, cfg, definitions)
	defer w.env.Drops.Flush()
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	w.startDriver(ctx)
	defer w.process.Store.WatchSends(w.queueSent)()
	defer hidden.Of(w.process.Store).Receivers.Add(localReceiver{w})()
	w.background.Go(func() { w.reportWaits(ctx) })
	for _, loop := range cfg.Beside {
		w.background.Go(func() { loop(ctx) })
	}
	w.serveUnlessPaused(ctx, func(ctx context.Context, d *Definition) {
		err := w.serve(ctx, d, slots[d])
		if ctx.Err() == nil {
			stop(err)
		}
	})
	w.stopDriver()
	w.background.Wait()
	return context.Cause(ctx)
}

func slotID(definition string, number int) int64 {
	return store.Slot(definition, "")&^0xff | int64(number)
}

// serve runs a definition until ctx ends and its slots are released. Handlers may go on after that, for
// the grace.
func (w *worker) serve(ctx context.Context, d *Definition, slots *coordination.Slots) error {
	w.withCore(func(c *sched.Core) { c.OpenDefinition(d.Name) })
	w.background.Go(func() { w.awaitUpgrade(ctx, d.Name) })
	d.servedBy.Store(w)
	defer d.servedBy.Store(nil)
	stop := sync.OnceFunc(func() { w.withCore(func(c *sched.Core) { c.StopDefinition(d.Name) }) })
	defer stop()
	defer context.AfterFunc(ctx, stop)()
	return hidden.Of(slots).Run(ctx, func(ctx context.Context, s *coordination.Slot, done func()) { w.ownSlots(ctx, d, s, done) })
}

// numbersOf returns the slots that a lease covers. That is a single slot, except in package fleettest.
func slotNumbers(held *coordination.Slot) []int {
	if held.Number != lease.BundleNumber {
		return []int{held.Number}
	}
	numbers := make([]int, store.Slots)
	for i := range numbers {
		numbers[i] = i
	}
	return numbers
}

// own handles the events of a lease's slots until ctx ends, and calls done when the lease may be released. It returns at
// once, so that an idle slot costs no goroutine.
func (w *worker) ownSlots(ctx context.Context, d *Definition, lease *coordination.Slot, done func()) {
	numbers := slotNumbers(lease)
	slots, released := w.gainSlots(d, lease, numbers)
	forEachSlot := func(tell func(*sched.Core, *sched.Slot)) {
		w.withCore(func(c *sched.Core) {
			for _, slot := range slots {
				tell(c, slot)
			}
		})
	}
	unwatchLease := context.AfterFunc(lease.Lease(), func() { forEachSlot((*sched.Core).LoseSlot) })
	if numbers[0] == 0 && lease.Has("") {
		w.background.Go(func() { w.watchChanges(ctx) })
		w.background.Go(func() { w.watchSQLSends(ctx) })
		w.background.Go(func() { d.Lead(ctx) })
	}
	for _, number := range numbers {
		d.slotLeases[number].Store(lease)
	}
	if ownsSchedule(d, lease) {
		released.Go(func() { w.schedulePeriodic(ctx, d) })
	}
	context.AfterFunc(ctx, func() {
		for _, number := range numbers {
			d.slotLeases[number].CompareAndSwap(lease, nil)
		}
		forEachSlot((*sched.Core).DrainSlot)
		if errors.Is(context.Cause(ctx), coordination.ErrLost) {
			w.process.Observer.Lost(d.Name)
		}
		released.Wait()
		unwatchLease()
		done()
	})
}

// ownsSchedule reports whether the definition is a periodic job whose schedule belongs to the slot.
func ownsSchedule(d *Definition, slot *coordination.Slot) bool {
	if !d.Periodic {
		return false
	}
	id := record.PeriodicPrefix + d.Name
	number := int(store.Slot(d.Name, id) % store.Slots)
	return slices.Contains(slotNumbers(slot), number) && slot.Has(id)
}

// schedulePeriodic lets each new owner of a periodic job store its expression. If each process did
// so at its start, an old one that restarts during a deployment could have the last word.
func (w *worker) schedulePeriodic(ctx context.Context, d *Definition) {
	for pause := time.Second; ; pause = min(2*pause, time.Minute) {
		_, err := w.process.Send(ctx, time.Time{}, "", d.Name, record.PeriodicPrefix+d.Name, record.ScheduleKind, nil).Await(ctx)
		if err == nil || !retry.Sleep(ctx, pause) {
			return
		}
		w.process.Log.Warn("fleet: a periodic job could not be scheduled; trying again", "definition", d.Name, "error", err)
	}
}
