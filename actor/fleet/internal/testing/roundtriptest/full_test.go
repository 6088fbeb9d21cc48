//go:build extra

package roundtriptest

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

// A full store refuses to load ahead. That must cost a job neither its only attempt nor a second run.
func TestJobsRunOnceIfTheStoreIsTooFullToLoadAhead(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		const jobs, rounds = 60, 2
		d, other := newDiary(), harness.Open(t, eng)
		// The second process finds the ids stored, so it has to load them.
		for range rounds {
			worker := harness.Open(t, farAway(eng), fleet.WithStore(actor.WithMaxPending(2, 64<<20)))
			d.defineJobs(worker, 10*time.Millisecond, fleet.WithMaxAttempts(1), fleet.WithConcurrency(4))
			sendWork(t, other, 0, jobs)
			stop := harness.Run(t, worker)
			awaitRest(t, other)
			stop()
		}
		for n := range jobs {
			if runs := len(d.of(n)); runs != rounds {
				t.Errorf("the id %d has had %d runs, want %d", n, runs, rounds)
			}
		}
	})
}
