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

// hold keeps a sent event until all lower sequence numbers are accounted for. Once the held events exceed
// maxKnownBytes, it keeps a large event without its data.
func (s *ownSends) hold(e *store.InboxEntry) {
	// knownBytes is not reduced when an event is delivered, so it starts again whenever known is empty.
	if len(s.known) == 0 {
		s.knownBytes = 0
	}
	s.knownBytes += SizeOf(e)
	if s.knownBytes > maxKnownBytes {
		e = WithoutData(e)
	}
	s.known[e.Seq] = e
	s.held = append(s.held, e.Seq)
}

// hasHeldSends reports whether a sent event is waiting for a gap to close, and no poll has begun for it yet.
func (s *ownSends) hasHeldSends() bool { return len(s.held) > 0 }

// isHeld reports whether the event with the number seq is waiting to be delivered.
func (s *ownSends) isHeld(seq int64) bool { return s.known[seq] != nil }

// markNothingToDeliver lets the live scan pass the number seq without reading a row or delivering an event for it.
func (s *ownSends) markNothingToDeliver(seq int64) { s.known[seq] = nil }

// maxKnownPages limits the number of entries in ownSends.known, as a multiple of Config.Page.
const maxKnownPages = 20

// Sent records events that this process has stored. An event that directly follows the live scan's position is
// delivered at once, and one behind a gap is held: see [ownSends]. Events of slots that are not live, and events that
// are due beyond Config.Horizon, are left to other reads. An event's Seq is 0 if the store did not learn it.
func (f *Feed) Sent(now time.Time, sent []store.InboxEntry) {
	f.countSends(now, len(sent))
	totalSize := 0
	for i := range sent {
		totalSize += SizeOf(&sent[i])
	}
	for i := range sent {
		e := &sent[i]
		if totalSize > maxSmallEventSize {
			e = new(*e) // a pointer into sent would keep all of its events in memory
		}
		f.highestSeq = max(f.highestSeq, e.Seq)
		if !f.hasLiveSlots() { // backlogs read all of their events from the database
			continue
		}
		if f.hasSeen(e.Seq) {
			// A recent poll may have found the event before the send's response arrived. Without such a poll, the
			// database must have assigned the same number twice, which suggests a rollback.
			hasJustPolled := now.Sub(f.lastPollAt) <= minFailoverTime
			if !hasJustPolled {
				f.suspectRollback()
			}
			continue
		}
		isDeliverable := f.isInLiveSlot(e.DefinitionID, e.ExecutionID) && f.isDueWithinHorizon(now, e)
		isLeftToPoll := e.Seq <= f.pollOnlyUpTo // this includes events whose number is unknown
		isNextInOrder := e.Seq == f.live.deliveredUpTo+1
		switch {
		case isLeftToPoll:
			f.Notify(now)
		case isNextInOrder && f.maySkipPoll(now):
			f.live.deliveredUpTo++
			if isDeliverable {
				f.deliverOwnSend(e)
			}
		case isDeliverable: // an earlier event may be unread, so this one must wait
			if !f.hasHeldSends() {
				f.heldSince = now
			}
			f.hold(e)
		default:
			f.markNothingToDeliver(e.Seq) // the event is for another scan or process, or is left to the timer sweep
		}
	}
	hadHeldSends := f.hasHeldSends()
	f.advanceOverKnown(now)
	if hadHeldSends && !f.hasHeldSends() {
		f.ownGapClosedAt = now // no poll was needed, so debounceEnd waits longer for responses next time
	}
}

// hasSeen reports whether the sequence number of a send is already accounted for, because the live scan has passed it
// or it is in known. It is false for 0, which means that the store did not learn the number.
func (f *Feed) hasSeen(seq int64) bool {
	_, isKnown := f.known[seq]
	isScanned := seq > 0 && seq <= f.live.deliveredUpTo
	return isKnown || isScanned
}

