package invoke

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/bundles"
	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// emitter writes the execution's stream for one call. All steps of a workflow's turn share it.
type emitter struct {
	// semaphore is held during a write. It is a channel because waiting for a mutex would stop fake time in tests.
	semaphore chan struct{}
	stream.Writer
}

// attemptToken identifies one attempt in the entries of a stream, so that readers can tell a retry's entries from
// earlier ones. It is generated on first use.
type attemptToken struct {
	once  sync.Once
	value string
}

func (s *attemptToken) token() string {
	s.once.Do(func() { s.value = stream.NewToken() })
	return s.value
}

var errUnrecorded = &store.InvalidError{Field: "ctx", Reason: "belongs to a job with WithoutRecord, which has no stream"}

// Emit implements fleet.Emit. It appends value to the execution's stream at once, without waiting for the commit.
func Emit[T any](ctx context.Context, value T) error {
	code := CodeOf(ctx)
	if code == nil || code.hasReturned() {
		return fault.Permanent(fmt.Errorf("emit: %w", errNoCode))
	}
	if code.Call.task.Unrecorded {
		return fault.Permanent(fmt.Errorf("emit: %w", errUnrecorded))
	}
	if err := code.Call.stopIfDirect(); err != nil {
		return &engine.Error{Op: "emit", Outcome: engine.NotApplied, Err: err}
	}
	// A retry skips the work that its checkpoints (fleet.Memo results and cursors) cover, and so emits only some of the
	// entries again. Each entry therefore says which part of the work it comes from. source.Suffix adds the current
	// Memo and cursor position to the key. Inside a Memo, source.Token replaces the attempt's token.
	source := code.requestLog.Emit(code.memoOf(ctx))
	entry, err := stream.Encode(code.key+source.Suffix, cmp.Or(source.Token, code.streamToken.token()), value)
	if err == nil {
		err = statejson.CheckSkipped(value)
	}
	if err != nil {
		return fault.Permanent(fmt.Errorf("emit: %w", err))
	}
	t := code.Call.task
	mayWrite := func() bool { return !code.isOver() && t.Host.IsSoleHandler() }
	a := &stream.Append{Entry: entry, Entitled: mayWrite}
	if err := code.appendToStream(ctx, a); err != nil {
		outcome := engine.NotApplied
		if a.Uncertain() {
			outcome = engine.Unknown
		}
		return &engine.Error{Op: "emit", Outcome: outcome, Err: failure.Why(err)}
	}
	// The first entry at a cursor position may be a heading that the code emits whenever it starts. A retry starts at a
	// later position, and would emit the heading again under another key. The request log therefore records the entry's
	// digest, which is stored with the next cursor.
	if source.Opens {
		text, _ := json.Marshal(value) // This cannot fail, because stream.Encode has just encoded the value.
		code.requestLog.Opened(bundles.DigestOf(string(text)), code.memoOf(ctx))
	}
	return nil
}

// takeBackTimeout limits how long [Call.TakeBack] waits during an outage.
const takeBackTimeout = 30 * time.Second

// TakeBack retracts stream entries that unsuccessful steps of the call's turn have emitted, by appending entries that
// tell readers to drop them. A failure is only logged. The call may have ended.
func (c *Call) TakeBack(voids ...stream.Void) {
	t := c.task
	ctx, cancel := context.WithTimeout(t.Ctx, takeBackTimeout)
	defer cancel()
	err := c.takeBack(ctx, voids)
	if err != nil && t.Ctx.Err() == nil {
		t.Process.Log.Warn("fleet: failed to retract the stream entries of an unsuccessful step; readers may still show them",
			"definition", t.Scheduled.Definition, "execution", t.ID, "error", err)
	}
}

// takeBack appends a retraction for each key in the stream that voids selects, unless its entries are already
// retracted.
func (c *Call) takeBack(ctx context.Context, voids []stream.Void) error {
	t := c.task
	shown, err := stream.Shown(ctx, t.Process.Store.Sync(), t.ID, voids)
	if err != nil {
		return err
	}
	// The attempts of the steps have returned and may no longer write, so a new Code writes the retractions. Its empty
	// step only makes it count as running.
	writer := &Code{Context: ctx, Call: c, step: new(effects.Step)}
	entitled := func() bool { return ctx.Err() == nil && t.Host.IsSoleHandler() }
	for _, key := range shown {
		if err := writer.appendToStream(ctx, &stream.Append{Entry: stream.EncodeVoid(key), Entitled: entitled}); err != nil {
			return err
		}
	}
	return nil
}

func (c *Code) hasReturned() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.step == nil
}

