package coordination

import (
	"cmp"
	"log/slog"
	"time"

	"github.com/quorate/quorate/internal/base/option"
)

// Option sets up a [Provider]. See [New].
type Option func(*options)

type options struct {
	log           *slog.Logger
	limit         time.Duration
	sweepInterval time.Duration
	noSharedClock bool
	clock         func() int64 // microseconds, in place of the engine's clock; only in tests
}

func newOptions(opts []Option) (options, error) {
	var o options
	option.Apply(&o, opts)
	o.log = cmp.Or(o.log, slog.Default())
	return o, cmp.Or(
		option.Default("WithTimeLimit", &o.limit, 5*time.Second),
		option.Default("WithSweepInterval", &o.sweepInterval, time.Minute),
	)
}

// WithLogger sets the logger for what no caller hears of: leases that were lost,
// jobs that failed or were missed, clocks that were wrong. The default is
// [slog.Default].
func WithLogger(l *slog.Logger) Option { return func(o *options) { o.log = l } }

// WithTimeLimit bounds every request, from the call to its answer. After that its
// outcome is unknown. The default is 5 s.
func WithTimeLimit(d time.Duration) Option { return func(o *options) { o.limit = d } }

// WithSweepInterval sets the pause between two sweeps, which remove what caches and
// limiters no longer need, in small transactions. The default is a minute.
func WithSweepInterval(d time.Duration) Option { return func(o *options) { o.sweepInterval = d } }

// WithoutSharedClock makes the provider trust no clock but its own monotonic one.
// Then a contender takes over only after seeing the holder's row unchanged for a
// whole lease, so a takeover after a crash takes up to two leases instead of one, and
// only an object that waits, or tries more than once, can take over.
//
// Use it on rqlite if the clocks of the processes may differ by more than a fraction
// of a lease. On SQLite and PostgreSQL all processes already share a clock. All
// processes on one database must choose the same.
func WithoutSharedClock() Option { return func(o *options) { o.noSharedClock = true } }
