//go:build extra

package workertest_test

import (
	"context"
	"runtime"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/sqlite"
)

// This test runs in real time, because fake time stands still while goroutines compute. Each job has a single attempt.
func TestWorkThatComputesIsHeldBack(t *testing.T) {
	testkit.Slow(t)
	// Each measurement of the run queue lets up to 64 more handlers start on one core. On a busy machine, a few
	// measurements in a row can miss handlers that have not begun to compute yet. Half of the backlog must
	// therefore be several times that number. Package sched tests the exact limits on a simulated machine.
	const backlog = 640
	for name, define := range map[string]func(f *fleet.Fleet, compute func()){
		"job": func(f *fleet.Fleet, compute func()) {
			fleet.Job(f, "heavy", func(context.Context, none) (none, error) { compute(); return none{}, nil }, fleet.WithMaxAttempts(1))
		},
		"step": func(f *fleet.Fleet, compute func()) {
			flow.Define(f, "heavy", func(r *flow.Run, _ none) (none, error) {
				return flow.Do(r, "step", func(context.Context, string) (none, error) { compute(); return none{}, nil })
			}, flow.WithVersion(1))
		},
	} {
		t.Run(name, func(t *testing.T) {
			defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
			var log harness.Logbook
			f := open(t, harness.OpenEngine(t, sqlite.File(":memory:")), log.Option(), fleet.WithConcurrency(2*backlog))
			computing, finish := context.WithCancel(t.Context())
			defer finish()
			var heavy, long, quick atomic.Int64
			define(f, func() {
				heavy.Add(1)
				for computing.Err() == nil {
				}
			})
			fleet.Job(f, "quick", func(context.Context, none) (none, error) { quick.Add(1); return none{}, nil })
			fleet.Job(f, "long", func(ctx context.Context, _ none) (none, error) {
				long.Add(1)
				<-computing.Done()
				return none{}, ctx.Err()
			})
			run(t, f)
			harness.Flood(t, f, "long", "long/%d", fleet.Start, 1, nil)
			until(t, "the long job waits", func() bool { return long.Load() == 1 })
			harness.Flood(t, f, "heavy", "heavy/%d", fleet.Start, backlog, nil)
			until(t, "the warning", func() bool { return len(log.Lines("WithConcurrency")) > 0 })
			harness.Flood(t, f, "quick", "quick/%d", fleet.Start, 1, nil)
			until(t, "the quick job runs", func() bool { return quick.Load() == 1 })
			if n := heavy.Load(); n > backlog/2 {
				t.Errorf("%d compute at once", n)
			}
			finish()
			until(t, "all work finishes", func() bool { return count(t, f, "quorate_inbox") == 0 })
			if heavy.Load() != backlog || long.Load() != 1 || len(log.Lines("short of CPU")) != 1 {
				t.Errorf("%d heavy and %d long starts; the log has %q", heavy.Load(), long.Load(), log.Lines(""))
			}
		})
	}
}

// album is a run whose parallel steps compute until finish is called. Some of them are being held back.
type album struct {
	fleet.NoObserver
	fleet     *fleet.Fleet
	finish    context.CancelFunc
	finishOne atomic.Bool // lets a single step end earlier
	started   atomic.Int64
	turns     atomic.Int64              // that have ended
	deadline  atomic.Pointer[time.Time] // of the last step that has started
}

func (a *album) End(context.Context, fleet.Handling) { a.turns.Add(1) }

const (
	photos       = 100
	photoTimeout = time.Hour
)

func startAlbum(t *testing.T) *album {
	cores := runtime.GOMAXPROCS(1)
	t.Cleanup(func() { runtime.GOMAXPROCS(cores) })
	var log harness.Logbook
	computing, finish := context.WithCancel(t.Context())
	a := &album{finish: finish}
	a.fleet = open(t, harness.OpenEngine(t, sqlite.File(":memory:")), log.Option(), fleet.WithObserver(a))
	resize := func(ctx context.Context, _ string) (none, error) {
		if a.started.Add(1) == photos {
			deadline, _ := ctx.Deadline()
			a.deadline.Store(&deadline)
		}
		for computing.Err() == nil && ctx.Err() == nil && !a.finishOne.CompareAndSwap(true, false) {
		}
		return none{}, ctx.Err()
	}
	flow.Define(a.fleet, "album", func(r *flow.Run, _ none) ([]none, error) {
		var steps []*flow.Future[none]
		for range photos {
			steps = append(steps, flow.Go(r, "resize", resize, fleet.WithTimeout(photoTimeout), fleet.WithMaxAttempts(1)))
		}
		return flow.All(steps...)
	}, flow.WithVersion(1))
	run(t, a.fleet)
	harness.Flood(t, a.fleet, "album", "album/%d", fleet.Start, 1, nil)
	until(t, "the warning", func() bool { return len(log.Lines("WithConcurrency")) > 0 })
	if n := a.started.Load(); n == photos {
		t.Fatal("all steps compute at once")
	}
	return a
}

func TestHeldBackParallelStepsKeepTheirTimeouts(t *testing.T) {
	testkit.SlowConcurrent(t)
	a := startAlbum(t)
	finishedAt := time.Now()
	a.finish()
	until(t, "the run ends", func() bool { return count(t, a.fleet, "quorate_inbox") == 0 })
	if n := a.started.Load(); n != photos {
		t.Fatalf("%d starts of %d steps", n, photos)
	}
	if left := a.deadline.Load().Sub(finishedAt); left < photoTimeout {
		t.Errorf("the last step has only %v of its timeout", left)
	}
}

func TestCancelledRunStartsNoHeldBackStep(t *testing.T) {
	testkit.Slow(t)
	a := startAlbum(t)
	_, err := a.fleet.Cancel(t.Context(), "album", "album/0").Await(t.Context())
	must(t, err)
	until(t, "the run ends", func() bool { return count(t, a.fleet, "quorate_inbox") == 0 })
	if n := a.started.Load(); n == photos {
		t.Error("all steps have started")
	}
}

func TestSuspendedRunStartsNoHeldBackStep(t *testing.T) {
	testkit.Slow(t)
	a := startAlbum(t)
	version := func() int64 {
		x, err := a.fleet.Store().Load(t.Context(), "album/0").Await(t.Context())
		must(t, err)
		return x.Version
	}
	must(t, a.fleet.Suspend(t.Context(), "album/0"))
	suspended := version()
	a.finishOne.Store(true) // The run learns of its suspension when it stores a result.
	until(t, "the result is stored", func() bool { return version() > suspended })
	a.finish()
	until(t, "the turn ends", func() bool { return a.turns.Load() > 0 })
	if a.started.Load() == photos {
		t.Error("all steps have started")
	}
	must(t, a.fleet.Resume(t.Context(), "album/0"))
	until(t, "the run ends", func() bool { return a.started.Load() >= photos && count(t, a.fleet, "quorate_inbox") == 0 })
	if n := a.started.Load(); n != photos {
		t.Errorf("%d starts of %d steps", n, photos)
	}
}
