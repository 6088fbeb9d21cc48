package coordination

import (
	"context"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Open is the former name of New.
//
// Deprecated: Use [New].
func Open(ctx context.Context, eng engine.Engine, opts ...Option) (*Provider, error) {
	return New(ctx, eng, opts...)
}

// WithSweep sets how often expired cache and limiter rows are deleted. A negative interval disables
// the deletion.
//
// Deprecated: Use [WithSweepInterval].
func WithSweep(interval time.Duration) Option {
	if interval < 0 {
		interval = 100 * maxLease // a century
	}
	return WithSweepInterval(interval)
}

// JobOption is an alias of JobOptions, which configures a job in [Runner.Every] or [Runner.Cron].
//
// Deprecated: Use [JobOptions].
type JobOption = JobOptions

// CatchUp returns options that make a job catch up on its last n missed runs, however late they
// are.
//
// Deprecated: Set [JobOptions.CatchUp].
func CatchUp(n int) JobOption { return JobOptions{CatchUp: n} }

// Overlap returns options that let a job start on schedule even if its previous run has not
// finished.
//
// Deprecated: Set [JobOptions.Overlap].
func Overlap() JobOption { return JobOptions{Overlap: true} }

// WithGrace returns options that let a job start up to d after its scheduled time.
//
// Deprecated: Set [JobOptions.Grace].
func WithGrace(d time.Duration) JobOption { return JobOptions{Grace: d} }
