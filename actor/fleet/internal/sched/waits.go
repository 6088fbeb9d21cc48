package sched

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
)

// Waits tells why the due events of each definition wait, if one of them has done so for some time. It goes through
// all mailboxes.
func (c *Core) Waits(atLeast time.Duration) map[string]record.Waits {
	slots := make(map[*definition][]*Slot)
	for _, s := range c.slots {
		slots[s.def] = append(slots[s.def], s)
	}
	reports := make(map[string]record.Waits)
	for d, own := range slots {
		if d.mailboxCount() == 0 {
			continue
		}
		var w record.Waits
		for _, s := range own {
			for _, m := range s.mailboxes {
				c.addWait(&w, m)
			}
		}
		for m := range d.withTask.all {
			if m.slot.state != owned || m.slot.isGuest { // its owner takes the handler for healthy
				c.addWait(&w, m)
			}
		}
		if !w.Oldest.IsZero() && c.now.Sub(w.Oldest) >= atLeast {
			reports[d.Name] = w
		}
	}
	return reports
}

// addWait counts a mailbox.
func (c *Core) addWait(w *record.Waits, m *mailbox) {
	head := m.events.Head()
	isHeld := m.state == blocked && head != nil && m.hold.seq == head.Seq
	if head == nil || !head.Due(c.now) || isHeld && m.hold.reason == Suspended {
		return
	}
	since := time.UnixMicro(waitingSince(head))
	waited := c.now.Sub(since)
	runsElsewhere := head.Value.runsElsewhere || isHeld && (m.hold.reason == RunningElsewhere || m.hold.reason == Locked)
	switch {
	case m.state == stuck:
		w.ForWorker = max(w.ForWorker, waited)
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
	default: // such as an event that no program knows
		w.ForWorker = max(w.ForWorker, waited)
	}
	if w.Oldest.IsZero() || since.Before(w.Oldest) {
		w.Oldest = since
	}
}

// waitsForWorkerSince leaves out the time before the execution's last turn, and for the head of a gate that before
// the gate's last start.
func (m *mailbox) waitsForWorkerSince() int64 { return max(m.rank().since, m.position.since) }

// isAtLimit reports whether a mailbox waits for a limit that is reached. The head of a gate does not while it is ready.
func (m *mailbox) isAtLimit() bool {
	isReached := func(p *pool) bool { return p.limitReached && !p.priorWriteUnknown }
	return m.gate != nil && m.state != ready && slices.ContainsFunc(m.gate.pools, isReached)
}

// secondDue returns the event behind the first if it is due, or nil.
func (m *mailbox) secondDueEvent(now time.Time) *item {
	m.events.unpack(2)
	head := m.events.Head()
	for it := range m.events.All {
		if !it.Due(now) {
			break
		}
		if it != head {
			return it
		}
	}
	return nil
}
