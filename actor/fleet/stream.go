package fleet

import (
	"context"
	"encoding/json"
	"iter"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/stream"
	"github.com/quorate/quorate/internal/hidden"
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
}

// ErrGap tells that [Follow] cannot go on without leaving entries out: the follower is behind what the stream keeps,
// the execution was deleted, or the database has lost commits. Drop what you have, and follow from "".
var ErrGap = stream.ErrGap

// Follow yields the entries of an execution's stream in order, in any process: those behind the cursor after, or with ""
// all that are kept. It waits for more, also for an execution that is not there yet, and ends when that has finished.
// The stream of a reused id goes on through its runs. A slow follower holds up nobody.
//
// An error is yielded last: [ErrGap], [store.ErrInvalid], [store.ErrClosed], the context's, or that an entry does not fit T.
// An outage is none. In package fleettest it gives up after a minute without an entry, unless ctx has a deadline.
func Follow[T any](ctx context.Context, f *Fleet, id, after string) iter.Seq2[Entry[T], error] {
	from := stream.Follower{Hub: &f.process.Streams, Store: f.store.Sync(), IsOver: f.control.IsOver, Impatient: hidden.Of(&f.options).Verify}
	return func(yield func(Entry[T], error) bool) {
		stream.Follow(ctx, from, id, after, func(e stream.Entry[T], err error) bool { return yield(Entry[T](e), err) })
	}
}

func (f *Fleet) inspectStream(ctx context.Context, in *Inspection, id string) error {
	latest, err := stream.Latest(ctx, f.store.Sync(), id)
	for _, e := range latest {
		in.Stream = append(in.Stream, Entry[json.RawMessage](e))
	}
	return err
}