// isOver reports whether the attempt's context has ended or its code has returned.
func (c *Code) isOver() bool { return c.Err() != nil || c.hasReturned() }

// sharedEmitter returns the call's emitter, and creates it on first use. Parallel steps may race to do that.
func (c *Call) sharedEmitter() *emitter {
	if c.emitter.Load() == nil {
		p := c.task.Process
		created := &emitter{
			semaphore: make(chan struct{}, 1),
			Writer:    stream.Writer{Store: p.Store, Hub: &p.Streams, Event: *c.Event, Parent: c.ChosenBy},
		}
		// Nothing can have been emitted before the first attempt of an execution that was never stored. The writer can
		// then skip reading the end of the stream.
		if c.IsNewExecution && c.Event.Attempts == 0 {
			created.ExpectEmpty()
		}
		c.emitter.CompareAndSwap(nil, created)
	}
	return c.emitter.Load()
}

// appendToStream stores the entry a, and retries while the database is unreachable. It gives up when ctx ends or the
// attempt is over. If the event is gone or another attempt has taken over the stream, it also cancels the task.
func (c *Code) appendToStream(ctx context.Context, a *stream.Append) error {
	t := c.Call.task
	e := c.Call.sharedEmitter()
	t.emitter.Store(e) // SubmitHandled needs the end of the stream after the call has ended.
	select {
	case e.semaphore <- struct{}{}:
		defer func() { <-e.semaphore }()
	case <-ctx.Done():
		return retry.Ended(ctx)
	}
	err := e.Try(ctx, a)
	if err == nil {
		return nil // The common case does not allocate a backoff.
	}
	for pauses := retry.Pauses(); err != nil; err = e.Try(ctx, a) {
		switch {
		// Try also returns ErrSuperseded if this attempt has merely ended. That is no reason to cancel the task.
		case errors.Is(err, stream.ErrSuperseded) && c.isOver():
			return cmp.Or(context.Cause(c), fault.ErrStopped)
		// The event is handled elsewhere, or was removed.
		case errors.Is(err, stream.ErrSuperseded), errors.Is(err, store.ErrGone):
			t.Cancel()
			return fmt.Errorf("%w: %w", fault.ErrStopped, err)
		case ctx.Err() != nil:
			return failure.WithEnd(ctx, err)
		case attempt.Refused(err), errors.Is(err, store.ErrClosed):
			return err
		}
		t.Host.LogUnreachable(err)
		if !retry.Sleep(ctx, pauses.NextBackOff()) {
			return fault.Unreachable(failure.WithEnd(ctx, err))
		}
	}
	return nil
}

// SubmitHandled sends c, the commit of the task's handlers, without waiting for it.
//
// If the handlers have written to the stream, c gets the condition that the stream still ends where they left it.
// Readers assume that the last attempt in a stream is the one that commits. Without the condition, c could succeed
// after a later attempt has begun to emit, and readers would be left with that attempt's incomplete entries.
func (t *Task) SubmitHandled(c *store.Commit) {
	hidden.Of(c).StreamEnd = t.knownStreamEnd()
	t.Submitted = t.submit(c)
}

// knownStreamEnd returns the position after the last entry of the stream, as the task's handlers have left it. It
// returns 0 if they have not emitted, or if the position is not known.
func (t *Task) knownStreamEnd() int64 {
	e := t.emitter.Load()
	if e == nil {
		return 0
	}
	select {
	case e.semaphore <- struct{}{}:
		end := e.End()
		<-e.semaphore
		return end
	default: // A goroutine that has outlived its handler is writing. Do not wait for it.
		return 0
	}
}

// AwaitHandled waits for the commit that [Task.SubmitHandled] has sent, and retries it as [Task.Commit] does.
//
// If the handlers have emitted, a refusal may come from the commit's condition on the end of the stream. Unless a read
// of the stream rules that out, AwaitHandled returns a conflict instead, which does not count as a failure of the
// event.
func (t *Task) AwaitHandled(c *store.Commit) (store.Committed, error) {
	e := t.emitter.Load()
	streamEnd := hidden.Of(c).StreamEnd
	committed, err := t.await(t.Submitted, c)
	if streamEnd <= 0 { // nothing was emitted
		return committed, err
	}
	switch {
	case err == nil && c.Execution.Status.Finished():
		t.Process.Streams.Committed(t.ID) // Wake the stream's readers in this process.
	case attempt.Refused(err):
		isOvertaken, readErr := e.Overtaken(t.Ctx, streamEnd)
		if isOvertaken || readErr != nil {
			err = fmt.Errorf("another attempt may have emitted: %w", store.ErrConflict)
		}
	}
	return committed, err
}
