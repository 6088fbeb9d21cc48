package sched

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// renewVersionHold extends the hold of m if its event e waits for a process with another version of the workflow. e is
// the row as the feed has just read it.
//
// When the hold expires, a task reads the row to see whether another process has handled the event. The feed's read has
// just shown that none has, so that task is postponed. Without this, thousands of events that wait for days would each
// start a useless task whenever their holds expired. Once the row is gone, the feed no longer delivers it, so the hold
// expires and a task removes the event from the mailbox.
func (c *Core) renewVersionHold(m *mailbox, e *store.InboxEntry) {
	isDeclined := m.hold.isFor(AwaitsOtherProgram, e.Seq)
	if isDeclined && e.Error == "" { // An operator has accepted the value that it waited for: see [record.Accept].
		m.hold = hold{}
	} else if isDeclined && record.WaitsForVersion(e.Error) {
		m.hold.until = c.now.Add(holdBackoffs[AwaitsOtherProgram].owner)
	}
}
