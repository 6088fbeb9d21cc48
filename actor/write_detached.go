package actor

import (
	"sync"
	"time"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/retry"
)

// Writes that wait for a lock, or are parts of a split batch, are detached from their flight, so that
// the flight can end and free its slot: see package heldup. They remain pending in the batcher, so
// later writes of their keys still wait for them.

// maxBlocked bounds the writes of a queue that wait for a lock or are slow. It is half of the commits
// that a fleet may have pending.
const maxBlocked = 1024

// blockedLimit keeps blocked writes from taking more than half of a queue's room.
type blockedLimit struct {
	maxItems, maxBytes int

	mu           sync.Mutex
	items, bytes int
}

// tryAcquire reserves room for blocked writes, and reports whether there was enough. The first ones
// always fit.
func (l *blockedLimit) tryAcquire(items, bytes int) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	overflows := l.items+items > l.maxItems || l.bytes+bytes > l.maxBytes
	if l.items > 0 && items > 0 && overflows {
		return false
	}
	l.items, l.bytes = l.items+items, l.bytes+bytes
	return true
}

func (l *blockedLimit) release(bytes int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.items, l.bytes = l.items-1, l.bytes-bytes
}

// detachedWrite is the state of a write that has left its original flight.
type detachedWrite struct {
	done      func() // tells the batcher that the write has finished
	isBlocked bool   // it counts towards the blockedLimit
}

// handOff is the flight's [heldup.Handoff]. It continues the writes at the given indexes in a new
// flight, which needs no slot. It returns false if too many writes are blocked already.
func (f *flight[W]) handOff(indexes []int, next heldup.Stage) bool {
	q := f.queue
	part := make([]*batcher.Ticket[*pendingWrite[W]], len(indexes))
	items, bytes := 0, 0
	for i, k := range indexes {
		t := f.current[k]
		part[i] = t
		if !f.detached[t].isBlocked {
			items, bytes = items+1, bytes+t.Size
		}
	}
	needsRoom := next.IsBlocked() && !next.MustWait
	if needsRoom && !q.blocked.tryAcquire(items, bytes) {
		return false
	}
	detached := make(map[*batcher.Ticket[*pendingWrite[W]]]detachedWrite, len(part))
	for _, t := range part {
		state, isDetached := f.detached[t]
		if !isDetached {
			state.done = q.batcher.Detach(t)
		}
		state.isBlocked = state.isBlocked || needsRoom
		detached[t] = state
		delete(f.detached, t)
	}
	// A part that is not itself blocked only waits for its turn, so its time limit may be extended. Sends
	// (MustWait) are excluded, because the token that makes it safe to repeat them expires.
	q.internals.CountAsQueued(part, !next.IsBlocked() && !next.MustWait)
	go (&flight[W]{queue: q, batch: part, ctx: f.ctx, current: part, stage: next, detached: detached}).runDetached()
	return true
}

// runDetached runs a flight that handOff has created. The batcher does not know this flight, so
// runDetached itself recovers from a panic and releases the writes.
func (f *flight[W]) runDetached() {
	returned := false
	defer func() {
		v := recover()
		for _, t := range f.batch {
			state, ours := f.detached[t]
			if !ours {
				continue // The write was handed off again.
			}
			if !returned {
				t.Item.finish(f.queue.unknownError(t.Item.prepared, &PanicError{Value: v}))
			}
			if state.isBlocked {
				f.queue.blocked.release(t.Size)
			}
			state.done()
		}
	}()
	deadline, _ := f.queue.internals.Deadlines(f.batch)
	retry.Sleep(f.ctx, min(f.stage.Pause(), time.Until(deadline)))
	f.run()
	returned = true
}
