package feed

import (
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// ownSends lets a process deliver the events that it has sent itself without reading them back. The response to a send
// includes the event's sequence number. If that number directly follows the live scan's position, no earlier event can
// be unread, so the event is delivered at once and the scan advances. Otherwise the event is held until the gap is
// closed, either by other sends of this process or by a poll.
type ownSends struct {
	// known holds the sequence numbers above the live scan's position that need no read. The value is the held event,
	// or nil if there is nothing to deliver.
	known        map[int64]*store.InboxEntry
	held         []int64 // the sequence numbers of the events that were held since the live scan's latest pass began
	pollOnlyUpTo int64   // sends up to this number are left to polls, which may already have delivered them
	// knownBytes is an upper bound on the total size of the events in known.
	knownBytes int
}

// maxKnownBytes limits the memory for held events. Beyond it, large events are held without their data.
const maxKnownBytes = 8 << 20

// hold keeps a sent event until all lower sequence numbers are accounted for.
func (s *ownSends) hold(e *store.InboxEntry) {
	if len(s.known) == 0 {
		s.knownBytes = 0
	}
	s.knownBytes += SizeOf(e)
	if s.knownBytes > maxKnownBytes {
		e = WithoutData(e)
	}
	s.known[e.Seq], s.held = e, append(s.held, e.Seq)
}

// maxKnownPages limits the number of entries in ownSends.known, as a multiple of Config.Page.
const maxKnownPages = 20

// Sent records events that this process has stored, and delivers those that need no poll. An event's Seq is 0 if the
// store did not learn it.
func (f *Feed) Sent(now time.Time, sent []store.InboxEntry) {
	f.countSends(now, len(sent))
	bytes := 0
	for i := range sent {
		bytes += SizeOf(&sent[i])
	}
	for i := range sent {
		e := &sent[i]
		if bytes > maxSmallEventSize {
			e = new(*e) // a pointer into sent would keep all of its events in memory
		}
		f.highestSeq = max(f.highestSeq, e.Seq)
		_, isKnown := f.known[e.Seq]
		isScanned := e.Seq > 0 && e.Seq <= f.live.deliveredUpTo
		if isKnown || isScanned || len(f.live.slots) == 0 {
			// A recent poll may have found the event before the send's response arrived. Without such a poll, the
			// database must have assigned the same number twice, which suggests a rollback.
			if len(f.live.slots) > 0 && now.Sub(f.lastPollAt) > minFailoverTime {
				f.suspectRollback()
			}
			continue
		}
		// A row without a due time is deliverable at once. A delayed row beyond the horizon is left to the timer sweep.
		isDeliverable := f.isLive(f.ownedSlotOf(e.DefinitionID, e.ExecutionID)) && (e.At.IsZero() || !e.At.After(now.Add(f.Horizon)))
		switch {
		case e.Seq <= f.pollOnlyUpTo: // this includes events whose number is unknown
			f.Notify(now)
		case e.Seq == f.live.deliveredUpTo+1 && f.maySkipPoll(now):
			f.live.deliveredUpTo++
			if isDeliverable {
				f.deliverOwnSend(e)
			}
		case isDeliverable:
			if len(f.held) == 0 {
				f.heldSince = now
			}
			f.hold(e)
		default:
			f.known[e.Seq] = nil // the event is for another scan or process, or is not due soon
		}
	}
	heldBefore := len(f.held)
	f.advanceOverKnown(now)
	if heldBefore > 0 && len(f.held) == 0 {
		f.ownGapClosedAt = now
	}
}

// deliverOwnSend delivers an event that this process has just stored. If the send's request found that the execution
// does not exist, the task can skip its load. That finding is used only if no execution of the slot has been written
// since, because the commit of an earlier event could have created this one.
func (f *Feed) deliverOwnSend(e *store.InboxEntry) {
	// unstoredAt is nil unless the send's request found no execution.
	unstoredAt := *hidden.Of(e)
	if unstoredAt != nil && f.ownedSlotOf(e.DefinitionID, e.ExecutionID).lastWrittenAt.Before(*unstoredAt) {
		f.sink.PutUnstored(e, *unstoredAt)
		return
	}
	f.sink.Put(e, false)
}

// maySkipPoll reports whether consecutive sequence numbers prove that no undelivered event precedes a new one. They do
// not if numbers may have been reused after a rollback, if a slow writer may still commit a lower number, or if a due
// timer may be unread.
func (f *Feed) maySkipPoll(now time.Time) bool {
	return !f.suspectsRollback && len(f.slowWriters) == 0 && !now.After(f.timersCoveredUntil)
}

// advanceOverKnown advances the live scan over consecutive known sequence numbers, and delivers the events that were
// held for them.
func (f *Feed) advanceOverKnown(now time.Time) {
	for len(f.known) > 0 && f.maySkipPoll(now) {
		e, isKnown := f.known[f.live.deliveredUpTo+1]
		if !isKnown {
			break
		}
		f.live.deliveredUpTo++
		delete(f.known, f.live.deliveredUpTo)
		if e != nil && f.isLive(f.ownedSlotOf(e.DefinitionID, e.ExecutionID)) {
			f.sink.Put(e, e.Name != "") // a timer counts as stale, because it may have been stopped while it was held
		}
	}
	f.live.position = max(f.live.position, f.live.deliveredUpTo)
	// If all rows that a peek saw are now accounted for, the peek counts as a complete pass. A poll is still requested,
	// because a notification may have arrived since the peek.
	if f.demand == pollUnlessOwnSends && f.live.deliveredUpTo >= f.peekedSeq {
		f.demand = pollSoon
		f.endPass()
	}
	// Events that have been delivered or removed are no longer held.
	for len(f.held) > 0 && f.known[f.held[0]] == nil {
		f.held = f.held[1:]
	}
	// A gap that stays open must not let known grow without limit, so a poll takes over.
	if len(f.known) > maxKnownPages*f.Page {
		if len(f.held) > 0 {
			f.Notify(now)
		}
		f.dropKnown()
	}
}

// pruneKnown forgets the known sequence numbers that the live scan has passed, and recomputes knownBytes.
func (f *Feed) pruneKnown() {
	f.knownBytes = 0
	for seq, e := range f.known {
		if seq <= f.live.deliveredUpTo {
			delete(f.known, seq)
		} else if e != nil {
			f.knownBytes += SizeOf(e)
		}
	}
}

// dropKnown forgets all known sequence numbers and held events. Everything that was sent so far is left to the next
// poll.
func (f *Feed) dropKnown() {
	clear(f.known)
	f.held, f.pollOnlyUpTo = nil, f.highestSeq
}
