package requestlog

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"sync"
	"time"
)

// Log holds the requests of one attempt, both the ones that it has made and the ones restored from checkpoints. The
// zero value is ready to use, and it is safe for concurrent use.
//
// A method's *Memo parameter is the Memo of the caller's context, or nil.
type Log struct {
	mu      sync.Mutex
	entries []*entry // in the order in which they were added
	*tracking
}

type entry struct {
	Item
	by           *goroutine // nil before the first checkpoint
	memo         *Memo      // the Memo in whose function it was added, or nil
	restored     bool
	rank         int  // its position among the step's requests
	hasDuplicate bool // a request of this attempt was treated as a duplicate of this child
}

// tracking is the state that a log needs once its attempt uses checkpoints.
type tracking struct {
	attempt           int64
	goroutines        map[string]*goroutine
	memos             map[string]*Memo
	cursors           map[string]*cursor
	pages             int
	pastPages         int // the number of pages of earlier attempts
	early             int // the number of entries before the first Recall
	outermost         positions
	firstEntryDigests []string // the digests that [Log.Opened] has recorded

	reserved           map[string]bool // the ids of the events that are saved in checkpoints
	taken              map[string]bool // the ids of the events in the step
	children           map[string]bool // the ids of the children in the step
	restored           map[identity]*entry
	possibleDuplicates map[string][]*entry // restored children that the code may ask for again, by content

	pending []*entry // restored, and not in the step yet
	applied []*entry // in the step, in its order
}

// Track prepares the log for checkpoints. Call it once, before any method that concerns checkpoints. stored holds all
// items in the event's checkpoints, whether or not this attempt reads them. pastPages is how often the event's cursors
// have moved.
func (l *Log) Track(stored []Item, pastPages int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.tracking = &tracking{
		attempt: time.Now().UnixMicro(), pastPages: pastPages, outermost: positions{},
		goroutines: map[string]*goroutine{}, memos: map[string]*Memo{}, cursors: map[string]*cursor{},
		reserved: map[string]bool{}, taken: map[string]bool{}, children: map[string]bool{},
		restored: map[identity]*entry{}, possibleDuplicates: map[string][]*entry{},
	}
	for i := range stored {
		l.attempt = max(l.attempt, stored[i].Attempt+1)
		l.reserved[stored[i].Event.ID] = true
	}
	for _, e := range l.entries {
		e.Attempt = l.attempt
		l.apply(e)
	}
}

// Attempt returns the [Item.Attempt] of the current attempt.
func (l *Log) Attempt() int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.attempt
}

// Add records a request that the code has made.
func (l *Log) Add(r Request, in *Memo) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.add(r, in)
}

func (l *Log) add(r Request, in *Memo) {
	e := &entry{Item: Item{Request: r, Nth: len(l.entries), At: time.Now().UnixMilli()}}
	l.entries = append(l.entries, e)
	if l.tracking != nil {
		e.Attempt = l.attempt
		e.by = l.caller()
		e.memo = e.by.within(in)
		l.apply(e)
	}
}

// apply records that a request is in the step.
func (t *tracking) apply(e *entry) {
	e.rank = len(t.applied)
	t.applied = append(t.applied, e)
	t.taken[e.Event.ID] = true
	if e.Kind == Child {
		t.children[e.Event.Execution] = true
	}
}

