//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// courier runs the job "deliver", which labels itself, and parks with an error of its own until the courier is repaired.
type courier struct {
	*desk
	isRepaired atomic.Bool
}

type consignment struct{ To, Note string }

func (c *courier) define(f *fleet.Fleet) {
	fleet.Job(f, "deliver", func(ctx context.Context, in consignment) (string, error) {
		if err := fleet.Label(ctx, "customer", "ann"); err != nil || c.isRepaired.Load() {
			return "left in " + in.To, err
		}
		return "", fleet.Permanent(errors.New("no road to " + in.To))
	}, fleet.WithHistory(5))
}

func withCourier(t *testing.T, test func(t *testing.T, c *courier)) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		c := &courier{desk: newDesk(t, eng)}
		c.define(c.worker)
		harness.Run(t, c.worker)
		test(t, c)
	})
}

// deliver sends a job, and waits until it has parked or succeeded.
func (c *courier) deliver(id string, in consignment) {
	c.t.Helper()
	time.Sleep(2 * time.Millisecond) // Jobs are dated in milliseconds.
	c.send("deliver", id, fleet.Start, in)
	c.await("?view=list&state=parked,done&prefix="+id, in.To)
}

// awaitCount waits until so many jobs are in a state.
func (c *courier) awaitCount(n int, state fleet.JobState) {
	c.t.Helper()
	harness.Until(c.t, "the jobs that are "+string(state), func() bool {
		page, err := c.worker.Jobs(c.t.Context(), fleet.JobQuery{States: []fleet.JobState{state}})
		return err == nil && len(page.Jobs) == n
	})
}

func TestAnUndoCoversTheCancelledJobsInAnyProcess(t *testing.T) {
	withCourier(t, func(t *testing.T, c *courier) {
		c.deliver("d/1", consignment{To: "Oslo"})
		c.deliver("d/2", consignment{To: "Bergen"})
		c.deliver("d/large", consignment{To: "Narvik", Note: strings.Repeat("x", 70_000)})
		question := c.press(c.formWith(c.get("?view=list&q=customer%3Dann"), "Cancel all"), http.StatusOK)
		wants(t, question, "Cancel 3 jobs?", "cannot bring back 1 of these")
		c.press(c.formWith(question, ""), http.StatusSeeOther)
		c.awaitCount(3, fleet.JobCancelled)
		c.deliver("d/theirs", consignment{To: "Bodo"})
		harness.Must(t, c.worker.Terminate(t.Context(), "d/theirs"))

		c.await("?view=list&state=cancelled", "undo=")
		other := newVisitor(t, c.eng, monitor.WithOperator(func(*http.Request) string { return "bob" }))
		list := other.get(linkWith(t, other.get("?view=list&state=cancelled"), "undo="))
		wants(t, list, "Oslo", "Bergen", "d/large")
		lacks(t, list, "d/theirs", "Retention")
		c.isRepaired.Store(true)
		question = other.press(other.formWith(list, "Run all again"), http.StatusOK)
		wants(t, question, "Run 2 jobs again?", "d/large: its input was not kept")
		other.press(other.formWith(question, ""), http.StatusSeeOther)
		c.awaitCount(2, fleet.JobDone)
	})
}

func TestBrowserUndoesTheCancellationOfParkedJobs(t *testing.T) {
	c := new(courier)
	o := browseByHand(t).at(t, c.define)
	c.desk = o.desk
	c.deliver("d/1", consignment{To: "Oslo"})
	c.deliver("d/large", consignment{To: "Narvik", Note: strings.Repeat("x", 70_000)})
	o.open(o.site + "?view=list&q=customer%3Dann")
	o.click("Cancel all")
	o.shows("cannot bring back 1 of these")
	o.click("Yes, cancel 2 jobs")
	c.awaitCount(2, fleet.JobCancelled)
	c.await("?view=list&state=cancelled", "undo=")

	c.page = newVisitor(t, c.eng).page // The web UI is restarted.
	c.isRepaired.Store(true)
	o.open(o.site + "?view=list&state=cancelled")
	o.picture("undo")
	o.click("To undo this, list the cancelled jobs and run them again")
	o.click("Run all again")
	o.click("Yes, run 1 job again")
	c.awaitCount(1, fleet.JobDone)
}
