package sched

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// renewVersionHold extends the hold on an event that this process has left to another version of its workflow. e is the
// row as the feed has just read it.
//
// Thousands of such events may wait for days. Each time a hold expired, a task would only find that the event is still
// there, and the feed's read has just shown that. Once the row is gone, the hold is no longer renewed and expires.
func (c *Core) renewVersionHold(m *mailbox, e *store.InboxEntry) {
	isDeclined := m.hold.isFor(AwaitsOtherProgram, e.Seq)
	if isDeclined && record.WaitsForVersion(e.Error) {
		m.hold.until = c.now.Add(holdBackoffs[AwaitsOtherProgram].owner)
	}
}
