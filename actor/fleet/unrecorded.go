package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/jobtally"
)

// successesInterval is the shortest pause between two reports of the jobs that have succeeded without a record, and the
// longest time that the last report may delay a shutdown.
const successesInterval = time.Second

// reportSuccesses lets [Fleet.Status] know of those jobs in all processes, until ctx ends.
func (f *Fleet) reportSuccesses(ctx context.Context) {
	var news process.News
	for {
		select {
		case <-ctx.Done():
			return
		case <-f.process.Successes.Added():
		}
		err := f.process.Successes.Post(ctx, f.tables())
		if err != nil && ctx.Err() == nil && news.IsNews("successes") {
			f.options.log.Warn("fleet: failed to store the count of successful jobs that use WithoutRecord; their failure rate may appear too high", "error", err)
		}
		retry.Sleep(ctx, successesInterval)
	}
}

// reportLastWork follows the end of the last handler.
func (f *Fleet) reportLastWork(ctx context.Context, tallies []*jobtally.Tally) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), successesInterval)
	defer cancel()
	// After an error, the work of the last seconds is missing from the figures.
	_ = f.process.Successes.Post(ctx, f.tables())
	_ = jobtally.Store(ctx, tallies, f.tables().Exec)
}
