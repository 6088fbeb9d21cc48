package fleet

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/ops/standing"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// WithRetention removes executions some time after they have finished, with all that is their
// own: done is for those that were done or cancelled, failed for those that failed. 0 keeps
// them, as is the default. One stays while an event is due for it. Parked events stay until they are discarded or replayed, and the keys
// of [Once] last as long as they would have. For [Define].
func WithRetention(done, failed time.Duration) Option {
	return func(o *options) {
		o.at(ofDefinition, "WithRetention", done >= 0 && failed >= 0)
		o.keepDone, o.keepFailed = done, failed
	}
}

// Cleanup is how the removal of old rows stands: see docs/cleanup.md.
type Cleanup struct {
	// RetentionLate is for how long the oldest finished execution should have been gone. Up to a few
	// minutes are usual.
	RetentionLate time.Duration
	// Kept counts the executions that finished over a day ago, and that no retention will remove.
	Kept store.Count
	// Unswept names what has expired and should long be gone, such as "replies, Once keys". Pinned says what
	// keeps the database from reusing space: an old snapshot or a long reader. Both are about the whole
	// database, and empty if all is well.
	Unswept, Pinned string
	// Error is why the database would not tell, such as a missing right. The rest is unknown then.
	Error string `json:",omitempty"`
}

// tables lets package cleanup send requests, which the observer hears of.
func (f *Fleet) tables() cleanup.DB {
	s := f.store.Sync()
	return cleanup.Over(s.Engine(), s.TimeLimit(), func(writes bool, took time.Duration, err error) {
		f.options.guarded.Request(store.Request{Engine: s.Traits().Name, Writes: writes, Took: took, Err: err})
	})
}

// lookAtCleanup fills in Cleanup, and returns what else workers have posted: the endings of each definition that are not
// stored, and which definitions are jobs.
func (f *Fleet) lookAtCleanup(ctx context.Context, all []Status, names []string) (unstored map[string]standing.Unstored, jobs map[string]bool, _ error) {
	report, err := cleanup.Look(ctx, f.tables(), names)
	if err != nil && !failure.Refused(err) && !errors.Is(err, engine.ErrUnauthorized) {
		return nil, nil, fmt.Errorf("look at the clean-up: %w", err)
	}
	unstored, jobs = make(map[string]standing.Unstored), make(map[string]bool)
	for i := range all {
		if err != nil {
			all[i].Cleanup.Error = err.Error()
			continue
		}
		d := report.Definitions[i]
		jobs[names[i]] = d.IsJob
		succeeded := append(d.Unrecorded, f.process.Successes.Unposted(names[i])...)
		unstored[names[i]] = standing.Unstored{Removed: d.Removed, Succeeded: succeeded}
		all[i].Cleanup = Cleanup{
			RetentionLate: d.Late, Kept: store.Count{N: min(d.Kept, cleanup.Many), More: d.Kept > cleanup.Many},
			Unswept: report.Unswept, Pinned: report.Pinned,
		}
	}
	return unstored, jobs, nil
}

// cleanUp is the work of the process that owns the first slot of a definition, until ctx ends.
func (f *Fleet) cleanUp(ctx context.Context, d *definition) {
	var tasks sync.WaitGroup
	defer tasks.Wait()
	// One ending does not wait for the other, which may have a backlog of days.
	for ending, keep := range map[cleanup.Ending]time.Duration{cleanup.Done: d.keepDone, cleanup.Failed: d.keepFailed} {
		retention := &cleanup.Retention{Definition: d.name, Ending: ending, Keep: keep, Reuse: d.reuse}
		tasks.Go(func() {
			retention.Run(ctx, f.tables(), func(err error) {
				f.options.log.Warn("fleet: finished executions cannot be removed", "definition", d.name, "error", err)
			})
		})
	}
	tasks.Go(func() {
		// It stays silent, since retention reports the same trouble with the same table.
		for cleanup.NoteKind(ctx, f.tables(), d.name, d.job) != nil {
			if !retry.Sleep(ctx, cleanup.Interval) {
				return
			}
		}
	})
	f.sweeper.Run(ctx, f.tables(), func(err error) { f.options.log.Warn("fleet: expired rows cannot be removed", "error", err) })
}
