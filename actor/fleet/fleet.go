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
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/worker"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/option"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/sequences"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

// Fleet sends events to executions and, while [Fleet.Run] is under way, handles them. Make
// one with [Open] or [New]. Its methods are safe for concurrent use.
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

	mu          sync.Mutex
	definitions map[string]*definition
	namedLimits map[string]permitdb.Named
	life        context.Context // of Run; nil while it is not under way
	stop        context.CancelCauseFunc
	ended       chan struct{} // closed when Run returns
	closed      bool
}

// Open opens an engine, creates what is missing of its schema, and returns a fleet on it,
// whose Close ends all of that. The errors are those of [actor.Open].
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

// New returns a fleet on a store that is open, which stays the caller's to close.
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
	return f
}

// Store returns the store beneath.
func (f *Fleet) Store() *actor.Store { return f.store }

// Close ends [Fleet.Run], if it is under way, waits for it, and closes what [Open] has opened: see
// [actor.Store.Close]. When ctx ends, it waits no longer, and returns an error. The fleet can do
// nothing after that.
// On PostgreSQL it also waits for writes that a lock holds up, until ctx ends or [store.WithTimeLimit] has passed.
func (f *Fleet) Close(ctx context.Context) error {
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

// SendOption changes how an event is sent.
type SendOption func(*sending)

type sending struct {
	store.Send
	once string
	try  bool
	// prefix is that of Under, or "".
	prefix string
	// subject is that of For, or "".
	subject string
	// invalid is why an option is refused, or nil.
	invalid error
}

// At makes an event due later. Until then it holds up no others. A time that has passed means
// now, and one beyond the year 9999 the end of that year.
func At(t time.Time) SendOption { return func(s *sending) { s.At = record.DueAt(t) } }

// Once gives an event a key of your own, such as the number of a payment: an execution accepts
// one event with that key, however often it is sent within 24 hours. Sending it again is no
// error, and lets the time begin again. After 60 hours without it the key is free for certain.
// That also holds while its job or run is not over. Deleting the execution frees its keys at once; retention does not.
// The empty key is no key, so an optional header can be passed as it is.
//
// With [Method.Enqueue], the key counts within the definition and the prefix of [Under] instead.
//
// Only the key is compared, so the data of a repetition is ignored. The times are fixed: for one event each day, put the
// date into the key.
func Once(key string) SendOption { return func(s *sending) { s.once = key } }

// Unique merges the sends that wait for a [Job]'s id into one run, which gets the payload and the carried values of
// the send that is due first. If you send while the job is running, it runs once more afterwards.
//
// A send with [At] that is not due yet keeps its own run, unless it has the same delay as the one that runs, to within a second.
// So if every send is due a minute ahead, the job runs at most once a minute.
//
// Until the job begins, each send counts as a queued job. The last of them stays stored as a spare until the job has
// succeeded. If the job is parked or fails for good, that send gets a run of its own.
//
// Unique is refused for [Method.Enqueue], for calls, and for definitions that are not jobs. A sender that has not registered
// the definition can check only that the kind is [Start]. If the definition is no job, the option then has no effect.
//
// A job that waits for its next attempt counts as running. So a run begins after each send, and after each commit of
// [Method.SendTx].
func Unique() SendOption { return func(s *sending) { record.MarkUnique(&s.Event) } }

// Try makes Send never block: where the store is full, the future fails with
// [store.ErrOverloaded].
func Try() SendOption { return func(s *sending) { s.try = true } }

// Traceparent tells which span has sent an event, as W3C Trace Context writes it. By default the
// fleet's [Observer] does so.
func Traceparent(span string) SendOption {
	return func(s *sending) { _ = record.SetTrace(&s.Event, span) }
}

// Send sends an event to an execution of a definition, which is created by its first event,
// and returns a future that resolves when the event is durable. It is handled after that, so an
// execution may not be there yet when its first event is. Any process may send, whether or not it
// runs the fleet.
//
// An id names one execution in the whole database, whatever its definition, such as "order/17". An event for
// the id of another definition is accepted, since that execution may be gone when its turn comes. Otherwise it is parked.
//
// data is encoded as a JSON object; nil means {}. Send blocks only while the store is full, until
// ctx ends. The errors are those of [actor.Store.Send].
func (f *Fleet) Send(ctx context.Context, definition, id, kind string, data any, opts ...SendOption) *actor.DoneFuture {
	s, err := f.newSending(ctx, definition, id, kind, data, opts)
	return f.send(ctx, &s, err)
}

// send sends what newSending has returned.
func (f *Fleet) send(ctx context.Context, s *sending, err error) *actor.DoneFuture {
	if err != nil {
		return f.store.RejectSend(ctx, err)
	}
	s.noteIfRepeatable(ctx)
	to := f.store
	if s.try {
		to = to.Try()
	}
	if s.once != "" {
		return to.SendOnce(ctx, s.once, s.Send)
	}
	return to.Send(ctx, s.Send)
}

// noteIfRepeatable lets a job, handler or step that sends apart from its commit be warned of its retry.
func (s *sending) noteIfRepeatable(ctx context.Context) {
	if s.once == "" && s.subject == "" && !record.IsUnique(&s.Event) {
		invoke.NoteSend(ctx, s.DefinitionID)
	}
}

// newSending returns an event for an id that the caller has given.
func (f *Fleet) newSending(ctx context.Context, definition, id, kind string, data any, opts []SendOption) (sending, error) {
	s, err := f.prepare(ctx, definition, id, kind, data, opts)
	return s, cmp.Or(err, s.checkGivenID())
}

// prepare makes an event, and applies its options.
func (f *Fleet) prepare(ctx context.Context, definition, id, kind string, data any, opts []SendOption) (sending, error) {
	send, err := process.NewSend(definition, id, kind, data)
	if err = cmp.Or(process.ErrIfReserved(kind), err); err != nil {
		return sending{}, err
	}
	f.process.CheckFields(definition, id, data)
	s := sending{Send: send}
	if len(opts) > 0 {
		changed := s // options move it to the heap
		option.Apply(&changed, opts)
		s = changed
	}
	err = cmp.Or(s.invalid, f.process.Complete(ctx, &s.Send))
	return s, err
}

// Run handles events, publishes what handlers published, and goes on until ctx ends. Then it
// takes no more events, lets the handlers that run finish, and gives its executions back, so
// that other processes take them over at once. It returns the context's cause, [store.ErrClosed]
// after [Fleet.Close], or why it could not go on.
//
// Define the definitions, handlers and publishers before. Run may be called once at a time.
//
// # Rare failures
//
//   - If the database refuses a step's commit for reasons of its own, such as a full disk, the commit is repeated for up to
//     2 minutes while the lease holds. Only then does the handler run again.
//   - A handler's context ends within about 2 s of a [Fleet.Terminate] from any process. One that goes on for a second
//     after its timeout no longer counts towards [WithConcurrency].
//   - Two handlers of one execution can overlap if one ignores its cancelled context, if a process stalls beyond its lease,
//     or if an event is discarded while another process than the owner handles it. Each event still takes effect once and
//     in order.
//   - Nothing tells a crash from kill -9. So a long handler whose process is killed twelve times in a row is parked, like
//     one that crashes the process.
//
// # Memory
//
// These bounds are fixed. What is beyond them stays in the database.
//
//   - Events take up to 64 MiB in a process. Each further one takes about 6 bytes, or over 100 if it has a due time, and is
//     read when its turn comes.
//   - Timers are read before they are due if their execution is in memory. So are up to 50,000 others of the next 10 s.
//   - Up to 20,000 states of executions without events are cached, in up to 64 MiB.
//   - Of each definition, a process holds up to 100,000 executions that are ready or running, or 5,000 while it reads a
//     backlog. With those in backoff or suspended it holds up to 1,000,000, and logs when it reaches that.
//   - A commit takes up to 100 events, or those that were handled in 100 ms.
//   - Up to 2,048 commits are in flight, or as many as [WithConcurrency] says if that is more. As many runs may have lent
//     their worker, with journals of 64 MiB in all.
//   - The executions of the next half second are loaded before their turn, up to that same number for each definition and
//     priority.
//
// While a process reads a definition's backlog, timers and delayed events can be late. Newer events of their executions do
// not overtake them, provided that the senders' clocks are right. Requests to cancel do not wait for the reading.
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
		return errors.New("fleet: nothing is defined that Run could handle")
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
	p, err := coordination.New(ctx, f.store.Sync().Engine(), coordination.WithLogger(f.options.log))
	if err != nil {
		return cmp.Or(context.Cause(ctx), fmt.Errorf("run fleet: %w", err))
	}
	cfg := worker.Config{Lease: f.options.lease, Grace: f.options.grace, Concurrency: f.options.concurrency}
	cfg.Beside = append(cfg.Beside, f.reportSuccesses, f.warnOfWorkersWithoutHistory)
	if _, tellsTrouble := f.store.Sync().Engine().(engine.Troubled); tellsTrouble {
		cfg.Beside = append(cfg.Beside, f.announceFull)
	}
	tallies := f.tallies()
	if len(tallies) > 0 {
		cfg.Beside = append(cfg.Beside, func(ctx context.Context) { f.reportSums(ctx, tallies) })
	}
	if len(f.namedLimits) > 0 {
		cfg.Beside = append(cfg.Beside, f.announceLimits)
	}
	if f.process.Observed {
		cfg.Beside = append(cfg.Beside, func(ctx context.Context) { f.reportStatus(ctx, p) })
	}
	definitions := make(map[string]*worker.Definition)
	for name, d := range f.definitions {
		definitions[name] = &d.worker
	}
	err = worker.Run(ctx, &f.process, p, cfg, definitions)
	f.reportLastWork(ctx, tallies)
	return errors.Join(err, p.Close(context.WithoutCancel(ctx)))
}

// Ready reports whether this process can handle events: nil if [Fleet.Run] is under way and the
// database accepts its writes. Otherwise it returns [ErrNotRunning] or the engine's error, which is
// [engine.ErrFull] for 10 seconds after a write of this process has met that. It blocks for two requests, until ctx ends. Package actor/fleet/health makes an HTTP handler of it.
func (f *Fleet) Ready(ctx context.Context) error {
	f.mu.Lock()
	life := f.life
	f.mu.Unlock()
	if life == nil || life.Err() != nil {
		return ErrNotRunning
	}
	return f.process.CheckWritable(ctx)
}
