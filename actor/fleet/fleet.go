package fleet

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/worker"
	"github.com/quorate/quorate/internal/base/grace"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/option"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/sequences"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

// Fleet is a process's handle on the work in one database. It enqueues jobs and sends events, and processes
// them while [Fleet.Run] is running. Create one with [Open] or [New]. Its methods are safe for concurrent
// use.
type Fleet struct {
	inside
	options options
	store   *actor.Store
	owned   bool // Open opened store
	process process.Process
	control control.Operator
	queued  queued.Reader
	nudged  atomic.Int64 // the minute of the last nudge

	sweeper cleanup.Sweeper
	keys    keyKeeper

	mu          sync.Mutex
	definitions map[string]*definition
	namedLimits map[string]permitdb.Named
	life        context.Context // of Run; nil while it is not under way
	stop        context.CancelCauseFunc
	ended       chan struct{} // closed when Run returns
	closed      bool
}

// Open connects to a database, creates or upgrades Quorate's tables, and returns a fleet. [Fleet.Close]
// closes the database again. Open returns the same errors as [actor.Open].
func Open(ctx context.Context, source engine.Source, opts ...Option) (*Fleet, error) {
	o, err := presets.with(ofFleet, opts)
	if err != nil {
		return nil, err
	}
	defaults := []actor.Option{actor.WithLogger(o.log)}
	if o.isObserved() {
		defaults = append(defaults, actor.WithStore(store.WithOnRequest(o.guarded.Request)))
	}
	if o.unmigrated {
		defaults = append(defaults, actor.WithStore(store.WithMustExist()))
	}
	s, err := actor.Open(ctx, source, append(defaults, o.store...)...)
	if err != nil {
		return nil, err
	}
	if o.unmigrated {
		if err := checkMigrated(ctx, s.Sync().Engine()); err != nil {
			return nil, errors.Join(fmt.Errorf("open fleet: %w", err), s.Close(ctx))
		}
	}
	return newFleet(s, o, true), nil
}

// checkMigrated checks what a worker or sender needs beyond that which [store.WithMustExist] checks for a reader.
func checkMigrated(ctx context.Context, eng engine.Engine) error {
	if err := migration.Coordination.Check(ctx, eng); err != nil {
		return err
	}
	// SendTx writes past the engine, which would otherwise look at the sequences before its first write.
	return sequences.Prompt(ctx, eng)
}

// New returns a fleet that uses an already open store. The caller remains responsible for closing the store.
func New(s *actor.Store, opts ...Option) (*Fleet, error) {
	if s == nil {
		return nil, &store.InvalidError{Field: "store", Reason: "is nil"}
	}
	o, err := presets.with(ofFleet, opts)
	if err != nil {
		return nil, err
	}
	if len(o.store) > 0 {
		return nil, &store.InvalidError{Field: "WithStore", Reason: "goes with Open"}
	}
	if o.unmigrated {
		return nil, &store.InvalidError{Field: "WithoutMigration", Reason: "goes with Open"}
	}
	return newFleet(s, o, false), nil
}

func newFleet(s *actor.Store, o options, owned bool) *Fleet {
	f := &Fleet{options: o, store: s, owned: owned, definitions: make(map[string]*definition), namedLimits: make(map[string]permitdb.Named)}
	f.process = process.Process{Store: s, Log: o.log, Observer: o.guarded, Observed: o.isObserved(), Rules: f.rulesOf, Reject: Reject, Rejected: rejection}
	f.process.Successes = cleanup.NewSuccesses()
	f.control.Process, f.queued.Process, hidden.Of(&f.inside).f = &f.process, &f.process, f
	if telemetry, ok := o.observer.(interface{ ObserveQueues(*actor.Store) }); ok {
		telemetry.ObserveQueues(s)
	}
	return f
}

// Store returns the underlying asynchronous store.
func (f *Fleet) Store() *actor.Store { return f.store }

// Close stops [Fleet.Run] if it is running, and waits for it to return. It then closes the store if [Open]
// opened it (see [actor.Store.Close]). The fleet cannot be used afterwards.
//
// If ctx ends first, Close stops waiting and returns an error. If ctx has ended before the call, as after a
// shutdown signal, Close waits for up to 10 s longer than [WithGrace]. On PostgreSQL, Close also waits for
// writes that are blocked on a lock, at most until [store.WithTimeLimit] passes.
func (f *Fleet) Close(ctx context.Context) error {
	period := max(f.options.grace, f.options.grace+grace.Period) // The sum can overflow.
	ctx, cancel := grace.ForClose(ctx, period)
	defer cancel()
	f.mu.Lock()
	stop, ended := f.stop, f.ended
	f.closed = true
	f.mu.Unlock()
	var err error
	if stop != nil {
		stop(store.ErrClosed)
		select {
		case <-ended:
		case <-ctx.Done():
			err = fmt.Errorf("fleet: Run has not ended: %w", context.Cause(ctx))
		}
	}
	f.process.Replies.Close()
	f.process.Streams.Close()
	if !f.owned {
		return err
	}
	return cmp.Or(f.store.Close(ctx), err)
}

