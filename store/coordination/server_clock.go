package coordination

import (
	"context"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/dbclock"
	"github.com/quorate/quorate/store/engine"
)

// serverClock is an engine in which [engine.Now] is the time of rqlite's leader, instead of this process's time. A
// write cannot read that time itself, because every node executes the write.
type serverClock struct {
	engine.Engine
	clock *dbclock.Clock
}

// withServerClock returns an engine on which all processes agree about the time.
func withServerClock(ctx context.Context, eng engine.Engine) (engine.Engine, error) {
	if traits := eng.Traits(); !traits.OwnClock || traits.Dialect != engine.SQLite {
		return eng, nil
	}
	c := &serverClock{Engine: eng, clock: dbclock.New(eng)}
	_, err := c.current(ctx)
	return c, err
}

// current returns the engine with a fresh reading.
func (c *serverClock) current(ctx context.Context) (clock.Engine, error) {
	r, err := c.clock.Fresh(ctx)
	return clock.Engine{Engine: c.Engine, Own: r}, err
}

func (c *serverClock) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	eng, err := c.current(ctx)
	if err != nil {
		return nil, err
	}
	return eng.Exec(ctx, stmts)
}

func (c *serverClock) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	eng, err := c.current(ctx)
	if err != nil {
		return nil, err
	}
	return eng.Query(ctx, level, stmts)
}
