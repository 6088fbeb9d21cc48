package actor

import (
	"sync"
	"time"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/retry"
)

// Writes that are held up leave their flight, so that it can end: see package heldup. They stay on the batcher's
// books, which keeps the order of their keys.

// maxBlocked bounds the writes of a lane that wait for a lock or are slow. It is half of the commits
// that a fleet has under way.
const maxBlocked = 1024

// blockedLimit keeps writes that are held up from taking more than half of a lane's room.
type blockedLimit struct {
	maxItems, maxBytes int

	mu           sync.Mutex
	items, bytes int
}

// tryAcquire reports whether there is room. There always is for the first.
func (r *blockedLimit) tryAcquire(items, bytes int) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	overflows := r.items+items > r.maxItems || r.bytes+bytes > r.maxBytes
	if r.items > 0 && items > 0 && overflows {
		return false
	}
	r.items, r.bytes = r.items+items, r.bytes+bytes
	return true
}

func (r *blockedLimit) release(bytes int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.items, r.bytes = r.items-1, r.bytes-bytes
}

// detachedWrite is a write that has left its flight. What is queued behind it still waits.
type detachedWrite struct {
	done      func() // takes it off the batcher's books
	isBlocked bool   // it is in the waiting room
}

// handOff is the flight's [heldup.Taker]. The writes go on in a flight of their own, which has no slot.
func (f *flight[W]) handOff(at []int, next heldup.Stage) bool {
	q := f.queue
	part := make([]*batcher.Ticket[*pendingWrite[W]], len(at))
	items, bytes := 0, 0
	for i, k := range at {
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
	asides := make(map[*batcher.Ticket[*pendingWrite[W]]]detachedWrite, len(part))
	for _, t := range part {
		a, left := f.detached[t]
		if !left {
			a.done = q.batcher.Detach(t)
		}
		a.isBlocked = a.isBlocked || needsRoom
		asides[t] = a
		delete(f.detached, t)
	}
	// A part that is not itself held up only waits for its turn. Sends keep their deadline anyway, because the token
	// that makes it safe to repeat them does not last.
	q.internals.CountAsQueued(part, !next.IsBlocked() && !next.MustWait)
	go (&flight[W]{queue: q, batch: part, ctx: f.ctx, current: part, stage: next, detached: asides}).runDetached()
	return true
}

// runDetached does for a flight without a slot what the batcher does for the others.
func (f *flight[W]) runDetached() {
	returned := false
	defer func() {
		v := recover()
		for _, t := range f.batch {
			a, ours := f.detached[t]
			if !ours {
				continue
			}
			if !returned {
				t.Item.settle(f.queue.unknownError(t.Item.prepared, &PanicError{Value: v}))
			}
			if a.isBlocked {
				f.queue.blocked.release(t.Size)
			}
			a.done()
		}
	}()
	deadline, _ := f.queue.internals.Deadlines(f.batch)
	retry.Sleep(f.ctx, min(f.stage.Pause(), time.Until(deadline)))
	f.run()
	returned = true
}
