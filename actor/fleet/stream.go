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

// Emit appends a value to the stream of the execution whose handler, job or step ctx belongs to, and returns
// when it is stored. It does not wait for the commit, so it stays if the attempt fails: see [Entry].
// A value has at most 64 KiB of JSON, or the error is [Permanent]. A stream keeps about its last 16,000 entries, where
// a large one counts once for each KiB, and is removed with its execution.
//
// Emit waits through an outage until ctx ends. Its error matches [store.ErrOutcomeUnknown] if the entry may be stored.
//
// A stream belongs to an id, so a child has its own. It is also removed with a first event that is discarded or rejected.
// The restart of a failed run removes what the failed try has emitted.
func Emit[T any](ctx context.Context, value T) error { return invoke.Emit(ctx, value) }

// Entry is a value of a stream.
//
// Code that is retried emits its entries again, under the same Key and a new Attempt. Show the new ones where the old ones
// stood. A retry that emits nothing leaves the old ones, since it may have found the work done.
//
// Code that reads a cursor with [Recall] emits each page under a Key of its own, so the pages that a retry skips stay.
// All that it emits after Recall belongs to a page, so emit a heading before Recall.
//
// A Void entry follows a workflow's step that has emitted and then fails for good, so that its entries are dropped before a
// fallback emits. One also follows a step whose future is cancelled, and a step that is unfinished when its run ends, such as
// the loser of flow.First. If a mend could resume the step at its last cursor, the entries from before that cursor stay.
//
// Steps that [Fleet.Cancel] or [Fleet.Terminate] stops keep their entries, so a stopped answer shows how far it has come.
type Entry[T any] struct {
	// Cursor lets [Follow] go on behind it.
	Cursor string `json:"cursor"`
	// Key is the idempotency key of the handler, job, step or [Memo] that has emitted it. Attempt is another text each time
	// that code runs, also after a crash. When it changes, drop the earlier entries of that Key: no more of them will come.
	// After [Recall], each stretch up to the next [Progress] has a Key of its own, which begins with that one.
	Key     string `json:"key"`
	Attempt string `json:"attempt"`
	// At is when it was emitted.
	At   time.Time `json:"at"`
	Data T         `json:"data"`
	// Void tells that a workflow's step has failed for good, or that its run has given it up. The entry has no Data, and
	// only a new Attempt to drop the step's entries.
	Void bool `json:"void,omitempty"`
}

// ErrGap tells that [Follow] cannot go on without leaving entries out: the follower is behind what the stream keeps,
// the execution was deleted, or the database has lost commits. Drop what you have, and follow from "".
var ErrGap = stream.ErrGap

// Follow yields the entries of an execution's stream in order, in any process: those behind the cursor after, or with ""
// all that are kept. It waits for more, also for an execution that is not there yet, and ends when that has finished.
// The stream of a reused id goes on through its runs. A slow follower holds up nobody.
//
// It ends without an error however the execution has finished: use [Watch] to learn of a failure.
//
// An error is yielded last: [ErrParked] if the execution cannot go on before an operator acts, after which you may follow
// again from the last cursor; [ErrGap], [store.ErrInvalid], [store.ErrClosed], the context's, or that an entry does not fit T.
// An outage is none. In package fleettest it gives up after a minute without an entry, unless ctx has a deadline.
//
// ErrParked is for an execution that is halted, has a parked first event, or is a workflow's run that waits for a parked child.
// Such a child is noticed after some seconds, or up to a minute in a stream that has long been quiet. An execution that goes
// on beside a parked event is followed further. Discarding a first event that has emitted gives ErrGap.
//
// A follower in another process than the writer's polls every 20 ms, or every 250 ms for a quiet stream.
func Follow[T any](ctx context.Context, f *Fleet, id, after string) iter.Seq2[Entry[T], error] {
	from := stream.Follower{Hub: &f.process.Streams, Store: f.store.Sync(), IsOver: f.control.IsOver, Standstill: f.control.Standstill, Impatient: hidden.Of(&f.options).Verify}
	return func(yield func(Entry[T], error) bool) {
		stream.Follow(ctx, from, id, after, func(e stream.Entry[T], err error) bool {
			if parked, isParked := errors.AsType[*stream.ParkedError](err); isParked {
				err = fmt.Errorf("follow %q: %w: %s", id, ErrParked, parked.Why)
			}
			return yield(Entry[T](e), err)
		})
	}
}

// Watch is [Follow] that also tells how the execution has finished, as [Method.Call] would. Its last error matches
// [ErrDiscarded] for a job or another execution that was cancelled or terminated, and [ErrFailed] for one that has failed,
// or for the run of a workflow that has not succeeded.
func Watch[T any](ctx context.Context, f *Fleet, id, after string) iter.Seq2[Entry[T], error] {
	return func(yield func(Entry[T], error) bool) {
		for cursor := after; ; {
			for e, err := range Follow[T](ctx, f, id, cursor) {
				if !yield(e, err) || err != nil {
					return
				}
				cursor = e.Cursor
			}
			x, err := f.store.Load(ctx, id).Await(ctx)
			switch {
			case errors.Is(err, store.ErrNotFound):
				err = ErrGap
			case errors.Is(err, store.ErrInvalidData):
			case err != nil, !x.Status.Finished(): // Follow waits through an outage, and through the next run
				continue
			default:
				err = failureOf(x)
			}
			if err != nil {
				yield(Entry[T]{}, fmt.Errorf("watch %q: %w", id, err))
			}
			return
		}
	}
}

// failureOf returns the error of an execution that has finished, or nil.
func failureOf(x *store.Execution) error {
	switch {
	case x.Status == store.StatusDone:
		return nil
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
