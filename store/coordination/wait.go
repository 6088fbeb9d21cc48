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

// queue holds those in this process who wait for the same thing, first come, first
// served: only the first of them asks the database. It is guarded by Provider.mu.
type queue struct {
	waiters []*waiter
	last    lastResult
}

// obstacle is what was in the way last.
type lastResult struct {
	held    bool  // by another, when the database last answered
	lastErr error // why it has not answered since
	fence   int64 // the first fencing token that the queue has seen since it was last served, or 0
}

type waiter struct {
	first chan struct{} // closed when it is the first
	wake  chan struct{} // gets a value when a holder in this process has released

	isDismissed bool // it has left the queue, to try without being the first
}

// dismissFollowers lets all but the first of a queue try at once. Those that are refused queue up again.
func (p *Provider) dismissFollowers(key string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	q := p.waiting[key]
	for _, t := range q.waiters[1:] {
		t.isDismissed = true
		close(t.first)
	}
	q.waiters = q.waiters[:1]
}

func (p *Provider) leaveQueue(key string, t *waiter) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if t.isDismissed {
		return
	}
	q := p.waiting[key]
	i := slices.Index(q.waiters, t)
	q.waiters = slices.Delete(q.waiters, i, i+1)
	switch {
	case len(q.waiters) == 0:
		delete(p.waiting, key)
	case i == 0:
		close(q.waiters[0].first)
	}
}

// wakeFirst ends the pause of the first in the queue of key.
func (p *Provider) wakeFirst(key string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if q := p.waiting[key]; q != nil {
		bell.Ring(q.waiters[0].wake)
	}
}

// contender is one call that wants something which others may hold.
type contender struct {
	p     *Provider
	queue string
	pause time.Duration // between two looks

	// try asks for it. It may be called again after any error: what was granted before
	// is then granted again.
	try func(ctx context.Context) (granted bool, err error)
	// look reports whether it makes sense to try now.
	poll func(ctx context.Context) (ready bool, err error)
	// withdraw gives back, in the background, what tries may have got: those that
	// were not answered, or, if leaves is true, also those that were refused.
	abandon           func()
	refusalLeavesRows bool
	// together lets the first try go ahead of the queue, and the whole queue follow its first: many may be granted.
	skipsQueue bool

	lastResult
	waiter     *waiter
	refused    bool // a try was answered
	unanswered bool // a try was sent and not answered
	follows    bool // the first of its queue has just been granted
}

// isOvertaken takes the latest holder's fencing token, and reports whether that holder came while this queue waited.
func (c *contender) isOvertaken(fence int64) bool {
	c.fence = cmp.Or(c.fence, fence)
	return fence != c.fence
}

// jitter is the share by which pauses vary at random.
const jitter = 0.1

// persistence says for how long a contender tries.
type waitMode uint8

const (
	tryOnce       waitMode = iota // until it meets a holder or an outage
	untilAnswered                 // until it meets a holder, or its context ends
	untilFree                     // until its context ends
)

// contend tries for as long as it is told to. Before it gives up because of a holder, it looks
// whether that holder is still there. A request whose answer was lost is sent again.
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
	if c.held { // perhaps by the one before it, which will wake it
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
		held := engine.HeldUp(err) // by another transaction, for a moment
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

// queueUp waits until the caller is the first in its queue or is dismissed, and learns what the one
// before it has met; or ctx ends, and it returns an error.
func (c *contender) queueUp(ctx context.Context) error {
	p, t := c.p, &waiter{first: make(chan struct{}), wake: make(chan struct{}, 1)}
	p.mu.Lock()
	q := p.waiting[c.queue]
	if q == nil {
		if p.waiting == nil {
			p.waiting = make(map[string]*queue)
		}
		q = new(queue)
		p.waiting[c.queue] = q
		close(t.first)
	}
	q.waiters = append(q.waiters, t)
	p.mu.Unlock()
	select {
	case <-t.first:
	case <-ctx.Done():
	}
	p.mu.Lock()
	c.held, c.lastErr, c.fence = c.held || q.last.held, q.last.lastErr, q.last.fence
	c.follows = t.isDismissed
	p.mu.Unlock()
	if ctx.Err() != nil {
		p.leaveQueue(c.queue, t)
		return waitError(ctx, c.lastErr)
	}
	if !c.follows {
		c.waiter = t
	}
	return nil
}

// await pauses, and then looks until it makes sense to try again. After trouble the next try
// takes the place of the look.
func (c *contender) await(ctx context.Context, pause time.Duration) error {
	var wake chan struct{}
	if c.waiter != nil {
		wake = c.waiter.wake
	}
	for {
		t := time.NewTimer(jittered(pause, jitter))
		ready := c.lastErr != nil
		select {
		case <-t.C:
		case <-wake: // it was released just now
			ready = true
		case <-ctx.Done():
		}
		t.Stop()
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

// heard notes what a request has met: a holder, none, or an error.
func (c *contender) recordResult(ctx context.Context, held bool, err error) {
	c.unanswered = c.unanswered || err != nil && engine.OutcomeOf(err) != engine.NotApplied
	hasResult := c.held || c.lastErr != nil
	switch {
	case err == nil:
		c.held, c.lastErr = held, nil
	case ctx.Err() != nil && !errors.Is(err, engine.ErrUnavailable) && hasResult:
		// The request was cut off, which says nothing new.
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

// gaveUp returns the error of a wait that ended with ctx. Trouble is what kept the
// latest requests from an answer, or nil if there was a holder.
func waitError(ctx context.Context, lastErr error) error {
	switch {
	case lastErr != nil:
		return fmt.Errorf("%w; the last attempt failed: %w", retry.Ended(ctx), lastErr)
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return ErrTimeout
	}
	return retry.Ended(ctx)
}
