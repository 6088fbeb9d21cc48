package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/jobtally"
)

// sumsInterval is how often a worker stores what its jobs have done, if they have done anything.
const sumsInterval = 15 * time.Second

// tallies returns those of the jobs that this process defines. Definitions do not change while Run is under way.
func (f *Fleet) tallies() (all []*jobtally.Tally) {
	for _, d := range f.definitions {
		if d.handlers.Tally != nil {
			all = append(all, d.handlers.Tally)
		}
	}
	return all
}

// reportSums lets the web UI know what the jobs of this process have done, until ctx ends.
func (f *Fleet) reportSums(ctx context.Context, tallies []*jobtally.Tally) {
	var news process.News
	for retry.Sleep(ctx, sumsInterval) {
		err := jobtally.Store(ctx, tallies, f.tables().Exec)
		if err != nil && ctx.Err() == nil && news.IsNews("sums") {
			f.options.log.Warn("fleet: failed to store job statistics; the web UI may not count the latest jobs", "error", err)
		}
	}
}
