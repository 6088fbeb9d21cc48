package flow

import (
	"cmp"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// The machine scans all choices of a wait several times in each turn. If each round of AsTheyEnd offered all remaining
// operations, the loop would take quadratic time. So a pendingSet offers only a few, which must include the winner.

// pendingSet holds the operations that [AsTheyEnd] has not yielded yet.
type pendingSet struct {
	run        *Run
	operations []*operation            // all arguments of AsTheyEnd
	indexes    map[*runlog.Entry][]int // the indexes in operations of each entry that remains

	// The fields below are set by watch, once the function has to wait. A replay needs none of them.
	isWatched bool
	groups    []*operationGroup
	ended     []*operation // in the order of their ends
	seen      int          // how many elements of journal.ends have been processed
	offered   []*operation // the cached result of choices, or nil if it is out of date
}

// operationGroup holds open operations that a wait treats alike. A wait needs to watch only the first: it is the next
// timer to fire or the next receive to get a message, and the journal records when a step, child or call ends.
type operationGroup struct{ open []*operation }

func newPendingSet(r *Run, operations []*operation) *pendingSet {
	f := &pendingSet{run: r, operations: operations, indexes: make(map[*runlog.Entry][]int, len(operations))}
	for i, o := range operations {
		f.indexes[o.Entry] = append(f.indexes[o.Entry], i)
	}
	return f
}

func (f *pendingSet) has(e *runlog.Entry) bool { return f.indexes[e] != nil }

// remove takes an operation out of the set, and returns its indexes.
func (f *pendingSet) remove(e *runlog.Entry) []int {
	indexes := f.indexes[e]
	delete(f.indexes, e)
	f.offered = nil
	return indexes
}

// watch prepares the set for choices. It sorts the ended operations by their ends, and groups the open ones.
func (f *pendingSet) watch() {
	if f.isWatched {
		return
	}
	f.isWatched, f.seen = true, len(f.run.m.log.ends)
	type likeness struct {
		kind    runlog.Kind
		message string
	}
	groups := make(map[likeness]*operationGroup)
	for i, o := range f.operations {
		isFirstMention := f.has(o.Entry) && f.indexes[o.Entry][0] == i
		if !isFirstMention || o.isDetached {
			continue
		}
		f.run.reopenLosers(o)
		if !o.Open() {
			f.ended = append(f.ended, o)
			continue
		}
		like := likeness{o.Kind, o.message}
		if groups[like] == nil {
			groups[like] = new(operationGroup)
			f.groups = append(f.groups, groups[like])
		}
		groups[like].open = append(groups[like].open, o)
	}
	slices.SortStableFunc(f.ended, f.compareEnds)
	if timers := groups[likeness{kind: runlog.Sleep}]; timers != nil {
		slices.SortStableFunc(timers.open, func(a, b *operation) int { return cmp.Compare(a.Due, b.Due) })
	}
}

func (f *pendingSet) compareEnds(a, b *operation) int {
	endOfA, endOfB := f.run.m.endTimeOf(a), f.run.m.endTimeOf(b)
	switch {
	case endOfA.before(endOfB):
		return -1
	case endOfB.before(endOfA):
		return 1
	}
	return 0
}

// choices returns a few of the remaining operations, from which the machine picks the same winner as from all of them.
func (f *pendingSet) choices() []*operation {
	f.noteEnds()
	if f.offered != nil {
		return f.offered
	}
	for len(f.ended) > 0 && !f.has(f.ended[0].Entry) {
		f.ended = f.ended[1:]
	}
	if len(f.ended) > 0 {
		f.offered = append(f.offered, f.ended[0])
		// The latest end shows how far time has advanced, which can save a read of the inbox.
		if last := f.ended[len(f.ended)-1]; last != f.ended[0] && f.has(last.Entry) {
			f.offered = append(f.offered, last)
		}
	}
	for _, g := range f.groups {
		// Offer one more than the header can list, so that awaitedChildren notices if there are too many.
		f.offered = append(f.offered, g.front(maxAwaited+1)...)
	}
	return f.offered
}

// noteEnds adds the operations that have ended since the last call to f.ended.
func (f *pendingSet) noteEnds() {
	ends := f.run.m.log.ends
	for _, e := range ends[f.seen:] {
		if !f.has(e) {
			continue
		}
		o, at := f.operations[f.indexes[e][0]], len(f.ended)
		for at > 0 && f.compareEnds(o, f.ended[at-1]) < 0 { // a new end is nearly always the latest
			at--
		}
		f.ended, f.offered = slices.Insert(f.ended, at, o), nil
	}
	f.seen = len(ends)
}

// front returns the first n operations that are still open, and removes the ended ones that it passes.
func (g *operationGroup) front(n int) []*operation {
	var front []*operation
	passed := 0
	for ; passed < len(g.open) && len(front) < n; passed++ {
		if o := g.open[passed]; o.Open() {
			front = append(front, o)
		}
	}
	g.open = g.open[passed-len(front):]
	copy(g.open, front)
	return front
}