// NewID returns an id for a new execution: see [store.NewID].
func NewID() string { return store.NewID() }

// SendOption configures how a job is enqueued or an event is sent.
type SendOption func(*sending)

type sending struct {
	store.Send
	once string
	try  bool
	// tenant is that of Under, and zero without that option.
	tenant record.Tenant
	// subject is that of For, or "".
	subject string
	// invalid is why an option is refused, or nil.
	invalid error
}

// At schedules a job or event for the time t. Until then, it does not block other events of its execution. A
// time in the past means now. A time after the year 9999 is treated as the end of that year.
func At(t time.Time) SendOption { return func(s *sending) { s.At = record.DueAt(t) } }

// Once deduplicates requests by a key from your own data, such as a payment number. A repeated request with
// the same key stores nothing and is not an error, even if the first job has already finished. To deduplicate
// only while a job is unfinished, use [For] instead.
//
// With [Method.Enqueue], the key is scoped to the definition and the tenant (see [Under]). With Send and Call,
// it is scoped to the execution's id and the event's kind, so "paid" and "refunded" can both have the payment's
// number. Only the key is compared, so the payload of a repeated request is ignored. An empty key disables
// deduplication, so you can pass an optional header unchecked.
//
// A key lasts while its work is unfinished: while its job or event is scheduled, waiting or parked, and while the
// workflow run to which it was sent has not ended. It expires between 24 and 60 hours after that, or after its last
// use if that is later. Each repeated request counts as a use, so a key that is sent every day never expires. To run
// something once a day, include the date in the key. These times are not configurable. Deleting the execution
// releases its keys immediately, but removal by [WithRetention] does not.
//
// # Rare cases
//
//   - Workers renew the keys of unfinished work, every 30 hours. If no process calls [Fleet.Run] for more than a day, a
//     key can expire early. A worker revives it when it starts, unless another process has removed it by then.
//   - A run holds up to 1,000 keys of messages. Any others expire as if the run had ended.
//   - A key that release 0.12 has used holds for all kinds of events. It is renewed only for a start or a run.
func Once(key string) SendOption { return func(s *sending) { s.once = key } }

// Unique merges the waiting requests for one [Job] id, so that the job runs once for all of them. The job runs with
// the payload and the [Carry] values of the request that is due first. Use Unique with [Method.Enqueue] and [For],
// or with [Method.Send].
//
// If a request arrives while the job is running or waiting for a retry, the job runs once more afterwards.
// The job therefore always starts at least once after each request is committed, which suits a refresh that
// must see the latest change.
//
// Unique also merges requests that [At] delays by the same amount, to within a second. For example, if every
// request is scheduled one minute ahead, the job runs at most once a minute. A request with a different delay is
// not merged before it is due.
//
// Unique merges requests only when the job starts, so until then each request is counted as a queued job. The last of
// the merged requests stays stored until the job succeeds. If the job is parked or fails permanently, that request
// runs as a separate job.
//
// Unique works only for jobs. With Enqueue it requires For, and it cannot be used with Call. A process that has not
// registered the definition cannot tell a job from a workflow, so if it starts a workflow with Unique, the option is
// ignored instead of rejected.
func Unique() SendOption { return func(s *sending) { record.MarkUnique(&s.Event) } }

// Try prevents Enqueue or Send from blocking when the store's in-memory queue is full. The future fails with
// [store.ErrOverloaded] instead.
func Try() SendOption { return func(s *sending) { s.try = true } }

// Traceparent records the span that sends an event, in the format of the W3C traceparent header. By default,
// the fleet's [Observer] takes the span from the sender's context.
func Traceparent(span string) SendOption {
	return func(s *sending) { _ = record.SetTrace(&s.Event, span) }
}

