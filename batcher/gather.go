package batcher

import (
	"runtime"
	"time"

	"github.com/quorate/quorate/internal/base/bell"
)

// Gathering is what a worker does between two batches: it waits a moment, so that
// the callers whose items were just done can hand in their next ones. Callers
// that wait for each result before they submit again are the rule. With a database
// 20 ms away they commit about a fifth more for it; nearby it makes no difference.
//
// With one slot, they would otherwise fall into halves that take turns, one
// flying while the other queues. That pays the fixed cost of a flight (a sync, a
// round trip) twice for the same items, but lets callers prepare one half while
// the other flies. So one batch of all is better if the fixed cost, which is
// estimated from flights of different sizes, is most of a flight and they come
// back within it: the worker waits that long, at most, for about as many items as
// went out.
//
// With more slots flights overlap, and where the fixed cost is small halves do as
// well: nothing is gained by one batch of all.
// There the worker waits for half of what went out, so that neither the first
// caller to come back takes the slot for an item of its own, nor one flight
// grows at the cost of the others.
//
// If few come, these callers do not submit again at once, and gathering is left
// out for a while, longer each time. Meanwhile the gate is shut for anything less
// than a full batch. A batch of one item is not worth waiting after, so a lone
// caller never waits, nor does an idle batcher.
type gathering struct {
	flightsToSkip int // flights to go without
	backoff       int // how many the next fruitless one will cost
	cost          costModel
}

const (
	gatherDivisor    = 4 // at most this fraction of the flight's time
	gatherMin        = 50 * time.Microsecond
	gatherMax        = 5 * time.Millisecond
	gatherMaxBackoff = 256
)

// costModel estimates what a flight costs that carries nothing, by a least
// squares fit of flight times against sizes in which older flights count less and
// less. As long as the sizes hardly differ the last estimate stands.
type costModel struct {
	meanSize, meanTime, meanSizeSquared, meanSizeTime float64 // moving averages of size, time, and their products
	fixed                                             time.Duration
	known                                             bool
}

const costWeight = 1.0 / 16

func (c *costModel) observe(size int, took time.Duration) {
	n, t := float64(size), float64(took)
	if c.meanSize == 0 {
		c.meanSize, c.meanTime, c.meanSizeSquared, c.meanSizeTime = n, t, n*n, n*t
		return
	}
	c.meanSize += (n - c.meanSize) * costWeight
	c.meanTime += (t - c.meanTime) * costWeight
	c.meanSizeSquared += (n*n - c.meanSizeSquared) * costWeight
	c.meanSizeTime += (n*t - c.meanSizeTime) * costWeight
	variance := c.meanSizeSquared - c.meanSize*c.meanSize
	if variance < c.meanSize*c.meanSize/64 {
		return
	}
	perItem := max(0, (c.meanSizeTime-c.meanSize*c.meanTime)/variance)
	c.fixed, c.known = time.Duration(max(0, c.meanTime-perItem*c.meanSize)), true
}

// gatherTarget returns how many items should be queued after the batch of f, counted
// from how many, and how long they are worth waiting for.
func (b *Batcher[T]) gatherTarget(f *flight[T]) (from, target int, d time.Duration) {
	n := len(f.batch)
	from, d = b.classes[f.class].queue.len, min(f.took/gatherDivisor, gatherMax)
	if f.hasResults {
		from = f.queuedBeforeResults
	}
	c := &b.classes[f.class].gathering.cost
	overlaps := b.cfg.InFlight > 1 && !b.isSentSerially(f.class, n)
	if overlaps || c.known && 2*c.fixed < f.took {
		target = min((n+1)/2, b.cfg.MaxItems)
		return min(from, target), target, d
	}
	if c.known {
		d = min(d, c.fixed)
	}
	return from, min(from+n-n/16, b.cfg.MaxItems), d
}

// ResultsComing is an optional hint that can shorten the pause between batches. Call it from
// [Config.Flush], at most once, just before you deliver results to the goroutines that submitted
// the items. batch must be the slice that Flush received.
//
// Those goroutines often submit again as soon as they have a result, so after a flush the batcher
// may wait briefly for their next items. With the hint, it starts counting those items at this call
// instead of when Flush returns, and so does not wait for items that are already queued.
func (b *Batcher[T]) ResultsComing(batch []*Ticket[T]) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if f := b.flightOf(batch); f != nil {
		f.hasResults, f.queuedBeforeResults = true, b.classes[f.class].queue.len
	}
}

// gather waits for the items that are expected after the batch of f.
func (b *Batcher[T]) gather(f *flight[T]) {
	b.mu.Lock()
	from, target, d := b.gatherTarget(f)
	c := &b.classes[f.class]
	delaysSmall := f.class == large && b.classes[small].queue.len > 0
	switch {
	case len(f.batch) < 2:
		b.mu.Unlock()
		return
	case b.closed || b.hasFullBatch(f.class) || delaysSmall:
		b.mu.Unlock()
		return
	case c.queue.len >= target:
		b.mu.Unlock()
		runtime.Gosched() // stragglers would wait for the flights of others
		return
	case d < gatherMin:
		// Too short for a timer: let goroutines run that are ready to.
		b.mu.Unlock()
		runtime.Gosched()
		return
	case c.gathering.flightsToSkip > 0:
		c.gathering.flightsToSkip--
		b.mu.Unlock()
		return
	}
	if f.wake == nil {
		f.wake = make(chan struct{}, 1)
		f.timer = time.NewTimer(d)
	} else {
		f.timer.Reset(d)
	}
	f.gatherUntil = target
	b.waitingGatherers = append(b.waitingGatherers, f)
	b.mu.Unlock()

	select {
	case <-f.wake:
		f.timer.Stop()
		runtime.Gosched() // as above
	case <-f.timer.C:
	}

	b.mu.Lock()
	defer b.mu.Unlock()
	for i, g := range b.waitingGatherers {
		if g == f {
			b.waitingGatherers = append(b.waitingGatherers[:i], b.waitingGatherers[i+1:]...)
			break
		}
	}
	select {
	case <-f.wake: // it came together with the timer
	default:
	}
	switch got, hoped := c.queue.len-from, target-from; {
	case got < 0: // another worker took them
	case 2*got >= hoped:
		c.gathering.backoff = 0
	default:
		c.gathering.backoff = min(max(2*c.gathering.backoff, 4), gatherMaxBackoff)
		c.gathering.flightsToSkip = c.gathering.backoff
	}
}

// wakeGatherers wakes the workers that wait for no more than what is queued now.
func (b *Batcher[T]) wakeGatherers() {
	for _, f := range b.waitingGatherers {
		if b.classes[f.class].queue.len >= f.gatherUntil || b.closed || b.hasFullBatch(f.class) {
			bell.Ring(f.wake)
		}
	}
}
