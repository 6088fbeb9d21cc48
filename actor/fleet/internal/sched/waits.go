package sched

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
)

// Waits tells operators why due events are waiting. It returns a report for each definition of which this process owns
// a slot, if one of the definition's events has been due for at least minWait. It visits every mailbox, so it should be
// called rarely.
func (c *Core) Waits(minWait time.Duration) map[string]record.Waits {
	slotsByDefinition := make(map[*definition][]*Slot)
	for _, s := range c.slots {
		slotsByDefinition[s.def] = append(slotsByDefinition[s.def], s)
	}
	reports := make(map[string]record.Waits)
	for d, ownedSlots := range slotsByDefinition {
		if d.mailboxCount() == 0 {
			continue
		}
		w := c.waitsOf(d, ownedSlots)
		hasDueEvent := !w.Oldest.IsZero()
		if hasDueEvent && c.now.Sub(w.Oldest) >= minWait {
			reports[d.Name] = w
		}
	}
	return reports
}

// waitsOf collects the waits of the mailboxes in a definition's owned slots, and of all its mailboxes with a task.
func (c *Core) waitsOf(d *definition, ownedSlots []*Slot) (w record.Waits) {
	for _, s := range ownedSlots {
		for _, m := range s.mailboxes {
			c.addWait(&w, m)
		}
	}
	for m := range d.withTask.all {
		// The loop above has missed the tasks that run as guests, or in slots that this process has given up. Only this
		// process knows whether such a task is stuck. The slot's owner sees only that the event runs elsewhere.
		if m.slot.state != owned || m.slot.isGuest {
			c.addWait(&w, m)
		}
	}
	return w
}

// addWait adds m to the report w. A wait counts as HeldBack if a limit or a healthy handler of the same execution
// explains it, and otherwise as ForWorker. A mailbox is left out if its first event is not due, its execution is
// suspended, or its first event runs elsewhere with no due event behind it.
func (c *Core) addWait(w *record.Waits, m *mailbox) {
	firstEvent := m.events.Head()
	if firstEvent == nil || !firstEvent.Due(c.now) {
		return
	}
	heldFor := NoHold
	if m.state == blocked {
		heldFor = m.holdReasonFor(firstEvent.Seq)
	}
	if heldFor == Suspended {
		return
	}
	since := time.UnixMicro(waitingSince(firstEvent))
	waited := c.now.Sub(since)
	runsElsewhere := firstEvent.Value.runsElsewhere || heldFor == RunningElsewhere || heldFor == Locked
	switch {
	// A handler that ignores its timeout is not healthy, so it does not explain the wait.
	case m.state == stuck:
		w.ForWorker = max(w.ForWorker, waited)
	// The first event is being handled, so only an event behind it can be waiting.
	case m.task != nil || runsElsewhere:
		if m.task != nil {
			w.Active++
		}
		behind := m.secondDueEvent(c.now)
		if behind == nil {
			return
		}
		w.HeldBack = max(w.HeldBack, c.now.Sub(time.UnixMicro(waitingSince(behind))))
	case m.isAtLimit():
		w.AtLimits++
		w.HeldBack = max(w.HeldBack, waited)
	case m.isInQueue():
		w.Active++
		w.ForWorker = max(w.ForWorker, c.now.Sub(time.UnixMicro(m.waitsForWorkerSince())))
	default: // For example, no program knows the kind of event.
		w.ForWorker = max(w.ForWorker, waited)
	}
	if w.Oldest.IsZero() || since.Before(w.Oldest) {
		w.Oldest = since
	}
}

// waitsForWorkerSince returns since when m has waited for a worker, in microseconds since 1970. It leaves out the time
// before the execution's last turn and, for the head of a gate, before the gate's last start.
func (m *mailbox) waitsForWorkerSince() int64 { return m.rank().since }

// isAtLimit reports whether m waits for a limit that is reached. A head that is ready waits for a worker instead.
func (m *mailbox) isAtLimit() bool {
	// A permit request that fails also sets limitReached, but together with priorWriteUnknown. Such a wait is not the
	// limit's doing.
	isReached := func(p *pool) bool { return p.limitReached && !p.priorWriteUnknown }
	return m.gate != nil && m.state != ready && slices.ContainsFunc(m.gate.pools, isReached)
}

// secondDueEvent returns the event behind the first if it is due, or nil.
func (m *mailbox) secondDueEvent(now time.Time) *item {
	m.events.unpack(2) // The loop needs the first two events, which may be packed to save memory.
	firstEvent := m.events.Head()
	for it := range m.events.All {
		if !it.Due(now) {
			break
		}
		if it != firstEvent {
			return it
		}
	}
	return nil
}
