package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
)

// Memo calls do and stores its result as a checkpoint of the event that is handled. Later attempts
// get that result without a call, also in other processes and after [Fleet.Replay]. Errors of do are
// returned as they are, and not stored. ctx is the handler's, or derived from it; several goroutines
// of a handler may use it at once.
//
// What do asks for, with [Exec], [SendTo] or the methods of a [Step], is stored with the result. An attempt that skips do
// gets it back, so it takes effect once, with the commit of the attempt that succeeds. Changes of the state are not kept.
//
// If the process dies before the result is stored, do runs again. Its key is the same each time, so
// that another service can tell: [Step.Key], a slash and the name. The first stored result wins.
//
// A name may succeed once in an attempt, so number the names in a loop. It has at most 200 bytes,
// and a result 1 MiB of JSON that decodes to the same value. An event has at most 10,000 checkpoints
// with 16 MiB in all. Breaking these rules is a [Permanent] error. If the handler returns an error
// that says that the database is unreachable, no attempt is counted.
func Memo[T any](ctx context.Context, name string, do func(ctx context.Context, key string) (T, error)) (T, error) {
	var zero T
	j, err := invoke.JournalOf(ctx, name)
	if err != nil {
		return zero, invoke.CheckpointError(name, err)
	}
	text, found, err := j.Claim(ctx, name)
	if err != nil {
		return zero, invoke.CheckpointError(name, err)
	}
	if !found {
		defer j.ReleaseUnlessStored(name)
		within, leave := j.Enter(ctx, name)
		defer leave()
		result, err := do(within, j.Key(name))
		if err != nil {
			return zero, err
		}
		if text, err = invoke.EncodeCheckpoint(result); err == nil {
			text, err = j.SaveResult(within, name, text)
		}
		if err != nil {
			return zero, invoke.CheckpointError(name, err)
		}
	}
	return invoke.DecodeCheckpoint[T](name, text) // also the first time, so that all attempts see the same
}

// Progress stores how far a handler has come, in place of the last cursor of that name, and restarts
// the handler's timeout. The next attempt reads it with [Recall], and operators see it in
// [Fleet.Inspect]. If ctx has ended, Progress still tries to store the cursor, and returns the
// context's cause. Limits and other errors are as for [Memo].
//
// What the code has asked for since it read the cursor with Recall is stored with it, as for the function of a Memo.
// So ask before Recall for what each attempt repeats. What it emits next has a new key: see [Entry].
//
// In a workflow's step it commits the run. The step's cursors may have 1 MiB in all, and its timeout stays as it is.
// They keep another 768 KiB of requests. Beyond that a warning is logged, and the stored cursor stays behind.
func Progress[T any](ctx context.Context, name string, cursor T) error {
	j, err := invoke.CursorsOf(ctx, name)
	if err != nil {
		return invoke.CheckpointError(name, err)
	}
	j.RestartTimeout()
	text, err := invoke.EncodeCheckpoint(cursor)
	if err == nil {
		err = j.SaveCursor(ctx, name, text)
	}
	if err != nil {
		return invoke.CheckpointError(name, err)
	}
	return context.Cause(ctx)
}

// Recall returns what [Progress] or [Memo] has stored under a name for the event that is handled, in
// this attempt or an earlier one. The attempt gets back the requests that were stored with it, but [OnFailure] none
// of the handler's. The errors are as for Memo.
func Recall[T any](ctx context.Context, name string) (value T, found bool, err error) {
	j, err := invoke.CursorsOf(ctx, name)
	if err != nil {
		return value, false, invoke.CheckpointError(name, err)
	}
	text, found, err := j.Recall(ctx, name)
	if err != nil {
		return value, false, invoke.CheckpointError(name, err)
	}
	if !found {
		return value, false, nil
	}
	value, err = invoke.DecodeCheckpoint[T](name, text)
	return value, err == nil, err
}

// CheckpointSummary describes what [Memo] or [Progress] has stored.
type CheckpointSummary struct {
	// Seq is the sequence number of its event.
	Seq int64
	// Name is the checkpoint's name.
	Name string
	// Progress tells a cursor from a result.
	Progress bool
	// StoredAt is when it was last written.
	StoredAt time.Time
	// Size is the number of bytes of its JSON.
	Size int
	// Preview is the first 200 characters of its JSON.
	Preview string
}
