package feed

import (
	"slices"

	"github.com/quorate/quorate/store"
)

// The live scan reads all definitions with one cursor. If one definition floods the inbox, a later event of a more
// urgent definition would have to wait until the whole flood has been read. The flooding definition is therefore moved
// to a backlog, so that the live scan can skip its rows. A backlog costs a second request for each page, so this is
// done only if a definition with a higher priority is live.

// floodPages is the number of consecutive full pages that count as a flood. One is not enough, because a busy fleet
// often fills a single page.
const floodPages = 2

// isFlooded reports whether the live scan's latest pages count as a flood.
func (f *Feed) isFlooded() bool { return f.fullPagesInARow >= floodPages }

// splitOffFlood is called with each page of the live scan. If the page is part of a flood that delays a more urgent
// definition, it moves the page's most frequent definition to a backlog.
func (f *Feed) splitOffFlood(rows []store.InboxEntry, isFull bool) {
	if !isFull {
		f.fullPagesInARow = 0
		return
	}
	f.fullPagesInARow++
	if !f.isFlooded() {
		return
	}
	flooded := commonestDefinition(rows)
	// Rows above the watermark are read repeatedly, and must not count as a new flood. Their backlog would catch up at
	// once, and merging it would rewind the live scan to the same rows.
	isReread := rows[len(rows)-1].Seq <= f.caughtUpTo[flooded]
	if isReread {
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

// commonestDefinition returns the definition that has the most rows.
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