// IsReserved reports whether an event with this id is saved in a checkpoint. l may be nil.
func (l *Log) IsReserved(eventID string) bool {
	if l == nil {
		return false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.tracking != nil && l.reserved[eventID]
}

// Restore restores the items that were saved with the result of a Memo.
func (l *Log) Restore(items []Item, in *Memo) {
	l.mu.Lock()
	defer l.mu.Unlock()
	g := l.caller()
	g.hadMemo = true
	l.restore(items, g, g.within(in))
}

func (l *Log) restore(items []Item, by *goroutine, in *Memo) {
	var added []*entry
	for _, item := range items {
		// A second entry for the same item lets the enclosing checkpoints save it too.
		e := &entry{Item: item, by: by, memo: in, restored: true}
		l.entries = append(l.entries, e)
		if first := l.restored[item.identity()]; first != nil {
			if first.Coverage == OtherGoroutine {
				first.Coverage, first.Page = item.Coverage, item.Page
			}
			continue
		}
		l.restored[item.identity()] = e
		l.reserved[item.Event.ID] = true
		added = append(added, e)
		if item.Kind == Child && item.Coverage != Skipped {
			l.possibleDuplicates[item.content()] = append(l.possibleDuplicates[item.content()], e)
		}
	}
	l.pending = merge(l.pending, added)
	for i, e := range l.pending {
		e.rank = len(l.applied) + i
	}
}

// merge preserves the order of each list, and otherwise puts the earlier request first. Code may read its cursors in a
// different order than it has stored them.
func merge(a, b []*entry) []*entry {
	var merged []*entry
	for len(a) > 0 && len(b) > 0 {
		if cmp.Or(cmp.Compare(a[0].Attempt, b[0].Attempt), cmp.Compare(a[0].Nth, b[0].Nth)) > 0 {
			a, b = b, a
		}
		merged = append(merged, a[0])
		a = a[1:]
	}
	return slices.Concat(merged, a, b)
}

// inOrder returns the items of entries in the order of the step.
func (t *tracking) inOrder(entries []*entry) []Item {
	rank := func(e *entry) int {
		if e.restored {
			return t.restored[e.identity()].rank
		}
		return e.rank
	}
	slices.SortStableFunc(entries, func(a, b *entry) int { return rank(a) - rank(b) })
	items := make([]Item, len(entries))
	for i, e := range entries {
		items[i] = e.Item
	}
	return items
}

// TakePending returns the requests that were restored since its last call, for the step to make.
//
// Checkpoints do not change the step themselves, since any goroutine may use them while the handler uses its step.
func (l *Log) TakePending() (requests []Request) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.tracking == nil {
		return nil
	}
	for _, e := range l.pending {
		isStarted := e.Kind == Child && l.children[e.Event.Execution]
		if !isStarted {
			l.renumberIfTaken(e)
			requests = append(requests, e.Request)
		}
		l.apply(e)
	}
	l.pending = nil
	return requests
}

// renumberIfTaken gives a restored event another id if this attempt used the same id before it knew of any checkpoint.
func (t *tracking) renumberIfTaken(e *entry) {
	if e.Event.ID == "" || e.Kind == Child || !t.taken[e.Event.ID] {
		return
	}
	sum := sha256.Sum256(fmt.Appendf(nil, "%s/%d/%d", e.Event.ID, e.Attempt, e.Nth))
	e.Event.ID = hex.EncodeToString(sum[:16])
}

// MayHaveDuplicates reports whether [Log.MatchDuplicate] can find anything.
func (l *Log) MayHaveDuplicates() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.tracking != nil && len(l.possibleDuplicates) > 0
}

// MatchDuplicate treats a request for a child as a repetition of a restored one, if it may be, and returns the restored
// child's id. The code needs the id at once, so the decision cannot wait for [Log.Close], which corrects a wrong guess.
func (l *Log) MatchDuplicate(r Request, in *Memo) (id string, found bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	duplicate := l.matchDuplicate(r)
	if duplicate == nil {
		return "", false
	}
	l.add(*duplicate, in)
	return duplicate.Event.Execution, true
}

func (t *tracking) matchDuplicate(r Request) *Request {
	candidates := t.possibleDuplicates[r.content()]
	if len(candidates) == 0 {
		return nil
	}
	first := candidates[0]
	isAnother := func(e *entry) bool { return e.Event.Execution != first.Event.Execution }
	if first.hasDuplicate || slices.ContainsFunc(candidates, isAnother) {
		return nil
	}
	first.hasDuplicate = true
	return new(first.Request)
}

// Summary is the final list of an attempt's requests.
type Summary struct {
	// Requests take effect, in this order. If no request was restored from a checkpoint, only the statements are
	// listed.
	Requests []*Request
	// Repeated are in the step too, but only repeat requests of an earlier attempt.
	Repeated []*Request
	// PossibleRepetition is one of Requests that may nevertheless repeat a request of an earlier attempt, or nil.
	PossibleRepetition *Request
}

// Close returns the summary. Call it after the attempt has returned, when no restored request is pending.
func (l *Log) Close() Summary {
	l.mu.Lock()
	defer l.mu.Unlock()
	var summary Summary
	if l.tracking == nil || len(l.restored) == 0 {
		for _, e := range l.entries {
			if e.Kind == Exec {
				summary.Requests = append(summary.Requests, &e.Request)
			}
		}
		return summary
	}
	for _, e := range l.entries[:l.early] {
		if e.Coverage == Uncovered && !e.restored {
			e.Coverage = Early
		}
	}
	items := make([]*Item, len(l.applied))
	for i, e := range l.applied {
		items[i] = &e.Item
	}
	c := indexRequests(items, l.attempt)
	repeated := c.repetitions()
	for _, item := range items {
		if repeated[item] {
			summary.Repeated = append(summary.Repeated, &item.Request)
		} else {
			summary.Requests = append(summary.Requests, &item.Request)
		}
	}
	summary.PossibleRepetition = c.possibleRepetition(repeated, l.pages, l.pastPages)
	return summary
}
