package asked

// Memo is the function of a Memo within one attempt.
type Memo struct {
	name   string
	parent *Memo
	from   int // the number of entries before its first call

	// These are of its latest call.
	by        *goroutine
	outer     *Memo // the one that its goroutine ran before
	token     string
	running   bool
	hasCursor bool
	positions positions
}

// within returns the Memo whose function a goroutine works for, or nil.
func (g *goroutine) within(ofContext *Memo) *Memo {
	if g.memo != nil {
		return g.memo
	}
	m := ofContext
	for m != nil && !m.running {
		m = m.parent
	}
	return m
}

// isWithin reports whether m is outer, or was called by its function. Nil stands for the code outside of all.
func (m *Memo) isWithin(outer *Memo) bool {
	for ; m != nil; m = m.parent {
		if m == outer {
			return true
		}
	}
	return outer == nil
}

// runsBeside reports whether m, or one around it, still runs without other being within it. Both may be nil.
func (m *Memo) runsBeside(other *Memo) bool {
	for ; m != nil; m = m.parent {
		if m.running && !other.isWithin(m) {
			return true
		}
	}
	return false
}

// Enter notes that the calling goroutine begins the function of a Memo. token is for [Source]. [Ledger.Leave] has to follow.
func (l *Ledger) Enter(name, token string, in *Memo) *Memo {
	l.mu.Lock()
	defer l.mu.Unlock()
	g := l.caller()
	// What a call that has failed has asked for stays in the step, so a later one of its name keeps that too.
	m := l.memos[name]
	if m == nil {
		m = &Memo{name: name, parent: g.within(in), from: len(l.entries)}
		l.memos[name] = m
	}
	m.by, m.outer, m.token = g, g.memo, token
	m.running, m.positions = true, positions{}
	g.memo, g.hadMemo = m, true
	return m
}

// Leave notes that the function has ended. A second call does nothing.
func (l *Ledger) Leave(m *Memo) {
	l.mu.Lock()
	defer l.mu.Unlock()
	m.leave()
}

func (m *Memo) leave() {
	if m.running {
		m.running = false
		m.by.memo = m.outer
	}
}

// Keep ends the function of a Memo, and returns what its result has to keep. The error is that of a request that has failed.
func (l *Ledger) Keep(m *Memo) ([]Item, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	m.leave()
	var kept []*entry
	for _, e := range l.entries[m.from:] {
		switch {
		case e.memo.isWithin(m):
			if e.Standing == Outside && !e.restored && !m.hasCursor {
				e.Standing = Skipped
			}
		case m.mayHaveStarted(e):
			if e.Standing == Outside && !e.restored {
				e.Standing = Beside
			}
		default:
			continue
		}
		kept = append(kept, e)
	}
	// Code that has looked for the result may skip more than the function.
	if c := l.cursors[m.name]; c != nil {
		kept = append(kept, l.cover(c, m.by, m.parent)...)
		l.positionsIn(m.parent).forget(m.by, m.name)
	}
	items := l.inOrder(kept)
	return items, failureAmong(items)
}

// mayHaveStarted reports whether the function may have started the goroutine of a request that was made without its context.
func (m *Memo) mayHaveStarted(e *entry) bool {
	if !e.by.descendsFrom(m.by) || e.memo.runsBeside(m) {
		return false
	}
	hasOwnCheckpoints := e.by.hadMemo || len(e.by.cursors) > 0
	return !hasOwnCheckpoints || e.Standing != Outside
}

func failureAmong(items []Item) error {
	for i := range items {
		if items[i].Kind == Failed {
			return items[i].Err
		}
	}
	return nil
}
