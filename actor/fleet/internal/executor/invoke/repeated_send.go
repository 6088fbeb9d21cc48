package invoke

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strconv"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// An event that the application's code sends outside its commit stays sent if the attempt fails. So it gets a Once key that
// the same call has in every retry. Processes of different releases must derive the same key, so its form must not change.
//
// Code that returns fleet.Again means to send again when it wakes. The keys therefore include the number of such snoozes, which is
// stored as a cursor. Only a snooze that follows a send is counted, so that other code pays nothing.

// sendKeys is what an attempt needs once it has sent an event outside its commit.
type sendKeys struct {
	// semaphore guards the other fields. It is a channel because waiting for a mutex would stop fake time in tests.
	semaphore chan struct{}
	snoozes   int64
	// ordinals counts equal sends by their digest. It is nil until snoozes has been read.
	ordinals map[[sha256.Size]byte]int
}

// KeyOfSend returns the Once key for e, which is about to be sent outside a commit. target is the id that the caller has given,
// or the prefix of a generated one. The key is "" unless ctx belongs to a job, handler or step that is running. A
// middleware's sends get none, because they are about one attempt.
func KeyOfSend(ctx context.Context, e *store.Send, target string) (string, error) {
	c := CodeOf(ctx)
	if c == nil || !c.isInside.Load() {
		return "", nil
	}
	if c.sendKeys.Load() == nil {
		c.sendKeys.CompareAndSwap(nil, &sendKeys{semaphore: make(chan struct{}, 1)})
	}
	keys := c.sendKeys.Load()
	select {
	case keys.semaphore <- struct{}{}:
		defer func() { <-keys.semaphore }()
	case <-ctx.Done():
		return "", retry.Ended(ctx)
	}
	if keys.ordinals == nil {
		snoozes, err := c.readSnoozes()
		if err != nil {
			return "", err
		}
		keys.snoozes, keys.ordinals = snoozes, make(map[[sha256.Size]byte]int)
	}
	// OnFailure has the key of the handler that it follows. And a retry skips the stretches of work that its checkpoints cover,
	// so each stretch counts its own sends.
	isOnFailure := !c.Call.InRun && c.Call.Event.ExhaustedAfter > 0
	stretch := c.ledger.Stretch(c.memoOf(ctx))
	digest := sha256.Sum256(fmt.Appendf(nil, "%q %q %t %d %q %q %q %q %s",
		c.Call.task.ID, c.key, isOnFailure, keys.snoozes, stretch, e.DefinitionID, target, e.Event.Kind, e.Event.Data.Raw()))
	keys.ordinals[digest]++
	return fmt.Sprintf("%x/%d", digest, keys.ordinals[digest]), nil
}

// callInside calls the application's code, which is inside all middleware.
func (c *Code) callInside(ctx context.Context, do Func) error {
	c.isInside.Store(true)
	defer c.isInside.Store(false)
	return do(ctx, c.step)
}

// readSnoozes returns the number that [Code.countSnooze] has last stored.
func (c *Code) readSnoozes() (snoozes int64, err error) {
	var text string
	switch e := c.Call.Event; {
	case c.Call.InRun:
		text, _ = c.stepEntry().Cursor(record.SnoozesCursor)
	case e.Attempts > 0, e.Replayed, e.Passed, !e.RetryAt.IsZero(): // Otherwise the event has never been snoozed.
		err = c.Call.retryRequest(func() error {
			found, err := c.Call.task.Process.Store.Sync().Checkpoints(c.Call.task.Ctx, *e, record.SnoozesCursor)
			if len(found) > 0 {
				text = found[0].Value
			}
			return err
		})
	}
	if err != nil || text == "" {
		return 0, err
	}
	if snoozes, err = strconv.ParseInt(text, 10, 64); err != nil {
		return 0, fault.Permanent(CheckpointError(record.SnoozesCursor, store.ErrInvalidData))
	}
	return snoozes, nil
}

// countSnooze gives the next attempt new keys for its sends. It is for an attempt that has returned fleet.Again.
func (c *Code) countSnooze() error {
	keys, t := c.sendKeys.Load(), c.Call.task
	if keys == nil || t.IsDirect() { // A direct call is repeated from the inbox.
		return nil
	}
	keys.semaphore <- struct{}{}
	defer func() { <-keys.semaphore }()
	if keys.ordinals == nil {
		return nil
	}
	snoozes := keys.snoozes + 1
	text := strconv.FormatInt(snoozes, 10)
	if c.Call.InRun {
		entry := c.stepEntry()
		kept := entry.Kept()
		if len(kept) == 0 {
			kept = json.RawMessage("{}")
		}
		return entry.SaveCursor(record.SnoozesCursor, text, kept)
	}
	return c.Call.retryRequest(func() error {
		_, err := t.Process.Store.SaveCheckpoint(t.Ctx, *c.Call.Event, store.Checkpoint{Name: record.SnoozesCursor, Revision: snoozes, Value: text})
		return err
	})
}

// stepEntry is only for the attempt of a workflow's step.
func (c *Code) stepEntry() StepEntry { return c.Value(StepEntryKey{}).(StepEntry) }
