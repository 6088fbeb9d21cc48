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

// maxWaiting bounds the writes of a lane that wait for a lock or are slow. It is half of the commits
// that a fleet has under way.
const maxWaiting = 1024

// waitingRoom keeps writes that are held up from taking more than half of a lane's room.
type waitingRoom struct {
	maxItems, maxBytes int

	mu           sync.Mutex
	items, bytes int
}

// enter reports whether there is room. There always is for the first.
func (r *waitingRoom) enter(items, bytes int) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	overflows := r.items+items > r.maxItems || r.bytes+bytes > r.maxBytes
	if r.items > 0 && items > 0 && overflows {
		return false
	}
	r.items, r.bytes = r.items+items, r.bytes+bytes
	return true
}

func (r *waitingRoom) leave(bytes int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.items, r.bytes = r.items-1, r.bytes-bytes
}

// aside is a write that has left its flight. What is queued behind it still waits.
type aside struct {
	done    func() // takes it off the batcher's books
	waiting bool   // it is in the waiting room
}

// take is the flight's [heldup.Taker]. The writes go on in a flight of their own, which has no slot.
func (f *flight[W]) take(at []int, next heldup.Stage) bool {
	l := f.lane
	part := make([]*batcher.Ticket[*sending[W]], len(at))
	items, bytes := 0, 0
	for i, k := range at {
		t := f.left[k]
		part[i] = t
		if !f.asides[t].waiting {
			items, bytes = items+1, bytes+t.Size
		}
	}
	needsRoom := next.IsBlocked() && !next.MustWait
	if needsRoom && !l.waiting.enter(items, bytes) {
		return false
	}
	asides := make(map[*batcher.Ticket[*sending[W]]]aside, len(part))
	for _, t := range part {
		a, left := f.asides[t]
		if !left {
			a.done = l.b.Detach(t)
		}
		a.waiting = a.waiting || needsRoom
		asides[t] = a
		delete(f.asides, t)
	}
	// A part that is not itself held up only waits for its turn. Sends keep their deadline anyway, because the token
	// that makes it safe to repeat them does not last.
	l.inside.CountAsQueued(part, !next.IsBlocked() && !next.MustWait)
	go (&flight[W]{lane: l, batch: part, ctx: f.ctx, left: part, stage: next, asides: asides}).flyAside()
	return true
}

// flyAside does for a flight without a slot what the batcher does for the others.
func (f *flight[W]) flyAside() {
	returned := false
	defer func() {
		v := recover()
		for _, t := range f.batch {
			a, ours := f.asides[t]
			if !ours {
				continue
			}
			if !returned {
				t.Item.settle(f.lane.unknown(t.Item.w, &PanicError{Value: v}))
			}
			if a.waiting {
				f.lane.waiting.leave(t.Size)
			}
			a.done()
		}
	}()
	deadline, _ := f.lane.inside.Deadlines(f.batch)
	retry.Sleep(f.ctx, min(f.stage.Pause(), time.Until(deadline)))
	f.fly()
	returned = true
}
