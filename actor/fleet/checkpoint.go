package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
)

// Memo calls do and stores its result as a checkpoint of the event that is handled. Later attempts
// get that result without a call, also in other processes and after [Fleet.Replay]. Errors of do are
// returned as they are, and not stored. ctx is the handler's, or derived from it; several goroutines
// of a handler may use it at once, if the handler waits for them.
//
// What do asks for, with [Exec], [SendTo] or the methods of a [Step], is stored with the result. An attempt that skips do
// gets it back, so it takes effect once, with the commit of the attempt that succeeds. Changes of the state are not kept.
//
// If the process dies or loses its lease before the result is stored, do runs again. Its key is the same each time, so
// that another service can tell: [Step.Key], a slash and the name. The first stored result wins.
//
// A name may succeed once in an attempt, so number the names in a loop. It has at most 200 bytes,
// and a result 1 MiB of JSON that decodes to the same value. An event has at most 10,000 checkpoints
// with 16 MiB in all. Breaking these rules is a [Permanent] error. If the handler returns an error
// that says that the database is unreachable, no attempt is counted.
//
// Results are found by name, not by order or input. A stored one that does not fit T is a Permanent error too. In a
// workflow's step, Memo is refused.
//
// Checkpoints belong to one event. They survive retries, [Again], parking and [Fleet.Replay], and are deleted in the
// transaction that removes the event, even by plain SQL. One that keeps requests takes a second write, and is refused if
// one of them is invalid. A deployment does not change the requests that are kept. So if the database refuses a kept
// statement, remove the cause in the database, or discard the event.
//
// Use a new name when the type or the meaning of a result changes. To begin without the checkpoints, discard the event
// and send a new one.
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
// context's cause. Limits and other errors are as for [Memo], which does not restart the timeout. Neither resets the
// count of attempts.
//
// What the code has asked for since it read the cursor with Recall is stored with it, as for the function of a Memo.
// So ask before Recall for what each attempt repeats. What it emits next has a new key: see [Entry].
//
// In a workflow's step it commits the run. The journal keeps the step's cursors until it succeeds, up to 1 MiB in all, and
// its timeout stays as it is. They keep another 768 KiB of requests. Beyond that a warning is logged, and the stored cursor
// stays behind, so that another attempt repeats the work since then.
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
//
// The work from one cursor to the next is a page. A Progress with the value that the cursor already has ends none.
//
// Between Recall and the first Progress, the fleet cannot tell a request that each attempt repeats from one for the first
// page. So it has to guess, and logs a warning when it does:
//
//   - If several attempts make the very same request there, and the other pages give no sign that it belongs to the loop, it
//     takes effect once. That is wrong for a loop whose pages all ask for the same, such as "n = n + 1". Put the page into
//     such a request, or make it in a Memo.
//   - If the requests differ, say by a new random id, each takes effect. The warning comes only if there were later pages.
//   - An entry of a stream is shown once for each attempt that has stored a cursor after it, and once for the last attempt.
//
// The same goes for a request from another goroutine that has neither a cursor of its own nor the context of a Memo.
// A request in a Memo is never in doubt.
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
