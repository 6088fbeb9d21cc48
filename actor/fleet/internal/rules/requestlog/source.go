package requestlog

import (
	"slices"
	"strconv"
)

// Readers of a stream drop the entries of a key when another attempt emits under that key. So each stretch of work that
// is repeated or skipped as a whole needs a key of its own: the function of a Memo, and each page between two cursors.

// position is how far code has advanced through its cursors. The zero value precedes all cursors.
type position struct {
	// count is the highest count of the cursors that the code has read or stored. Counts grow across all names.
	count int64
	// missed are the names that the code has not found since. It is at the first page of the first of these names.
	missed []string
	// before is the goroutine's own position before it missed those names, or nil.
	before *position
	// emitted is true if the attempt has emitted at this position.
	emitted bool
}

// positions holds the position of each goroutine that has cursors, within the function of one Memo or outside of any.
type positions map[*goroutine]*position

// of returns the position of g, or else the position of its nearest creator that has one, or else nil.
func (all positions) of(g *goroutine) *position {
	for ; g != nil; g = g.creator {
		if all[g] != nil {
			return all[g]
		}
	}
	return nil
}

func (t *tracking) positionsIn(m *Memo) positions {
	if m == nil {
		return t.outermost
	}
	return m.positions
}

// Reach records that the calling goroutine has read or stored a cursor with this count, which is positive.
func (l *Log) Reach(count int64, in *Memo) {
	l.mu.Lock()
	defer l.mu.Unlock()
	g := l.caller()
	all := l.positionsIn(g.within(in))
	if own := all[g]; own == nil || own.count < count {
		all[g] = &position{count: count}
	}
}

// Miss records that the calling goroutine has tried to read a cursor that does not exist.
func (l *Log) Miss(name string, in *Memo) {
	l.mu.Lock()
	defer l.mu.Unlock()
	g := l.caller()
	all := l.positionsIn(g.within(in))
	// Code may read several names before it continues with one, so a position that is still unused stays.
	if own := all[g]; own != nil && !own.emitted {
		if len(own.missed) > 0 && !slices.Contains(own.missed, name) {
			own.missed = append(own.missed, name)
		}
		return
	}
	next := &position{missed: []string{name}, before: all[g]}
	if before := all.of(g); before != nil {
		next.count = before.count
	}
	all[g] = next
}

// undoMiss undoes the miss of a name that has turned out to be a Memo's. That puts g at the position of a retry, which
// will find the Memo's result.
func (all positions) undoMiss(g *goroutine, name string) {
	own := all[g]
	if own == nil || !slices.Contains(own.missed, name) {
		return
	}
	own.emitted = own.emitted && own.missed[0] != name
	own.missed = slices.DeleteFunc(own.missed, func(other string) bool { return other == name })
	if len(own.missed) == 0 {
		all[g] = own.before
	}
}

// Source is the stretch of work that emits an entry.
type Source struct {
	// Suffix follows the key of the handler or step.
	Suffix string
	// Token is the token of the Memo whose function is running, or empty.
	Token string
	// Opens is true if the entry is the first of a page. Give it to [Log.Opened].
	Opens bool
}

// Emit returns the source of an entry that the calling goroutine emits.
func (l *Log) Emit(in *Memo) Source {
	l.mu.Lock()
	defer l.mu.Unlock()
	s, p := l.source(in)
	if p != nil {
		s.Opens = !p.emitted
		p.emitted = true
	}
	return s
}

// source returns the source and the position of the calling goroutine. The position may be nil.
func (l *Log) source(in *Memo) (s Source, p *position) {
	if l.tracking == nil {
		return s, nil
	}
	g := l.caller()
	m := g.within(in)
	if m != nil {
		s = Source{Suffix: "/" + m.name, Token: m.token}
	}
	p = l.positionsIn(m).of(g)
	if p == nil {
		return s, nil
	}
	first := ""
	if len(p.missed) > 0 {
		first = p.missed[0]
	}
	s.Suffix += "/" + first + "@" + strconv.FormatInt(p.count, 10)
	return s, p
}

// Opened records the digest of a page's first entry. The first entry of an attempt's first page may be a heading, which
// a retry emits under another key. The cursor therefore saves that digest. It also saves the next equal one, which
// proves that the entry is not a heading.
func (l *Log) Opened(digest string, in *Memo) {
	l.mu.Lock()
	defer l.mu.Unlock()
	isFirst := len(l.firstEntryDigests) == 0
	isRecurrence := len(l.firstEntryDigests) == 1 && l.firstEntryDigests[0] == digest
	if isFirst || isRecurrence {
		l.firstEntryDigests = append(l.firstEntryDigests, digest)
		l.add(Request{Kind: Entry, Value: digest}, in)
	}
}
