package fleet

import (
	"fmt"
	"log/slog"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/worker"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Option sets up a fleet, a definition or a handler: [Open], [Define] and [On] take
// options. Where several say something of the same kind, the one closest to the handler
// counts. A nil Option is skipped.
type Option func(*options)

type options struct {
	level level
	wrong error // the first mistake

	log      *slog.Logger
	observer Observer
	guarded  *guardedObserver // by which it is called
	news     *process.News    // of the whole fleet
	lease    time.Duration
	grace    time.Duration
	store    []actor.Option

	unmigrated bool // by WithoutMigration

	concurrency int
	priority    int
	createdBy   []string
	parkStrays  bool
	reuse       bool
	job         bool // defined by Job
	workflow    bool // defined by flow.Define
	unrecorded  bool
	halt        bool
	payloads    bool // in the trace
	trace       bool
	periodic    bool
	direct      bool

	ownTransaction bool

	keepDone, keepFailed time.Duration
	jobOptions

	limits      []worker.Limit
	namedLimits []Limit
	middleware  []invoke.Middleware
	flowOptions

	maxAttempts int
	firstPause  time.Duration
	backoff     func(attempt int, err error) time.Duration // or nil
	timeout     time.Duration
}

// level is what an option is given to.
type level uint8

const (
	ofFleet level = 1 << iota
	ofDefinition
	ofHandler
	ofPublisher
	ofStep     // of a workflow
	ofPeriodic // beside ofHandler, since Periodic takes one list for its definition and its function
)

// at notes that an option was given where it means nothing, or with a value that is wrong.
func (o *options) at(levels level, name string, valid bool) {
	switch {
	case o.wrong != nil:
	case o.level&levels == 0:
		o.wrong = &store.InvalidError{Field: name, Reason: "means nothing here"}
	case !valid:
		o.wrong = &store.InvalidError{Field: name, Reason: "is out of range"}
	}
}

// WithLogger sets where the fleet says what an operator must know, [slog.Default] by
// default. Nothing is logged per event. For [Open] and [New].
func WithLogger(l *slog.Logger) Option {
	return func(o *options) { o.at(ofFleet, "WithLogger", true); o.log = l }
}

// WithObserver sets who is told of each event that was handled. For [Open] and [New].
func WithObserver(b Observer) Option {
	return func(o *options) { o.at(ofFleet, "WithObserver", true); o.observer = b }
}

// WithLease sets how long the executions of a process that dies stay without an owner, if
// no other one on its host notices before. 0 means the default of 15 s. For [Open] and [New].
func WithLease(d time.Duration) Option {
	return func(o *options) { o.at(ofFleet, "WithLease", d >= 0); o.lease = d }
}

// WithGrace sets how long handlers may go on when their definition is paused or [Fleet.Run] is to end.
// Then their contexts are cancelled, and their events are handled again, which does not count as an
// attempt. Other executions move to other processes at once, and a process that joins interrupts no
// handler. 0 means the default of 20 s. For [Open] and [New].
func WithGrace(d time.Duration) Option {
	return func(o *options) { o.at(ofFleet, "WithGrace", d >= 0); o.grace = d }
}

// WithStore sets up the store that [Open] opens beneath.
func WithStore(opts ...actor.Option) Option {
	return func(o *options) { o.at(ofFleet, "WithStore", true); o.store = append(o.store, opts...) }
}

// WithoutMigration makes [Open] fail with [store.ErrSchema] if the fleet's tables are missing or out of date, instead
// of creating or upgrading them. Use it where "quorate migrate" or the application's migration tool does that.
// It does not cover packages workspace and rules, which create their own tables when you open them.
func WithoutMigration() Option {
	return func(o *options) { o.at(ofFleet, "WithoutMigration", true); o.unmigrated = true }
}

// WithConcurrency bounds the handlers that run at the same time in this process: for [Open]
// and [New] all of them, 256 by default; for [Define] those of the definition, as many as
// the fleet allows by default. 0 means the default.
//
// It bounds a workflow's turns, not a turn's parallel steps. If half of the workers are busy, a workflow without a
// concurrency or limit of its own lends its worker during the commit before each step.
func WithConcurrency(handlers int) Option {
	return func(o *options) {
		o.at(ofFleet|ofDefinition|ofPublisher, "WithConcurrency", handlers >= 0)
		o.concurrency = handlers
	}
}

// WithPriority sets which executions go first where some have to wait: 0 to 4, 0 by default,
// and a higher one is more urgent. The others get their share all the same. For [Define] and [Periodic].
//
// An urgent definition passes a backlog of any size. Cancelling a job, or a run that has not begun, needs no worker.
// Cleanups, which are [OnCancel], [OnFailure], [OnJobFailure] and a run's compensations, go before all priorities, for up
// to every other worker. A workflow's priority does not reach its children, unlike the [Priority] of a run.
//
// Each priority gets twice the starts of the one below it. The definitions of one priority take turns and so divide its
// share, and the executions of one definition take turns too.
func WithPriority(p int) Option {
	return func(o *options) {
		o.at(ofDefinition|ofPublisher|ofPeriodic, "WithPriority", p >= 0 && p < sched.Priorities)
		o.priority = p
	}
}

// WithCreatedBy names the kinds of events that create an execution. Others find none and are
// strays: see [WithStraysParked]. One whose kind no process knows waits, since a newer program may
// know it. By default each event creates its execution, if there is none. For [Define].
//
// An event of the kind [Start] always creates its execution, whether or not it is named.
//
// While the event that was to create an execution is parked, those that cannot create it are parked too, and not
// dropped. Replay them together, and they run in order.
func WithCreatedBy(kinds ...string) Option {
	return func(o *options) {
		o.at(ofDefinition, "WithCreatedBy", len(kinds) > 0)
		o.createdBy = append(o.createdBy, kinds...)
	}
}

// WithStraysParked parks events for an execution that has finished or is not there, in place
// of dropping them. For [Define].
// Timers and ends of children that come too late are no strays: they are removed silently.
func WithStraysParked() Option {
	return func(o *options) { o.at(ofDefinition, "WithStraysParked", true); o.parkStrays = true }
}

// WithHalt suspends an execution when an event of its own is parked. Later ones wait until that one
// is handled after all, which [Fleet.Replay] is for, or [Fleet.Resume] goes on without it. By
// default they go on. For [Define], and for workflows and their steps: see package flow.
//
// A parked call that is rejected when it is tried again counts as handled.
func WithHalt() Option {
	return func(o *options) { o.at(ofDefinition|ofStep, "WithHalt", true); o.halt = true }
}

// WithReuse lets an event that could create an execution start a finished one afresh: with the zero
// state, and without the timers, children and parent of its last run. Labels, the trace and [Once] keys
// stay. Events that were sent before a [Fleet.Cancel] or [Fleet.Terminate] ended it start nothing.
// For [Define].
//
// An event from before such an end is dropped when it is due or replayed, and counted in the log. A delayed call is dropped
// at once. Parked requests to cancel do not carry over to the new run. During a rollout, a process that does not have the
// option yet treats events for finished executions as strays.
func WithReuse() Option {
	return func(o *options) { o.at(ofDefinition, "WithReuse", true); o.reuse = true }
}

// WithoutRecord lets a [Job] that succeeds store no execution: only its event is removed, and a caller gets its reply.
// [Method.Load] and lists do not know it afterwards; the share of failures in [Status] counts it. It has no stream: [Emit] fails, and [Follow] waits
// in vain. An operator who acts while it runs may come too late, and record its id as cancelled or suspended although it succeeds.
//
// A job is recorded as usual if it fails, is interrupted, is a child or called by a run, or writes with its end, as by [Exec].
// So are all jobs at an id that has a record. [Job] panics if it also has [WithTrace].
func WithoutRecord() Option {
	return func(o *options) { o.at(ofDefinition, "WithoutRecord", true); o.unrecorded = true }
}

// WithTrace records the timeline of each execution: for each event its wait, duration, attempts and
// last error, and what it sent, scheduled and spawned. The web UI and "quorate show" draw it. It costs a
// row, called a step, for each commit and each parked event. [actor.Store.ReadTrace] returns the latest
// 200 steps, or as many as [store.WithTraceMax] says. For [Define].
//
// A step has to fit into the store's limit for a state. Its parts are:
//
//   - The time: when the committed attempt began, or when the event was parked.
//   - The wait: from when the event was sent or due until then. It compares the sender's clock with the worker's.
//   - The duration: that of the committed attempt, without its commit.
//   - The attempts since the event was sent or replayed; with [OnFailure], those of both handlers. Of the last error only
//     the first line is kept, up to 500 bytes.
//   - The first 20 things that it has sent, published, scheduled, stopped and spawned, and a count of the rest. Labels and
//     SQL are not recorded.
//
// Its bar shows the wait and the duration to scale. Time in which no event waited or ran is shortened. Package monitor
// lists the events that leave no step.
func WithTrace() Option {
	return func(o *options) { o.at(ofDefinition, "WithTrace", true); o.trace = true }
}

// WithTracePayloads is [WithTrace] that also keeps the data of each event, or its size if that is
// above 4 KiB. For [Define].
func WithTracePayloads() Option {
	return func(o *options) { o.at(ofDefinition, "WithTracePayloads", true); o.trace, o.payloads = true, true }
}

// WithMaxAttempts sets how often an event is tried before it is parked. 0 means the default
// of 25, which takes about an hour, and of 300, about 18 hours, for a publisher. The [Observer] is told
// of each event that is parked. For all levels.
func WithMaxAttempts(n int) Option {
	return func(o *options) { o.at(anywhere, "WithMaxAttempts", n >= 0); o.maxAttempts = n }
}

// WithRetryPause sets the backoff after the first failure of an event. It doubles up to 5 minutes; a
// longer one stays as it is. Jitter shortens each by up to half, and by 2.5 minutes at most. 0 means
// the default of 100 ms. [WithBackoff] sets any other schedule. For all levels.
func WithRetryPause(d time.Duration) Option {
	return func(o *options) {
		o.at(anywhere, "WithRetryPause", d >= 0)
		o.firstPause = d
		if d > 0 {
			o.backoff = nil
		}
	}
}

// WithTimeout sets how long a handler may run before its context ends, with the cause
// [ErrTimeout]. One that goes on all the same holds up its own execution alone. 0 means the
// default of 5 minutes. For all levels.
//
// The timeout also holds during the grace of a shutdown.
// An attempt that returns an error after its timeout is retried like any other.
func WithTimeout(d time.Duration) Option {
	return func(o *options) { o.at(anywhere, "WithTimeout", d >= 0); o.timeout = d }
}

// WithDirectCalls promises that a handler and its middleware have no effect but their step. Then a [Method.Call]
// without [Once] takes one commit instead of two, if the caller's process has the execution in memory and nothing
// waits for it. It is handled before it is stored, in order. For [OnCall]. What you give up:
//   - If its process dies, the call may be lost although its handler ran. Conflicts on rqlite may leave its outcome unknown.
//   - A run that fails, conflicts, takes over a second, or uses checkpoints or [Emit] is thrown away. It is no attempt,
//     though the [Observer] sees it, and the call goes through the inbox. This process's later sends and Cancel for that id wait.
//   - Operators see neither call nor reply. After their Terminate or Erase it may begin the id anew.
//
// A call also goes through the inbox if it has [At], if a limit applies to it, or if the handler took 100 ms or more when
// it last ran in this process. A run that takes over a second is cancelled, and runs again once it has returned.
func WithDirectCalls() Option {
	return func(o *options) { o.at(ofHandler, "WithDirectCalls", true); o.direct = true }
}

// unwrapped is for a handler that runs none of the application's code, so that neither middleware nor limits apply to it.
func unwrapped(o *options) {
	o.middleware = nil
	o.limits = nil
	o.namedLimits = nil
}

const anywhere = ofFleet | ofDefinition | ofHandler | ofPublisher | ofStep

// with returns the options for a level below o.
func (o *options) with(l level, opts []Option) (options, error) {
	next := *o
	next.level, next.wrong = l, nil
	hidden.Of(&next.flowOptions).Versions = nil
	if l == ofDefinition || l == ofPublisher {
		next.concurrency, next.jobOptions = 0, jobOptions{history: -1}
	}
	if l == ofPublisher { // it has no executions
		next.keepDone, next.keepFailed = 0, 0
	}
	for _, opt := range opts {
		if opt != nil {
			opt(&next)
		}
		if flow := hidden.Of(&next.flowOptions); flow.Unchecked { // package flow cannot call at
			flow.Unchecked = false
			next.at(ofFleet|ofDefinition, "WithJournalLimit", flow.MaxSteps >= 0 && flow.MaxBytes >= 0)
		}
	}
	if hidden.Of(&next.flowOptions).SharedCommit {
		next.at(ofStep, "WithSharedCommit", true)
	}
	if next.wrong == nil {
		next.wrong = next.checkVersions()
	}
	needsRecord := !next.job || next.trace
	if next.wrong == nil && next.unrecorded && needsRecord {
		next.wrong = &store.InvalidError{Field: "WithoutRecord", Reason: "is only for a Job without WithTrace"}
	}
	if next.wrong == nil && (l == ofDefinition || l == ofPublisher) {
		next.wrong = next.settleJobOptions(o.jobOptions)
	}
	if next.wrong != nil {
		return next, next.wrong
	}
	preset(&next.log, slog.Default())
	preset(&next.observer, Observer(NoObserver{}))
	if l == ofFleet {
		next.guarded = &guardedObserver{to: next.observer, log: next.log}
		next.news = new(process.News)
	}
	preset(&next.grace, 20*time.Second)
	preset(&next.maxAttempts, o.maxAttempts)
	preset(&next.firstPause, o.firstPause)
	preset(&next.timeout, o.timeout)
	return next, nil
}

func (o *options) policy() attempt.Policy {
	return attempt.Policy{
		MaxAttempts:  o.maxAttempts,
		Backoff:      o.firstPause,
		Schedule:     o.schedule(),
		Timeout:      o.timeout,
		Halt:         o.halt,
		SharedCommit: hidden.Of(&o.flowOptions).SharedCommit,
	}
}

// presets are what the options of a fleet begin with.
var presets = options{maxAttempts: 25, firstPause: 100 * time.Millisecond, timeout: 5 * time.Minute}

// preset gives an option that was not set its default.
func preset[T comparable](v *T, value T) {
	if *v == *new(T) {
		*v = value
	}
}

// must panics with the mistake in a definition, which is one of the program.
func must(what string, err error) {
	if err != nil {
		panic(fmt.Sprintf("fleet: %s: %v", what, err))
	}
}
