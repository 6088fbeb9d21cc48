package storetest

import (
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/store/coordination"
)

// hands are a clock that a test sets, in microseconds, so that deadlines can be met exactly on
// any engine.
type hands struct{ atomic.Int64 }

// TimeOfDay is what the process takes for the present: see package clock.
func (h *hands) TimeOfDay() time.Time { return time.UnixMicro(h.Load()) }

// noon is when the clocks that tests set begin.
var noon = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

// stopped opens two providers whose clock stands at noon until it is moved.
func (c *coord) stopped() (p, other *coordination.Provider, move func(d time.Duration)) {
	c.Helper()
	now := new(hands)
	now.Store(noon.UnixMicro())
	open := func() *coordination.Provider {
		return c.provider(clock.Shared{Engine: clock.Engine{Engine: shared{c.db.Engine}, Own: now}})
	}
	return open(), open(), func(d time.Duration) { now.Add(d.Microseconds()) }
}
