package invoke

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"

	"github.com/quorate/quorate/actor/fleet/internal/rules/asked"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// StepEntry is the entry of a workflow's step in its run's journal, where its cursors are.
type StepEntry interface {
	// Cursor returns the one that is stored under a name.
	Cursor(name string) (text string, found bool)
	// Kept returns what was last given to SaveCursor, by an earlier attempt.
	Kept() json.RawMessage
	// SaveCursor stores a cursor, and in the same commit what all cursors of the step keep.
	SaveCursor(name, text string, kept json.RawMessage) error
}

// StepEntryKey is the key of a step's StepEntry in its context.
type StepEntryKey struct{}

// maxKeptByStep bounds what a step's cursors keep, since each of them writes all of it again. It leaves room for the
// cursors in a release that counts both against one limit.
const maxStepRequestBytes = 768 << 10

// keptByCursor is a stored format.
type cursorRequests struct {
	// Count grows with each cursor of any name.
	Count int64           `json:"count"`
	Items json.RawMessage `json:"items,omitempty"`
}

// stepCursors are the [Cursors] of one attempt of a workflow's step.
type stepCursors struct {
	code  *Code
	entry StepEntry

	// turn guards the rest. Waiting for a mutex would stop fake time.
	semaphore       chan struct{}
	stored          map[string]cursorRequests // as it is stored
	earlierRequests map[string][]asked.Item   // as it was when the attempt began
	requests        map[string][]asked.Item   // what this attempt's cursors keep
	recalled        map[string]bool
	oversized       map[string]string // cursors that keep too much
	cursorCount     int64
}

func newStepCursors(code *Code, entry StepEntry) (*stepCursors, error) {
	c := &stepCursors{
		code: code, entry: entry, semaphore: make(chan struct{}, 1),
		cursorCount: 1, earlierRequests: map[string][]asked.Item{}, requests: map[string][]asked.Item{}, recalled: map[string]bool{}, oversized: map[string]string{},
	}
	if text := entry.Kept(); len(text) > 0 {
		if err := json.Unmarshal(text, &c.stored); err != nil {
			return nil, unreadableRequests(err)
		}
	}
	var all []asked.Item
	for name, kept := range c.stored {
		c.cursorCount = max(c.cursorCount, kept.Count)
		if len(kept.Items) == 0 {
			continue
		}
		items, err := asked.Decode(kept.Items)
		if err != nil {
			return nil, unreadableRequests(err)
		}
		c.earlierRequests[name] = items
		all = append(all, items...)
	}
	code.ledger.Track(all, int(c.cursorCount-1))
	return c, nil
}

// OpenPage returns the number of the page that no cursor of a step covers yet. kept is that of [StepEntry.Kept].
func OpenPage(kept json.RawMessage) int64 {
	var cursors map[string]cursorRequests
	_ = json.Unmarshal(kept, &cursors) // release 0.4 stores none, and then the page is the first
	page := int64(1)
	for _, c := range cursors {
		page = max(page, c.Count)
	}
	return page
}

func unreadableRequests(err error) error {
	return fault.Permanent(fmt.Errorf("%w: the requests that checkpoints keep: %v", store.ErrInvalidData, err))
}

// RestartTimeout does nothing: the context has a deadline, which must not move.
func (*stepCursors) RestartTimeout() {}

func (c *stepCursors) Recall(ctx context.Context, name string) (text string, found bool, err error) {
	c.semaphore <- struct{}{}
	defer func() { <-c.semaphore }()
	ledger, memo := &c.code.ledger, c.code.memoOf(ctx)
	if ledger.Recall(name, c.earlierRequests[name], memo) {
		c.requests[name] = c.earlierRequests[name]
	}
	c.recalled[name] = true
	text, found = c.oversized[name]
	if !found {
		text, found = c.entry.Cursor(name)
	}
	if found {
		ledger.Reach(max(c.stored[name].Count, 1), memo) // an earlier release stores no count
	} else {
		ledger.Miss(name, memo)
	}
	return text, found, nil
}

func (c *stepCursors) SaveCursor(ctx context.Context, name, text string) error {
	c.semaphore <- struct{}{}
	defer func() { <-c.semaphore }()
	if c.isUnmoved(name, text) {
		kept, err := json.Marshal(c.stored)
		if err != nil {
			return fault.Permanent(err)
		}
		return c.entry.SaveCursor(name, text, kept)
	}
	ledger, memo, t := &c.code.ledger, c.code.memoOf(ctx), c.code.Call.task
	page, err := ledger.Cover(name, memo)
	if err != nil {
		return err
	}
	if err := checkRequests(t.Process.Store.Sync(), page); err != nil {
		return fault.Permanent(err)
	}
	c.requests[name] = append(c.requests[name], page...)
	ledger.Stored(name)
	if _, isFull := c.oversized[name]; isFull {
		c.oversized[name] = text
		return nil
	}
	c.cursorCount++
	next, encoded, err := c.storedWith(name)
	if err != nil {
		return fault.Permanent(err)
	}
	if len(encoded) > min(maxStepRequestBytes, hidden.Of(t.Process.Store.Sync()).MaxState()/4) && len(c.requests[name]) > 0 {
		// The step may well succeed. If it does not, the last stored cursor and its requests still agree.
		t.Process.Log.Warn("fleet: a step has requested more effects than its cursor can store, so a retry would resume from an earlier cursor; use several steps, or a job",
			"definition", t.Scheduled.Definition, "execution", t.ID, "step", c.code.stepName, "cursor", name)
		c.oversized[name] = text
		return nil
	}
	if err := c.entry.SaveCursor(name, text, encoded); err != nil {
		return err
	}
	c.stored = next
	if c.recalled[name] {
		ledger.Reach(c.cursorCount, memo)
	}
	return nil
}

// isUnmoved is as for [Journal.confirmIfUnmoved].
func (c *stepCursors) isUnmoved(name, text string) bool {
	last, found := c.entry.Cursor(name)
	_, isFull := c.oversized[name]
	hasValue := found && last == text
	return c.recalled[name] && !isFull && hasValue
}

// keptWith returns what the step's cursors keep once that of a name is stored.
func (c *stepCursors) storedWith(name string) (map[string]cursorRequests, json.RawMessage, error) {
	own := cursorRequests{Count: c.cursorCount}
	if items := c.requests[name]; len(items) > 0 {
		var err error
		own.Items, err = json.Marshal(items)
		if err != nil {
			return nil, nil, err
		}
	}
	next := make(map[string]cursorRequests, len(c.stored)+1)
	maps.Copy(next, c.stored)
	next[name] = own
	encoded, err := json.Marshal(next)
	return next, encoded, err
}