// isDueWithinHorizon reports whether e is due already, or falls due within Config.Horizon.
func (f *Feed) isDueWithinHorizon(now time.Time, e *store.InboxEntry) bool {
	hasDueTime := !e.At.IsZero()
	return !hasDueTime || !e.At.After(now.Add(f.Horizon))
}

// deliverOwnSend delivers an event that this process has just stored. If the send's request found that the execution
// does not exist, the Sink is told so, and the task can skip its load. That finding is dropped if any execution of the
// slot has been written since, because that write may have created the event's execution.
func (f *Feed) deliverOwnSend(e *store.InboxEntry) {
	unstoredAt := *hidden.Of(e) // when the send's request found that the execution did not exist, or nil
	if unstoredAt != nil {
		s := f.ownedSlotOf(e.DefinitionID, e.ExecutionID)
		if s.lastWrittenAt.Before(*unstoredAt) { // the event is still not stored
			f.sink.PutUnstored(e, *unstoredAt)
			return
		}
	}
	const isStale = false
	f.sink.Put(e, isStale)
}

// maySkipPoll reports whether consecutive sequence numbers prove that no undelivered event precedes a new one. They do
// not if numbers may have been reused after a rollback, if a slow writer may still commit a lower number, or if a due
// timer may be unread.
func (f *Feed) maySkipPoll(now time.Time) bool {
	return !f.suspectsRollback && !f.hasSlowWriters() && f.areDueTimersDelivered(now)
}

// advanceOverKnown advances the live scan over the sequence numbers that need no read, and delivers the events that
// were held for them. It then updates the state that depends on the scan's position.
func (f *Feed) advanceOverKnown(now time.Time) {
	f.deliverConsecutiveKnown(now)
	f.completePeekIfReached()
	// Events that have been delivered or removed must leave held, because a non-empty held triggers a poll.
	for len(f.held) > 0 && !f.isHeld(f.held[0]) {
		f.held = f.held[1:]
	}
	f.limitKnown(now)
}

// completePeekIfReached ends the pass that a peek began, once the live scan has reached the highest sequence number
// that the peek saw. The demand drops only to pollSoon, because a notification may have arrived since the peek.
func (f *Feed) completePeekIfReached() {
	if f.demand == pollUnlessOwnSends && f.live.deliveredUpTo >= f.peekedSeq {
		f.demand = pollSoon
		f.endPass()
	}
}

// limitKnown forgets all known sequence numbers if there are too many, as happens behind a gap that stays open. The
// held events are forgotten with them, so it requests a poll to read those from the database.
func (f *Feed) limitKnown(now time.Time) {
	if len(f.known) > maxKnownPages*f.Page {
		if f.hasHeldSends() {
			f.Notify(now)
		}
		f.dropKnown()
	}
}

// deliverConsecutiveKnown moves the live scan forward up to the first sequence number that is not known, and delivers
// the held events that it passes. It does nothing while maySkipPoll is false, because those events could then overtake
// an unread one.
func (f *Feed) deliverConsecutiveKnown(now time.Time) {
	for len(f.known) > 0 && f.maySkipPoll(now) {
		next := f.live.deliveredUpTo + 1
		e, isKnown := f.known[next]
		if !isKnown {
			break
		}
		f.live.deliveredUpTo = next
		delete(f.known, next)
		wasHeld := e != nil
		// While the event was held, its slot may have been removed, or moved to a backlog that will read the row.
		if wasHeld && f.isInLiveSlot(e.DefinitionID, e.ExecutionID) {
			// An event with a name is a timer. It counts as stale, because it may have been stopped while it was held.
			f.sink.Put(e, e.Name != "")
		}
	}
	f.live.position = max(f.live.position, f.live.deliveredUpTo) // the next page need not read the passed rows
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

// dropKnown forgets all known sequence numbers and held events, so that polls must read those rows. Sent also leaves to
// the polls any send up to the current highestSeq whose response arrives later, because it can no longer tell whether a
// poll has delivered that event.
func (f *Feed) dropKnown() {
	clear(f.known)
	f.held = nil
	f.pollOnlyUpTo = f.highestSeq
}
