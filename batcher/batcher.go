package batcher

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/option"
	"github.com/quorate/quorate/internal/base/retry"
)

// Errors of submission and of items that leave unsent. Test with errors.Is.
var (
	// ErrFull: TrySubmit found no room.
	ErrFull = errors.New("batcher: full")
	// ErrClosed: the batcher is closed, or was closed before the item was sent.
	ErrClosed = errors.New("batcher: closed")
	// ErrExpired: the item's time limit passed before it was sent.
	ErrExpired = errors.New("batcher: time limit passed")
	// ErrWithdrawn: the item was withdrawn before it was admitted.
	ErrWithdrawn = errors.New("batcher: withdrawn")
)

// Config sets up a [Batcher]. Zero fields take the defaults named with them.
type Config[T any] struct {
	// MaxItems bounds the items of a batch. Default 512.
	MaxItems int

	// MaxBytes bounds the summed sizes of a batch. An item above it travels
	// alone. Default 1 MiB.
	MaxBytes int

	// MaxPending bounds the items admitted and not yet done, queued and in
	// flight together. Default 16,384. Of this and of MaxPendingBytes, a quarter is
	// kept for small items.
	MaxPending int

	// MaxPendingBytes bounds their summed sizes. An item above it is admitted
	// when nothing else is pending. Default 256 MiB.
	MaxPendingBytes int

	// InFlight is the number of batches that may be flushed at the same time.
	// Default 1.
	InFlight int

	// Limit is the time an item may take from submission to the end of its
	// flush. Past it, queued items go to Drop with ErrExpired; those in flight go
	// to Overdue after a short grace (a tenth of Limit, 250 ms at most).
	// Default: no limit.
	Limit time.Duration

	// Flush handles a batch. It is called on a worker goroutine, never with an
	// empty batch, and the items count as in flight until it returns. The
	// context ends, with the cause ErrClosed, when Close gives up; Flush must
	// then return soon, since Close waits for it. The slice is reused after the
	// call. Required.
	Flush func(ctx context.Context, batch []*Ticket[T])

	// Skip is called when earlier has left its flight, with the next item of the
	// same key. If it returns an error, next is not worth sending any more: it goes
	// to Drop with that error, and Skip is called for the item behind it, with next
	// as the earlier one. It runs without locks held. May be nil.
	Skip func(next, earlier *Ticket[T]) error

	// Drop is called with each admitted item that leaves unsent: with ErrExpired,
	// with ErrClosed, or with the error of Skip or Withdraw. It runs without locks
	// held and must not call Close, which waits for it. May be nil.
	Drop func(t *Ticket[T], err error)

	// Overdue is called once with each item whose Limit passed while it was in
	// flight. The flush goes on, perhaps at the same time. It runs without locks
	// held and must not call Close, which waits for it. May be nil.
	Overdue func(t *Ticket[T])

	// Panicked is called when Flush panics, with the recovered value, or ends its
	// goroutine by runtime.Goexit, with a nil value. The batcher goes on with
	// the next batch. If it is nil, a panic of Flush is not recovered.
	Panicked func(batch []*Ticket[T], value any)
}

// Ticket carries one item through the batcher. Embed it in the item's own
// struct to save an allocation. Set the exported fields before submission and
// leave them alone until the item is done. A ticket is submitted once.
type Ticket[T any] struct {
	// Item is the caller's.
	Item T
	// Key orders items: see the package comment. Empty means no order.
	Key string
	// Size is the item's weight in bytes, not negative.
	Size int
	// Joins lets the item share a batch with others of its key that have Joins set, in their
	// order.
	Joins bool

	state      state
	isFollower bool // in flight with the item before it: see chain.go
	overdue    bool
	detached   bool
	deadline   time.Time
	links      [chains]links[T]
}

// Deadline is when the item's time limit passes. It is the zero time if there is
// no limit, and means nothing before the item was submitted.
func (t *Ticket[T]) Deadline() time.Time { return t.deadline }

type state uint8

const (
	fresh          state = iota
	blocked              // an older item of its key is pending
	ready                // may be sent
	inFlight             // given to Flush
	flushed              // done
	dropped              // left unsent
	withdrawnEarly       // before it was admitted
)

