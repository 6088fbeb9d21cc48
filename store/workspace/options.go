package workspace

import (
	"cmp"
	"log/slog"
	"time"

	"github.com/quorate/quorate/internal/base/option"
	"github.com/quorate/quorate/store/engine"
)

// Option configures a [Store] in [New].
type Option func(*options)

type options struct {
	clock    func() time.Time
	poll     time.Duration
	timeout  time.Duration
	attempts int
	notify   bool
	log      *slog.Logger
}

// WithClock sets the function that supplies the current time for event timestamps and leases,
// instead of the engine's clock. Timestamps keep the time zone of the function's result. The
// function must be safe for concurrent use.
func WithClock(now func() time.Time) Option { return func(o *options) { o.clock = now } }

// WithPollInterval sets how often subscriptions and consumers poll for writes of other processes.
// The default is 0.5 s. One query serves all of them. Events appended through this store need no
// poll.
func WithPollInterval(d time.Duration) Option { return func(o *options) { o.poll = d } }

// WithNotifications lets appends wake the subscriptions and consumers of other processes, which then
// need not wait for the poll interval. All processes have to set it. Engines that
// cannot notify (see [engine.Notifier]) ignore it.
func WithNotifications() Option { return func(o *options) { o.notify = true } }

// WithTimeLimit sets how long the store waits for the outcome of a write that it has sent, even if
// the context allows more. The write then fails with [ErrOutcomeUnknown]. The default is 30 s.
// In an actor.Log, a limit that you set also includes all the time that an append is queued.
func WithTimeLimit(d time.Duration) Option { return func(o *options) { o.timeout = d } }

// WithAttempts sets how many times [Store.Transact] tries a transaction that conflicts with other
// writes, before it returns [ErrConflict]. The default is 32. Only engines without interactive
// transactions, such as rqlite, try more than once.
func WithAttempts(n int) Option { return func(o *options) { o.attempts = n } }

// WithLogger sets the logger for conditions that need an operator's attention. Individual
// operations are not logged. The default is [slog.Default].
func WithLogger(l *slog.Logger) Option { return func(o *options) { o.log = l } }

// complete fills in the defaults and refuses what makes no sense.
func (o *options) complete() error {
	o.log = cmp.Or(o.log, slog.Default())
	return cmp.Or(
		option.Default("WithPollInterval", &o.poll, 500*time.Millisecond),
		option.Default("WithTimeLimit", &o.timeout, 30*time.Second),
		option.Default("WithAttempts", &o.attempts, 32),
	)
}

func invalid(field, reason string) error { return &engine.InvalidError{Field: field, Reason: reason} }
