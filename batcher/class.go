package batcher

import (
	"time"

	"github.com/quorate/quorate/internal/base/overload"
)

// Items are divided into classes, and a batch has items of only one class. By default the classes are
// small and large, so that small items do not wait behind megabytes of data. An item is large if fewer
// than 64 of its size fill a batch.
//
// A slot is one of the Config.InFlight concurrent flushes. Large batches may use all slots but one. If
// there is only one slot, the classes alternate: see reserveSlotForSmall.
const (
	small = iota
	large
	sizeClasses
)

// class holds the queue and the flight statistics of one class of items.
type class[T any] struct {
	maxItems   int // per batch
	maxFlights int

	flights          int
	queue            fifo[T]       // items that may be sent
	meanDuration     time.Duration // the moving average of a flight's duration
	minDuration      time.Duration // the shortest recent flight: see thrift.go
	unloadedDuration time.Duration // see eager.go
	gathering        gathering
	pace             overload.Pace // used only with a policy
}

// maxReserved bounds the time that small items have the slot to themselves.
const maxReserved = time.Second

func (b *Batcher[T]) addClass(maxItems, maxFlights int) {
	b.classes = append(b.classes, class[T]{maxItems: maxItems, maxFlights: maxFlights, queue: fifo[T]{list: byReadiness}})
}

func (b *Batcher[T]) classOf(t *Ticket[T]) int {
	if b.groupOf == nil {
		return b.sizeClassOf(t)
	}
	if group, ok := b.groupOf(t.Item); ok {
		return firstGroup + group
	}
	return ungrouped
}

func (b *Batcher[T]) sizeClassOf(t *Ticket[T]) int {
	if t.Size > b.cfg.MaxBytes/64 {
		return large
	}
	return small
}

// nextClass returns the class of which a batch should be sent now, if there is one.
func (b *Batcher[T]) nextClass() (class int, ok bool) {
	isReservedForSmall := b.reservedForSmall && !b.closed
	switch {
	case b.groupOf != nil:
		return b.nextGroup()
	case !isReservedForSmall && b.shouldSend(large):
		return large, true
	case b.shouldSend(small):
		return small, true
	}
	return 0, false
}

// reserveSlotForSmall shares a single slot fairly. If small items had to wait for the large batch of
// f, they get the slot to themselves for as long as that batch took.
func (b *Batcher[T]) reserveSlotForSmall(f *flight[T]) {
	if b.cfg.InFlight > 1 || f.class != large || b.classes[small].queue.len == 0 {
		return
	}
	b.reservedForSmall = true
	time.AfterFunc(min(f.took, maxReserved), func() {
		b.mu.Lock()
		defer b.mu.Unlock()
		b.reservedForSmall = false
		b.startWorkers()
	})
}
