//go:build extra

package roundtriptest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// The code of a workflow between its steps counts too. Each first attempt fails.
func TestJobsAndRunsShareTheWorkersThroughRetries(t *testing.T) {
	testkit.SlowConcurrent(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		const each, workers, takes = 40, 3, 5 * time.Millisecond
		ctx, d := t.Context(), newDiary()
		f := harness.Open(t, farAway(eng), fleet.WithConcurrency(workers), fleet.WithRetryPause(roundTrip))
		flaky := func(ctx context.Context, n int) (int, error) {
			d.work(n, takes)
			if fleet.Current(ctx).Attempt == 1 {
				return 0, errors.New("not yet")
			}
			return fleet.Current(ctx).Attempt, nil
		}
		jobs := fleet.Job(f, "jobs", flaky)
		runs := flow.Define(f, "runs", func(r *flow.Run, n int) (attempt int, err error) {
			for i := 0; i < 3 && err == nil; i++ {
				d.work(n, takes) //quoratevet:ignore the test counts the code between steps
				attempt, err = flow.Do(r, "step", func(ctx context.Context, _ string) (int, error) { return flaky(ctx, n) })
			}
			return attempt, err
		})
		harness.Run(t, f)
		settle()
		var calls []*fleet.CallFuture[int]
		for n := range each {
			calls = append(calls, jobs.Call(ctx, fleet.NewID(), n), runs.Call(ctx, fleet.NewID(), n))
		}
		for _, c := range calls {
			if attempt, err := c.Await(ctx); attempt != 2 || err != nil {
				t.Errorf("attempt %d: %v", attempt, err)
			}
		}
		if d.most != workers {
			t.Errorf("code has run %d times at once", d.most)
		}
	})
}

func TestRunsThatLendTheirWorkersStarveNoJob(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f, d := t.Context(), harness.Open(t, farAway(eng), fleet.WithConcurrency(2)), newDiary()
		d.defineRuns(f, 10*time.Millisecond)
		job := fleet.Job(f, "job", func(_ context.Context, n int) (int, error) { return n, nil })
		harness.Run(t, f)
		settle()
		sendWork(t, f, 0, 60)
		d.await(t, 100)
		began := time.Now()
		_, err := job.Call(ctx, "urgent", 0).Await(ctx)
		must(t, err)
		if trips := tripsSince(began); trips > 6 {
			t.Errorf("the job takes %.1f round trips", trips)
		}
	})
}

// loadCounter counts the executions that a fleet loads, apart from its own.
type loadCounter struct {
	engine.Engine
	loads atomic.Int64
}

func (c *loadCounter) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	for _, s := range stmts {
		for _, arg := range s.Args {
			if id, _ := arg.Text(); s.Name == "load" && !strings.HasPrefix(id, "quorate/") {
				c.loads.Add(1)
			}
		}
	}
	return c.Engine.Query(ctx, level, stmts)
}

func TestNoMoreIsLoadedAheadThanWillSoonRun(t *testing.T) {
	testkit.Slow(t)
	for takes, most := range map[time.Duration]int64{time.Second: 0, 20 * time.Millisecond: 60} {
		t.Run(fmt.Sprint(takes), func(t *testing.T) {
			harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
				const workers = 2
				link, d := &loadCounter{Engine: farAway(eng)}, newDiary()
				f := harness.Open(t, link, fleet.WithConcurrency(workers))
				d.defineJobs(f, takes)
				harness.Run(t, f)
				settle()
				sendWork(t, f, 0, 500)
				d.await(t, 60)
				begun := d.count()
				const sentAlone = 1 // The first job may have a batch to itself, and then needs no load.
				if ahead := link.loads.Load() - int64(begun); ahead < -sentAlone || ahead > most+workers {
					t.Errorf("%d executions were loaded ahead", ahead)
				}
			})
		})
	}
}

func TestJobsOfReusedIdsRunOnceEach(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		const ids, rounds = 40, 4
		worker, other := harness.Open(t, farAway(eng), fleet.WithConcurrency(2)), harness.Open(t, eng)
		d := newDiary()
		d.defineJobs(worker, 10*time.Millisecond, fleet.WithReuse(), fleet.WithRetention(time.Millisecond, time.Millisecond))
		harness.Run(t, worker)
		settle()
		for round := range rounds {
			sendWork(t, other, 0, ids)
			d.await(t, round*ids+ids/2)
		}
		awaitRest(t, other)
		for n := range ids {
			if runs := len(d.of(n)); runs != rounds {
				t.Errorf("%d jobs have run for id %d", runs, n)
			}
		}
	})
}
