//go:build extra

package workertest_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestOnlyAWaitForAWorkerCountsAsOne(t *testing.T) {
	testkit.Slow(t)
	rate := fleet.WithLimit(fleet.Limit{Rate: 1, Per: time.Minute, By: func(id string) string { return id[:1] }})
	for name, c := range map[string]struct {
		options           []fleet.Option
		ids               []string
		stops             bool
		forWorker, isHeld bool
	}{
		"at a limit":           {options: []fleet.Option{rate}, ids: []string{"a1", "a2", "a3", "a4"}, isHeld: true},
		"behind its id":        {ids: []string{"a", "a"}, isHeld: true},
		"too few workers":      {options: []fleet.Option{fleet.WithConcurrency(1)}, ids: []string{"a", "b"}, forWorker: true},
		"both":                 {options: []fleet.Option{rate, fleet.WithConcurrency(1)}, ids: []string{"a1", "a2", "a3", "b1", "c1"}, forWorker: true},
		"the workers are gone": {options: []fleet.Option{rate}, ids: []string{"a1", "a2", "a3", "a4"}, stops: true, forWorker: true},
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				f := open(t, eng, fleet.WithGrace(time.Second))
				job := fleet.Job(f, "job", func(ctx context.Context, _ string) (none, error) {
					<-ctx.Done()
					return none{}, ctx.Err()
				}, append(c.options, fleet.WithTimeout(time.Hour))...)
				stop := run(t, f)
				for _, id := range c.ids {
					sendNamed(t, job, id, "")
				}
				time.Sleep(100 * time.Second)
				if c.stops {
					stop()
				}
				all, err := f.Status(t.Context())
				must(t, err)
				late, waits := all[0].Late(), all[0].Waits
				if late < time.Minute || waits.ForWorker > time.Minute != c.forWorker || c.isHeld && waits.HeldBack < time.Minute {
					t.Errorf("it is late by %v, with %+v", late, waits)
				}
			})
		})
	}
}

// idsOfOneOwner returns ids of the definition "job" that are in one slot.
func idsOfOneOwner(n int) (ids []string) {
	for i := 0; len(ids) < n; i++ {
		if id := fmt.Sprint(i); store.Slot("job", id) == store.Slot("job", "0") {
			ids = append(ids, id)
		}
	}
	return ids
}

// runEndlessJobs starts processes of one worker. Their jobs hold it until the test ends.
func runEndlessJobs(t *testing.T, eng engine.Engine, processes int, begun *atomic.Int64) (f *fleet.Fleet, job *fleet.Method[string, none]) {
	for range processes {
		f = open(t, eng, fleet.WithConcurrency(1), fleet.WithGrace(time.Millisecond))
		job = fleet.Job(f, "job", func(ctx context.Context, _ string) (none, error) {
			begun.Add(1)
			<-ctx.Done()
			return none{}, ctx.Err()
		}, fleet.WithTimeout(time.Hour))
		run(t, f)
	}
	time.Sleep(5 * time.Second)
	return f, job
}

func TestJobThatRunsInAnotherProcessWaitsForNoWorker(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var begun atomic.Int64
		f, job := runEndlessJobs(t, eng, 2, &begun)
		for _, id := range slices.Repeat(idsOfOneOwner(2), 2) {
			sendNamed(t, job, id, "")
		}
		time.Sleep(100 * time.Second)
		all, err := f.Status(t.Context())
		must(t, err)
		if waits := all[0].Waits; begun.Load() != 2 || waits.ForWorker > 0 || waits.HeldBack < time.Minute {
			t.Errorf("%d jobs run, and the others wait as %+v", begun.Load(), waits)
		}
	})
}

func TestJobsThatRunElsewhereLeaveRoomForMoreOffers(t *testing.T) {
	testkit.Slow(t)
	const processes = 6
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var begun atomic.Int64
		_, job := runEndlessJobs(t, eng, processes, &begun)
		for _, id := range idsOfOneOwner(processes) {
			sendNamed(t, job, id, "")
			time.Sleep(20 * time.Second)
		}
		if n := begun.Load(); n != processes {
			t.Errorf("%d of %d workers have a job", n, processes)
		}
	})
}

