package asked

import "slices"

// cursor is a name of Progress within one attempt. It covers what is asked for once the code has read it, since
// nothing before that can depend on it. If the code stores it unread, it covers all.
type cursor struct {
	name     string
	next     int      // the first entry that it has not looked at
	waiting  []*entry // are of a Memo that ran when it last looked
	unstored []Item
	unread   bool // this attempt has stored it without reading it first
	stored   bool // this attempt has stored it
}

// Recall notes that the code reads a name, and gives back what that keeps. It reports false, and gives back nothing,
// if the attempt has used the name before.
func (l *Ledger) Recall(name string, items []Item, in *Memo) (first bool) {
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

// Cover returns what the next cursor of a name has to keep beyond the last. Call [Ledger.Stored] once it does.
// The error is that of a request that has failed.
func (l *Ledger) Cover(name string, in *Memo) ([]Item, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	g := l.caller()
	g.uses(name)
	if l.cursors[name] == nil {
		l.cursors[name] = &cursor{name: name, unread: true}
	}
	c := l.cursors[name]
	c.unstored = append(c.unstored, l.inOrder(l.cover(c, g, g.within(in)))...)
	return slices.Clip(c.unstored), failureAmong(c.unstored)
}

// Stored notes that a cursor keeps what [Ledger.Cover] has last returned.
func (l *Ledger) Stored(name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.cursors[name].unstored = nil
}

// cover ends a page, and returns its requests.
func (l *Ledger) cover(c *cursor, by *goroutine, in *Memo) (covered []*entry) {
	l.pages++
	page := slices.Concat(c.waiting, l.entries[c.next:])
	c.waiting, c.next = nil, len(l.entries)
	for _, e := range page {
		isOwn := e.by == by || e.by == nil
		switch {
		case e.memo.runsBeside(in):
			c.waiting = append(c.waiting, e)
			continue
		case !isOwn && !e.by.descendsFrom(by) && e.by.hasOnlyOtherCursors(c.name):
			continue
		case e.restored, e.Standing == Skipped, e.Standing == Opening:
		case !isOwn:
			e.Standing = Beside
		case c.stored:
			e.Standing, e.Page = Skipped, l.pages
		default:
			e.Standing, e.Page, e.Unread = Opening, l.pages, c.unread
		}
		covered = append(covered, e)
	}
	c.stored = true
	return covered
}
