package requestlog

import "slices"

// cursor tracks one name of Progress within one attempt. It covers the requests that are made after the code has read
// it, since no earlier request can depend on it. If the code stores it without reading it, it covers all requests.
type cursor struct {
	name     string
	next     int      // the index of the first entry that it has not examined
	waiting  []*entry // the entries of a Memo that was still running when they were examined
	unstored []Item
	unread   bool // this attempt has stored it without reading it first
	stored   bool // this attempt has stored it
}

// Recall records that the code reads a cursor, and restores the items that were saved with it. If the attempt has used
// the name before, it restores nothing and returns false.
func (l *Log) Recall(name string, items []Item, in *Memo) (first bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	g := l.caller()
	m := g.within(in)
	g.uses(name)
	if m != nil {
		m.hasCursor = true
	}
	if l.cursors[name] != nil {
		return false
	}
	if len(l.cursors) == 0 {
		l.early = len(l.entries)
	}
	l.restore(items, g, m)
	l.cursors[name] = &cursor{name: name, next: len(l.entries)}
	return true
}

// Cover returns the items that must be saved with the next cursor of a name, in addition to the ones already saved.
// Call [Log.Stored] once they are. If one of the requests has failed, Cover returns its error.
func (l *Log) Cover(name string, in *Memo) ([]Item, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	g := l.caller()
	g.uses(name)
	if l.cursors[name] == nil {
		l.cursors[name] = &cursor{name: name, unread: true}
	}
	c := l.cursors[name]
	c.unstored = append(c.unstored, l.inOrder(l.cover(c, g, g.within(in)))...)
	return slices.Clip(c.unstored), firstFailure(c.unstored)
}

// Stored records that the items which [Log.Cover] last returned for a name are saved.
func (l *Log) Stored(name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.cursors[name].unstored = nil
}

// cover ends a page of the cursor c, and returns the page's requests.
func (l *Log) cover(c *cursor, by *goroutine, in *Memo) (covered []*entry) {
	l.pages++
	page := slices.Concat(c.waiting, l.entries[c.next:])
	c.waiting, c.next = nil, len(l.entries)
	for _, e := range page {
		isOwn := e.by == by || e.by == nil
		switch {
		case e.memo.runsConcurrentlyWith(in):
			c.waiting = append(c.waiting, e)
			continue
		case !isOwn && !e.by.descendsFrom(by) && e.by.hasOnlyOtherCursors(c.name):
			continue
		case e.restored, e.Coverage == Skipped, e.Coverage == BeforeFirstCursor:
		case !isOwn:
			e.Coverage = OtherGoroutine
		case c.stored:
			e.Coverage, e.Page = Skipped, l.pages
		default:
			e.Coverage, e.Page, e.Unread = BeforeFirstCursor, l.pages, c.unread
		}
		covered = append(covered, e)
	}
	c.stored = true
	return covered
}
