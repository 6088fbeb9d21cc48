package feed

import "time"

// Delayed rows are read before they are due. By the time one falls due, another process may have sent the same
// execution an event that no poll has found yet. That event must be handled first, so the scheduler holds the delayed
// event back until a poll has covered its due time. This file tracks up to which time the polls are complete.

// pollProgress is the progress of the live scan, measured in time instead of sequence numbers.
type pollProgress struct {
	// passBegan is when the live scan's latest pass began. All events that were stored before polledUpTo have been
	// delivered.
	passBegan, polledUpTo time.Time
	// isPollAwaited is true if a delayed event is waiting for the next pass.
	isPollAwaited bool
}

// PolledUpTo returns a time such that all events that were stored earlier in live slots have been delivered.
func (f *Feed) PolledUpTo() time.Time { return f.polledUpTo }

// MayMiss reports whether the owned slot id may have an undelivered event that was stored before the given time. It is
// false for a slot in a backlog, because a backlog delivers delayed and plain rows in the right order by itself.
func (f *Feed) MayMiss(id int64, before time.Time) bool {
	return f.isLive(f.slots[id]) && f.polledUpTo.Before(before)
}

// AwaitPoll requests an early poll, because a delayed event is waiting for one. All calls before that poll begins share
// it.
func (f *Feed) AwaitPoll() { f.isPollAwaited = true }

// beginPass records that the live scan begins a pass.
func (p *pollProgress) beginPass(now time.Time) {
	p.passBegan = now
	p.isPollAwaited = false
}

// endPass records that all events that were stored before the pass began have been delivered.
func (p *pollProgress) endPass() { p.polledUpTo = p.passBegan }

// endPassBefore is like endPass, for a pass that withheld its last rows. sent is when the first withheld row was sent.
func (p *pollProgress) endPassBefore(sent time.Time) {
	p.endPass()
	if sent.Before(p.polledUpTo) {
		p.polledUpTo = sent
	}
}
