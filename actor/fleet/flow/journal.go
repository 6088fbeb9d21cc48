package flow

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// journal is a run's journal in memory.
type journal struct {
	entries []*runlog.Entry
	sizes   []int // the bytes of each entry's value, cursors and error
	bytes   int   // the sum of sizes

	named    map[string]*runlog.Entry    // the entries that a replay can reach, by numbered name
	children map[string]*runlog.Entry    // the running children, by execution id
	calls    map[string]*runlog.Entry    // the unanswered calls, by event id
	answered map[string]bool             // the event ids of the questions' accepted calls
	unread   map[string][]*runlog.Entry  // the messages that were not received yet, by name
	arrived  map[[2]string]*runlog.Entry // all messages, by name and event id
	digests  map[string]*runlog.Entry    // the children and calls, by the digest of their name and input
	markers  []*runlog.Entry             // the entries of Run.Changed
	undos    int                         // the number of Undo and Finally entries
	order    int                         // the highest Entry.Order so far
	ends     []*runlog.Entry             // the entries that have ended since the journal was loaded, in that order

	changed      []*runlog.Entry // the entries changed since the last commit, with duplicates
	changedBytes int             // an estimate of the next commit's size
}

func newJournal(entries []*runlog.Entry) *journal {
	l := &journal{
		entries: make([]*runlog.Entry, 0, len(entries)+8), sizes: make([]int, 0, len(entries)+8),
		named: make(map[string]*runlog.Entry, len(entries)), children: make(map[string]*runlog.Entry),
		unread: make(map[string][]*runlog.Entry), arrived: make(map[[2]string]*runlog.Entry), digests: make(map[string]*runlog.Entry),
		calls: make(map[string]*runlog.Entry), answered: make(map[string]bool),
	}
	for _, e := range entries {
		l.index(e)
	}
	return l
}

// index appends e to the journal, and adds it to the maps that apply to its kind.
func (l *journal) index(e *runlog.Entry) {
	l.entries, l.sizes = append(l.entries, e), append(l.sizes, 0)
	l.measure(e)
	l.order = max(l.order, e.Order)
	switch e.Kind {
	case runlog.Input, runlog.Fence:
		return
	case runlog.Message:
		l.arrived[[2]string{e.Name, e.Event}] = e
		if e.Open() {
			l.unread[e.Name] = append(l.unread[e.Name], e)
		}
		return
	case runlog.Change:
		l.markers = append(l.markers, e)
	case runlog.Undo:
		l.undos++
	case runlog.Child:
		l.digests[e.Digest] = e
		if e.State == runlog.Running {
			l.children[e.Child] = e
		}
	case runlog.Call:
		l.digests[e.Digest] = e
		if e.IsUnanswered() {
			l.calls[e.Event] = e
		}
	case runlog.Answer:
		if e.Event != "" {
			l.answered[e.Event] = true
		}
	}
	l.named[e.Name] = e
}

// measure updates l.sizes and l.bytes for e, and returns the size of e.
func (l *journal) measure(e *runlog.Entry) int {
	size := len(e.Value) + sizeOfCursors(e.Cursors)
	if e.Error != nil {
		size += len(e.Error.Text)
		for _, cause := range e.Error.Causes {
			size += len(cause)
		}
		for _, typed := range e.Error.Typed {
			size += len(typed.Value)
		}
	}
	l.bytes += size - l.sizes[e.Index]
	l.sizes[e.Index] = size
	return size
}

func (l *journal) add(e *runlog.Entry) *runlog.Entry {
	e.Index, e.State, e.Began = len(l.entries), runlog.Waiting, cmp.Or(e.Began, time.Now().UnixMicro())
	l.index(e)
	l.set(e, runlog.Waiting)
	return e
}

// set changes an entry's state, and adds the entry to the next commit.
func (l *journal) set(e *runlog.Entry, state runlog.State) {
	e.State = state
	if l.changed == nil {
		l.changed = make([]*runlog.Entry, 0, 8) // a step changes its entry several times
	}
	l.changed = append(l.changed, e)
	l.changedBytes += l.measure(e)
}

func (l *journal) end(e *runlog.Entry, state runlog.State) {
	e.Ended = time.Now().UnixMicro()
	l.set(e, state)
	l.ends = append(l.ends, e)
	if e.Kind == runlog.Call && !e.IsUnanswered() {
		delete(l.calls, e.Event)
	}
}

func (l *journal) succeed(e *runlog.Entry, value json.RawMessage) {
	e.Value, e.Cursors = value, nil
	l.end(e, runlog.Done)
}

func (l *journal) fail(e *runlog.Entry, err *runlog.Error) {
	e.Error = err
	l.end(e, runlog.Failed)
}

// markCallSettled records that the run need no longer wait for a call whose future was cancelled.
func (l *journal) markCallSettled(call *runlog.Entry) {
	call.Settled = true
	delete(l.calls, call.Event)
	l.touch(call)
}

func (l *journal) nextOrder() int {
	l.order++
	return l.order
}

// resetAttempts reopens a step, and gives it all its attempts again.
func (l *journal) resetAttempts(e *runlog.Entry) {
	e.AttemptsBeforeRetry, e.Due, e.Ended = e.Attempts, 0, 0
	l.set(e, runlog.Waiting)
}

// takeChanged returns the entries for the next commit, each once and in the journal's order, and clears the list.
func (l *journal) takeChanged() []*runlog.Entry {
	changed := l.changed
	l.changed, l.changedBytes = nil, 0
	slices.SortFunc(changed, func(a, b *runlog.Entry) int { return a.Index - b.Index })
	return slices.Compact(changed)
}

// touch adds an entry to the next commit.
func (l *journal) touch(e *runlog.Entry) { l.set(e, e.State) }

// neighbour returns the nearest step of any kind before (-1) or after (1) a marker, or nil.
func (l *journal) neighbour(marker *runlog.Entry, direction int) *runlog.Entry {
	for i := marker.Index + direction; i > 0 && i < len(l.entries); i += direction {
		if e := l.entries[i]; e.Kind != runlog.Message && e.Kind != runlog.Change {
			return e
		}
	}
	return nil
}

func (l *journal) errFull() error {
	return fmt.Errorf("the journal is full with %d steps and %d bytes; see flow.WithJournalLimit", len(l.named), l.bytes)
}

func (l *journal) countUnread() (n int) {
	for _, messages := range l.unread {
		n += len(messages)
	}
	return n
}
