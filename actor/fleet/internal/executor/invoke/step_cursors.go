package invoke

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"

	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/requestlog"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
)

// StepEntry is the entry of a workflow's step in the run's journal. It stores the step's cursors. Package flow
// implements it.
type StepEntry interface {
	// Cursor returns the cursor that is stored under name.
	Cursor(name string) (text string, found bool)
	// Kept returns the value of kept that an earlier attempt last passed to SaveCursor.
	Kept() json.RawMessage
	// SaveCursor stores a cursor. The same commit stores kept, the encoded requests of all of the step's cursors.
	SaveCursor(name, text string, kept json.RawMessage) error
}

// StepEntryKey is the key of a step's StepEntry in its context.
type StepEntryKey struct{}

// maxStepRequestBytes limits the encoded requests of a step's cursors, because every save writes all of them again.
const maxStepRequestBytes = 768 << 10

// firstPage is the number of a step's first page, which is the work before any cursor is saved. Each save that moves a
// cursor begins the next page, and stores that page's number as its count.
const firstPage = 1

// cursorRequests holds the requests that are stored with one cursor of a step. Its JSON is a stored format.
type cursorRequests struct {
	// Count orders the saves of all of the step's cursors: each save that moves a cursor gets a higher count.
	Count int64           `json:"count"`
	Items json.RawMessage `json:"items,omitempty"`
	// Shape is the cursor's [Value.Shape].
	Shape statejson.Shape `json:"shape,omitempty"`
}

// stepCursors implements [Cursors] for one attempt of a workflow's step. As for a handler, each cursor is stored with
// the requests of the work that it covers: see checkpoint_requests.go.
type stepCursors struct {
	code  *Code
	entry StepEntry

	// semaphore guards the fields below. It is a channel because waiting for a mutex would stop fake time in tests. All
	// maps are keyed by the cursor's name.
	semaphore       chan struct{}
	stored          map[string]cursorRequests    // the requests that the step's entry has now
	earlierRequests map[string][]requestlog.Item // the requests that earlier attempts have stored
	requests        map[string][]requestlog.Item // the requests that this attempt has restored or covered
	recalled        map[string]bool              // the names that the code has read with Recall
	oversized       map[string]Value             // the values of cursors that stay in memory, because their requests are too large
	cursorCount     int64                        // the highest cursorRequests.Count so far, and at least firstPage
}

// newStepCursors decodes the requests that earlier attempts have stored in entry, and tells the attempt's request log
// about them.
func newStepCursors(code *Code, entry StepEntry) (*stepCursors, error) {
	c := &stepCursors{
		code:            code,
		entry:           entry,
		semaphore:       make(chan struct{}, 1),
		earlierRequests: map[string][]requestlog.Item{},
		requests:        map[string][]requestlog.Item{},
		recalled:        map[string]bool{},
		oversized:       map[string]Value{},
		cursorCount:     firstPage,
	}
	if text := entry.Kept(); len(text) > 0 {
		if err := json.Unmarshal(text, &c.stored); err != nil {
			return nil, unreadableRequests(err)
		}
	}
	var all []requestlog.Item
	for name, kept := range c.stored {
		c.cursorCount = max(c.cursorCount, kept.Count)
		if len(kept.Items) == 0 {
			continue
		}
		items, err := requestlog.Decode(kept.Items)
		if err != nil {
			return nil, unreadableRequests(err)
		}
		c.earlierRequests[name] = items
		all = append(all, items...)
	}
	// Before any cursor is used, the request log must know all requests that earlier attempts have stored, and how
	// often their cursors have moved.
	pastPages := int(c.cursorCount - firstPage)
	code.requestLog.Track(all, pastPages)
	return c, nil
}

// OpenPage returns the number of a step's current page, which is the work that no cursor covers yet. That number is the
// highest count of any cursor. The parameter kept holds the cursors' encoded requests, as [StepEntry.Kept] returns
// them.
func OpenPage(kept json.RawMessage) int64 {
	var cursors map[string]cursorRequests
	_ = json.Unmarshal(kept, &cursors) // Release 0.4 stored nothing here, which means the first page.
	page := int64(firstPage)
	for _, c := range cursors {
		page = max(page, c.Count)
	}
	return page
}

// unreadableRequests returns the permanent error for stored requests that cannot be decoded.
func unreadableRequests(err error) error {
	return fault.Permanent(fmt.Errorf("%w: the requests that checkpoints keep: %v", store.ErrInvalidData, err))
}

// RestartTimeout does nothing, because a step's timeout is the deadline of its context, which must not move.
func (*stepCursors) RestartTimeout() {}

