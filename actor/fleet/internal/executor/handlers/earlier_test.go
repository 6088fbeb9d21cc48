package handlers_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestAnIDKeepsItsLatestHundredFailedJobs(t *testing.T) {
	testkit.Slow(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		const sent, kept = 130, 100
		ctx := t.Context()
		job := fleet.Job(f.Fleet, "hopeless", func(context.Context, int) (int, error) {
			return 0, fleet.Permanent(errors.New("it cannot be done"))
		}, fleet.WithoutParking())
		for n := range sent {
			_, err := job.Send(ctx, "x", n).Await(ctx)
			must(t, err)
			f.Advance(time.Second)
		}
		jobs, err := job.History(ctx, "x")
		must(t, err)
		// The job that has ended last is listed beside the earlier ones.
		if len(jobs) < kept || len(jobs) > kept+1 {
			t.Errorf("the id has %d failed jobs, want the latest %d", len(jobs), kept)
		}
	})
}