// Batcher is described in the package comment. Its methods are safe for
// concurrent use.
type Batcher[T any] struct {
	inside[T]
	cfg   Config[T]
	ctx   context.Context // for Flush; ends when Close gives up
	abort context.CancelCauseFunc

	follows func(next, earlier T) bool // may be nil: see chain.go
	thrifty bool                       // see thrift.go

	mu      sync.Mutex
	classes [classes]class[T]     // by size
	age     fifo[T]               // all pending items
	keys    map[string]*Ticket[T] // the youngest pending item of each key
	adm     admission
	closed  bool
	idle    chan struct{} // closed when nothing is pending; made by Close
	telling int           // calls of Drop or Overdue under way
	stats   Stats

	flights []*flight[T]
	flying  int           // items in flight
	apart   int           // items in flight that left their batch: see Detach
	between int           // workers between two batches, which keep their slot
	resting []*flight[T]  // whose workers have nothing to do
	quit    chan struct{} // closed when everything is done; ends the workers
	over    bool          // quit is closed

	gatherers []*flight[T] // whose workers gather
	reserved  bool         // the only slot is kept for small items

	gateTimer *time.Timer
	gateArmed bool
	gateAt    time.Time // when it fires

	timer *time.Timer // for Limit
	armed bool
}

// Stats is a snapshot of a batcher.
type Stats struct {
	// Queued is the number of admitted items that were not sent yet.
	Queued int
	// InFlight is the number of items in batches that are being flushed.
	InFlight int
	// PendingBytes is the summed size of both.
	PendingBytes int
	// Flights is the number of batches being flushed.
	Flights int
	// Waiting is the number of callers blocked in Submit for want of room.
	Waiting int

	// Items, Batches and Bytes count what was given to Flush since the start.
	Items, Batches, Bytes uint64
	// Largest is the item count of the largest batch so far.
	Largest int
	// Rejected counts submissions that found no room or gave up waiting for it.
	Rejected uint64
	// Dropped counts items that were admitted and left unsent: expired,
	// withdrawn, or queued when Close gave up.
	Dropped uint64
}

// New returns a batcher. It fails if cfg has no Flush or a negative bound.
func New[T any](cfg Config[T]) (*Batcher[T], error) {
	if cfg.Flush == nil {
		return nil, errors.New("batcher: no Flush")
	}
	if err := cmp.Or(
		option.Default("Config.MaxItems", &cfg.MaxItems, 512),
		option.Default("Config.MaxBytes", &cfg.MaxBytes, 1<<20),
		option.Default("Config.MaxPending", &cfg.MaxPending, 16384),
		option.Default("Config.MaxPendingBytes", &cfg.MaxPendingBytes, 256<<20),
		option.Default("Config.InFlight", &cfg.InFlight, 1),
		option.Default("Config.Limit", &cfg.Limit, 0),
	); err != nil {
		return nil, fmt.Errorf("batcher: %w", err)
	}
	b := &Batcher[T]{
		cfg:  cfg,
		age:  fifo[T]{chain: byAge},
		keys: make(map[string]*Ticket[T]),
		adm:  admission{maxItems: cfg.MaxPending, maxBytes: cfg.MaxPendingBytes},
		quit: make(chan struct{}),
	}
	for i := range b.classes {
		b.classes[i].queue.chain = byReadiness
	}
	hidden.Of(&b.inside).b = b
	b.ctx, b.abort = context.WithCancelCause(context.Background())
	return b, nil
}

// Submit admits t, waiting for room until ctx ends. It returns nil once the
// item is queued, an error that matches the context's error and cause if ctx ended
// first, ErrClosed or ErrWithdrawn. When it returns an error the item is not in
// the batcher and never will be.
func (b *Batcher[T]) Submit(ctx context.Context, t *Ticket[T]) error {
	if ctx.Err() != nil {
		return notAdmitted(ctx)
	}
	b.mu.Lock()
	if b.closed {
		b.mu.Unlock()
		return ErrClosed
	}
	if b.adm.tryAcquire(t.Size, b.classOf(t)) {
		return b.insert(t)
	}
	w := b.adm.enqueue(t.Size, b.classOf(t))
	b.mu.Unlock()
	select {
	case <-w.granted:
		b.mu.Lock()
	case <-ctx.Done():
		b.mu.Lock()
		if !w.settled { // otherwise room came at the same moment
			b.adm.abandon(w)
			b.stats.Rejected++
			b.mu.Unlock()
			return notAdmitted(ctx)
		}
	}
	if w.refused {
		b.mu.Unlock()
		return ErrClosed
	}
	if b.closed {
		// Room came just before Close did, which does not wait for callers that
		// have not used it.
		b.adm.release(t.Size, b.classOf(t))
		b.mu.Unlock()
		return ErrClosed
	}
	return b.insert(t)
}

