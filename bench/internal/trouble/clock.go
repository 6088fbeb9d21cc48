package trouble

import (
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/store/engine"
)

// Clock is the clock of a process. In each period of the length Every it may jump, by up to an hour,
// ahead or back, or to the truth again. The zero value is right.
type Clock struct {
	Every time.Duration
	Seed  uint64
	// Until, if it is not zero, is when it becomes right for good.
	Until time.Time
}

// TimeOfDay returns what the process takes for the present.
func (c Clock) TimeOfDay() time.Time {
	now := time.Now()
	if c.Every == 0 || !c.Until.IsZero() && now.After(c.Until) {
		return now
	}
	rng := rand.New(rand.NewPCG(c.Seed, uint64(now.UnixNano()/int64(c.Every))))
	if rng.IntN(2) == 0 {
		return now
	}
	return now.Add(Between(rng, -time.Hour, time.Hour))
}

// On returns an engine in a process that goes by the clock.
func (c Clock) On(eng engine.Engine) engine.Engine { return clock.Engine{Engine: eng, Own: c} }
