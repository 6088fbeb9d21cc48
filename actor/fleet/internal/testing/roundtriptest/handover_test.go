//go:build extra

package roundtriptest

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestRunsThatHaveLentTheirWorkersMoveToOtherProcesses(t *testing.T) {
	testkit.SlowConcurrent(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		const runs = 60
		first, second := harness.Open(t, farAway(eng), fleet.WithConcurrency(2)), harness.Open(t, farAway(eng), fleet.WithConcurrency(2))
		ofFirst, ofSecond := newDiary(), newDiary()
		ofFirst.defineRuns(first, 20*time.Millisecond)
		ofSecond.defineRuns(second, 20*time.Millisecond)
		stop := harness.Run(t, first)
		settle()
		sendWork(t, second, 0, runs)
		harness.Run(t, second)
		ofSecond.await(t, 10)
		stopped := time.Now()
		stop()
		if trips := tripsSince(stopped); trips > 20 {
			t.Errorf("stopping takes %.1f round trips", trips)
		}
		awaitRest(t, second)
		wantRunsDone(t, second, runs, ofFirst, ofSecond)
		for n := range runs {
			ofFirst.wantNoneAfter(t, n, stopped.Add(roundTrip))
		}
	})
}

// severable is an engine whose requests fail once it is cut.
type severable struct {
	engine.Engine
	cut atomic.Bool
}

var errCut = &engine.Error{Op: "request", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable}

func (s *severable) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if s.cut.Load() {
		return nil, errCut
	}
	return s.Engine.Exec(ctx, stmts)
}

func (s *severable) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if s.cut.Load() {
		return nil, errCut
	}
	return s.Engine.Query(ctx, level, stmts)
}

// A job that was loaded ahead needs no request to begin, so nothing else would stop it.
func TestAProcessThatIsCutOffSoonBeginsNoMoreJobs(t *testing.T) {
	testkit.Slow(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		const jobs = 400
		link := &severable{Engine: farAway(eng)}
		lonely, heir := harness.Open(t, link, fleet.WithConcurrency(2)), harness.Open(t, eng)
		ofLonely, ofHeir := newDiary(), newDiary()
		ofLonely.defineJobs(lonely, 10*time.Millisecond)
		ofHeir.defineJobs(heir, 0)
		harness.Run(t, lonely)
		settle()
		sendWork(t, heir, 0, jobs)
		ofLonely.await(t, 50)
		link.cut.Store(true)
		cut := time.Now()
		harness.Run(t, heir)
		awaitRest(t, heir)
		link.cut.Store(false)
		settle()
		for n := range jobs {
			ofLonely.wantNoneAfter(t, n, cut.Add(time.Second))
		}
		done, err := heir.Count(t.Context(), store.ListQuery{Status: []store.Status{store.StatusDone}})
		if done.N != jobs || err != nil {
			t.Errorf("%d jobs are done: %v", done.N, err)
		}
	})
}
