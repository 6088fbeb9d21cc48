package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/internal/base/retry"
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
			f.options.log.Warn("fleet: the share of failures may lack jobs that have succeeded without a record", "error", err)
		}
		retry.Sleep(ctx, successesInterval)
	}
}

// reportLastSuccesses follows the end of the last handler.
func (f *Fleet) reportLastSuccesses(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), successesInterval)
	defer cancel()
	_ = f.process.Successes.Post(ctx, f.tables()) // at most those of a second are missing then
}
