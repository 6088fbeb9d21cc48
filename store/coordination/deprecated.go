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

// WithSweep sets the pause between two sweeps; a negative one turns them off.
//
// Deprecated: Use [WithSweepInterval].
func WithSweep(interval time.Duration) Option {
	if interval < 0 {
		interval = 100 * maxLease // a century
	}
	return WithSweepInterval(interval)
}

// JobOption is one setting of a job. [Runner.Every] and [Runner.Cron] take exactly one.
//
// Deprecated: Use [JobOptions].
type JobOption = JobOptions

// CatchUp runs the last n ticks that were missed.
//
// Deprecated: Set [JobOptions.CatchUp].
func CatchUp(n int) JobOption { return JobOptions{CatchUp: n} }

// Overlap runs a tick even if an earlier one still runs.
//
// Deprecated: Set [JobOptions.Overlap].
func Overlap() JobOption { return JobOptions{Overlap: true} }

// WithGrace sets how late a tick may still be run.
//
// Deprecated: Set [JobOptions.Grace].
func WithGrace(d time.Duration) JobOption { return JobOptions{Grace: d} }