// Send sends an event to the execution with the given id, for a handler registered with [On]. To start a job
// or a workflow, use [Method.Enqueue] instead. Any process can send, whether or not it calls [Fleet.Run].
//
// The future resolves when the event is durably stored, without waiting for its handler. An execution is
// created when its first event is handled, so it may not exist yet when the future resolves.
//
// An id, such as "order/17", identifies one execution across all definitions. Send does not check whether the id
// belongs to another definition, because the execution that has the id might be removed before the event is handled.
// If that execution still exists by then, the event is parked.
//
// If ctx belongs to a job, handler or workflow step, each attempt that calls Send sends the event. To send it once, use
// [SendTo], [Step.Send] or [Once].
//
// data must encode to a JSON object, and nil means {}. Send blocks only while the store's in-memory queue is
// full, until there is room or ctx ends. The future fails with the same errors as [actor.Store.Send].
func (f *Fleet) Send(ctx context.Context, definition, id, kind string, data any, opts ...SendOption) *actor.DoneFuture {
	s, err := f.newSending(ctx, definition, id, kind, data, opts)
	return f.send(ctx, &s, err)
}

// send sends what newSending has returned.
func (f *Fleet) send(ctx context.Context, s *sending, err error) *actor.DoneFuture {
	if err != nil {
		return hidden.Of(f.store).RejectSend(ctx, err)
	}
	to := f.store
	if s.try {
		to = to.Try()
	}
	if s.once == "" {
		return to.Send(ctx, s.Send)
	}
	return to.SendOnce(ctx, s.once, s.withKey(ctx))
}

// newSending returns an event for an id that the caller has given.
func (f *Fleet) newSending(ctx context.Context, definition, id, kind string, data any, opts []SendOption) (sending, error) {
	s, err := f.prepare(ctx, definition, id, kind, data, opts)
	err = cmp.Or(err, s.useGivenID(ctx))
	return s, err
}

// prepare makes an event, and applies its options.
func (f *Fleet) prepare(ctx context.Context, definition, id, kind string, data any, opts []SendOption) (sending, error) {
	send, err := process.NewSend(definition, id, kind, data)
	if err = cmp.Or(process.ErrIfReserved(kind), err); err != nil {
		return sending{}, err
	}
	s := sending{Send: send}
	if len(opts) > 0 {
		changed := s // options move it to the heap
		option.Apply(&changed, opts)
		s = changed
	}
	err = cmp.Or(s.invalid, f.markIfSuccessor(ctx, &s), f.process.Complete(ctx, &s.Send))
	return s, err
}

