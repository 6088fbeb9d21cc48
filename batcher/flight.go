package batcher

import (
	"time"

	"github.com/quorate/quorate/internal/base/overload"
)

// flight is a batch that is being flushed. Each worker goroutine owns one flight, and reuses it for
// its next batch.
type flight[T any] struct {
	resume chan struct{} // wakes the idle worker
	batch  []*Ticket[T]
	bytes  int
	start  time.Time
	class  int
	isLate bool // takes much longer than usual: see gate.go
	took   time.Duration

	startedAlone bool // its class had no other flight at its start

	isPaced bool             // the pace has limited its size
	request overload.Request // for the pace, if the batcher has a policy

	hasResults          bool          // ResultsComing was called
	queuedBeforeResults int           // the length of the queue at that call
	gatherUntil         int           // the length of the queue at which the worker stops gathering
	wake                chan struct{} // ends the gathering early
	timer               *time.Timer   // limits the gathering
}

// flightOf returns the flight that carries batch, or nil if the items were detached.
func (b *Batcher[T]) flightOf(batch []*Ticket[T]) *flight[T] {
	for _, f := range b.flights {
		if &f.batch[0] == &batch[0] {
			return f
		}
	}
	return nil
}

// startWorkers gives each batch that should be sent now to an idle or a new worker. Idle workers are
// kept until Close, because their stacks have already grown to the size that Flush needs.
func (b *Batcher[T]) startWorkers() {
	for {
		if _, ok := b.nextClass(); !ok {
			return
		}
		n := len(b.idleWorkers)
		if n == 0 {
			f := &flight[T]{resume: make(chan struct{}, 1)}
			if !b.formBatch(f) {
				return
			}
			go b.work(f)
			continue
		}
		f := b.idleWorkers[n-1]
		if !b.formBatch(f) {
			return
		}
		b.idleWorkers = b.idleWorkers[:n-1]
		f.resume <- struct{}{}
	}
}

// work is a worker's loop. It flushes the batch of f, and then further batches for as long as there
// are any. It then sleeps until startWorkers gives it another batch.
func (b *Batcher[T]) work(f *flight[T]) {
	for {
		b.flush(f)
		b.gather(f)
		b.mu.Lock()
		b.gatheringWorkers--
		ok := b.formBatch(f)
		if ok {
			b.startWorkers()
		} else {
			clear(f.batch)
			b.idleWorkers = append(b.idleWorkers, f)
		}
		b.mu.Unlock()
		if ok {
			continue
		}
		select {
		case <-f.resume:
		case <-b.quit:
			return
		}
	}
}

// flush calls Config.Flush, and finishes the flight even after a panic. It does not return if Flush
// calls runtime.Goexit.
func (b *Batcher[T]) flush(f *flight[T]) {
	alive := false
	defer func() {
		if !alive && b.cfg.Panicked != nil {
			value := recover()
			alive = value != nil
			b.cfg.Panicked(f.batch, value)
		}
		b.finishFlight(f, alive)
	}()
	b.cfg.Flush(b.ctx, f.batch)
	alive = true
}

// finishFlight removes a flushed batch from the pending items, and updates the statistics. A worker
// that is alive keeps its slot. Otherwise its goroutine is ending, and another worker takes over.
func (b *Batcher[T]) finishFlight(f *flight[T], alive bool) {
	took := time.Since(f.start)
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.cfg.Skip != nil {
		for _, t := range f.batch {
			if !t.detached && t.links[byKey].next != nil {
				b.dropObsoleteSuccessors(t)
			}
		}
	}
	for i, g := range b.flights {
		if g == f {
			last := len(b.flights) - 1
			b.flights[i], b.flights[last] = b.flights[last], nil
			b.flights = b.flights[:last]
			break
		}
	}
	for _, t := range f.batch {
		if !t.detached {
			b.flushingItems--
		}
	}
	f.took = took
	b.classes[f.class].flights--
	if !b.wasCutShort(f) {
		b.classes[f.class].measure(f)
	}
	for _, t := range f.batch {
		if !t.detached {
			b.remove(t)
		}
	}
	if b.policy != nil {
		b.adjustPace(f)
	}
	b.wakeGatherers() // items whose key was in flight are ready now
	b.reserveSlotForSmall(f)
	if alive {
		b.gatheringWorkers++
	} else {
		b.startWorkers()
	}
}

// Detach keeps one slow item from delaying later batches. Call it only from [Config.Flush], with
// the item's ticket t. Flush can then return while you finish the item in another goroutine.
//
// Call done exactly once, when the item has finished. Until then, the item stays in flight, and
// both [Batcher.Close] and later items with the same key wait for it.
func (b *Batcher[T]) Detach(t *Ticket[T]) (done func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	t.detached = true
	b.flushingItems--
	b.detachedItems++
	return func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		if b.cfg.Skip != nil && t.links[byKey].next != nil {
			b.dropObsoleteSuccessors(t)
		}
		b.detachedItems--
		b.remove(t)
		b.startWorkers()
	}
}

// dropObsoleteSuccessors drops the later items of t's key for which Config.Skip returns an error. The
// caller holds the lock, which is released while Config.Skip runs. That is safe because those items
// stay blocked while t is pending.
func (b *Batcher[T]) dropObsoleteSuccessors(t *Ticket[T]) {
	for earlier := t; ; {
		next := t.links[byKey].next
		if next == nil || next.state != blocked {
			return
		}
		b.mu.Unlock()
		err := b.cfg.Skip(next, earlier)
		if err != nil && b.withdraw(next, err) {
			earlier = next
		}
		b.mu.Lock()
		if err == nil {
			return
		}
	}
}
