//go:build extra

package roundtriptest

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// A diary notes when code has begun, by the number of its execution.
type diary struct {
	mu            sync.Mutex
	began         map[int][]time.Time
	starts        int
	running, most int // at once
}

func newDiary() *diary { return &diary{began: make(map[int][]time.Time)} }

func (d *diary) work(n int, takes time.Duration) {
	d.mu.Lock()
	d.began[n] = append(d.began[n], time.Now())
	d.starts++
	d.running++
	d.most = max(d.most, d.running)
	d.mu.Unlock()
	time.Sleep(takes)
	d.mu.Lock()
	d.running--
	d.mu.Unlock()
}

// await waits until code has begun so many times.
func (d *diary) await(t *testing.T, starts int) {
	t.Helper()
	harness.Until(t, fmt.Sprint(starts, " starts"), func() bool { return d.count() >= starts })
}

func (d *diary) count() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.starts
}

// of returns when the code of an execution has begun.
func (d *diary) of(n int) []time.Time {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.began[n]
}

// wantNoneAfter checks that the code of an execution has not begun later than a time.
func (d *diary) wantNoneAfter(t *testing.T, n int, last time.Time) {
	t.Helper()
	for _, began := range d.of(n) {
		if began.After(last) {
			t.Errorf("code of %d has begun %v too late", n, began.Sub(last))
		}
	}
}

// defineJobs and defineRuns define "work", whose input is the number of its execution.
func (d *diary) defineJobs(f *fleet.Fleet, takes time.Duration, opts ...fleet.Option) {
	fleet.Job(f, "work", func(_ context.Context, n int) (int, error) {
		d.work(n, takes)
		return n, nil
	}, opts...)
}

const stepsOfARun = 6

func (d *diary) defineRuns(f *fleet.Fleet, takes time.Duration, opts ...fleet.Option) {
	flow.Define(f, "work", func(r *flow.Run, n int) (int, error) {
		for range stepsOfARun {
			_, err := flow.Do(r, "step", func(context.Context, string) (int, error) {
				d.work(n, takes)
				return n, nil
			}, fleet.WithMaxAttempts(1))
			if err != nil {
				return 0, err
			}
		}
		return n, nil
	}, opts...)
}

// sendWork starts the executions from one number up to another.
func sendWork(t *testing.T, f *fleet.Fleet, from, to int) {
	t.Helper()
	work := fleet.NewMethod[int, int](f, "work", fleet.Start)
	var sends []*actor.DoneFuture
	for n := from; n < to; n++ {
		sends = append(sends, work.Send(t.Context(), fmt.Sprint(n), n))
	}
	for _, s := range sends {
		_, err := s.Await(t.Context())
		must(t, err)
	}
}

// awaitRest waits until no event is left.
func awaitRest(t *testing.T, f *fleet.Fleet) {
	t.Helper()
	harness.Until(t, "an empty inbox", func() bool { return harness.Count(t, f, "quorate_inbox") == 0 })
}

type action = func(f *fleet.Fleet, ctx context.Context, id string) error

// applyToAll applies an action to some executions at once, and returns when each call has returned.
func applyToAll(t *testing.T, f *fleet.Fleet, do action, from, to, stride int) map[int]time.Time {
	var mu sync.Mutex
	var calls sync.WaitGroup
	returned := make(map[int]time.Time)
	for n := from; n < to; n += stride {
		calls.Go(func() {
			if err := do(f, t.Context(), fmt.Sprint(n)); err != nil {
				t.Error(err)
			}
			mu.Lock()
			defer mu.Unlock()
			returned[n] = time.Now()
		})
	}
	calls.Wait()
	return returned
}

// unheard is an engine without notifications, so that a fleet learns of others' events by its polls alone.
type unheard struct{ engine.Engine }

