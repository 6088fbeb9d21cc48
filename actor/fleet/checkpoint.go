package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
)

// Memo calls the given function and stores its result as a checkpoint of the current job or event. Later attempts
// get the stored result without calling the function, even in another process. If the function fails, Memo returns
// its error unchanged and stores nothing.
//
// ctx must be the context of a job or handler, or be derived from it. Memo returns an error in a workflow
// step. Several goroutines may call Memo concurrently, provided that the handler waits for them.
//
// If the process dies or loses its lease before the result is stored, the function passed to Memo runs again, and
// the first result to be stored wins. Pass the key argument to other services as an idempotency key. It is the same
// in every attempt, and consists of [Step.Key], a slash and the name.
//
// If the function passed to Memo requests effects through [Exec], [SendTo] or the methods of a [Step], those effects
// are saved with the function's result. A later attempt that skips the function restores those effects, so they are
// applied exactly once, when an attempt succeeds. The function's changes to the execution's state are not saved.
//
// # Names and limits
//
// Memo looks up results by name, not by call order or input. Within one attempt, only one call with a given name can
// succeed, so include the index in the name when you call Memo in a loop. Use a new name when the type or meaning of
// a result changes.
//
// A checkpoint's name can have up to 200 bytes. A result can have up to 1 MiB of JSON, and must decode back to the
// same value. One event can have up to 10,000 checkpoints, with a total of 16 MiB. Memo returns a [Permanent] error
// if a limit is exceeded, a name is reused, a stored result cannot be decoded into T, or a field may have been renamed
// (see [Job]). In the last two cases the work is parked even if a run waits for it, so that corrected code
// can continue it. But [WithoutParking] and [OnFailure] treat those errors like any permanent one.
//
// If Memo fails because the database is unreachable and the handler returns that error, the attempt is not
// counted.
//
// # Lifetime
//
// Checkpoints belong to one event. They survive retries, [Again], parking and [Fleet.Replay]. They are
// deleted in the transaction that removes the event, even if you remove it with plain SQL. To start over
// without the checkpoints, discard the event and send a new one.
//
// A checkpoint costs a second write if it includes effects, such as the statements of [Exec]. The checkpoint is
// rejected if any effect is invalid. Deploying new code does not change effects that are already saved. If the
// database rejects a saved SQL statement, fix the cause in the database or discard the event.
func Memo[T any](ctx context.Context, name string, do func(ctx context.Context, key string) (T, error)) (T, error) {
	var zero T
	cp, err := invoke.CheckpointsOf(ctx, name)
	if err != nil {
		return zero, invoke.CheckpointError(name, err)
	}
	stored, found, err := cp.Claim(ctx, name)
	if err != nil {
		return zero, invoke.CheckpointError(name, err)
	}
	if !found {
		defer cp.ReleaseUnlessStored(name)
		within, leave := cp.Enter(ctx, name)
		defer leave()
		result, err := do(within, cp.Key(name))
		if err != nil {
			return zero, err
		}
		if stored, err = invoke.EncodeCheckpoint(result); err == nil {
			stored, err = cp.SaveResult(within, name, stored)
		}
		if err != nil {
			return zero, invoke.CheckpointError(name, err)
		}
	}
	return invoke.DecodeCheckpoint[T](ctx, name, stored) // also the first time, so that all attempts see the same
}

// Progress stores a cursor that records how far a job or handler has got, replacing the previous cursor of
// that name. The next attempt reads the cursor with [Recall], and [Fleet.Inspect] shows it to operators.
// Unlike [Memo], Progress restarts the attempt's timeout. Neither resets the attempt count.
//
// If ctx has ended, Progress still tries to store the cursor, and then returns the context's cause. See Memo
// for the size limits and the other errors.
//
// Effects such as [Exec] are applied only when an attempt succeeds. Along with the cursor, Progress therefore saves
// the effects requested since Recall. The next attempt's Recall restores them, so that attempt does not lose the
// effects of the work that it skips. If every attempt requests a certain effect regardless of the cursor, request it
// before calling Recall. Stream entries that are emitted after Progress get a new key (see [Entry]).
//
// In a workflow step, Progress stores the cursor in the run's journal, which costs a commit. It does not restart the
// step's timeout. Until the step succeeds, the journal keeps up to 1 MiB of the step's cursors and 768 KiB of its
// saved effects. If the effects exceed that size, a warning is logged and the stored cursor stops advancing, so a
// retry repeats the work from that point.
func Progress[T any](ctx context.Context, name string, cursor T) error {
	cursors, err := invoke.CursorsOf(ctx, name)
	if err != nil {
		return invoke.CheckpointError(name, err)
	}
	cursors.RestartTimeout()
	value, err := invoke.EncodeCheckpoint(cursor)
	if err == nil {
		err = cursors.SaveCursor(ctx, name, value)
	}
	if err != nil {
		return invoke.CheckpointError(name, err)
	}
	return context.Cause(ctx)
}

// Recall returns the value that [Progress] or [Memo] stored under name for the current job or event, in this
// attempt or an earlier one. It also restores the effects, such as [Exec], that were saved with the value. In
// an [OnFailure] handler, it does not restore the failed handler's effects. Recall returns the same errors as
// Memo.
//
// # Effects before the first Progress
//
// A loop typically calls Recall once, and then Progress after each page of work. A page is all the work between two
// changes of the cursor.
//
// An effect that is requested between Recall and the first Progress is ambiguous: it may belong to the first
// page, or be setup that every attempt repeats. The fleet applies the following rules, and logs a warning
// when it has to guess:
//
//   - If several attempts request an identical effect before their first Progress, the fleet takes it for setup and
//     applies it once, unless later iterations suggest that it belongs to the loop. This guess is wrong if every
//     iteration runs the same statement, such as "n = n + 1". Include the page number in such a statement, or
//     request it inside a [Memo].
//   - If each attempt requests a different effect before its first Progress, for example an INSERT with a random
//     id, all of those effects are applied. A warning is logged only if the loop went beyond its first page.
//   - A stream entry that is emitted between Recall and the first Progress can appear several times. Readers get a
//     copy from each attempt that went on to store a cursor, and one from the last attempt.
//
// If another goroutine requests an effect between Recall and the first Progress, the fleet cannot tell whether the
// effect is setup or part of the loop, unless that goroutine has its own cursor. To avoid the ambiguity, request the
// effect inside a [Memo], with the Memo's context.
func Recall[T any](ctx context.Context, name string) (value T, found bool, err error) {
	cursors, err := invoke.CursorsOf(ctx, name)
	if err != nil {
		return value, false, invoke.CheckpointError(name, err)
	}
	stored, found, err := cursors.Recall(ctx, name)
	if err != nil {
		return value, false, invoke.CheckpointError(name, err)
	}
	if !found {
		return value, false, nil
	}
	value, err = invoke.DecodeCheckpoint[T](ctx, name, stored)
	return value, err == nil, err
}

// CheckpointSummary describes what [Memo] or [Progress] has stored.
type CheckpointSummary struct {
	// Seq is the sequence number of the event that the checkpoint belongs to.
	Seq int64
	// Name is the checkpoint's name.
	Name string
	// Progress is true for a cursor stored by [Progress], and false for a result stored by [Memo].
	Progress bool
	// StoredAt is when the checkpoint was last written.
	StoredAt time.Time
	// Size is the size of the checkpoint's JSON in bytes.
	Size int
	// Preview is the first 200 characters of the checkpoint's JSON.
	Preview string
}
