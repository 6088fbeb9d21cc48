package workspace

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
)

// pageSizes returns the sizes of the first 100 pages of a backlog, given the time that each takes.
func pageSizes(t *testing.T, cost func(page int, events time.Duration) time.Duration) (sizes []int) {
	faketime.Test(t, func(*testing.T) {
		p := pageSizer{events: 1}
		for page := range 100 {
			sizes = append(sizes, p.events)
			p.begin(p.events)
			time.Sleep(cost(page, time.Duration(p.events)))
			p.handled()
			p.committed()
		}
	})
	return sizes
}

func TestFixedCostDoesNotKeepPagesSmall(t *testing.T) {
	for _, fixed := range []time.Duration{300 * time.Millisecond, 450 * time.Millisecond, 700 * time.Millisecond, 2 * time.Second, time.Minute} {
		random := rand.New(rand.NewPCG(1, 2))
		for what, cost := range map[string]func(page int, events time.Duration) time.Duration{
			"from the start":       func(_ int, events time.Duration) time.Duration { return fixed + events*time.Microsecond },
			"after the first page": func(page int, _ time.Duration) time.Duration { return fixed * time.Duration(min(page, 1)) },
			"on average":           func(int, time.Duration) time.Duration { return fixed/2 + time.Duration(random.Int64N(int64(fixed))) },
		} {
			if sizes := pageSizes(t, cost); slices.Min(sizes[50:]) < maxConsumed/10 {
				t.Errorf("%v %s: pages of %v events", fixed, what, sizes)
			}
		}
	}
}

func TestCostOfEachEventBoundsPages(t *testing.T) {
	for what, c := range map[string]struct{ stall, perPage, perEvent, longest time.Duration }{
		"20 ms":                    {perEvent: 20 * time.Millisecond, longest: 1100 * time.Millisecond},
		"3 s":                      {perEvent: 3 * time.Second, longest: 6 * time.Second},
		"20 ms and 3 s for a page": {perPage: 3 * time.Second, perEvent: 20 * time.Millisecond, longest: 4100 * time.Millisecond},
		"20 ms after a stall":      {stall: time.Minute, perEvent: 20 * time.Millisecond, longest: 1200 * time.Millisecond},
	} {
		sizes := pageSizes(t, func(page int, events time.Duration) time.Duration {
			if page == 0 {
				return c.stall + c.perPage + c.perEvent
			}
			return c.perPage + c.perEvent*events
		})
		if took := c.perPage + c.perEvent*time.Duration(slices.Max(sizes)); took > c.longest {
			t.Errorf("%s: a page took %v among %v", what, took, sizes)
		}
	}
}
