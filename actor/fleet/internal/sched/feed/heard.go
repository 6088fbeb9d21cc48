package feed

import "time"

// Delayed events are read ahead of their time. When one falls due, another process may have sent its execution
// an event that no poll has found yet. That one goes first, so the delayed one waits for a poll.

// hearing is how far in time the live scan has come.
type hearing struct {
	// passBegan is when the latest pass began, and heard the time before which all rows were delivered.
	passBegan, heard time.Time
	// awaited tells that a delayed event waits for the next pass.
	awaited bool
}

// PolledUpTo returns a time before which all events of live slots were delivered.
func (f *Feed) PolledUpTo() time.Time { return f.heard }

// MayMiss reports whether an owned slot may have an event from before a time that the next poll would deliver.
// A slot that catches up has none: its scan keeps the order by itself.
func (f *Feed) MayMiss(id int64, before time.Time) bool {
	return f.isLive(f.slots[id]) && f.heard.Before(before)
}

// AwaitPoll brings the next poll forward. All who ask before it begins share it.
func (f *Feed) AwaitPoll() { f.awaited = true }

func (h *hearing) beginPass(now time.Time) { h.passBegan, h.awaited = now, false }

// endPass notes that all has been delivered that was stored when the pass began.
func (h *hearing) endPass() { h.heard = h.passBegan }

// endPassBefore is endPass for a pass that has left out a row, which was sent at a time, and all behind it.
func (h *hearing) endPassBefore(sent time.Time) {
	h.endPass()
	if sent.Before(h.heard) {
		h.heard = sent
	}
}
