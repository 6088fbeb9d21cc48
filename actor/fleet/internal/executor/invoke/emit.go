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
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// emitter is the stream of an execution, as one call of its handler writes it. The steps of a turn share it.
type emitter struct {
	semaphore chan struct{} // is held to write. Waiting for a mutex would stop fake time
	stream.Writer
}

// source is one attempt of the code that emits.
type attemptToken struct {
	once  sync.Once
	value string
}

func (s *attemptToken) token() string {
	s.once.Do(func() { s.value = stream.NewToken() })
	return s.value
}

var errUnrecorded = &store.InvalidError{Field: "ctx", Reason: "belongs to a job with WithoutRecord, which has no stream"}

// Emit is fleet.Emit.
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
	from := code.ledger.Emit(code.memoOf(ctx))
	entry, err := stream.Encode(code.key+from.Suffix, cmp.Or(from.Token, code.streamToken.token()), value)
	if err != nil {
		return fault.Permanent(fmt.Errorf("emit: %w", err))
	}
	t := code.Call.task
	t.Process.CheckFields(t.Scheduled.Definition, t.ID, value)
	a := &stream.Append{Entry: entry, Entitled: func() bool { return code.Err() == nil && !code.hasReturned() && t.Host.Entitled() }}
	if err = code.appendToStream(ctx, a); err == nil {
		if from.Opens {
			text, _ := json.Marshal(value) // it has just been encoded
			code.ledger.Opened(bundles.DigestOf(string(text)), code.memoOf(ctx))
		}
		return nil
	}
	outcome := engine.NotApplied
	if a.Uncertain() {
		outcome = engine.Unknown
	}
	return &engine.Error{Op: "emit", Outcome: outcome, Err: failure.Why(err)}
}

// takeBackLimit bounds the wait of [Call.TakeBack] in an outage.
const takeBackTimeout = 30 * time.Second

// TakeBack lets readers drop what steps of the call's turn have emitted. The call may have ended.
func (c *Call) TakeBack(voids ...stream.Void) {
	t := c.task
	ctx, cancel := context.WithTimeout(t.Ctx, takeBackTimeout)
	defer cancel()
	err := c.takeBack(ctx, voids)
	if err != nil && t.Ctx.Err() == nil {
		t.Process.Log.Warn("fleet: failed to retract the stream entries of an unsuccessful step; readers may still show them", "definition", t.Scheduled.Definition, "execution", t.ID, "error", err)
	}
}

func (c *Call) takeBack(ctx context.Context, voids []stream.Void) error {
	t := c.task
	shown, err := stream.Shown(ctx, t.Process.Store.Sync(), t.ID, voids)
	if err != nil {
		return err
	}
	writer := &Code{Context: ctx, Call: c, step: new(effects.Step)} // the code of the steps has returned
	entitled := func() bool { return ctx.Err() == nil && t.Host.Entitled() }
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

// emit tries until an entry is stored, or one of the two contexts has ended.
func (c *Code) appendToStream(ctx context.Context, a *stream.Append) error {
	call, t := c.Call, c.Call.task
	if call.emitter.Load() == nil {
		first := &emitter{make(chan struct{}, 1), stream.Writer{Store: t.Process.Store, Hub: &t.Process.Streams, Event: *call.Event, Parent: call.ChosenBy}}
		if call.IsNewExecution && call.Event.Attempts == 0 {
			first.ExpectEmpty()
		}
		call.emitter.CompareAndSwap(nil, first)
	}
	e := call.emitter.Load()
	t.emitter.Store(e)
	select {
	case e.semaphore <- struct{}{}:
		defer func() { <-e.semaphore }()
	case <-ctx.Done():
		return retry.Ended(ctx)
	}
	err := e.Try(ctx, a)
	if err == nil {
		return nil // without making the pauses
	}
	for pauses := retry.Pauses(); err != nil; err = e.Try(ctx, a) {
		switch {
		case errors.Is(err, stream.ErrSuperseded) && (c.Err() != nil || c.hasReturned()):
			return cmp.Or(context.Cause(c), fault.ErrStopped)
		case errors.Is(err, stream.ErrSuperseded), errors.Is(err, store.ErrGone): // it is handled elsewhere, or was removed
			t.Cancel()
			return fmt.Errorf("%w: %w", fault.ErrStopped, err)
		case ctx.Err() != nil:
			return failure.WithEnd(ctx, err)
		case attempt.Refused(err), errors.Is(err, store.ErrClosed):
			return err
		}
		t.Host.Unreachable(err)
		if !retry.Sleep(ctx, pauses.NextBackOff()) {
			return fault.Unreachable(failure.WithEnd(ctx, err))
		}
	}
	return nil
}

// SubmitHandled sends what the task's handlers have made. If they have emitted, it is a conflict once another attempt
// has too: readers take the last attempt for the one that counts, and that one would be cut short.
func (t *Task) SubmitHandled(c *store.Commit) {
	e, end := t.emitter.Load(), int64(0)
	if e != nil {
		select {
		case e.semaphore <- struct{}{}:
			end = e.End()
			<-e.semaphore
		default: // a goroutine that has outlived its handler
		}
	}
	hidden.Of(c).StreamEnd = end
	t.Submitted = t.submit(c)
}

// AwaitHandled follows SubmitHandled, and returns what [Task.Commit] would.
func (t *Task) AwaitHandled(c *store.Commit) (store.Committed, error) {
	e, end := t.emitter.Load(), hidden.Of(c).StreamEnd
	committed, err := t.await(t.Submitted, c)
	if end > 0 && err == nil && c.Execution.Status.Finished() {
		t.Process.Streams.Committed(t.ID)
	} else if end > 0 && attempt.Refused(err) {
		if overtaken, unread := e.Overtaken(t.Ctx, end); overtaken || unread != nil {
			err = fmt.Errorf("another attempt may have emitted: %w", store.ErrConflict)
		}
	}
	return committed, err
}
