package statistics

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store/engine"
)

// Statistics mislead once the tables have changed. So a writer looks for them when it starts, and again after some rows and some time.
const (
	rowsBetweenLooks = 100
	lookInterval     = 10 * time.Second

	timeLimit = 5 * time.Second
)

// Guard removes statistics for one who writes. A nil Guard does nothing.
type Guard struct {
	eng engine.Engine
	log *slog.Logger

	ctx   context.Context // ends with Close
	stop  context.CancelFunc
	looks sync.WaitGroup

	mu     sync.Mutex
	rows   int         // written since the last look
	next   *time.Timer // of a look that waits for its time, or nil
	looked time.Time
	warned bool
}

// NewGuard returns one for an engine, or nil if that needs none.
func NewGuard(eng engine.Engine, log *slog.Logger) *Guard {
	if eng.Traits().Dialect != engine.SQLite {
		return nil
	}
	g := &Guard{eng: eng, log: log, looked: time.Now()}
	g.ctx, g.stop = context.WithCancel(context.Background())
	return g
}

// Look removes statistics now. A failure is only logged, since all still works.
func (g *Guard) Look(ctx context.Context) {
	if g != nil {
		g.look(ctx, false)
	}
}

func (g *Guard) look(ctx context.Context, everywhere bool) {
	ctx, cancel := context.WithTimeout(ctx, timeLimit)
	defer cancel()
	err := Remove(ctx, g.eng, everywhere)
	// The writes themselves report a database that is away, and the next look makes up for this one.
	if _, isRefused := errors.AsType[*engine.StatementError](err); !isRefused {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	if !g.warned {
		g.warned = true
		g.log.Warn("quorate: failed to remove the planner's statistics for Quorate's tables; queries may be slow after ANALYZE or PRAGMA optimize", "error", err)
	}
}

// Wrote counts rows. After enough of them a look follows in the background, also if nothing more is written.
func (g *Guard) Wrote(rows int) {
	if g == nil {
		return
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.rows += rows
	if g.rows >= rowsBetweenLooks && g.next == nil && g.ctx.Err() == nil {
		g.next = time.AfterFunc(lookInterval-time.Since(g.looked), g.beginLook)
	}
}

func (g *Guard) beginLook() {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.ctx.Err() != nil {
		return
	}
	g.rows, g.looked, g.next = 0, time.Now(), nil
	g.looks.Go(func() { g.look(g.ctx, nature.IsReplicated(g.eng.Traits())) })
}

// Close ends the look that is under way, and waits for that. No other follows.
func (g *Guard) Close() {
	if g == nil {
		return
	}
	g.mu.Lock()
	g.stop()
	if g.next != nil {
		g.next.Stop()
	}
	g.mu.Unlock()
	g.looks.Wait()
}
