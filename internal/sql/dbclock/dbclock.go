// Package dbclock tells the time by the database's clock, on which all processes agree. It reads that clock
// periodically, and advances the reading with the monotonic clock in between.
package dbclock

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

const (
	// readingLife bounds how long processes disagree after the server's clock was set, or another node has become the leader.
	readingLife = time.Minute

	// A corrected clock can be off by as long as the response took, which during an election is seconds. So a response that
	// took longer than slowReading is followed by another read, up to maxReadings in all.
	slowReading = 250 * time.Millisecond
	maxReadings = 3
)

// Reading pairs the server's time with this process's time at the same instant.
type Reading struct{ Server, Local time.Time }

// TimeOfDay returns the server's present time.
func (r *Reading) TimeOfDay() time.Time { return r.at(time.Now()) }

// at converts a time of this process to the server's time.
func (r *Reading) at(local time.Time) time.Time { return r.Server.Add(local.Sub(r.Local)) }

// isFresh reports whether the reading is younger than readingLife. It is also false after the machine was suspended,
// because the monotonic clock stops then.
func (r *Reading) isFresh() bool {
	now := time.Now()
	age, ageByTimeOfDay := now.Sub(r.Local), now.Round(0).Sub(r.Local.Round(0))
	return age.Abs() < readingLife && (ageByTimeOfDay-age).Abs() < time.Second
}

// Clock is the clock of one database. It is safe for concurrent use.
type Clock struct {
	eng  engine.Engine
	last atomic.Pointer[Reading]
	turn chan struct{} // full while a call of Now reads the clock
}

// New returns the clock of an engine's database. It sends no request.
func New(eng engine.Engine) *Clock { return &Clock{eng: eng, turn: make(chan struct{}, 1)} }

// Last returns the latest reading, however old. Before the first one, it takes this process's clock for the server's.
func (c *Clock) Last() *Reading {
	if r := c.last.Load(); r != nil {
		return r
	}
	return &Reading{Server: clock.Now(c.eng).Round(0), Local: time.Now()}
}

// IsFresh reports whether the time can be told without a request.
func (c *Clock) IsFresh() bool {
	r := c.last.Load()
	return r != nil && r.isFresh()
}

// Now returns the server's time. Concurrent calls that need a new reading share it.
func (c *Clock) Now(ctx context.Context) (time.Time, error) {
	select {
	case c.turn <- struct{}{}:
		defer func() { <-c.turn }()
	case <-ctx.Done():
		return time.Time{}, &engine.Error{Op: "query", Outcome: engine.NotApplied, Err: retry.Ended(ctx)}
	}
	r, err := c.Fresh(ctx)
	if err != nil {
		return time.Time{}, err
	}
	return r.TimeOfDay(), nil
}

// Fresh returns a fresh reading. It never waits for another caller's request.
func (c *Clock) Fresh(ctx context.Context) (r *Reading, err error) {
	if c.IsFresh() {
		return c.Last(), nil
	}
	r = c.Last()
	mayBeOff := false
	for range maxReadings {
		sent, previous := time.Now(), r
		if r, err = c.read(ctx, previous); err != nil {
			return nil, err
		}
		mayBeOff = mayBeOff || !r.Server.Equal(previous.at(r.Local))
		if !mayBeOff || r.Local.Sub(sent) <= slowReading {
			break
		}
	}
	c.last.Store(r)
	return r, nil
}

// statement selects the server's time in milliseconds since 1970.
func (c *Clock) statement() engine.Statement {
	if traits := c.eng.Traits(); traits.OwnClock && traits.Dialect == engine.SQLite {
		return engine.Statement{Name: "clock", SQL: `SELECT CAST(round((julianday('now')-2440587.5)*86400000) AS INTEGER) AS now`}
	}
	return engine.Statement{Name: "clock", SQL: `SELECT CAST(?1 AS BIGINT)/1000 AS now`, Args: []engine.Value{engine.Now(0)}}
}

// read queries the server's time, and returns a new reading. The response gives only a range for that time, so read
// corrects the previous reading just enough to bring it into the range. A correct reading therefore stays unchanged,
// however slow the response is.
func (c *Clock) read(ctx context.Context, previous *Reading) (*Reading, error) {
	sent := time.Now()
	res, err := c.eng.Query(ctx, engine.Linearizable, []engine.Statement{c.statement()})
	if err != nil {
		return nil, err
	}
	millis, ok := res[0].Fields(0, 1)[0].Int()
	if !ok {
		return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrProtocol, Err: errNoTime}
	}
	now := time.Now()
	r := &Reading{Server: previous.at(now), Local: now}
	earliest := time.UnixMilli(millis)
	latest := earliest.Add(time.Millisecond + now.Sub(sent))
	switch {
	case r.Server.Before(earliest):
		r.Server = earliest
	case r.Server.After(latest):
		r.Server = latest
	}
	return r, nil
}

var errNoTime = errors.New("the database's time is not an integer")
