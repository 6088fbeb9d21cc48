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
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Emit appends a value to the stream of the execution whose handler, job or step ctx belongs to, and returns
// when it is stored. It does not wait for the commit, so it stays if the attempt fails: see [Entry].
// A value has at most 64 KiB of JSON, or the error is [Permanent]. A stream keeps about its last 16,000 entries, where
// a large one counts once for each KiB, and is removed with its execution.
//
// Emit waits through an outage until ctx ends. Its error matches [store.ErrOutcomeUnknown] if the entry may be stored.
func Emit[T any](ctx context.Context, value T) error { return invoke.Emit(ctx, value) }

// Entry is a value of a stream.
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
