package feed

import (
	"slices"

	"github.com/quorate/quorate/store"
)

// The live scan reads all definitions by one cursor, so an urgent event would wait until a flood before it has been
// read. The flood's definition therefore gets a scan of its own, and the live scan passes it. That costs a second
// request for each page, so it is only done for the sake of a higher priority.

// floodPages is how many full pages in a row make a flood. A busy fleet often fills one.
const floodPages = 2

// passFlood takes a page of the live scan.
func (f *Feed) detectFlood(rows []store.InboxEntry, isFull bool) {
	if !isFull {
		f.fullPagesInARow = 0
		return
	}
	f.fullPagesInARow++
	if f.fullPagesInARow < floodPages {
		return
	}
	flooded := commonestDefinition(rows)
	// Rows above the watermark are read again. Their scan would catch up at once, and bring the live one back to them.
	if rows[len(rows)-1].Seq <= f.caughtUpTo[flooded] {
		return
	}
	isMoreUrgent := func(s *slot) bool { return f.Priorities[s.definition] > f.Priorities[flooded] }
	if !slices.ContainsFunc(f.live.slots, isMoreUrgent) {
		return
	}
	if b := f.moveToBacklog(flooded); b != nil {
		b.readsAtFullSpeed = true
	}
}

func commonestDefinition(rows []store.InboxEntry) (commonest string) {
	counts := make(map[string]int)
	for i := range rows {
		d := rows[i].DefinitionID
		counts[d]++
		if counts[d] > counts[commonest] {
			commonest = d
		}
	}
	return commonest
}
