package fleettest

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/realtime"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// serverClock tells the fake time to PostgreSQL: see clock_sql.go. Nothing reports that a bubble's clock has moved, so it
// is told before each request of the fleet, and when there was none for some time. It does nothing for other engines.
type serverClock struct {
	t         *testing.T
	outside   *realtime.Runner
	opening   *atomic.Bool // see watchdog
	fleetRuns atomic.Bool

	mu     sync.Mutex
	server engine.Engine // nil unless the fleet has one that is open
	timer  *time.Timer   // nil unless the server's functions go by this clock
	told   int64         // the last time, in microseconds
	calls  int64         // of quorate_send before the test, if the functions could not be changed
	denied error         // why they could not
}

// maxLag is how far the server's fake time may fall behind. A sleep of a whole second does not end at the same instant.
const maxLag = time.Second - time.Nanosecond

// clockTimeout is in real time. It ends the wait for a transaction that the test has left open.
const clockTimeout = 20 * time.Second

// open opens a source outside of the bubble, as the engine that this clock is for.
func (c *serverClock) open(ctx context.Context, source engine.Source) (engine.Engine, error) {
	c.opening.Store(true)
	defer c.opening.Store(false)
	var eng engine.Engine
	err := c.outside.Call(ctx, "connect", func(ctx context.Context) (err error) {
		eng, err = source(ctx)
		return err
	})
	if err != nil {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.server = eng
	return c.outside.Wrap(eng, c.tell, func() (err error) {
		c.stop()
		c.outside.Do(func() { err = eng.Close() })
		return err
	}), nil
}

// start lets the functions and views go by the fake time. They must exist.
func (c *serverClock) start() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.server == nil {
		return nil
	}
	err := c.redefine([]string{createClock}, inFakeTime, nil)
	if errors.Is(err, engine.ErrUnauthorized) {
		// A test of a role without such rights is still of use, as long as it sends from Go.
		c.denied = err
		c.t.Logf("fleettest: quorate_jobs and quorate_demand go by the server's real time, since this role may not change them: %v", err)
		c.calls, err = c.countCalls()
		return err
	}
	if err != nil {
		return err
	}
	c.timer = time.AfterFunc(maxLag, c.catchUp)
	c.set(time.Now().UnixMicro())
	return nil
}

// tell lets the server know the present.
func (c *serverClock) tell() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.timer != nil {
		c.timer.Reset(maxLag)
		c.set(time.Now().UnixMicro())
	}
}

// catchUp runs when time has passed without a request. If the fleet does not run, years may follow, and a request for
// each second of them would take too long. So the server then refuses to tell the time.
func (c *serverClock) catchUp() {
	if c.fleetRuns.Load() {
		c.tell()
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	isToldMeanwhile := c.told == time.Now().UnixMicro()
	if c.timer != nil && !isToldMeanwhile {
		c.set(unknownTime)
	}
}

func (c *serverClock) set(micros int64) {
	if micros == c.told {
		return
	}
	err := c.request(func(ctx context.Context) error {
		_, err := c.server.Exec(ctx, []engine.Statement{{SQL: setClock, Args: []engine.Value{engine.Int(micros)}}})
		return err
	})
	if err != nil {
		c.t.Errorf("fleettest: tell the database the fake time: %v", err)
		c.timer.Stop()
		c.timer = nil
	}
	c.told = micros
}

// stop leaves the database as start has found it. It comes before the engine is closed.
func (c *serverClock) stop() {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case c.timer != nil:
		c.timer.Stop()
		restore := func(definition, _ string) string { return inRealTime(definition) }
		if err := c.redefine(nil, restore, dropClock); err != nil {
			c.t.Errorf("fleettest: give the database its real clock back: %v", err)
		}
	case c.denied != nil:
		calls, err := c.countCalls()
		if err != nil {
			c.t.Errorf("fleettest: %v", err)
		} else if calls != c.calls {
			c.t.Errorf("fleettest: quorate_send used the server's real time instead of the fake time: give RunOn the role that owns Quorate's tables: %v", c.denied)
		}
	}
	c.server, c.timer, c.denied = nil, nil, nil
}

// redefine changes the functions and views in one transaction, with other statements before and after.
func (c *serverClock) redefine(before []string, change func(definition, schema string) string, after []string) error {
	return c.request(func(ctx context.Context) error {
		results, err := c.server.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: selectDefinitions}})
		if err != nil {
			return err
		}
		var changed []string
		for _, row := range query.RowsOf(results...) {
			changed = append(changed, change(row.Text(0), row.Text(1)))
		}
		return c.server.Define(ctx, slices.Concat(before, changed, after))
	})
}

func (c *serverClock) countCalls() (calls int64, err error) {
	err = c.request(func(ctx context.Context) error {
		results, err := c.server.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: selectCalls}})
		if err == nil {
			calls = query.FirstOf(results[0]).Int(0)
		}
		return err
	})
	return calls, err
}

func (c *serverClock) request(work func(context.Context) error) (err error) {
	c.outside.Do(func() {
		ctx, cancel := context.WithTimeout(context.Background(), clockTimeout)
		defer cancel()
		err = work(ctx)
	})
	return err
}
