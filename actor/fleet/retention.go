package fleet

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// WithRetention removes executions some time after they have finished, with their journals, streams, timelines and labels:
// done is for those that were done or cancelled, failed for those that failed. 0 keeps them, as is the default. Each
// earlier job of an id goes by its own end: see [WithHistory].
//
// For [Define]. For [Open] and [New] it is the default of all jobs, workflows and other definitions, apart from those of
// [Periodic]. One whose finished executions have to stay, say to keep their ids taken, needs WithRetention(0, 0) then.
//
// An execution has to be old enough both by the clock of the process and by the database's. rqlite has no such clock, so
// there a process that is ahead removes too early. Retention takes about a tenth of the database's time while it has rows to
// remove, and more if it would otherwise fall behind.
//
// Something may still wait at the id of a finished execution. Retention and the commands "quorate purge" and "quorate delete"
// then do this:
//
//   - An event of a job, or of a definition with [WithReuse], whether due or not: retention waits until it is handled. purge
//     leaves both, unless the execution finished before the definition had WithReuse. delete by id asks, and removes both.
//     delete by a filter leaves both, unless it has "-status queued".
//   - Another event that is due: retention waits until it is handled. The commands remove both.
//   - A timer, parked or not, or another event for later: all three remove both.
//   - A parked request to cancel, or a parked first event that was cancelled: only delete removes anything, and it removes both.
//   - Other parked events, the keys of [Once], and replies: retention and purge remove only the execution. delete removes all.
//
// An event that arrives during the removal is not lost, but its handler may run twice.
func WithRetention(done, failed time.Duration) Option {
	return func(o *options) {
		o.at(ofFleet|ofDefinition, "WithRetention", done >= 0 && failed >= 0)
		o.keepDone, o.keepFailed = done, failed
	}
}

// Cleanup is how the removal of old rows stands: see docs/cleanup.md.
//
// Workers remove executions, replies and [Once] keys in small transactions of their own, so no send or commit waits for a large
// deletion. Processes that only send also remove expired rows, so the tables stay steady where no fleet runs.
//
// Each process goes by its own clock. One that is over 10 minutes ahead removes replies at once, and a caller that has not
// read its reply yet gets [ErrNoReply].
//
// "quorate status" reports retention once it is over ten minutes late, and Unswept or Kept beyond 1,000 rows. On SQLite,
// Pinned is set once the write-ahead log has passed 128 MiB; the log shrinks with the writes after the reader has ended.
// rqlite reports no readers. On PostgreSQL, grant pg_read_all_stats, or the transactions of other roles are noticed later.
//
// If the database refuses the reads, say to a role without the right for quorate_cache, "quorate status" says that it
// does not tell how clean-up stands. The metrics of clean-up are missing then, and no alarm is raised.
//
// On PostgreSQL, an old snapshot may be held by an open transaction, a prepared transaction or a replication slot.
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
		retention := &cleanup.Retention{Definition: d.name, Ending: ending, Keep: keep, Reuse: d.reuse, Job: d.job}
		tasks.Go(func() {
			retention.Run(ctx, f.tables(), func(err error) {
				f.options.log.Warn("fleet: finished executions cannot be removed", "definition", d.name, "error", err)
			})
		})
	}
	tasks.Go(func() {
		// It stays silent, since retention reports the same trouble with the same table.
		for cleanup.NoteKind(ctx, f.tables(), d.name, cleanup.Kind{IsJob: d.job, History: d.history, Unrecorded: d.unrecorded}) != nil {
			if !retry.Sleep(ctx, cleanup.Interval) {
				return
			}
		}
	})
	f.sweeper.Run(ctx, f.tables(), func(err error) { f.options.log.Warn("fleet: expired rows cannot be removed", "error", err) })
}
