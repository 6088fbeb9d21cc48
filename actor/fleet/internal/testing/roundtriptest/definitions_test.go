//go:build extra

package roundtriptest

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// tripsToStart returns how long a new worker takes to start one waiting job of each of its definitions.
func tripsToStart(t *testing.T, definitions int) (trips float64) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, farAway(eng))
		var started sync.WaitGroup
		started.Add(definitions)
		for i := range definitions {
			job := harness.PlainJob(f, fmt.Sprint("job", i), func(context.Context, int) error {
				started.Done()
				return nil
			})
			harness.SendJob(t, job, fmt.Sprint("id", i), i)
		}
		began := time.Now()
		harness.Run(t, f)
		started.Wait()
		trips = tripsSince(began)
	})
	return trips
}

func TestDefinitionsShareTheFirstReadOfNewSlots(t *testing.T) {
	testkit.Slow(t)
	one, many := tripsToStart(t, 1), tripsToStart(t, 40)
	t.Logf("%.0f round trips with one definition, and %.0f with 40", one, many)
	if many > one+20 {
		t.Error("further definitions delay the start by more than half a round trip each")
	}
}
