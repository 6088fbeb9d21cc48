package feed

import (
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// shortcut delivers what this process sends without reading it, as long as no sequence number is
// missing before it: then nothing that others sent earlier can be unread.
type ownSends struct {
	// known are the numbers after the live scan that need no read, with their event if that is still
	// to be delivered.
	known        map[int64]*store.InboxEntry
	held         []int64 // of those events, the ones that came since the last pass began
	pollOnlyUpTo int64   // numbers up to this one are left to reads, which may have delivered them
	// knownBytes is at least the size of the events in known.
	knownBytes int
}

// maxKnownBytes is the size of known events beyond which only outlines are kept.
const maxKnownBytes = 8 << 20

// hold keeps an event until no number is missing before it.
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

// knownPages bounds the known numbers, in pages.
const maxKnownPages = 20

// Sent takes events that this process has stored. A number of 0 is not known.
func (f *Feed) Sent(now time.Time, sent []store.InboxEntry) {
	f.countSends(now, len(sent))
	bytes := 0
	for i := range sent {
		bytes += SizeOf(&sent[i])
	}
	for i := range sent {
		e := &sent[i]
		if bytes > maxSmallEventSize {
			e = new(*e) // An event that waits would otherwise keep its whole write in memory.
		}
		f.highestSeq = max(f.highestSeq, e.Seq)
		_, isKnown := f.known[e.Seq]
		isScanned := e.Seq > 0 && e.Seq <= f.live.deliveredUpTo
		if isKnown || isScanned || len(f.live.slots) == 0 {
			// A poll may have been faster. If there was none, the number was given out before.
			if len(f.live.slots) > 0 && now.Sub(f.lastPollAt) > minFailoverTime {
				f.suspectRollback()
			}
			continue
		}
		isDeliverable := f.isLive(f.ownedSlotOf(e.DefinitionID, e.ExecutionID)) && (e.At.IsZero() || !e.At.After(now.Add(f.Horizon)))
		switch {
		case e.Seq <= f.pollOnlyUpTo:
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
			f.known[e.Seq] = nil
		}
	}
	heldBefore := len(f.held)
	f.advanceOverKnown(now)
	if heldBefore > 0 && len(f.held) == 0 {
		f.ownGapClosedAt = now
	}
}

// putOwn delivers an event that has just been stored. What its request has seen of the execution spares a load, unless
// the commit of an earlier event may have come in between.
func (f *Feed) deliverOwnSend(e *store.InboxEntry) {
	unstoredAt := *hidden.Of(e)
	if unstoredAt != nil && f.ownedSlotOf(e.DefinitionID, e.ExecutionID).lastWrittenAt.Before(*unstoredAt) {
		f.sink.PutUnstored(e, *unstoredAt)
		return
	}
	f.sink.Put(e, false)
}

// mayAdvance reports whether all that could go before a new event was delivered: due timers, rows
// of transactions that the watermark did not wait for, and rows whose numbers came again.
func (f *Feed) maySkipPoll(now time.Time) bool {
	return !f.suspectsRollback && len(f.slowWriters) == 0 && !now.After(f.timersCoveredUntil)
}

// advance moves the live scan on as far as no number is missing.
func (f *Feed) advanceOverKnown(now time.Time) {
	for len(f.known) > 0 && f.maySkipPoll(now) {
		e, isKnown := f.known[f.live.deliveredUpTo+1]
		if !isKnown {
			break
		}
		f.live.deliveredUpTo++
		delete(f.known, f.live.deliveredUpTo)
		if e != nil && f.isLive(f.ownedSlotOf(e.DefinitionID, e.ExecutionID)) {
			f.sink.Put(e, e.Name != "") // a timer may have been stopped while it was held
		}
	}
	f.live.position = max(f.live.position, f.live.deliveredUpTo)
	if f.demand == pollUnlessOwnSends && f.live.deliveredUpTo >= f.peekedSeq {
		f.demand = pollSoon // a notification may have come since
		f.endPass()
	}
	for len(f.held) > 0 && f.known[f.held[0]] == nil {
		f.held = f.held[1:]
	}
	if len(f.known) > maxKnownPages*f.Page {
		if len(f.held) > 0 {
			f.Notify(now)
		}
		f.dropKnown()
	}
}

// prune forgets the numbers that the live scan has passed.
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

// dropKnown leaves all that was sent so far to the next poll.
func (f *Feed) dropKnown() {
	clear(f.known)
	f.held, f.pollOnlyUpTo = nil, f.highestSeq
}
