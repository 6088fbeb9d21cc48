package requestlog

// Memo tracks the function of one fleet.Memo within one attempt.
type Memo struct {
	name   string
	parent *Memo
	from   int // the number of entries before its first call

	// The remaining fields describe the function's latest call.
	by        *goroutine
	outer     *Memo // the Memo that the goroutine was running before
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

// isWithin reports whether m is outer, or was called by outer's function. Nil represents the code outside of any Memo.
func (m *Memo) isWithin(outer *Memo) bool {
	for ; m != nil; m = m.parent {
		if m == outer {
			return true
		}
	}
	return outer == nil
}

// runsConcurrentlyWith reports whether m, or a Memo that encloses m, is still running and does not enclose other. Both
// may be nil.
func (m *Memo) runsConcurrentlyWith(other *Memo) bool {
	for ; m != nil; m = m.parent {
		if m.running && !other.isWithin(m) {
			return true
		}
	}
	return false
}

// Enter records that the calling goroutine begins the function of a Memo. token becomes [Source.Token]. [Log.Leave]
// must follow.
func (l *Log) Enter(name, token string, in *Memo) *Memo {
	l.mu.Lock()
	defer l.mu.Unlock()
	g := l.caller()
	// The requests of a failed call stay in the step, so a later call with the same name saves them too.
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

// Leave records that the function has ended. A second call does nothing.
func (l *Log) Leave(m *Memo) {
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

// Keep ends the function of a Memo, and returns the items that must be saved with its result. If one of the requests
// has failed, Keep returns its error.
func (l *Log) Keep(m *Memo) ([]Item, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	m.leave()
	var saved []*entry
	for _, e := range l.entries[m.from:] {
		switch {
		case e.memo.isWithin(m):
			if e.Coverage == Uncovered && !e.restored && !m.hasCursor {
				e.Coverage = Skipped
			}
		case m.mayHaveStarted(e):
			if e.Coverage == Uncovered && !e.restored {
				e.Coverage = OtherGoroutine
			}
		default:
			continue
		}
		saved = append(saved, e)
	}
	// Code that has checked for the result may skip more than the function.
	if c := l.cursors[m.name]; c != nil {
		saved = append(saved, l.cover(c, m.by, m.parent)...)
		l.positionsIn(m.parent).undoMiss(m.by, m.name)
	}
	items := l.inOrder(saved)
	return items, firstFailure(items)
}

// mayHaveStarted reports whether m's function may have started the goroutine that has made the request e without m's
// context.
func (m *Memo) mayHaveStarted(e *entry) bool {
	if !e.by.descendsFrom(m.by) || e.memo.runsConcurrentlyWith(m) {
		return false
	}
	hasOwnCheckpoints := e.by.hadMemo || len(e.by.cursors) > 0
	return !hasOwnCheckpoints || e.Coverage != Uncovered
}

// firstFailure returns the error of the first request that has failed, or nil.
func firstFailure(items []Item) error {
	for i := range items {
		if items[i].Kind == Failed {
			return items[i].Err
		}
	}
	return nil
}
