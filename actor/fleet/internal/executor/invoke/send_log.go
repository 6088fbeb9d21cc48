package invoke

import (
	"cmp"
	"encoding/json"
	"errors"
	"maps"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/store"
)

// Workers renew the keys of sends while their sender has an event that is due or parked. But a job or run that has failed has
// none, and may be retried much later. So an attempt that fails stores what it has sent, in a cursor that lasts as long as its work.
// A job that ends as failed takes that into its record. An attempt that succeeds stores nothing.

// mostLoggedSends bounds the size of a log.
const mostLoggedSends = 1000

// sendLog is the value of [record.SendsCursor].
type sendLog struct {
	// Revision grows with each change.
	Revision int64 `json:"revision"`
	// Snoozes is how often the code has sent events and then returned fleet.Again.
	Snoozes int64 `json:"snoozes,omitzero"`
	// Sent has the receiver's id for the key of each event that was stored since the last snooze.
	Sent map[string]string `json:"sent,omitempty"`
}

// IsWatching reports whether the sender must call [Guard.Expect] and [Guard.Confirm].
func (g Guard) IsWatching() bool { return g.keys != nil }

// Expect takes a channel that is closed when the send has failed or has been confirmed.
func (g Guard) Expect(resolved <-chan struct{}) {
	g.keys.mu.Lock()
	defer g.keys.mu.Unlock()
	g.keys.resolved = append(g.keys.resolved, resolved)
}

// Confirm notes that the event is stored for an id.
func (g Guard) Confirm(id string) {
	g.keys.mu.Lock()
	defer g.keys.mu.Unlock()
	if g.keys.confirmed == nil {
		g.keys.confirmed = make(map[string]string)
	}
	g.keys.confirmed[g.name] = id
}

// awaitConfirmed waits for the sends that the code has not awaited, and returns all that have succeeded.
func (k *sendKeys) awaitConfirmed(stop <-chan struct{}) map[string]string {
	k.mu.Lock()
	resolved := k.resolved
	k.mu.Unlock()
	for _, done := range resolved {
		select {
		case <-done:
		case <-stop:
			return nil
		}
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	return maps.Clone(k.confirmed)
}

// logSends keeps later attempts from repeating the sends of one that has failed. It has no error, because the failure of the
// attempt must be reported in any case.
func (c *Code) logSends() {
	_ = c.changeSendLog(func(keys *sendKeys) (sendLog, bool) {
		sent := keys.awaitConfirmed(c.Call.task.Ctx.Done())
		if len(sent) == 0 || c.Call.task.Ctx.Err() != nil {
			return sendLog{}, false
		}
		maps.Copy(sent, keys.stored.Sent)
		return sendLog{Snoozes: keys.stored.Snoozes, Sent: sent}, true
	})
}

// countSnooze gives the next attempt new keys for its sends. It is for an attempt that has returned fleet.Again.
func (c *Code) countSnooze() error {
	return c.changeSendLog(func(keys *sendKeys) (sendLog, bool) { return sendLog{Snoozes: keys.stored.Snoozes + 1}, true })
}

// changeSendLog stores the log that next returns. It does nothing if the attempt has sent nothing.
func (c *Code) changeSendLog(next func(*sendKeys) (_ sendLog, isChanged bool)) error {
	keys := c.sendKeys.Load()
	if keys == nil || c.Call.task.IsDirect() { // A direct call is repeated from the inbox.
		return nil
	}
	keys.semaphore <- struct{}{}
	defer func() { <-keys.semaphore }()
	if keys.ordinals == nil {
		return nil
	}
	log, isChanged := next(keys)
	if !isChanged {
		return nil
	}
	log.Revision = keys.stored.Revision + 1
	return c.saveSendLog(log)
}

func (c *Code) saveSendLog(log sendLog) error {
	text, _ := json.Marshal(log) // Numbers and strings always encode.
	if c.Call.InRun {
		entry := c.stepEntry()
		kept := cmp.Or(string(entry.Kept()), "{}")
		return entry.SaveCursor(record.SendsCursor, string(text), json.RawMessage(kept))
	}
	t := c.Call.task
	t.hasSendLog.Store(true)
	return c.Call.retryRequest(func() error {
		_, err := t.Process.Store.SaveCheckpoint(t.Ctx, *c.Call.Event, store.Checkpoint{Name: record.SendsCursor, Revision: log.Revision, Value: string(text)})
		return err
	})
}

func (c *Code) readSendLog() (log sendLog, err error) {
	var text string
	switch e := c.Call.Event; {
	case c.Call.InRun:
		text, _ = c.stepEntry().Cursor(record.SendsCursor)
	case hasFailedOrSnoozed(e):
		err = c.Call.retryRequest(func() (err error) {
			text, err = c.Call.task.storedSendLog(e)
			return err
		})
	default:
		text = record.SendsIn(&e.Event)
	}
	if err != nil || text == "" {
		return log, err
	}
	if json.Unmarshal([]byte(text), &log) != nil {
		return log, fault.Permanent(CheckpointError(record.SendsCursor, store.ErrInvalidData))
	}
	return log, nil
}

func hasFailedOrSnoozed(e *store.InboxEntry) bool {
	return e.Attempts > 0 || e.ExhaustedAfter > 0 || e.Replayed || e.Passed || !e.RetryAt.IsZero()
}

// storedSendLog returns the log of a handler's event, or "".
func (t *Task) storedSendLog(e *store.InboxEntry) (string, error) {
	found, err := t.Process.Store.Sync().Checkpoints(t.Ctx, *e, record.SendsCursor)
	if len(found) == 0 {
		return record.SendsIn(&e.Event), err
	}
	return found[0].Value, err
}

// WithSendLog returns a copy of a job's start that has the log in itself, since the end of the job removes its cursors.
func (t *Task) WithSendLog(start *store.InboxEntry) (*store.InboxEntry, error) {
	if !hasFailedOrSnoozed(start) && !t.hasSendLog.Load() {
		return start, nil
	}
	text, err := t.storedSendLog(start)
	if errors.Is(err, store.ErrGone) { // The commit finds that out too.
		return start, nil
	}
	if err != nil || text == "" {
		return start, err
	}
	withLog := *start
	return &withLog, record.SetSends(&withLog.Event, text)
}