func TestAJobBehindASlowOneDoesNotBeginOnceItIsStopped(t *testing.T) {
	for name, c := range map[string]struct {
		do           action
		ofFleet, own fleet.Option
	}{
		"terminated, one worker":           {do: (*fleet.Fleet).Terminate, ofFleet: fleet.WithConcurrency(1)},
		"suspended, a definition's worker": {do: (*fleet.Fleet).Suspend, own: fleet.WithConcurrency(1)},
	} {
		t.Run(name, func(t *testing.T) {
			harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
				worker, other := harness.Open(t, farAway(eng), c.ofFleet), harness.Open(t, eng)
				d, release := newDiary(), make(chan struct{})
				fleet.Job(worker, "work", func(_ context.Context, n int) (int, error) {
					d.work(n, 0)
					<-release
					return n, nil
				}, c.own)
				harness.Run(t, worker)
				settle()
				sendWork(t, other, 0, 3)
				d.await(t, 1)
				time.Sleep(300 * time.Millisecond)
				err := c.do(other, t.Context(), "1")
				close(release)
				must(t, err)
				d.await(t, 2)
				settle()
				if len(d.of(1)) > 0 {
					t.Error("the job has begun")
				}
			})
		})
	}
}

// heardWithin is how long a busy process may take to hear of what an operator has done in another.
const heardWithin = 50*time.Millisecond + 3*roundTrip

// A process that reads a backlog has much loaded ahead, and does not poll for new events.
func TestJobsOfABacklogDoNotBeginOnceTheyAreTerminated(t *testing.T) {
	testkit.Slow(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		worker, other := harness.Open(t, farAway(eng), fleet.WithConcurrency(2)), harness.Open(t, eng)
		d := newDiary()
		d.defineJobs(worker, 10*time.Millisecond)
		sendWork(t, other, 0, 7000)
		harness.Run(t, worker)
		d.await(t, 50)
		// heardWithin does not hold at every moment: about a second after its start, the worker can be 200 ms later. The
		// other process acts first, so that its moment does not depend on how long the worker's own calls take.
		elsewhere := applyToAll(t, other, (*fleet.Fleet).Terminate, 5, 300, 10)
		here := applyToAll(t, worker, (*fleet.Fleet).Terminate, 0, 300, 10)
		d.await(t, 300)
		for n, returned := range here {
			d.wantNoneAfter(t, n, returned)
		}
		for n, returned := range elsewhere {
			d.wantNoneAfter(t, n, returned.Add(heardWithin))
		}
	})
}

func TestABusyProcessWithoutNotificationsSoonHearsOfTerminate(t *testing.T) {
	testkit.Slow(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		worker, other := harness.Open(t, farAway(unheard{eng}), fleet.WithConcurrency(2)), harness.Open(t, eng)
		d := newDiary()
		d.defineJobs(worker, 10*time.Millisecond)
		harness.Run(t, worker)
		settle()
		sendWork(t, other, 0, 500)
		d.await(t, 250) // by now its polls have found nothing for long
		terminated := applyToAll(t, other, (*fleet.Fleet).Terminate, 250, 500, 3)
		awaitRest(t, other)
		for n, returned := range terminated {
			d.wantNoneAfter(t, n, returned.Add(heardWithin))
		}
	})
}

func TestSuspendedRunsThatHaveLentTheirWorkersLoseNoStep(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		const runs = 30
		worker, other := harness.Open(t, farAway(eng), fleet.WithConcurrency(2)), harness.Open(t, eng)
		d := newDiary()
		d.defineRuns(worker, 10*time.Millisecond)
		harness.Run(t, worker)
		settle()
		sendWork(t, other, 0, runs)
		d.await(t, runs)
		here := applyToAll(t, worker, (*fleet.Fleet).Suspend, 0, runs, 2)
		elsewhere := applyToAll(t, other, (*fleet.Fleet).Suspend, 1, runs, 2)
		settle()
		for n, returned := range here {
			d.wantNoneAfter(t, n, returned)
		}
		for n, returned := range elsewhere {
			d.wantNoneAfter(t, n, returned.Add(heardWithin))
		}
		applyToAll(t, other, (*fleet.Fleet).Resume, 0, runs, 1)
		awaitRest(t, other)
		wantRunsDone(t, other, runs, d)
	})
}

