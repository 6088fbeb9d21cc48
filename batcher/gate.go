package batcher

import "time"

// The gate decides whether a free slot is used for what is queued.
//
// When nothing is in flight whatever is queued goes at once. Otherwise a free
// slot is used only for a batch worth a request of its own: one that is full, or
// that holds about as many items as are in flight already. So a steady load
// settles at a few batches of equal size that take turns, instead of a stream of
// small ones: each request has a fixed cost, and splitting the same items over
// more requests lowers the throughput of all.
//
// By that rule a burst would fill the slots with batches of 1, 1, 2 and 3 items. So
// one that is not full also keeps a distance to the flight before it. That matters
// most where many processes share a server, since its load makes flights slow.
//
// A flight that takes much longer than flights usually do may never end, and
// does not count: what is queued behind it goes as if it were not there, as long
// as there are free slots.

// A flight is late after this many times the usual duration, within bounds: the
// lower keeps scheduling noise out, the upper bounds what a stuck flight can
// cost the items of others.
const (
	lateFactor = 4
	lateMin    = 10 * time.Millisecond
	lateMax    = 200 * time.Millisecond
)

// The distance is this fraction of the usual duration. One below the resolution of timers is not kept.
const (
	distanceShare = 4
	distanceMin   = time.Millisecond
)

func (b *Batcher[T]) full(kind int) bool {
	queue := &b.classes[kind].queue
	return queue.len >= b.cfg.MaxItems || queue.bytes >= b.cfg.MaxBytes
}

// sendable reports whether a batch of a class is worth a slot now.
func (b *Batcher[T]) sendable(kind int) bool {
	queued := b.classes[kind].queue.len
	switch {
	case queued == 0 || len(b.flights)+b.between >= b.cfg.InFlight:
		return false
	case b.full(kind):
		return true
	case b.between > 0:
		return false // whoever comes back from its batch takes it
	}
	counted := 0
	var youngest, opens time.Time // opens: when the first of them becomes late
	for _, f := range b.flights {
		if f.class != kind || f.late {
			continue
		}
		if at := b.lateAt(f); counted == 0 || at.Before(opens) {
			opens = at
		}
		if f.start.After(youngest) {
			youngest = f.start
		}
		counted += len(f.batch)
	}
	waitsItsTurn := counted > 0 && b.goesAlone(kind, queued)
	if queued >= counted-counted/4 && !waitsItsTurn {
		distance := min(b.classes[kind].usual, lateMax) / distanceShare
		if counted == 0 || distance < distanceMin || time.Since(youngest) >= distance {
			return true
		}
		opens = youngest.Add(distance)
	}
	b.lookAt(opens)
	return false
}

// measure notes how long a flight of so many items took.
func (c *class[T]) measure(items int, took time.Duration) {
	if c.usual == 0 {
		c.usual = took
	} else {
		c.usual += (took - c.usual) / 8
	}
	c.noteQuickest(took)
	c.gathering.cost.observe(items, took)
}

// lateAt returns when f becomes late.
func (b *Batcher[T]) lateAt(f *flight[T]) time.Time {
	usual := b.classes[f.class].usual
	if usual > lateMax/lateFactor {
		return f.start.Add(lateMax)
	}
	return f.start.Add(max(lateFactor*usual, lateMin))
}

// lookAt makes sure that a worker looks at the gate by that time.
func (b *Batcher[T]) lookAt(at time.Time) {
	if b.gateArmed && !at.Before(b.gateAt) {
		return
	}
	b.gateArmed, b.gateAt = true, at
	d := time.Until(at)
	if b.gateTimer == nil {
		b.gateTimer = time.AfterFunc(d, b.passLate)
	} else {
		b.gateTimer.Reset(d)
	}
}

// passLate marks the flights that have become late and sends what the gate lets through now.
func (b *Batcher[T]) passLate() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.gateArmed = false
	for _, f := range b.flights {
		if !time.Now().Before(b.lateAt(f)) {
			f.late = true
		}
	}
	b.startWorkers()
}
