package coordination

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/store/engine"
)

// serverClock is an engine in which [engine.Now] is the time of rqlite's leader, instead of this process's time. A
// write cannot read that time itself, because every node executes the write. serverClock therefore reads the time
// periodically, and advances it with the monotonic clock in between.
type serverClock struct {
	engine.Engine
	last atomic.Pointer[clockReading]
}

// clockReading pairs the server's time with this process's time at the same instant.
type clockReading struct{ server, local time.Time }

const (
	serverMillis = `SELECT CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) AS now`

	// readingLife bounds how long processes disagree after the server's clock was set, or another node has become the leader.
	readingLife = time.Minute

	// A corrected clock can be off by as long as the response took, which during an election is seconds. So a response that
	// took longer than slowReading is followed by another read, up to maxReadings in all.
	slowReading = 250 * time.Millisecond
	maxReadings = 3
)

// withServerClock returns an engine on which all processes agree about the time.
func withServerClock(ctx context.Context, eng engine.Engine) (engine.Engine, error) {
	if traits := eng.Traits(); !traits.OwnClock || traits.Dialect != engine.SQLite {
		return eng, nil
	}
	c := &serverClock{Engine: eng}
	_, err := c.refresh(ctx, &clockReading{server: clock.Now(eng).Round(0), local: time.Now()})
	return c, err
}

// TimeOfDay returns the server's present time.
func (r *clockReading) TimeOfDay() time.Time { return r.at(time.Now()) }

// at converts a time of this process to the server's time.
func (r *clockReading) at(local time.Time) time.Time { return r.server.Add(local.Sub(r.local)) }

// isFresh reports whether the reading is younger than readingLife. It is also false after the machine was suspended,
// because the monotonic clock stops then.
func (r *clockReading) isFresh() bool {
	now := time.Now()
	age, ageByTimeOfDay := now.Sub(r.local), now.Round(0).Sub(r.local.Round(0))
	return age < readingLife && (ageByTimeOfDay-age).Abs() < time.Second
}

// refresh reads the server's clock to correct the reading r, and stores and returns the new reading.
func (c *serverClock) refresh(ctx context.Context, r *clockReading) (_ *clockReading, err error) {
	mayBeOff := false
	for range maxReadings {
		sent, previous := time.Now(), r
		if r, err = c.read(ctx, previous); err != nil {
			return nil, err
		}
		mayBeOff = mayBeOff || !r.server.Equal(previous.at(r.local))
		if !mayBeOff || r.local.Sub(sent) <= slowReading {
			break
		}
	}
	c.last.Store(r)
	return r, nil
}

// read queries the server's time, and returns a new reading. The response gives only a range for that time, so read
// corrects the previous reading just enough to bring it into the range. A correct reading therefore stays unchanged,
// however slow the response is.
func (c *serverClock) read(ctx context.Context, previous *clockReading) (*clockReading, error) {
	sent := time.Now()
	res, err := c.Engine.Query(ctx, engine.Linearizable, []engine.Statement{{Name: "clock", SQL: serverMillis}})
	if err != nil {
		return nil, err
	}
	millis, ok := res[0].Fields(0, 1)[0].Int()
	if !ok {
		return nil, unsent(errStored)
	}
	now := time.Now()
	r := &clockReading{server: previous.at(now), local: now}
	earliest := time.UnixMilli(millis)
	latest := earliest.Add(time.Millisecond + now.Sub(sent))
	switch {
	case r.server.Before(earliest):
		r.server = earliest
	case r.server.After(latest):
		r.server = latest
	}
	return r, nil
}

// current returns the engine with a fresh reading.
func (c *serverClock) current(ctx context.Context) (eng clock.Engine, err error) {
	r := c.last.Load()
	if !r.isFresh() {
		r, err = c.refresh(ctx, r)
	}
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