// wantRunsDone checks that each run has succeeded, and that each of its steps has begun once.
func wantRunsDone(t *testing.T, f *fleet.Fleet, runs int, diaries ...*diary) {
	t.Helper()
	work := fleet.NewMethod[int, int](f, "work", fleet.Start)
	for n := range runs {
		steps := 0
		for _, d := range diaries {
			steps += len(d.of(n))
		}
		if got, err := flow.Result(t.Context(), work, fmt.Sprint(n)); got != n || err != nil || steps != stepsOfARun {
			t.Errorf("run %d has begun %d steps, and returns %d, %v", n, steps, got, err)
		}
	}
}

func TestCancelledRunsThatHaveLentTheirWorkersUndoWhatTheyDid(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		const runs, workers = 30, 2
		worker, other := harness.Open(t, farAway(eng), fleet.WithConcurrency(workers)), harness.Open(t, eng)
		d := newDiary() // has the compensations of run n under -n
		flow.Define(worker, "work", func(r *flow.Run, n int) (int, error) {
			for {
				_, err := flow.Do(r, "step", func(context.Context, string) (int, error) {
					d.work(n, 10*time.Millisecond)
					return n, nil
				})
				if err != nil {
					return 0, err
				}
				r.Undo("undo", func(context.Context, string) error {
					d.work(-n, 10*time.Millisecond)
					return nil
				})
			}
		})
		harness.Run(t, worker)
		settle()
		sendWork(t, other, 1, 1+runs)
		d.await(t, 3*runs)
		cancel := func(f *fleet.Fleet, ctx context.Context, id string) error {
			_, err := f.Cancel(ctx, "work", id).Await(ctx)
			return err
		}
		cancelled := applyToAll(t, other, cancel, 1, 1+runs, 1)
		awaitRest(t, other)
		const margin = roundTrip / 2 // heardWithin is approximate, and so many requests at once use all of it
		for n, returned := range cancelled {
			d.wantNoneAfter(t, n, returned.Add(heardWithin+margin))
			if done, undone := len(d.of(n)), len(d.of(-n)); done != undone {
				t.Errorf("run %d has done %d steps, and undone %d", n, done, undone)
			}
		}
		if d.most > workers {
			t.Errorf("%d steps have run at once", d.most)
		}
	})
}

// The states are not cached, since they were stored by a process that has gone.
func TestAnErasedStateThatWasLoadedAheadDoesNotComeBack(t *testing.T) {
	testkit.Slow(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		const counters = 100
		ctx, other, d := t.Context(), harness.Open(t, eng), newDiary()
		serve := func() (stop func()) {
			f := harness.Open(t, farAway(eng), fleet.WithConcurrency(2))
			fleet.OnCall(fleet.Define[counter](f, "work"), fleet.Start, func(_ context.Context, s *fleet.Step[counter], n int) (int, error) {
				d.work(n, 10*time.Millisecond)
				s.State.Sum++
				return s.State.Sum, nil
			})
			return harness.Run(t, f)
		}
		stop := serve()
		sendWork(t, other, 0, counters)
		awaitRest(t, other)
		stop()
		serve()
		settle()
		sendWork(t, other, 0, counters)
		d.await(t, counters+counters/4)
		eraseAndCount := func(f *fleet.Fleet, ctx context.Context, id string) error {
			if _, err := f.Erase(ctx, id); err != nil {
				return err
			}
			sum, err := fleet.NewMethod[int, int](f, "work", fleet.Start).Call(ctx, id, 0).Await(ctx)
			if err == nil && sum != 1 {
				return fmt.Errorf("%s counts %d after its erasure", id, sum)
			}
			return err
		}
		applyToAll(t, other, eraseAndCount, 0, counters, 4)
		if sum, err := fleet.NewMethod[int, int](other, "work", fleet.Start).Call(ctx, "41", 0).Await(ctx); sum != 3 || err != nil {
			t.Errorf("one that was not erased counts %d, %v", sum, err)
		}
	})
}
