package batcher

import "time"

// flight is one batch on its way. It belongs to one worker, which uses it again for
// the next batch.
type flight[T any] struct {
	resume chan struct{} // wakes the worker, which rests
	batch  []*Ticket[T]
	start  time.Time
	class  int
	late   bool // takes much longer than usual: see gate.go
	took   time.Duration

	coming bool // queued is set
	queued int  // queue length when the results began to come
	target int  // what a worker that gathers waits for: see gather.go
	wake   chan struct{}
	timer  *time.Timer
}

// take forms the next batch in f, if one should be sent now. Items whose time
// limit has passed stay behind for the timer, which is about to fire.
func (b *Batcher[T]) take(f *flight[T]) bool {
	kind, ok := b.next()
	if !ok {
		return false
	}
	queue := &b.classes[kind].queue
	now := time.Now()
	batch := f.batch[:0]
	bytes := 0
	for t := queue.head; t != nil && len(batch) < b.cfg.MaxItems; {
		next := t.links[byReadiness].next
		if b.cfg.Limit == 0 || t.deadline.After(now) {
			if len(batch) > 0 && t.Size > b.cfg.MaxBytes-bytes {
				break
			}
			queue.remove(t)
			t.state = inFlight
			batch = append(batch, t)
			bytes += t.Size
			for j := t.links[byKey].next; j != nil && t.Joins && j.Joins; j = j.links[byKey].next {
				fits := len(batch) < b.cfg.MaxItems && j.Size <= b.cfg.MaxBytes-bytes
				expired := b.cfg.Limit > 0 && !j.deadline.After(now)
				if !fits || expired {
					break
				}
				j.state = inFlight
				batch = append(batch, j)
				bytes += j.Size
			}
		}
		t = next
	}
	if b.follows != nil {
		batch, bytes = b.addFollowers(batch, bytes, kind)
	}
	clear(batch[len(batch):cap(batch)])
	f.batch = batch
	if len(batch) == 0 {
		return false
	}
	f.start, f.class, f.late, f.coming = now, kind, false, false
	b.flights = append(b.flights, f)
	b.flying += len(batch)
	b.stats.Batches++
	b.stats.Items += uint64(len(batch))
	b.stats.Bytes += uint64(bytes)
	b.stats.Largest = max(b.stats.Largest, len(batch))
	return true
}

// startWorkers wakes or starts as many workers as there are batches to send now.
// Workers that have nothing to do rest until the batcher is closed: a goroutine
// that has flushed before has a stack that is large enough.
func (b *Batcher[T]) startWorkers() {
	for {
		if _, ok := b.next(); !ok {
			return
		}
		n := len(b.resting)
		if n == 0 {
			f := &flight[T]{resume: make(chan struct{}, 1)}
			if !b.take(f) {
				return
			}
			go b.work(f)
			continue
		}
		f := b.resting[n-1]
		if !b.take(f) {
			return
		}
		b.resting = b.resting[:n-1]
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
		b.between--
		ok := b.take(f)
		if ok {
			b.startWorkers()
		} else {
			clear(f.batch)
			b.resting = append(b.resting, f)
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
		b.settle(f, alive)
	}()
	b.cfg.Flush(b.ctx, f.batch)
	alive = true
}

// settle takes the items of a flushed batch off the books. If the worker's
// goroutine is ending, others take over its slot.
func (b *Batcher[T]) settle(f *flight[T], alive bool) {
	took := time.Since(f.start)
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.cfg.Skip != nil {
		for _, t := range f.batch {
			if !t.detached && t.links[byKey].next != nil {
				b.skip(t)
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
			b.flying--
		}
	}
	f.took = took
	b.classes[f.class].measure(len(f.batch), f.took)
	for _, t := range f.batch {
		if !t.detached {
			b.remove(t)
		}
	}
	b.gathered() // items whose key was in flight are ready now
	b.reserve(f)
	if alive {
		b.between++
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
	b.flying--
	b.apart++
	return func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		if b.cfg.Skip != nil && t.links[byKey].next != nil {
			b.skip(t)
		}
		b.apart--
		b.remove(t)
		b.startWorkers()
	}
}

// skip drops those behind t that are not worth sending any more. While t is on the
// books they are blocked, so none of them is sent meanwhile. It is called with the
// lock held, and releases it while the owner's code runs.
func (b *Batcher[T]) skip(t *Ticket[T]) {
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
