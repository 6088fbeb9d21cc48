//go:build extra

package monitor_test

import (
	"context"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// The surviving worker is busy, so it does not replace the note that the dead one has left on its job.
func TestNoPageNamesADeadWorker(t *testing.T) {
	testkit.Slow(t)
	for name, timeout := range map[string]time.Duration{"long": 24 * time.Hour, "hung": time.Second} {
		t.Run(name, func(t *testing.T) {
			harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
				d, db := newDesk(t, eng), &line{Engine: eng}
				work := func(eng engine.Engine, id string, timeout time.Duration) {
					worker := harness.Open(t, eng, fleet.WithConcurrency(1))
					harness.PlainJob(worker, "export", func(context.Context, letter) error {
						<-t.Context().Done()
						return nil
					}, fleet.WithTimeout(timeout))
					harness.Run(t, worker)
					d.send("export", id, fleet.Start, confidential)
					time.Sleep(20 * time.Second)
				}
				work(eng, "kept", 24*time.Hour)
				work(db, "lost", timeout)

				db.isDown.Store(true)
				defer db.isDown.Store(false)
				const dead = "987654321" // All fleets of a test have the same process id.
				harness.ByHand(t, d.worker, fmt.Sprintf(`UPDATE quorate_inbox SET error=replace(error,' process %d ',' process %s ') WHERE execution_id='lost'`, os.Getpid(), dead))
				for _, wait := range []time.Duration{45 * time.Second, 2 * time.Minute} { // before and after the note lapses
					time.Sleep(wait)
					if harness.Count(t, d.worker, `quorate_inbox WHERE error LIKE '%`+dead+`%'`) != 1 {
						t.Fatal("the note is gone")
					}
					for _, address := range []string{"?", "?id=lost", "?view=list", "?view=workers", "?view=executions", "?view=events&state=retrying"} {
						lacks(t, d.get(address), dead)
					}
					wants(t, d.get("?id=kept"), fmt.Sprint("in process ", os.Getpid()))
					wants(t, d.get("?"), "<b>1</b> running")
					if jobs := harness.StatusOf(t, d.worker, "export").Jobs; jobs.Running.N != 1 || jobs.Queued.N != 1 {
						t.Errorf("the status has %+v", jobs)
					}
				}
			})
		})
	}
}
