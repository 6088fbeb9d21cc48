package coordination

import (
	"cmp"
	"log/slog"
	"time"

	"github.com/quorate/quorate/internal/base/option"
)

// Option configures a [Provider] in [New].
type Option func(*options)

type options struct {
	log           *slog.Logger
	limit         time.Duration
	isLimitStrict bool // WithTimeLimit was passed
	sweepInterval time.Duration
	noSharedClock bool
	clock         func() int64 // replaces the engine's clock in tests; returns Unix microseconds
}

func newOptions(opts []Option) (options, error) {
	var o options
	option.Apply(&o, opts)
	o.log = cmp.Or(o.log, slog.Default())
	o.isLimitStrict = o.limit != 0
	return o, cmp.Or(
		option.Default("WithTimeLimit", &o.limit, 5*time.Second),
		option.Default("WithSweepInterval", &o.sweepInterval, time.Minute),
	)
}

// WithLogger sets the logger for background problems, such as lost leases, failed or missed jobs,
// and wrong clocks. The default is [slog.Default].
func WithLogger(l *slog.Logger) Option { return func(o *options) { o.log = l } }

// WithTimeLimit sets the maximum time from submitting a database request to its response. A write
// that times out may have an unknown outcome. The default is 5 s. Without this option, a process that is short of CPU
// allows a renewal the whole length of its lease.
func WithTimeLimit(d time.Duration) Option { return func(o *options) { o.limit = d } }

// WithSweepInterval sets how often expired cache and limiter rows are deleted, in small
// transactions. The default is one minute. The first sweep follows a provider's first cache or
// limiter within a few seconds.
func WithSweepInterval(d time.Duration) Option { return func(o *options) { o.sweepInterval = d } }

// WithoutSharedClock makes lease expiry independent of the database's clock: the provider times other
// processes' leases on its own monotonic clock, instead of trusting their stored expiry times. Use
// it if that clock may jump, or if the clocks of the database's servers may differ by more than a
// small fraction of a lease. All processes on a database must agree on this option.
//
// A contender then takes over only after it has seen the holder's row unchanged for a whole lease.
// A takeover after a crash therefore takes up to two leases instead of one. The contender must keep
// watching for that long: for example, wait in [Lock.Acquire], or call [Lock.TryAcquire] repeatedly
// on the same Lock value.
func WithoutSharedClock() Option { return func(o *options) { o.noSharedClock = true } }