// Run processes jobs and events, and delivers published messages, until ctx ends. It then shuts down
// gracefully: it starts no new work, gives running work the time set by [WithGrace] to finish, and releases
// its executions so that other processes take them over immediately.
//
// Run never returns nil. Its error matches the context's cause or, after [Fleet.Close], [store.ErrClosed].
// Any other error explains why Run could not continue.
//
// Register all jobs, handlers and publishers before calling Run. Only one call of Run can be active on a
// Fleet at a time.
//
// # Rare failures
//
//   - If the database rejects a commit for a reason unrelated to its content, such as a full disk, the commit
//     is retried for up to 2 minutes while the process holds its lease. Only after that does the handler run
//     again.
//   - A handler's context is cancelled within about 2 s of a [Fleet.Terminate] from any process.
//   - A prefetched job can still start just after another process has terminated or suspended it. So can a job that was
//     enqueued only a moment earlier.
//   - A handler that is still running a second after its timeout no longer counts towards [WithConcurrency].
//   - Two handlers of one execution can overlap in three cases: a handler ignores its cancelled context, a
//     process stalls for longer than its lease, or an event is discarded while a process other than the
//     execution's owner handles it. Each event still takes effect once and in order.
//   - The fleet cannot distinguish a crash from kill -9. If the process running a long handler is killed
//     twelve times in a row, the event is parked as if the handler had crashed the process.
//
// # Memory
//
// The following limits on a process's memory are not configurable. Work beyond them stays in the database
// until it is needed.
//
//   - A process buffers up to 64 MiB of events. It reads further events from the database when their turn comes.
//     Until then, each takes about 6 bytes of memory, or over 100 bytes if it has a due time.
//   - A process prefetches the timers of the executions that it has in memory, and up to 50,000 other timers that
//     are due within 10 s.
//   - Cached states take up to 64 MiB. Up to 20,000 of them belong to executions that have no pending events.
//   - For each definition, a process tracks up to 100,000 ready or running executions. It reads a backlog only
//     5,000 executions ahead, or 8 MiB of jobs without a priority if that occupies all workers. Beyond that, new jobs
//     without a priority or a group also stay in the database. Including executions
//     that are in backoff or suspended, it tracks up to 1,000,000, and logs when it reaches that number.
//   - One read of the inbox returns up to 1,000 events. Those over 16 KiB take a second request, for 4 MiB at a time.
//   - One commit covers up to 100 events or 2 MiB of an execution, or as many events as were handled in 100 ms.
//   - Up to 2,048 commits are in flight, or the value of [WithConcurrency] if that is higher, with 16 MiB of events,
//     states and results. A definition can always use an equal share of that, even if others have used it all.
//     The same number of workflow runs, with 16 MiB of journals, can wait for a commit without occupying a worker.
//   - Executions that are expected to run within half a second are prefetched. For each definition and priority,
//     their number is limited to 2,048, or to [WithConcurrency] if that is higher. Together they take about 16 MiB,
//     as estimated from the largest recent states of their definitions.
//
// A single event, state or commit may exceed these sizes. The memory of running handlers comes on top of them.
//
// While a process reads a definition's backlog, timers and delayed events can be late. Newer events of the
// same execution do not overtake them, provided that the senders' clocks are correct. Cancellation requests
// do not wait for the backlog to be read.
func (f *Fleet) Run(ctx context.Context) error {
	f.mu.Lock()
	if f.life != nil || len(f.definitions) == 0 || f.closed {
		defer f.mu.Unlock()
		if f.closed {
			return store.ErrClosed
		}
		if f.life != nil {
			return errors.New("fleet: Run is under way already")
		}
		return errors.New("fleet: nothing is defined that Run could handle; define a job, handler or workflow first")
	}
	ctx, f.stop = context.WithCancelCause(ctx)
	f.life, f.ended = ctx, make(chan struct{})
	f.mu.Unlock()
	defer func() {
		f.mu.Lock()
		defer f.mu.Unlock()
		f.stop(nil)
		close(f.ended)
		f.life, f.stop = nil, nil
	}()
	p, err := f.openCoordination(ctx)
	if err != nil {
		return cmp.Or(context.Cause(ctx), fmt.Errorf("run fleet: %w", err))
	}
	cfg := worker.Config{Lease: f.options.lease, Grace: f.options.grace, Concurrency: f.options.concurrency}
	cfg.BackgroundLoops = append(cfg.BackgroundLoops, f.reportSuccesses)
	if _, tellsTrouble := f.store.Sync().Engine().(engine.Troubled); tellsTrouble {
		cfg.BackgroundLoops = append(cfg.BackgroundLoops, f.announceFull)
	}
	tallies := f.tallies()
	if len(tallies) > 0 {
		cfg.BackgroundLoops = append(cfg.BackgroundLoops, func(ctx context.Context) { f.reportSums(ctx, tallies) })
	}
	if len(f.namedLimits) > 0 {
		cfg.BackgroundLoops = append(cfg.BackgroundLoops, f.announceLimits)
	}
	if f.process.Observed {
		cfg.BackgroundLoops = append(cfg.BackgroundLoops, func(ctx context.Context) { f.reportStatus(ctx, p) })
	}
	definitions := make(map[string]*worker.Definition)
	for name, d := range f.definitions {
		definitions[name] = &d.worker
	}
	err = worker.Run(ctx, &f.process, p, cfg, definitions)
	f.reportLastWork(ctx, tallies)
	return errors.Join(err, p.Close(context.WithoutCancel(ctx)))
}

// openCoordination creates the tables of leases on a database's first start. Later starts only read at this point, and
// then wait for their writes to be accepted. So the first start also waits, as long as the database answers reads.
func (f *Fleet) openCoordination(ctx context.Context) (*coordination.Provider, error) {
	eng := f.store.Sync().Engine()
	for pause := retry.Pauses(); ; {
		p, err := coordination.New(ctx, eng, coordination.WithLogger(f.options.log))
		if !errors.Is(err, store.ErrUnavailable) {
			return p, err
		}
		if unread := migration.Coordination.Check(ctx, eng); unread != nil && !errors.Is(unread, store.ErrSchema) {
			return nil, err
		}
		if f.options.news.IsNews("first start") {
			f.options.log.Warn("fleet: failed to create the tables of leases; no work starts until a retry succeeds", "error", err)
		}
		if !retry.Sleep(ctx, pause.NextBackOff()) {
			return nil, err
		}
	}
}

// Ready is a readiness check. It returns nil if [Fleet.Run] is running and the database accepts writes from
// this process. Otherwise it returns [ErrNotRunning] or the database's error. After a write has failed
// because the database is full, it returns [engine.ErrFull] for 10 seconds.
//
// Ready makes two database requests, and gives up when ctx ends. Package actor/fleet/health serves the check
// over HTTP.
func (f *Fleet) Ready(ctx context.Context) error {
	f.mu.Lock()
	life := f.life
	f.mu.Unlock()
	if life == nil || life.Err() != nil {
		return ErrNotRunning
	}
	return f.process.CheckWritable(ctx)
}
