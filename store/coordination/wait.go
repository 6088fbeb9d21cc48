package coordination

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/bell"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// queue holds the contenders in this process that wait for the same lock, in order of arrival. Only the first of them
// sends requests to the database. It is guarded by Provider.mu.
type queue struct {
	waiters []*waiter
	last    lastResult
}

// lastResult is what a contender's latest requests have found. The first contender of a queue passes it on to the next.
type lastResult struct {
	held    bool  // another holder had the lock at the last response
	lastErr error // the error of the requests since that response, or nil
	fence   int64 // the first fencing token that the queue has seen since it was last served, or 0
}

// waiter is a contender's place in a queue.
type waiter struct {
	first chan struct{} // closed when the waiter becomes the first of its queue, or is dismissed
	wake  chan struct{} // receives a value when a holder in this process has released the lock

	isDismissed bool // the waiter was removed from the queue, and may try without being the first
}

// dismissFollowers removes all waiters but the first from a queue, so that they try at once. Any that are refused join
// the queue again.
func (p *Provider) dismissFollowers(key string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	q := p.waiting[key]
	for _, w := range q.waiters[1:] {
		w.isDismissed = true
		close(w.first)
	}
	q.waiters = q.waiters[:1]
}

func (p *Provider) leaveQueue(key string, w *waiter) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if w.isDismissed {
		return
	}
	q := p.waiting[key]
	i := slices.Index(q.waiters, w)
	q.waiters = slices.Delete(q.waiters, i, i+1)
	switch {
	case len(q.waiters) == 0:
		delete(p.waiting, key)
	case i == 0:
		close(q.waiters[0].first)
	}
}

// wakeFirst ends the pause of the first waiter in the queue with this key, if there is one.
func (p *Provider) wakeFirst(key string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if q := p.waiting[key]; q != nil {
		bell.Ring(q.waiters[0].wake)
	}
}

// contender is one call that tries to acquire a lock which others may hold.
type contender struct {
	p     *Provider
	queue string
	pause time.Duration // between two polls

	// try requests the lock. It is safe to call again after any error, because a lock that an earlier attempt acquired
	// is granted again.
	try func(ctx context.Context) (granted bool, err error)
	// poll reads the lock's state, and reports whether to call try now.
	poll func(ctx context.Context) (ready bool, err error)
	// abandon releases, in the background, whatever the attempts may have acquired or left in the database. It is
	// called after a failure if an attempt had an unknown outcome, or if one was refused and refusalLeavesRows is true.
	abandon func()
	// refusalLeavesRows is true if even a refused attempt writes something, such as a reservation.
	refusalLeavesRows bool
	// skipsQueue is true if many contenders can hold the lock at once. The first attempt then bypasses the queue. Once
	// the first waiter of the queue has the lock, all the others try too.
	skipsQueue bool

	lastResult
	waiter     *waiter
	refused    bool // an attempt was refused
	unanswered bool // a request had an unknown outcome
	follows    bool // the contender was dismissed, because the first of its queue has just got the lock
}

// isOvertaken reports whether the holder with this fencing token acquired the lock while the contender's queue was
// waiting. If the queue has not seen a token yet, it records this one.
func (c *contender) isOvertaken(fence int64) bool {
	c.fence = cmp.Or(c.fence, fence)
	return fence != c.fence
}

// jitter is the fraction by which pauses vary at random.
const jitter = 0.1

// waitMode says how long a contender keeps trying.
type waitMode uint8

const (
	tryOnce       waitMode = iota // until it finds the lock held or the database unavailable
	untilAnswered                 // until it finds the lock held, or its context ends
	untilFree                     // until its context ends
)

