//go:build extra

package jobstest

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestEveryFailedJobOfAnIDCanBeRetried(t *testing.T) {
	testkit.Slow(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		var isMended atomic.Bool
		var done harness.Recorder[int]
		job := harness.PlainJob(f, "hook", func(_ context.Context, n int) error {
			if !isMended.Load() {
				return fleet.Permanent(harness.ErrOutage)
			}
			done.Add(n)
			return nil
		}, fleet.WithoutParking())
		run(t, f)
		var sent []int
		for n := range 150 {
			harness.SendJob(t, job, "customer", n)
			sent = append(sent, n)
		}
		harness.AwaitEmptyInbox(t, f)

		isMended.Store(true)
		_, err := f.RetryJobs(t.Context(), fleet.JobQuery{States: []fleet.JobState{fleet.JobFailed}})
		must(t, err)
		harness.AwaitEmptyInbox(t, f)
		if got := done.All(); !slices.Equal(got, sent) {
			t.Errorf("%d of 150 jobs have run again: %v", len(got), got)
		}
	})
}

// report is a periodic job that records the minutes of its ticks, and fails until isMended is set.
type report struct {
	isMended atomic.Bool
	done     harness.Recorder[int]
}

func (r *report) define(f *fleet.Fleet) {
	fleet.Periodic(f, "report", "* * * * *", func(_ context.Context, tick time.Time) error {
		if !r.isMended.Load() {
			return harness.ErrOutage
		}
		r.done.Add(tick.Minute())
		return nil
	}, fleet.WithHistory(10), fleet.WithBackoff(func(int, error) time.Duration { return 40 * time.Second }))
}

func TestOneTickWaitsBehindAFailingOne(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		var r report
		r.define(f)
		run(t, f)
		time.Sleep(10*time.Minute + 5*time.Second) // Fake time begins at a full hour.
		queued, err := f.Jobs(t.Context(), fleet.JobQuery{States: []fleet.JobState{fleet.JobQueued}})
		if err != nil || len(queued.Jobs) != 1 {
			t.Errorf("%d ticks are queued, %v; want one", len(queued.Jobs), err)
		}
		r.isMended.Store(true)
		time.Sleep(time.Minute)
		if got, want := r.done.All(), []int{1, 2, 11}; !slices.Equal(got, want) {
			t.Errorf("the ticks %v have run, want %v", got, want)
		}
	})
}

// Release 0.13 has sent every tick. The job that merges them removes the last one with its commit, so that one cannot stand for later ticks.
func TestATickFollowsAJobThatHasMergedOthers(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		var r report
		r.define(f)
		for range 3 {
			_, err := f.Send(t.Context(), "report", "periodic/report:ticks", fleet.Start, nil, fleet.Unique()).Await(t.Context())
			must(t, err)
		}
		run(t, f)
		time.Sleep(3*time.Minute + 5*time.Second)
		r.isMended.Store(true)
		time.Sleep(50 * time.Second)
		if got, want := r.done.All(), []int{0, 1}; !slices.Equal(got, want) {
			t.Errorf("the ticks %v have run, want %v", got, want)
		}
	})
}
