package fleet

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Emit appends a value to the stream of the job, handler or workflow run that ctx belongs to, and returns
// when the value is stored. Read the stream with [Follow]. Emit is not part of the attempt's commit, so the
// value remains if the attempt fails (see [Entry]).
//
// Emitting a value larger than 64 KiB of JSON causes a [Permanent] error. A stream keeps about its last 16,000
// entries, and a large entry counts as one entry per KiB.
//
// If the database is unavailable, Emit keeps trying until ctx ends. Its error matches
// [store.ErrOutcomeUnknown] if the entry may have been stored.
//
// Each id has its own stream, so a child does not write to its parent's. A stream is removed with its
// execution, or when the execution's first event is discarded or rejected. Restarting a failed workflow run
// removes the entries that the failed run emitted.
func Emit[T any](ctx context.Context, value T) error { return invoke.Emit(ctx, value) }

// Entry is one value in an execution's stream. See [Emit] and [Follow].
//
// Retried code emits its entries again, with the same Key and a new Attempt. A reader should replace the old
// entries of that Key with the new ones. If a retry emits nothing, the old entries remain valid, because the
// retry may have found the work already done.
//
// Code that resumes from a cursor with [Recall] gets a separate Key for each page of work, so the entries of pages
// that a retry skips remain valid. Everything emitted after Recall belongs to a page. If every attempt repeats an
// entry, such as a heading, emit that entry before calling Recall.
//
// If a workflow step emits entries and then fails permanently, a Void entry tells readers to drop them before
// a fallback step emits its own. A Void entry is also added when a step's future is cancelled, and when a
// step is unfinished at the end of its run, such as the loser of flow.First. If a retry could resume the step
// from its last cursor, the entries before that cursor remain valid.
//
// Steps that are stopped by [Fleet.Cancel] or [Fleet.Terminate] keep their entries, so readers can still show
// the partial output.
type Entry[T any] struct {
	// Cursor is the entry's position. Pass it to [Follow] to resume after this entry.
	Cursor string `json:"cursor"`
	// Key is the idempotency key of the job, handler, step or [Memo] that emitted the entry. After [Recall], each
	// page of work up to the next [Progress] has its own Key, which begins with that idempotency key.
	//
	// Attempt is an opaque string that changes each time the code runs, including after a crash. When it changes,
	// drop the earlier entries that have the same Key. No further entries of the old attempt will arrive.
	Key     string `json:"key"`
	Attempt string `json:"attempt"`
	// At is when the entry was emitted.
	At   time.Time `json:"at"`
	Data T         `json:"data"`
	// Void marks an entry that only invalidates the earlier entries of its Key, because the workflow step failed
	// permanently or was abandoned. Such an entry has a new Attempt and no Data.
	Void bool `json:"void,omitempty"`
}

// ErrGap means that [Follow] cannot continue without skipping entries: the reader has fallen behind the
// entries that the stream keeps, the execution was deleted, or the database has lost commits. Drop the
// entries that you have, and call Follow again with the cursor "".
var ErrGap = stream.ErrGap

// Follow yields the entries of an execution's stream in order, and works in any process. It starts after the given
// cursor, or at the oldest stored entry if the cursor is "". It waits for new entries, and stops without an error when
// the execution has succeeded. A slow reader does not delay the writer or other readers.
//
// If several jobs have the same id, Follow yields the entries of one: the job of the cursor, or else the latest job
// that is due. The runs of a workflow at one id share their stream, and so do executions with [WithReuse].
//
// An error ends Follow's iteration. It matches one of these, or is an error decoding an entry into T:
//
//   - [ErrFailed] if the execution failed, or if it is a workflow run that was cancelled or terminated.
//   - [ErrDiscarded] if a job or another execution was cancelled or terminated.
//   - [ErrGap] if the work was erased or deleted, or if its first event was discarded.
//   - [store.ErrNotFound] if the id has had no execution and no event for 30 s. Until then, Follow waits for the work
//     to be sent.
//   - [ErrParked], [store.ErrInvalid], [store.ErrClosed] or the context's error.
//
// A database outage is not an error: Follow waits for it to end. Under package fleettest, Follow gives up after a
// minute without an entry, unless ctx has a deadline.
//
// ErrParked means that the execution cannot continue until an operator acts: a parked event has halted it, its first
// event is parked, or it is a workflow run waiting for a parked child. Once the operator has acted, you can call
// Follow again with the last cursor.
//
// If a workflow run is waiting for a parked child, Follow yields ErrParked within seconds, or within a minute if the
// stream has long been quiet. A parked event that does not block its execution does not stop Follow.
//
// A reader in a different process than the writer polls every 20 ms, or every 250 ms if the stream is quiet.
func Follow[T any](ctx context.Context, f *Fleet, id, after string) iter.Seq2[Entry[T], error] {
	from := stream.Follower{Hub: &f.process.Streams, Store: f.store.Sync(), Work: f.control, Impatient: hidden.Of(&f.options).Verify}
	return func(yield func(Entry[T], error) bool) {
		stream.Follow(ctx, from, id, after, func(e stream.Entry[T], err error) bool {
			if parked, isParked := errors.AsType[*stream.ParkedError](err); isParked {
				err = fmt.Errorf("follow %q: %w: %s", id, ErrParked, parked.Why)
			}
			if failed, hasFailed := errors.AsType[*stream.FailedError](err); hasFailed {
				err = fmt.Errorf("follow %q: %w", id, failureOf(failed.Execution))
			}
			return yield(Entry[T](e), err)
		})
	}
}

// failureOf returns the error of an execution that has finished without success.
func failureOf(x *store.Execution) error {
	switch {
	case x.Status == store.StatusFailed:
		return fmt.Errorf("%w: %s", ErrFailed, x.Error)
	case record.IsRun(x):
		return fmt.Errorf("%w: %w", ErrFailed, effects.CancelledAs(x.Outcome))
	}
	return fmt.Errorf("%w: %s", ErrDiscarded, x.Outcome)
}

func (f *Fleet) inspectStream(ctx context.Context, in *Inspection, id string) error {
	latest, err := stream.Latest(ctx, f.store.Sync(), id)
	for _, e := range latest {
		in.Stream = append(in.Stream, Entry[json.RawMessage](e))
	}
	return err
}
