package workspace

import (
	"cmp"
	"log/slog"
	"time"

	"github.com/quorate/quorate/internal/base/option"
	"github.com/quorate/quorate/store/engine"
)

// Option sets up a [Store]. See [New].
type Option func(*options)

type options struct {
	clock    func() time.Time
	poll     time.Duration
	timeout  time.Duration
	attempts int
	notify   bool
	log      *slog.Logger
}

// WithClock sets the clock for the times of events and leases, in place of the engine's.
// Events keep its zone. It must be safe for concurrent use.
func WithClock(now func() time.Time) Option { return func(o *options) { o.clock = now } }

// WithPollInterval sets how often subscriptions look for events that other processes
// appended; the default is 0.5 s. It is one query for all subscriptions of the store.
// Events that this store appended are seen at once.
func WithPollInterval(d time.Duration) Option { return func(o *options) { o.poll = d } }

// WithNotifications lets writes wake the subscriptions of other processes, which then
// need not wait for the poll interval. All processes have to set it. Engines that
// cannot notify (see [engine.Notifier]) ignore it.
func WithNotifications() Option { return func(o *options) { o.notify = true } }

// WithTimeLimit bounds how long a write may take to get a definite answer once it was
// sent, whatever its context says; the default is 30 s. After that it ends with
// [ErrOutcomeUnknown].
func WithTimeLimit(d time.Duration) Option { return func(o *options) { o.timeout = d } }

// WithAttempts sets how often [Store.Transact] runs its function before it returns
// [ErrConflict]; the default is 32. Only engines without interactive transactions run
// it more than once.
func WithAttempts(n int) Option { return func(o *options) { o.attempts = n } }

// WithLogger sets the logger for what an operator must know; the default is
// [slog.Default]. Nothing is logged per operation.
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
