package asked

import "strconv"

// Readers of a stream drop the entries of a key when another attempt emits under that key. So each stretch of work
// that is repeated or skipped as a whole needs a key of its own: the function of a Memo, and each page between two cursors.

// position is how far code has come by its cursors. The zero value stands before all of them.
type position struct {
	// count is the highest of those of the cursors that it has read or stored. Counts grow across all names.
	count int64
	// first is the name of a cursor that it has not found since, and whose first page it is at.
	first string
	// emitted tells that the attempt has emitted there.
	emitted bool
}

// positions are those of the goroutines that have cursors, within the function of one Memo or outside of all.
type positions map[*goroutine]*position

// of returns the position of g, or else that of its nearest creator which has one, or else nil.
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

// Reach notes that the calling goroutine has read or stored a cursor with this count, which is positive.
func (l *Ledger) Reach(count int64, in *Memo) {
	l.mu.Lock()
	defer l.mu.Unlock()
	g := l.caller()
	all := l.positionsIn(g.within(in))
	if own := all[g]; own == nil || own.count < count {
		all[g] = &position{count: count}
	}
}

// Miss notes that the calling goroutine has looked for a cursor in vain.
func (l *Ledger) Miss(name string, in *Memo) {
	l.mu.Lock()
	defer l.mu.Unlock()
	g := l.caller()
	all := l.positionsIn(g.within(in))
	// Code may read several names before it goes on with one, so a position that is still unused stays.
	if own := all[g]; own != nil && !own.emitted {
		return
	}
	next := &position{first: name}
	if before := all.of(g); before != nil {
		next.count = before.count
	}
	all[g] = next
}

// Source is the stretch of work that emits an entry.
type Source struct {
	// Suffix follows the key of the handler or step.
	Suffix string
	// Token is that of the Memo whose function runs, or empty.
	Token string
}

// Emit returns the source of an entry that the calling goroutine emits.
func (l *Ledger) Emit(in *Memo) (s Source) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.tracking == nil {
		return s
	}
	g := l.caller()
	m := g.within(in)
	if m != nil {
		s = Source{Suffix: "/" + m.name, Token: m.token}
	}
	p := l.positionsIn(m).of(g)
	if p == nil {
		return s
	}
	p.emitted = true
	s.Suffix += "/" + p.first + "@" + strconv.FormatInt(p.count, 10)
	return s
}
