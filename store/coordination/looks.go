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
type looks struct {
	mu   sync.Mutex
	next *looking // nil if none is about to leave
}

// looking is a request that others may still join.
type looking struct {
	stmts  []engine.Statement
	isPoll bool // all who have joined are polling: see [enginectx.Poll]
	done   chan struct{}
	answer
	processes liveness
}

// lookPause is how long a look waits for others.
const lookPause = 5 * time.Millisecond

// lookTogether runs queries as do does, a moment later.
func (p *Provider) lookTogether(ctx context.Context, stmts []engine.Statement) ([]engine.Result, *liveness, error) {
	p.looks.mu.Lock()
	l := p.looks.next
	if l == nil {
		l = &looking{isPoll: true, done: make(chan struct{})}
		if !p.spawn(func(ctx context.Context) { p.leave(ctx, l) }) {
			p.looks.mu.Unlock()
			return nil, nil, unsent(ErrClosed)
		}
		p.looks.next = l
	}
	l.isPoll = l.isPoll && enginectx.Poll.In(ctx)
	from := len(l.stmts)
	l.stmts = append(l.stmts, stmts...)
	p.looks.mu.Unlock()
	select {
	case <-l.done:
	case <-ctx.Done():
		return nil, nil, retry.Ended(ctx)
	}
	if l.err != nil {
		return nil, nil, l.err
	}
	return l.results[from : from+len(stmts)], &l.processes, nil
}

// leave sends a look when others have had time to join it.
func (p *Provider) leave(ctx context.Context, l *looking) {
	defer close(l.done)
	retry.Sleep(ctx, lookPause)
	p.looks.mu.Lock()
	p.looks.next = nil
	p.looks.mu.Unlock()
	if l.isPoll {
		ctx = enginectx.Poll.Mark(ctx)
	}
	l.results, l.err = p.reads.do(ctx, "", "", l.stmts)
}