func TestStatusOfLateJobsBeforeAnyWorkerHasRun(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		sendNamed(t, fleet.NewMethod[string, none](f, "job", fleet.Start), "a", "")
		time.Sleep(time.Minute)
		all, err := f.Status(t.Context())
		must(t, err)
		if all[0].Waits.ForWorker < 59*time.Second {
			t.Errorf("the job waits as %+v", all[0].Waits)
		}
	})
}

func TestDemandForWorkersLeavesOutWaitsAtALimit(t *testing.T) {
	harness.Engines{}.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		harness.Flood(t, f, "job", "job/%d", fleet.Start, 10, emptyInput)
		want := func(forWorkers int) {
			t.Helper()
			if count(t, f, fmt.Sprint("quorate_demand WHERE executions=10 AND for_workers=", forWorkers)) != 1 {
				t.Errorf("the view does not have 10 executions, of which %d are for workers", forWorkers)
			}
		}
		report := func(process, definition string, w record.Waits, life time.Duration) {
			harness.Surely(t, func() error {
				return tables.Waits{Store: f.Store().Sync()}.Note(t.Context(), process, map[string]record.Waits{definition: w}, life)
			})
		}
		const long = 200 * 365 * 24 * time.Hour // on a server the view goes by the real time
		want(10)
		report("a", "other", record.Waits{AtLimits: 9}, long)
		report("a", "job", record.Waits{AtLimits: 4}, long)
		report("b", "job", record.Waits{AtLimits: 3, Active: 1}, long)
		want(3)
		report("a", "job", record.Waits{AtLimits: 4}, -time.Hour)
		want(7)
		report("b", "job", record.Waits{AtLimits: 70_000, Active: 2}, long) // more than the view counts
		want(2)
		sums, err := tables.Waits{Store: f.Store().Sync()}.Of(t.Context(), []string{"job"})
		if must(t, err); sums["job"].AtLimits != 70_000 {
			t.Errorf("the reports add up to %+v", sums)
		}
	})
}

func TestDelayedJobInTheLineIsLateFromItsDueTime(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var f *fleet.Fleet
		var job *fleet.Method[string, none]
		for range 2 {
			f = open(t, eng, fleet.WithConcurrency(1))
			job = fleet.Job(f, "job", func(context.Context, string) (none, error) { time.Sleep(10 * time.Second); return none{}, nil })
			run(t, f)
		}
		due := fleet.At(time.Now().Add(time.Minute))
		for i := range 12 {
			sendNamed(t, job, fmt.Sprint(i), "", due)
		}
		time.Sleep(85 * time.Second)
		all, err := f.Status(t.Context())
		must(t, err)
		if offered := count(t, f, "quorate_inbox WHERE due=2"); offered < 4 || all[0].Late() > 26*time.Second {
			t.Errorf("%d jobs are in the line, which is late by %v", offered, all[0].Late())
		}
	})
}

func TestFailedJobsLeaveTheLine(t *testing.T) {
	testkit.LongOnly(t)
	const jobs = 400
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var f *fleet.Fleet
		var failed, done atomic.Int64
		for range 2 {
			f = open(t, eng, fleet.WithConcurrency(8))
			fleet.Job(f, "job", func(ctx context.Context, _ string) (none, error) {
				time.Sleep(1500 * time.Millisecond)
				if fleet.Current(ctx).Attempt == 1 {
					failed.Add(1)
					return none{}, errors.New("the service is down")
				}
				done.Add(1)
				return none{}, nil
			}, fleet.WithBackoff(func(int, error) time.Duration { return time.Minute }))
			run(t, f)
		}
		time.Sleep(5 * time.Second)
		harness.Flood(t, f, "job", "job/%d", fleet.Start, jobs, emptyInput)
		time.Sleep(55 * time.Second)
		if n := count(t, f, "quorate_inbox WHERE due=2"); failed.Load() != jobs || n > 250 {
			t.Errorf("%d jobs have failed, and %d are delegated", failed.Load(), n)
		}
		time.Sleep(time.Minute)
		if n := done.Load(); n != jobs {
			t.Errorf("%d of %d jobs have had a second attempt", n, jobs)
		}
	})
}
