//go:build extra

package roundtriptest

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// unproven is an engine whose reads do not wait for the Raft log.
type unproven struct{ engine.Engine }

func (u unproven) Query(ctx context.Context, _ engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	return u.Engine.Query(ctx, engine.Weak, stmts)
}

// The polls that find a Terminate wait for an entry of the Raft log, which takes a round trip between the nodes.
func TestABusyProcessOnRqliteSoonHearsOfTerminate(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		const jobs = 120
		c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.LogLimit(0), rqlitetest.Latency(roundTrip, time.Millisecond))
		nodes := client.Cluster(c.URLs(), client.WithDialContext(c.DialContext))
		worker := harness.Open(t, harness.OpenEngine(t, nodes), fleet.WithConcurrency(2))
		other := harness.Open(t, unproven{harness.OpenEngine(t, nodes)}) // so that it terminates the jobs before they have all run
		d := newDiary()
		d.defineJobs(worker, 10*time.Millisecond)
		harness.Run(t, worker)
		settle()
		for round := range 3 {
			from, begun := round*jobs, d.count()
			sendWork(t, other, from, from+jobs)
			d.await(t, begun+20+round)
			terminated := applyToAll(t, other, (*fleet.Fleet).Terminate, from, from+jobs, 1)
			awaitRest(t, other)
			for n, returned := range terminated {
				d.wantNoneAfter(t, n, returned.Add(heardWithin))
			}
		}
	})
}
