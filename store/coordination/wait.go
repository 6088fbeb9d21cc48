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
	turns []*turn
	met   obstacle
}

// obstacle is what was in the way last.
type obstacle struct {
	held    bool  // by another, when the database last answered
	trouble error // why it has not answered since
	fence   int64 // the first fencing token that the queue has seen since it was last served, or 0
}

type turn struct {
	first chan struct{} // closed when it is the first
	wake  chan struct{} // gets a value when a holder in this process has released

	isDismissed bool // it has left the queue, to try without being the first
}

// dismissFollowers lets all but the first of a queue try at once. Those that are refused queue up again.
func (p *Provider) dismissFollowers(key string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	q := p.waiting[key]
	for _, t := range q.turns[1:] {
		t.isDismissed = true
		close(t.first)
	}
	q.turns = q.turns[:1]
}

func (p *Provider) stepOut(key string, t *turn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if t.isDismissed {
		return
	}
	q := p.waiting[key]
	i := slices.Index(q.turns, t)
	q.turns = slices.Delete(q.turns, i, i+1)
	switch {
	case len(q.turns) == 0:
		delete(p.waiting, key)
	case i == 0:
		close(q.turns[0].first)
	}
}

// wakeFirst ends the pause of the first in the queue of key.
func (p *Provider) wakeFirst(key string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if q := p.waiting[key]; q != nil {
		bell.Ring(q.turns[0].wake)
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
	look func(ctx context.Context) (ready bool, err error)
	// withdraw gives back, in the background, what tries may have got: those that
	// were not answered, or, if leaves is true, also those that were refused.
	withdraw func()
	leaves   bool
	// together lets the first try go ahead of the queue, and the whole queue follow its first: many may be granted.
	together bool

	obstacle
	turn       *turn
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
type persistence uint8

const (
	once          persistence = iota // until it meets a holder or an outage
	untilAnswered                    // until it meets a holder, or its context ends
	untilFree                        // until its context ends
)

// contend tries for as long as it is told to. Before it gives up because of a holder, it looks
// whether that holder is still there. A request whose answer was lost is sent again.
func (c *contender) contend(ctx context.Context, how persistence) (err error) {
	wait := how == untilFree
	if wait && !c.together {
		if err := c.queueUp(ctx); err != nil {
			return err
		}
	}
	defer func() {
		if c.turn != nil {
			c.p.stepOut(c.queue, c.turn)
		}
		mayHaveLeftRows := c.unanswered || c.refused && c.leaves
		if err != nil && mayHaveLeftRows {
			c.withdraw()
		}
	}()
	if c.held { // perhaps by the one before it, which will wake it
		if err := c.await(ctx, c.pause); err != nil {
			return err
		}
	}
	began := time.Now()
	for looked := false; ; {
		granted, err := c.try(ctx)
		c.heard(ctx, true, err)
		if granted {
			if c.together && c.turn != nil {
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
			if !looked {
				looked = true
				if ready, err := c.look(ctx); ready && err == nil {
					c.held = false
					continue
				}
			}
			return ErrWouldBlock
		case err == nil && c.turn == nil:
			if err := c.queueUp(ctx); err != nil {
				return err
			}
			continue
		case err == nil:
		case how != once && ctx.Err() != nil:
			return gaveUp(ctx, c.trouble)
		case !passing(err), how == once && (!resend || time.Since(began) > c.p.limit):
			return c.trouble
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
	p, t := c.p, &turn{first: make(chan struct{}), wake: make(chan struct{}, 1)}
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
	q.turns = append(q.turns, t)
	p.mu.Unlock()
	select {
	case <-t.first:
	case <-ctx.Done():
	}
	p.mu.Lock()
	c.held, c.trouble, c.fence = c.held || q.met.held, q.met.trouble, q.met.fence
	c.follows = t.isDismissed
	p.mu.Unlock()
	if ctx.Err() != nil {
		p.stepOut(c.queue, t)
		return gaveUp(ctx, c.trouble)
	}
	if !c.follows {
		c.turn = t
	}
	return nil
}

// await pauses, and then looks until it makes sense to try again. After trouble the next try
// takes the place of the look.
func (c *contender) await(ctx context.Context, pause time.Duration) error {
	var wake chan struct{}
	if c.turn != nil {
		wake = c.turn.wake
	}
	for {
		t := time.NewTimer(jittered(pause, jitter))
		ready := c.trouble != nil
		select {
		case <-t.C:
		case <-wake: // it was released just now
			ready = true
		case <-ctx.Done():
		}
		t.Stop()
		if ctx.Err() != nil {
			return gaveUp(ctx, c.trouble)
		}
		if ready {
			return nil
		}
		ready, err := c.look(ctx)
		c.heard(ctx, !ready, err)
		if ready && err == nil {
			return nil
		}
		if err != nil && !passing(err) {
			return c.trouble
		}
		pause = c.pause
	}
}

// heard notes what a request has met: a holder, none, or an error.
func (c *contender) heard(ctx context.Context, held bool, err error) {
	c.unanswered = c.unanswered || err != nil && engine.OutcomeOf(err) != engine.NotApplied
	knowsObstacle := c.held || c.trouble != nil
	switch {
	case err == nil:
		c.held, c.trouble = held, nil
	case ctx.Err() != nil && !errors.Is(err, engine.ErrUnavailable) && knowsObstacle:
		// The request was cut off, which says nothing new.
	case c.unanswered:
		c.trouble = doubtful(err)
	default:
		c.trouble = err
	}
	if c.turn != nil {
		c.p.mu.Lock()
		c.p.waiting[c.queue].met = c.obstacle
		c.p.mu.Unlock()
	}
}

// gaveUp returns the error of a wait that ended with ctx. Trouble is what kept the
// latest requests from an answer, or nil if there was a holder.
func gaveUp(ctx context.Context, trouble error) error {
	switch {
	case trouble != nil:
		return fmt.Errorf("%w; the last attempt failed: %w", retry.Ended(ctx), trouble)
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return ErrTimeout
	}
	return retry.Ended(ctx)
}