func notAdmitted(ctx context.Context) error {
	return fmt.Errorf("batcher: not admitted: %w", retry.Ended(ctx))
}

// TrySubmit admits t if there is room now. It never blocks. It returns nil,
// ErrFull, ErrClosed or ErrWithdrawn.
func (b *Batcher[T]) TrySubmit(t *Ticket[T]) error {
	b.mu.Lock()
	if b.closed {
		b.mu.Unlock()
		return ErrClosed
	}
	if !b.adm.tryAcquire(t.Size, b.classOf(t)) {
		b.stats.Rejected++
		b.mu.Unlock()
		return ErrFull
	}
	return b.insert(t)
}

// insert queues an admitted item. It is called with the lock held and releases
// it.
func (b *Batcher[T]) insert(t *Ticket[T]) error {
	if t.state != fresh || t.Size < 0 {
		withdrawn := t.state == withdrawnEarly
		b.adm.release(t.Size, b.classOf(t))
		b.mu.Unlock()
		switch {
		case withdrawn:
			return ErrWithdrawn
		case t.Size < 0:
			panic("batcher: ticket of negative size")
		}
		panic("batcher: ticket submitted twice")
	}
	b.enter(t)
	if t.Key == "" {
		b.makeReady(t)
	} else if last := b.keys[t.Key]; last == nil {
		b.keys[t.Key] = t
		b.makeReady(t)
	} else {
		t.state = blocked
		t.links[byKey].prev, last.links[byKey].next = last, t
		b.keys[t.Key] = t
	}
	b.gathered()
	b.startWorkers()
	b.mu.Unlock()
	return nil
}

// enter makes an admitted item pending, and begins its time limit.
func (b *Batcher[T]) enter(t *Ticket[T]) {
	b.age.push(t)
	if b.cfg.Limit > 0 {
		t.deadline = time.Now().Add(b.cfg.Limit)
		b.arm(t.deadline)
	}
}

func (b *Batcher[T]) makeReady(t *Ticket[T]) {
	t.state = ready
	b.classes[b.classOf(t)].queue.push(t)
}

// Withdraw takes t back if it was not sent yet, and gives it to Drop with err. It
// returns true if t is not in a batch and never will be: it was withdrawn now, or
// left the queue unsent before. It returns false if t was given to Flush. One that
// was not admitted yet is refused with ErrWithdrawn when it would be, and Drop
// does not hear of it.
func (b *Batcher[T]) Withdraw(t *Ticket[T], err error) bool {
	if b.withdraw(t, err) {
		return true
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if t.state == fresh {
		t.state = withdrawnEarly
	}
	return t.state == dropped || t.state == withdrawnEarly
}

// withdraw drops t if it is queued, and reports whether it was.
func (b *Batcher[T]) withdraw(t *Ticket[T], err error) bool {
	b.mu.Lock()
	if t.state != ready && t.state != blocked {
		b.mu.Unlock()
		return false
	}
	b.telling++
	b.drop(t)
	b.startWorkers()
	b.mu.Unlock()
	if b.cfg.Drop != nil {
		b.cfg.Drop(t, err)
	}
	b.told()
	return true
}

// drop takes an item off the books that leaves unsent. The caller calls Drop.
func (b *Batcher[T]) drop(t *Ticket[T]) {
	b.remove(t)
	t.state = dropped
	b.stats.Dropped++
}

// remove unlinks an item that leaves the queue unsent or is done, and lets the
// next item of its key come forward.
func (b *Batcher[T]) remove(t *Ticket[T]) {
	if t.state == ready {
		b.classes[b.classOf(t)].queue.remove(t)
	}
	if t.Key != "" {
		switch prev, next := t.unlink(byKey); {
		case next == nil && prev == nil:
			delete(b.keys, t.Key)
		case next == nil:
			b.keys[t.Key] = prev
		case prev == nil && next.state == blocked:
			b.makeReady(next)
		}
	}
	b.age.remove(t)
	t.state = flushed
	b.adm.release(t.Size, b.classOf(t))
	b.checkIdle()
}

// Stats returns a snapshot of the counters.
func (b *Batcher[T]) Stats() Stats {
	b.mu.Lock()
	defer b.mu.Unlock()
	s := b.stats
	s.Queued = b.age.len - b.flying - b.apart
	s.InFlight = b.flying + b.apart
	s.Flights = len(b.flights)
	s.PendingBytes = b.adm.bytes
	s.Waiting = b.adm.waiting[small].Len() + b.adm.waiting[large].Len()
	return s
}
