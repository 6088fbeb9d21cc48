package fleet

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/retry"
	"github.com/quorate/quorate/store"
)

// WithRetention removes executions some time after they have finished, with all that is their
// own: done is for those that were done or cancelled, failed for those that failed. 0 keeps
// them, as is the default. Parked events stay until they are discarded or replayed, and the keys
// of [Once] last as long as they would have. For [Define].
func WithRetention(done, failed time.Duration) Option {
	return func(o *options) {
		o.at(ofDefinition, "WithRetention", done >= 0 && failed >= 0)
		o.keepDone, o.keepFailed = done, failed
	}
}

// purgeInterval is the pause between two looks for executions that are to be removed, and
// between two looks whether removing them keeps up.
const purgeInterval = 10 * time.Second

// purge removes what is older than its retention until ctx ends. The process that owns the first
// slot of a definition does so. One kind does not wait for the other: where executions finish all
// the time, there is always one more that is too old.
func (f *Fleet) purge(ctx context.Context, q *definition) {
	var tasks sync.WaitGroup
	defer tasks.Wait()
	f.purgeAll(ctx, &tasks, q, q.keepDone, store.StatusDone, store.StatusCancelled)
	f.purgeAll(ctx, &tasks, q, q.keepFailed, store.StatusFailed)
}

func (f *Fleet) purgeAll(ctx context.Context, tasks *sync.WaitGroup, q *definition, after time.Duration, statuses ...store.Status) {
	if after == 0 {
		return
	}
	tasks.Go(func() {
		old := retained{after: after, query: store.ListQuery{DefinitionID: q.name, Status: statuses, Limit: 500}}
		for ctx.Err() == nil {
			if err := old.purge(ctx, f.store.Sync()); err != nil && ctx.Err() == nil {
				f.options.log.Warn("fleet: finished executions cannot be removed", "definition", q.name, "error", err)
			}
			retry.Sleep(ctx, purgeInterval)
		}
	})
}

// retained is executions that are kept for a time after they have finished.
type retained struct {
	after time.Duration
	query store.ListQuery

	share float64       // of the database's time
	late  time.Duration // for how long the oldest one should have been gone
}

// purge removes what is too old. A large backlog may take its time, so that nobody notices; but
// if more comes than goes, it takes a larger share of the database's time.
func (old *retained) purge(ctx context.Context, s *store.Store) error {
	for looked := (time.Time{}); ; {
		if time.Since(looked) > purgeInterval {
			looked = time.Now()
			first := old.query
			first.Limit, first.FinishedBefore = 1, looked.Add(-old.after)
			page, err := s.List(ctx, first)
			if err != nil || len(page.Items) == 0 {
				old.late = 0
				return err
			}
			old.adjust(looked.Add(-old.after).Sub(page.Items[0].FinishedAt))
		}
		old.query.FinishedBefore = time.Now().Add(-old.after)
		if n, err := s.Purge(ctx, old.query, old.share); n == 0 || err != nil {
			return err
		}
	}
}

func (old *retained) adjust(late time.Duration) {
	const least, most = 0.1, 0.8
	if old.late > 0 && late > old.late {
		old.share = min(1.5*old.share, most)
	} else {
		old.share = max(0.9*old.share, least)
	}
	old.late = late
}
