package coordination

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// readGroups combines the periodic reads of all [Slots] of a provider into one request. slotWatch wakes them at about
// the same time.
type readGroups struct {
	mu   sync.Mutex
	next *readGroup // the group that has not been sent yet, or nil
}

// readGroup is one request, to which callers add their queries until it is sent.
type readGroup struct {
	stmts  []engine.Statement
	isPoll bool // all callers in the group are polling: see [enginectx.Poll]
	done   chan struct{}
	answer
	processes liveness
}

// readGroupDelay is how long a group waits for more queries before it is sent.
const readGroupDelay = 5 * time.Millisecond

// readInGroup adds queries to the next group, and returns their results. It also returns the group's shared record of
// which processes are dead.
func (p *Provider) readInGroup(ctx context.Context, stmts []engine.Statement) ([]engine.Result, *liveness, error) {
	p.readGroups.mu.Lock()
	g := p.readGroups.next
	if g == nil {
		g = &readGroup{isPoll: true, done: make(chan struct{})}
		if !p.spawn(func(ctx context.Context) { p.sendReadGroup(ctx, g) }) {
			p.readGroups.mu.Unlock()
			return nil, nil, unsent(ErrClosed)
		}
		p.readGroups.next = g
	}
	g.isPoll = g.isPoll && enginectx.Poll.In(ctx)
	from := len(g.stmts)
	g.stmts = append(g.stmts, stmts...)
	p.readGroups.mu.Unlock()
	select {
	case <-g.done:
	case <-ctx.Done():
		return nil, nil, retry.Ended(ctx)
	}
	if g.err != nil {
		return nil, nil, g.err
	}
	return g.results[from : from+len(stmts)], &g.processes, nil
}

// sendReadGroup waits for readGroupDelay, closes the group to further queries, and sends it.
func (p *Provider) sendReadGroup(ctx context.Context, g *readGroup) {
	defer close(g.done)
	retry.Sleep(ctx, readGroupDelay)
	p.readGroups.mu.Lock()
	p.readGroups.next = nil
	p.readGroups.mu.Unlock()
	if g.isPoll {
		ctx = enginectx.Poll.Mark(ctx)
	}
	g.results, g.err = p.reads.do(ctx, "", "", g.stmts)
}
