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
)

func TestAFleetKeepsItsLeasesWhileThousandsOfJobsAreRefused(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		const refused, trip = 2000, 120 * time.Millisecond
		c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.LogLimit(0), rqlitetest.ForeignKeys(), rqlitetest.Latency(trip, trip))
		eng := harness.OpenEngine(t, client.Cluster(c.URLs(), client.WithDialContext(c.DialContext)))
		must(t, eng.Define(t.Context(), harness.CreditTables))
		var log harness.Logbook
		f := harness.Open(t, eng, fleet.WithLease(3*time.Second), log.Option())
		type credit struct{ Amount int }
		harness.PlainJob(f, "credit", func(ctx context.Context, c credit) error {
			return fleet.Exec(ctx, harness.InsertCredit, fleet.Current(ctx).ID, c.Amount)
		}, fleet.WithMaxAttempts(1), fleet.WithConcurrency(refused))
		harness.Flood(t, f, "credit", "bad%d", fleet.Start, refused, credit{-1})
		harness.Run(t, f)
		harness.Flood(t, f, "credit", "good%d", fleet.Start, 100, credit{1})

		harness.Until(t, "every job has ended", func() bool {
			return harness.Count(t, f, "credits") == 100 && harness.Count(t, f, "quorate_inbox WHERE error LIKE '%CHECK%'") == refused
		})
		if lines := log.Lines("lease"); len(lines) > 0 {
			t.Errorf("the leases were in trouble: %s", lines[0])
		}
	})
}