// contend tries to acquire the lock for as long as how specifies. Before it fails with [ErrWouldBlock], it polls once
// to check that the holder is still live. It resends a request whose response was lost.
func (c *contender) contend(ctx context.Context, how waitMode) (err error) {
	wait := how == untilFree
	if wait && !c.skipsQueue {
		if err := c.queueUp(ctx); err != nil {
			return err
		}
	}
	defer func() {
		if c.waiter != nil {
			c.p.leaveQueue(c.queue, c.waiter)
		}
		mayHaveLeftRows := c.unanswered || c.refused && c.refusalLeavesRows
		if err != nil && mayHaveLeftRows {
			c.abandon()
		}
	}()
	if c.held { // the holder may be the previous waiter, whose release wakes this one
		if err := c.await(ctx, c.pause); err != nil {
			return err
		}
	}
	began := time.Now()
	for polled := false; ; {
		granted, err := c.try(ctx)
		c.recordResult(ctx, true, err)
		if granted {
			if c.skipsQueue && c.waiter != nil {
				c.p.dismissFollowers(c.queue)
			}
			return nil
		}
		c.refused = c.refused || err == nil
		pause := c.pause
		held := engine.HeldUp(err) // another transaction has briefly locked the row
		outcome := engine.OutcomeOf(err)
		resend := outcome != engine.NotApplied || held
		switch {
		case err == nil && !wait:
			if !polled {
				polled = true
				if ready, err := c.poll(ctx); ready && err == nil {
					c.held = false
					continue
				}
			}
			return ErrWouldBlock
		case err == nil && c.waiter == nil:
			if err := c.queueUp(ctx); err != nil {
				return err
			}
			continue
		case err == nil:
		case how != tryOnce && ctx.Err() != nil:
			return waitError(ctx, c.lastErr)
		case !isTransient(err), how == tryOnce && (!resend || time.Since(began) > c.p.limit):
			return c.lastErr
		case resend:
			pause = resendPause
		}
		if err := c.await(ctx, pause); err != nil {
			return err
		}
	}
}

// queueUp joins the queue, and waits until the contender is the first or is dismissed. It then takes over the queue's
// last result. If ctx ends first, it leaves the queue and returns an error.
func (c *contender) queueUp(ctx context.Context) error {
	p, w := c.p, &waiter{first: make(chan struct{}), wake: make(chan struct{}, 1)}
	p.mu.Lock()
	q := p.waiting[c.queue]
	if q == nil {
		if p.waiting == nil {
			p.waiting = make(map[string]*queue)
		}
		q = new(queue)
		p.waiting[c.queue] = q
		close(w.first)
	}
	q.waiters = append(q.waiters, w)
	p.mu.Unlock()
	select {
	case <-w.first:
	case <-ctx.Done():
	}
	p.mu.Lock()
	c.held, c.lastErr, c.fence = c.held || q.last.held, q.last.lastErr, q.last.fence
	c.follows = w.isDismissed
	p.mu.Unlock()
	if ctx.Err() != nil {
		p.leaveQueue(c.queue, w)
		return waitError(ctx, c.lastErr)
	}
	if !c.follows {
		c.waiter = w
	}
	return nil
}

// await pauses, and then polls until another attempt may succeed. After an error, it returns without polling, because
// the next attempt also shows whether the database is back.
func (c *contender) await(ctx context.Context, pause time.Duration) error {
	var wake chan struct{}
	if c.waiter != nil {
		wake = c.waiter.wake
	}
	for {
		timer := time.NewTimer(jittered(pause, jitter))
		ready := c.lastErr != nil
		select {
		case <-timer.C:
		case <-wake: // the lock was just released
			ready = true
		case <-ctx.Done():
		}
		timer.Stop()
		if ctx.Err() != nil {
			return waitError(ctx, c.lastErr)
		}
		if ready {
			return nil
		}
		ready, err := c.poll(ctx)
		c.recordResult(ctx, !ready, err)
		if ready && err == nil {
			return nil
		}
		if err != nil && !isTransient(err) {
			return c.lastErr
		}
		pause = c.pause
	}
}

// recordResult records the result of a request: its error, or else whether the lock was held. If the contender is the
// first of a queue, it also stores the result there.
func (c *contender) recordResult(ctx context.Context, held bool, err error) {
	c.unanswered = c.unanswered || err != nil && engine.OutcomeOf(err) != engine.NotApplied
	hasResult := c.held || c.lastErr != nil
	switch {
	case err == nil:
		c.held, c.lastErr = held, nil
	case ctx.Err() != nil && !errors.Is(err, engine.ErrUnavailable) && hasResult:
		// The caller's context interrupted the request, so the previous result is more informative.
	case c.unanswered:
		c.lastErr = asUnknownOutcome(err)
	default:
		c.lastErr = err
	}
	if c.waiter != nil {
		c.p.mu.Lock()
		c.p.waiting[c.queue].last = c.lastResult
		c.p.mu.Unlock()
	}
}

// waitError returns the error for a wait that ended because ctx ended. lastErr is the error of the latest requests, or
// nil if they found the lock held.
func waitError(ctx context.Context, lastErr error) error {
	switch {
	case lastErr != nil:
		return fmt.Errorf("%w; the last attempt failed: %w", retry.Ended(ctx), lastErr)
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return ErrTimeout
	}
	return retry.Ended(ctx)
}
