package batcher

import (
	"time"

	"github.com/quorate/quorate/internal/base/overload"
)

// flight is one batch on its way. It belongs to one worker, which uses it again for
// the next batch.
type flight[T any] struct {
	resume chan struct{} // wakes the worker, which rests
	batch  []*Ticket[T]
	bytes  int
	start  time.Time
	class  int
	isLate bool // takes much longer than usual: see gate.go
	took   time.Duration

	startedAlone bool // its class had no other flight at its start

	isPaced bool             // the pace has limited its size
	request overload.Request // for the pace, if the batcher has a policy

	hasResults          bool // queuedBeforeResults is set
	queuedBeforeResults int  // queue length when the results began to come
	gatherUntil         int  // what a worker that gathers waits for: see gather.go
	wake                chan struct{}
	timer               *time.Timer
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

// startWorkers wakes or starts as many workers as there are batches to send now.
// Workers that have nothing to do rest until the batcher is closed: a goroutine
// that has flushed before has a stack that is large enough.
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

// work flushes the batch of f and then whatever has gathered, until nothing is
// left to send. Between batches it keeps its slot. Then it rests.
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

// flush gives the batch to the owner and settles its items. It does not return
// if Flush ends the goroutine by runtime.Goexit.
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

// finishFlight removes the items of a flushed batch from the pending items. If the worker's
// goroutine is ending, others take over its slot.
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
	b.classes[f.class].measure(f)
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

// dropObsoleteSuccessors drops the items behind t that Config.Skip finds obsolete. They are blocked while t is
// pending, so none of them is sent meanwhile. skip is called with the lock held, and releases it
// while Config.Skip runs.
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
