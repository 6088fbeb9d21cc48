package coordination

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// looks lets the regular looks of all [Slots] of a provider travel in one request: see slotWatch, which
// wakes them at about the same time.
type readGroups struct {
	mu   sync.Mutex
	next *readGroup // nil if none is about to leave
}

// looking is a request that others may still join.
type readGroup struct {
	stmts  []engine.Statement
	isPoll bool // all who have joined are polling: see [enginectx.Poll]
	done   chan struct{}
	answer
	processes liveness
}

// lookPause is how long a look waits for others.
const readGroupDelay = 5 * time.Millisecond

// lookTogether runs queries as do does, a moment later.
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

// leave sends a look when others have had time to join it.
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
