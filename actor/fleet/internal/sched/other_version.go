package sched

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// renewHold spares a task for an event that this process has left to another version of a workflow. Thousands may wait
// so for days, and a task could only find out that its event is still there. The sweep that has delivered the row
// shows that for all of them at once. If the row goes, the hold lapses.
func (c *Core) renewVersionHold(m *mailbox, e *store.InboxEntry) {
	isDeclined := m.hold.reason == Delegated && m.hold.seq == e.Seq
	if isDeclined && record.WaitsForVersion(e.Error) {
		m.hold.until = c.now.Add(holdBackoffs[Delegated].owner)
	}
}
