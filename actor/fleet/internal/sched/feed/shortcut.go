package feed

import (
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// shortcut delivers what this process sends without reading it, as long as no sequence number is
// missing before it: then nothing that others sent earlier can be unread.
type shortcut struct {
	// known are the numbers after the live scan that need no read, with their event if that is still
	// to be delivered.
	known map[int64]*store.InboxEntry
	held  []int64 // of those events, the ones that came since the last pass began
	floor int64   // numbers up to this one are left to reads, which may have delivered them
	// knownBytes is at least the size of the events in known.
	knownBytes int
}

// maxKnownBytes is the size of known events beyond which only outlines are kept.
const maxKnownBytes = 8 << 20

// hold keeps an event until no number is missing before it.
func (s *shortcut) hold(e *store.InboxEntry) {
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
const knownPages = 20

// Sent takes events that this process has stored. A number of 0 is not known.
func (f *Feed) Sent(now time.Time, sent []store.InboxEntry) {
	f.countSends(now, len(sent))
	bytes := 0
	for i := range sent {
		bytes += SizeOf(&sent[i])
	}
	for i := range sent {
		e := &sent[i]
		if bytes > smallEvent {
			e = new(*e) // An event that waits would otherwise keep its whole write in memory.
		}
		f.top = max(f.top, e.Seq)
		_, seen := f.known[e.Seq]
		passed := e.Seq > 0 && e.Seq <= f.live.done
		if seen || passed || len(f.live.slots) == 0 {
			// A poll may have been faster. If there was none, the number was given out before.
			if len(f.live.slots) > 0 && now.Sub(f.lastPoll) > failoverTime {
				f.suspect()
			}
			continue
		}
		wanted := f.isLive(f.slotOf(e.DefinitionID, e.ExecutionID)) && (e.At.IsZero() || !e.At.After(now.Add(f.Horizon)))
		switch {
		case e.Seq <= f.floor:
			f.Notify(now)
		case e.Seq == f.live.done+1 && f.mayAdvance(now):
			f.live.done++
			if wanted {
				f.putOwn(e)
			}
		case wanted:
			if len(f.held) == 0 {
				f.heldSince = now
			}
			f.hold(e)
		default:
			f.known[e.Seq] = nil
		}
	}
	held := len(f.held)
	f.advance(now)
	if held > 0 && len(f.held) == 0 {
		f.ownGapAt = now
	}
}

// putOwn delivers an event that has just been stored. What its request has seen of the execution spares a load, unless
// the commit of an earlier event may have come in between.
func (f *Feed) putOwn(e *store.InboxEntry) {
	unstoredAt := *hidden.Of(e)
	if unstoredAt != nil && f.slotOf(e.DefinitionID, e.ExecutionID).workedAt.Before(*unstoredAt) {
		f.sink.PutUnstored(e, *unstoredAt)
		return
	}
	f.sink.Put(e, false)
}

// mayAdvance reports whether all that could go before a new event was delivered: due timers, rows
// of transactions that the watermark did not wait for, and rows whose numbers came again.
func (f *Feed) mayAdvance(now time.Time) bool {
	return !f.suspicious && len(f.stragglers) == 0 && !now.After(f.covered)
}

// advance moves the live scan on as far as no number is missing.
func (f *Feed) advance(now time.Time) {
	for len(f.known) > 0 && f.mayAdvance(now) {
		e, known := f.known[f.live.done+1]
		if !known {
			break
		}
		f.live.done++
		delete(f.known, f.live.done)
		if e != nil && f.isLive(f.slotOf(e.DefinitionID, e.ExecutionID)) {
			f.sink.Put(e, e.Name != "") // a timer may have been stopped while it was held
		}
	}
	f.live.at = max(f.live.at, f.live.done)
	if f.demand == unlessOwn && f.live.done >= f.peekedAt {
		f.demand = soon // a notification may have come since
		f.endPass()
	}
	for len(f.held) > 0 && f.known[f.held[0]] == nil {
		f.held = f.held[1:]
	}
	if len(f.known) > knownPages*f.Page {
		if len(f.held) > 0 {
			f.Notify(now)
		}
		f.dropKnown()
	}
}

// prune forgets the numbers that the live scan has passed.
func (f *Feed) prune() {
	f.knownBytes = 0
	for seq, e := range f.known {
		if seq <= f.live.done {
			delete(f.known, seq)
		} else if e != nil {
			f.knownBytes += SizeOf(e)
		}
	}
}

// dropKnown leaves all that was sent so far to the next poll.
func (f *Feed) dropKnown() {
	clear(f.known)
	f.held, f.floor = nil, f.top
}
