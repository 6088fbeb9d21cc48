package cleanup

import (
	"context"
	"math"
	"sync"

	"github.com/quorate/quorate/internal/sql/plan"
)

// Chores cleans up after the sends of a process, in a goroutine that lasts as long as there is
// something to do. The zero value is ready.
//
// A process removes its own tokens, since only it knows when they can go. It also removes somewhat more
// expired rows than it has added. So tables stay steady where no fleet runs, and a hundred senders do not
// fall upon a backlog together.
type Chores struct {
	mu      sync.Mutex
	pending plan.Chore
	stop    context.CancelFunc // nil while the goroutine does not run
	closed  bool
	running sync.WaitGroup
	sweeper Sweeper // the goroutine's
}

// rowsPerSend is twice the rows that a send with a key leaves.
const rowsPerSend = 10

// Add has a chore done soon, and never blocks. What fails is reported, and left to a later sweep.
func (c *Chores) Add(db DB, chore plan.Chore, report func(error)) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return
	}
	c.pending.Forget = append(c.pending.Forget, chore.Forget...)
	c.pending.Sends += chore.Sends
	if c.stop != nil {
		return
	}
	ctx, stop := context.WithCancel(context.Background())
	c.stop = stop
	c.running.Go(func() {
		defer stop()
		for chore, ok := c.next(); ok; chore, ok = c.next() {
			if err := c.do(ctx, db, chore); err != nil && ctx.Err() == nil {
				report(err)
			}
		}
	})
}

func (c *Chores) next() (chore plan.Chore, ok bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	chore, c.pending = c.pending, plan.Chore{}
	if ok = chore.Sends > 0 && !c.closed; !ok {
		c.stop = nil
	}
	return chore, ok
}

func (c *Chores) do(ctx context.Context, db DB, chore plan.Chore) error {
	if traits := db.Engine.Traits(); plan.NeedsSendTokens(&traits) {
		for _, own := range chore.Forget {
			from, to := tokens(own)
			if _, _, err := requests.sweep(ctx, db, from, to, math.MaxInt); err != nil {
				return err
			}
		}
	}
	return c.sweeper.sweepSome(ctx, db, rowsPerSend*chore.Sends)
}

// Close ends the goroutine, and starts no other.
func (c *Chores) Close() {
	c.mu.Lock()
	c.closed = true
	if c.stop != nil {
		c.stop()
	}
	c.mu.Unlock()
	c.running.Wait()
}
