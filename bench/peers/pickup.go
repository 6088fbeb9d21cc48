package main

import (
	"context"
	"slices"

	"github.com/quorate/quorate/bench/internal/meter"
)

const (
	pickupP99 = "pickup p99 ms"
	pickupMax = "pickup max ms"

	// tailJobs last 30 s. With fewer, one slow sync or one snapshot of rqlite would decide the 99th percentile.
	tailJobs = 30 * pacedRate
)

var pickupLoad = &load{
	name: "pickup",
	about: "One process sends 200 empty jobs a second for 30 s while another works. Pickup is from enqueue to handler. A time\n" +
		"in the name of a row is added to each of its round trips to the database.",
	columns: []string{pickupP50, pickupP99, pickupMax}, rate: pickupP50, others: []string{pickupP99},
}

// pickups is the contest for [pickupLoad].
type pickups struct{ jobs }

func pickupsOf(system jobSystem) pickups { return pickups{jobs{workers: 1, system: system}} }

func (pickups) load() *load { return pickupLoad }

func (c pickups) String() string { return c.system.jobSettings() }

func (c pickups) measure(ctx context.Context, j job) (figures, error) {
	return c.withWorkers(ctx, j, func(r *jobRun) (figures, error) {
		ms, err := r.pickup(ctx, j.scaled(tailJobs))
		if err != nil {
			return nil, err
		}
		return figures{pickupP50: meter.Median(ms), pickupP99: meter.Quantile(ms, 0.99), pickupMax: slices.Max(ms)}, nil
	})
}
