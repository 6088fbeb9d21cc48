//go:build extra

package queue

import (
	"cmp"
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var (
	seeds    = flag.Uint64("seeds", 0, "run each load with so many seeds")
	from     = flag.Uint64("from", 1, "the first seed")
	machines = flag.Int("machines", 0, "processes, in place of the load's")
	workers  = flag.Int("workers", 0, "workers in each process, in place of the load's")
	jobCount = flag.Int("jobs", 0, "jobs, in place of the load's")
	median   = flag.Duration("median", 0, "median duration of a job, in place of the load's")
	distance = flag.Duration("distance", 0, "round trip to the database, in place of the load's")
	polls    = flag.Bool("polls", false, "the database sends no notifications, as rqlite")
)

// loads have four machines of two workers, and 400 jobs of 10 s, unless they say otherwise.
var loads = []load{
	{name: "half busy", busy: 0.5, released: 89},
	{name: "busy", busy: 0.85, released: 88},
	{name: "burst", busy: 1e6, jobs: 200, released: 48},
	{name: "urgent in overload", busy: 1.5, urgent: 0.2, released: 68},
	{name: "sent with a priority", busy: 1.5, urgent: 0.2, bySend: true, released: 68},
	{name: "limit", busy: 0.85, limit: 5, released: 271},
	{name: "a priority where permits are scarce", busy: 1.5, urgent: 0.2, bySend: true, limit: 2, workers: 256, jobs: 200},
	{name: "retries and delayed sends", busy: 0.85, failing: 0.2, delayed: 0.1, unique: 0.2, released: 96},
	{name: "20 ms away", busy: 0.85, distance: 20 * time.Millisecond, released: 89},
	{name: "32 machines", busy: 0.85, machines: 32, jobs: 1000, released: 176},
	{name: "32 machines in overload", busy: 1.5, urgent: 0.2, machines: 32, jobs: 1000, released: 108},
}

// smallLoads take little fake time, since a fleet's polls cost real time.
var smallLoads = []load{
	{name: "burst", busy: 1e6, jobs: 60, median: 2 * time.Second, released: 29},
	{name: "urgent in overload", busy: 1.5, urgent: 0.2, jobs: 120, median: 2 * time.Second, released: 28},
}

func (l load) withDefaults() load {
	l.machines = cmp.Or(l.machines, 4)
	l.workers = cmp.Or(l.workers, 2)
	l.jobs = cmp.Or(l.jobs, 400)
	l.median = cmp.Or(l.median, 10*time.Second)
	return l
}

func (l load) withFlags() load {
	changed := l
	changed.machines = cmp.Or(*machines, l.machines)
	changed.workers = cmp.Or(*workers, l.workers)
	changed.jobs = cmp.Or(*jobCount, l.jobs)
	changed.median = cmp.Or(*median, l.median)
	changed.distance = cmp.Or(*distance, l.distance)
	changed.polls = *polls
	if changed != l {
		changed.released = 0 // it is not known
	}
	return changed
}

func TestSmall(t *testing.T) {
	for _, l := range smallLoads {
		t.Run(l.name, func(t *testing.T) {
			if !l.withDefaults().isCloseToIdeal(t, 1) {
				t.Error("the fleet is too far from the ideal")
			}
		})
	}
}

func TestLoads(t *testing.T) {
	if *seeds == 0 {
		t.Skip("it takes minutes; pass -seeds")
	}
	for _, l := range loads {
		t.Run(l.name, func(t *testing.T) {
			var missed []uint64
			for seed := *from; seed < *from+*seeds; seed++ {
				if !l.withDefaults().withFlags().isCloseToIdeal(t, seed) {
					missed = append(missed, seed)
				}
			}
			if len(missed) > int(*seeds/10) {
				t.Errorf("the fleet is too far from the ideal with the seeds %v", missed)
			}
		})
	}
}

// isCloseToIdeal runs a load, and judges the waits of its urgent jobs, or of all if none is urgent.
//
// At the median and at p95 they may be longer than in the ideal queue by a share of that wait, plus 0.4 times that
// share of a job's median. At most one attempt in twenty may begin over two medians later than there, which would show
// a wrong order.
func (l load) isCloseToIdeal(t *testing.T, seed uint64) bool {
	slack := 0.25
	if l.urgent > 0 {
		slack = 0.5 // the fleet gives one start in seventeen to ordinary jobs, and the ideal none
	}
	jobs := l.arrivals(seed)
	out, ideal := l.run(t, seed, jobs), l.ideal(jobs)
	var waits, idealWaits, behind []time.Duration
	for i, j := range jobs {
		if len(out.tries[i]) != len(ideal[i]) {
			t.Fatalf("seed %d: job %d has had %d attempts, want %d", seed, i, len(out.tries[i]), len(ideal[i]))
		}
		if l.urgent > 0 && !j.urgent {
			continue
		}
		for n, real := range out.tries[i] {
			waits = append(waits, real.wait())
			idealWaits = append(idealWaits, ideal[i][n].wait())
			behind = append(behind, real.began-ideal[i][n].began)
		}
	}
	late := quantile(behind, 0.95)
	isClose := late <= 2*l.median
	line := ""
	for _, q := range []float64{0.5, 0.95, 1} {
		got, want := quantile(waits, q), quantile(idealWaits, q)
		line += fmt.Sprintf(" p%.0f %v/%v", 100*q, got, want)
		allowed := want + time.Duration(slack*(float64(want)+0.4*float64(l.median)))
		isClose = isClose && (got <= allowed || q == 1)
	}
	reads, writes := float64(out.reads)/float64(l.jobs), float64(out.writes)/float64(l.jobs)
	t.Logf("seed %d: waits%s; p95 behind the ideal %v; %.1f reads and %.1f writes a job; close: %t", seed, line, late, reads, writes, isClose)
	if seed == 1 && l.released > 0 && reads+writes > 2*l.released {
		t.Errorf("seed %d: a job takes over twice the %.0f requests of release 0.5", seed, l.released)
	}
	return isClose
}

func quantile(values []time.Duration, q float64) time.Duration {
	sorted := slices.Sorted(slices.Values(values))
	return sorted[int(q*float64(len(sorted)-1))].Round(100 * time.Millisecond)
}