// Recall returns the cursor name. If the attempt has not used that name before, Recall also adds the requests that
// earlier attempts have stored with the cursor to the attempt.
func (c *stepCursors) Recall(ctx context.Context, name string) (v Value, found bool, err error) {
	c.semaphore <- struct{}{}
	defer func() { <-c.semaphore }()
	requestLog, memo := &c.code.requestLog, c.code.memoOf(ctx)
	// Each save replaces all requests that are stored with the cursor, so it must include the restored ones.
	isFirstUse := requestLog.Recall(name, c.earlierRequests[name], memo)
	if isFirstUse {
		c.requests[name] = c.earlierRequests[name]
	}
	c.recalled[name] = true
	// The latest value of an oversized cursor is only in memory.
	v, found = c.oversized[name]
	if !found {
		v.Text, found = c.entry.Cursor(name)
		v.Shape = c.stored[name].Shape
	}
	// Tell the request log the position from which the code continues. It becomes part of the keys of emitted entries.
	if found {
		requestLog.Reach(max(c.stored[name].Count, firstPage), memo) // Earlier releases stored no count.
	} else {
		requestLog.Miss(name, memo)
	}
	return v, found, nil
}

// SaveCursor stores v as the cursor name, together with the requests of all the work that the cursor lets a retry
// skip. If those requests are too large, it warns, and from then on keeps that cursor only in memory.
func (c *stepCursors) SaveCursor(ctx context.Context, name string, v Value) error {
	c.semaphore <- struct{}{}
	defer func() { <-c.semaphore }()
	if c.isUnmoved(name, v.Text) {
		return c.saveUnmoved(name, v.Text)
	}
	t := c.code.Call.task
	requestLog, memo := &c.code.requestLog, c.code.memoOf(ctx)
	// page holds the requests that the cursor must keep in addition to those of its previous save.
	page, err := requestLog.Cover(name, memo)
	if err != nil {
		return err
	}
	if err := checkRequests(t.Process.Store.Sync(), page); err != nil {
		return fault.Permanent(err)
	}
	c.requests[name] = append(c.requests[name], page...)
	requestLog.Stored(name) // c.requests has the page now, so the request log leaves it out of the next one.
	if _, isOversized := c.oversized[name]; isOversized {
		c.oversized[name] = v
		return nil
	}
	return c.storeUnlessOversized(name, v, memo)
}

// saveUnmoved writes a cursor again with the requests that are already stored, and adds none. The write fails if the
// attempt may no longer store cursors, which tells the code to stop. The caller holds c.semaphore.
func (c *stepCursors) saveUnmoved(name, text string) error {
	encoded, err := json.Marshal(c.stored)
	if err != nil {
		return fault.Permanent(err)
	}
	return c.entry.SaveCursor(name, text, encoded)
}

// storeUnlessOversized stores v as the cursor name in the step's entry, together with c.requests[name]. If the
// requests are too large, it warns and keeps the cursor in c.oversized instead. The caller holds c.semaphore.
func (c *stepCursors) storeUnlessOversized(name string, v Value, memo *requestlog.Memo) error {
	t := c.code.Call.task
	c.cursorCount++
	next, encoded, err := c.storedWith(name, v.Shape)
	if err != nil {
		return fault.Permanent(err)
	}
	maxBytes := min(maxStepRequestBytes, hidden.Of(t.Process.Store.Sync()).Limits().MaxState/4)
	hasRequests := len(c.requests[name]) > 0
	if hasRequests && len(encoded) > maxBytes {
		// The step is not failed, because it may well succeed without the cursor. If it fails later, the retry resumes
		// from the last stored cursor, which still matches its stored requests.
		t.Process.Log.Warn("fleet: a step has requested more effects than its cursor can store, so a retry would resume from an earlier cursor; use several steps, or a job",
			"definition", t.Scheduled.Definition, "execution", t.ID, "step", c.code.stepName, "cursor", name)
		c.oversized[name] = v
		return nil
	}
	if err := c.entry.SaveCursor(name, v.Text, encoded); err != nil {
		return err
	}
	c.stored = next
	// Only code that has read the cursor can resume from it, so only then does the request log track its position.
	if c.recalled[name] {
		c.code.requestLog.Reach(c.cursorCount, memo)
	}
	return nil
}

// isUnmoved reports whether saving text would leave the cursor name where it is: the code has read the cursor, text is
// its stored value, and the cursor is not oversized, in which case the stored value would be out of date. Such a save
// lets a retry skip no more work than before, so no new requests may be stored with it.
func (c *stepCursors) isUnmoved(name, text string) bool {
	storedText, found := c.entry.Cursor(name)
	_, isOversized := c.oversized[name]
	hasSameValue := found && storedText == text
	return c.recalled[name] && !isOversized && hasSameValue
}

// storedWith returns a copy of c.stored in which the cursor name has its current requests, the given shape and the count
// c.cursorCount. It returns the copy both as a map and encoded. c.stored is not changed, because the save may still fail.
func (c *stepCursors) storedWith(name string, shape statejson.Shape) (map[string]cursorRequests, json.RawMessage, error) {
	own := cursorRequests{Count: c.cursorCount, Shape: shape}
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
