package actor

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"

	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/store"
)

// scans is the lane of reads over many rows. Each is a request of its own, so that a long one
// does not hold up the loads.
//
// Scans with the same key share a request: singleflight runs one scan and gives the result to all callers. That scan
// waits for its turn in the batcher, and its key is forgotten just before the request is sent, so no caller gets what
// was read before its call. singleflight knows neither bounds nor contexts; the lane adds those.
type scans struct {
	b         *batcher.Batcher[*scan]
	limit     time.Duration
	trouble   trouble
	maxJoined int

	mu     sync.Mutex // also held for DoChan and Forget, so that group and queued have the same keys
	group  singleflight.Group
	queued map[string]*scanCallers
	joined int // callers without a ticket, whom the batcher does not count
}

// scan is one call. Its result is untyped, as singleflight's is.
type scan struct {
	ticket  batcher.Ticket[*scan]
	key     string
	run     func(context.Context) (any, error)
	reader  reader[any]
	callers *scanCallers // guarded by the lane's lock
}

// scanCallers are those who wait for one request. They are fixed once the key is forgotten.
type scanCallers struct {
	readers []reader[any]
	joined  int
	turn    chan context.Context // gets the request's context, or is closed if there is none
	served  sync.WaitGroup
}

func newScans(st *store.Store, o *options) (*scans, error) {
	l := &scans{limit: st.TimeLimit(), trouble: troubleOf(st.Engine()), maxJoined: o.maxPending, queued: make(map[string]*scanCallers)}
	var err error
	l.b, err = batcher.New(batcher.Config[*scan]{
		MaxItems:        1,
		MaxPending:      o.maxPending,
		MaxPendingBytes: o.maxPendingBytes,
		InFlight:        cmp.Or(o.readInFlight, st.Traits().Readers),
		Limit:           l.limit,
		Flush:           func(ctx context.Context, batch []*batcher.Ticket[*scan]) { l.send(ctx, batch[0].Item) },
		Drop: func(t *batcher.Ticket[*scan], err error) {
			if errors.Is(err, batcher.ErrExpired) {
				err = l.trouble.explain(errQueuedTooLong)
			}
			if c, first := l.forget(t.Item); first {
				c.fail(err)
				l.finish(c)
			}
		},
		Overdue: func(t *batcher.Ticket[*scan]) {
			c, first := l.forget(t.Item)
			c.fail(l.trouble.explain(errReadOverdue))
			if first {
				l.finish(c)
			}
		},
	})
	return l, err
}

// submit admits a scan. Up to maxJoined scans may join a queued scan with the same key, without a ticket of their own.
// Any other scan needs room in the batcher's queue.
func (l *scans) submit(ctx context.Context, s *scan, try bool) {
	if ctx.Err() != nil {
		s.reader.fail(nil) // with the context's error
		return
	}
	l.mu.Lock()
	if l.queued[s.key] != nil && l.joined < l.maxJoined {
		l.enter(s).joined++
		l.joined++
		l.mu.Unlock()
		return
	}
	l.mu.Unlock()

	s.ticket.Item, s.ticket.Size = s, len(s.key)+64
	var err error
	if try {
		err = l.b.TrySubmit(&s.ticket)
	} else {
		err = l.b.Submit(ctx, &s.ticket)
	}
	if err != nil {
		s.reader.fail(notApplied("read", err))
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.enter(s)
}

// enter hands an admitted scan to singleflight, once: its turn may come before submit gets to
// that. It is called with the lock held.
func (l *scans) enter(s *scan) *scanCallers {
	if s.callers != nil {
		return s.callers
	}
	c := l.queued[s.key]
	if c == nil {
		c = &scanCallers{turn: make(chan context.Context, 1)}
		l.queued[s.key] = c
	}
	s.callers, c.readers = c, append(c.readers, s.reader)
	result := l.group.DoChan(s.key, func() (any, error) {
		if request, ok := <-c.turn; ok {
			return s.perform(request)
		}
		return nil, context.Canceled
	})
	c.served.Go(func() {
		if r := <-result; r.Val != nil {
			s.reader.deliver(r.Val, r.Err)
		} else {
			s.reader.fail(notApplied("read", r.Err))
		}
	})
	return c
}

// perform sends the request. There is no value if it was cut short or panicked. It has a goroutine
// of its own, since DoChan ends the process on a panic and never answers after runtime.Goexit.
func (s *scan) perform(request context.Context) (value any, err error) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer func() {
			if value == nil {
				err = &PanicError{Value: recover()}
			}
		}()
		value, err = s.run(request)
	}()
	<-done
	if cause := cutShort(request, err); cause != nil {
		return nil, cause
	}
	return value, err
}

// forget keeps later calls from joining the callers of s. Several of those callers may have a ticket, so forget may be
// called again for the same callers. Only the first call reports first, and has to be followed by finish.
func (l *scans) forget(s *scan) (c *scanCallers, first bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	c = l.enter(s)
	if first = l.queued[s.key] == c; first {
		l.group.Forget(s.key)
		delete(l.queued, s.key)
	}
	return c, first
}

// send gives a scan its turn, unless all its callers have left. The request is cancelled when the last caller leaves.
func (l *scans) send(ctx context.Context, s *scan) {
	c, first := l.forget(s)
	if !first {
		return
	}
	request, cancel := context.WithTimeoutCause(ctx, l.limit, errReadOverdue)
	defer cancel()
	a := &audience{leave: cancel}
	for _, r := range c.readers {
		if ctx := r.caller(); ctx != nil && ctx.Err() == nil {
			a.callers = append(a.callers, ctx)
		}
	}
	if len(a.callers) > 0 {
		a.follow()
		defer a.dismiss()
		c.turn <- request
	}
	l.finish(c)
}

// finish waits until all callers have their results.
func (l *scans) finish(c *scanCallers) {
	close(c.turn)
	c.served.Wait()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.joined -= c.joined
}

func (c *scanCallers) fail(err error) {
	for _, r := range c.readers {
		r.fail(notApplied("read", err))
	}
}
