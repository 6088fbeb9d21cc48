package feed

import "time"

// Delayed events are read ahead of their time. When one falls due, another process may have sent its execution
// an event that no poll has found yet. That one goes first, so the delayed one waits for a poll.

// hearing is how far in time the live scan has come.
type pollProgress struct {
	// passBegan is when the latest pass began, and heard the time before which all rows were delivered.
	passBegan, polledUpTo time.Time
	// awaited tells that a delayed event waits for the next pass.
	isPollAwaited bool
}

// PolledUpTo returns a time before which all events of live slots were delivered.
func (f *Feed) PolledUpTo() time.Time { return f.polledUpTo }

// MayMiss reports whether an owned slot may have an event from before a time that the next poll would deliver.
// A slot that catches up has none: its scan keeps the order by itself.
func (f *Feed) MayMiss(id int64, before time.Time) bool {
	return f.isLive(f.slots[id]) && f.polledUpTo.Before(before)
}

// AwaitPoll brings the next poll forward. All who ask before it begins share it.
func (f *Feed) AwaitPoll() { f.isPollAwaited = true }

func (h *pollProgress) beginPass(now time.Time) { h.passBegan, h.isPollAwaited = now, false }

// endPass notes that all has been delivered that was stored when the pass began.
func (h *pollProgress) endPass() { h.polledUpTo = h.passBegan }

// endPassBefore is endPass for a pass that has left out a row, which was sent at a time, and all behind it.
func (h *pollProgress) endPassBefore(sent time.Time) {
	h.endPass()
	if sent.Before(h.polledUpTo) {
		h.polledUpTo = sent
	}
}
