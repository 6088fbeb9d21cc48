//go:build extra

package roundtriptest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// wantTrips checks the median of some tries, since one may meet the fleet's own requests. Each returns its round trips.
func wantTrips(t *testing.T, what string, want float64, try func() float64) {
	t.Helper()
	trips := make([]float64, 7)
	for i := range trips {
		time.Sleep(1300 * time.Millisecond)
		trips[i] = try()
	}
	slices.Sort(trips)
	const pauses = 0.3 // that gather requests
	if median := trips[len(trips)/2]; median < 1 || median > want+pauses {
		t.Errorf("%s takes %v round trips, want %v", what, trips, want)
	}
}

type counter struct{ Sum int }

func TestRoundTripsInSequence(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx := t.Context()
		worker, other := harness.Open(t, farAway(eng)), harness.Open(t, farAway(eng))
		started := make(chan time.Time, 100)
		job := fleet.Job(worker, "job", func(context.Context, int) (int, error) {
			started <- time.Now()
			return 0, nil
		})
		add := fleet.OnCall(fleet.Define[counter](worker, "counter"), "add", func(_ context.Context, s *fleet.Step[counter], n int) (int, error) {
			s.State.Sum += n
			return s.State.Sum, nil
		})
		flow.Define(worker, "steps", func(r *flow.Run, steps int) (int, error) {
			for i := range steps {
				if _, err := flow.Do(r, fmt.Sprint("step ", i), func(context.Context, string) (int, error) { return i, nil }); err != nil {
					return 0, err
				}
			}
			return steps, nil
		})
		type receipt struct {
			Sum  int
			Note string `json:",omitempty"`
		}
		memo := fleet.Job(worker, "memo", func(ctx context.Context, sum int) (int, error) {
			r, err := fleet.Memo(ctx, "pay", func(context.Context, string) (receipt, error) { return receipt{Sum: sum}, nil })
			return r.Sum, err
		})
		harness.Run(t, worker)
		settle()

		pickup := func(m *fleet.Method[int, int]) float64 {
			began := time.Now()
			m.Send(ctx, fleet.NewID(), 0)
			return float64((<-started).Sub(began)) / float64(roundTrip)
		}
		call := func(m *fleet.Method[int, int], id string, in int) float64 {
			began := time.Now()
			_, err := m.Call(ctx, id, in).Await(ctx)
			must(t, err)
			return tripsSince(began)
		}
		wantTrips(t, "a send", 1, func() float64 {
			began := time.Now()
			_, err := other.Send(ctx, "unserved", "id", "kind", nil).Await(ctx)
			must(t, err)
			return tripsSince(began)
		})
		wantTrips(t, "a job's pickup", 1, func() float64 { return pickup(job) })
		wantTrips(t, "a call", 2, func() float64 { return call(add, "c", 1) })
		wantTrips(t, "a job with a Memo that leaves out a field", 4, func() float64 { return call(memo, fleet.NewID(), 1) })
		run := fleet.NewMethod[int, int](worker, "steps", fleet.Start)
		wantTrips(t, "a run of five steps", 7, func() float64 { return call(run, fleet.NewID(), 5) })
		wantTrips(t, "a run of six steps", 8, func() float64 { return call(run, fleet.NewID(), 6) })

		if eng.Traits().Dialect != engine.PostgreSQL {
			return // nothing wakes the worker in fake time, so it would be a measure of its polls
		}
		wantTrips(t, "the pickup of another process's job", 2, func() float64 {
			return pickup(fleet.NewMethod[int, int](other, "job", fleet.Start))
		})
		wantTrips(t, "a call from another process", 4, func() float64 {
			return call(fleet.NewMethod[int, int](other, "counter", "add"), "c", 1)
		})
	})
}

// With eight workers that each waited for a load, this would take 250 round trips.
func TestLoadsHoldNoWorker(t *testing.T) {
	testkit.Slow(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		const jobs = 2000
		ctx, f := t.Context(), harness.Open(t, farAway(eng), fleet.WithConcurrency(8))
		job := fleet.Job(f, "job", func(_ context.Context, n int) (int, error) { return n, nil })
		harness.Run(t, f)
		settle()
		began := time.Now()
		calls := make([]*fleet.CallFuture[int], jobs)
		for i := range calls {
			calls[i] = job.Call(ctx, fmt.Sprint(i), i)
		}
		for i, c := range calls {
			if n, err := c.Await(ctx); n != i || err != nil {
				t.Fatalf("job %d: %d, %v", i, n, err)
			}
		}
		if trips := tripsSince(began); trips > 25 {
			t.Errorf("%.1f round trips", trips)
		}
	})
}

// A long reply is left out of a wide page, and read by itself.
func TestManyCallersShareTheReadOfTheirReplies(t *testing.T) {
	testkit.SlowConcurrent(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		const callers = 1000
		ctx, worker, other := t.Context(), harness.Open(t, eng), harness.Open(t, farAway(eng))
		text := func(i int) string {
			if i%300 == 0 {
				return strings.Repeat("ü", 20_000+i)
			}
			return fmt.Sprint(i)
		}
		release := make(chan struct{})
		fleet.Job(worker, "job", func(_ context.Context, i int) (string, error) {
			<-release
			return text(i), nil
		})
		harness.Run(t, worker)
		settle()
		job := fleet.NewMethod[int, string](other, "job", fleet.Start)
		calls := make([]*fleet.CallFuture[string], callers)
		for i := range calls {
			calls[i] = job.Call(ctx, fmt.Sprint(i), i)
		}
		harness.Until(t, "all calls are sent", func() bool { return harness.Count(t, worker, "quorate_inbox") == callers })
		close(release)
		harness.Until(t, "all calls are answered", func() bool { return harness.Count(t, worker, "quorate_inbox") == 0 })
		began := time.Now()
		for i, c := range calls {
			if got, err := c.Await(ctx); got != text(i) || err != nil {
				t.Fatalf("call %d: %.20q, %v", i, got, err)
			}
		}
		if trips := tripsSince(began); trips > 7 { // pages of 128 would take eight in sequence
			t.Errorf("%.1f round trips", trips)
		}
	})
}

// The store tells no fleet of what it saves.
func TestAJobThatHasWaitedForLongIsLoaded(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, worker, other := t.Context(), harness.Open(t, farAway(eng), fleet.WithConcurrency(1)), harness.Open(t, eng)
		ran := make(chan string, 3)
		fleet.Job(worker, "job", func(_ context.Context, name string) (int, error) {
			ran <- name
			time.Sleep(10 * time.Second)
			return 0, nil
		})
		harness.Run(t, worker)
		settle()
		job := fleet.NewMethod[string, int](other, "job", fleet.Start)
		for _, id := range []string{"first", "held", "last"} {
			_, err := job.Send(ctx, id, id).Await(ctx)
			must(t, err)
			time.Sleep(time.Second)
		}
		_, err := other.Store().Save(ctx, &store.Execution{ID: "held", DefinitionID: "job", Status: store.StatusSuspended}).Await(ctx)
		must(t, err)
		if got := []string{<-ran, <-ran}; !slices.Equal(got, []string{"first", "last"}) {
			t.Errorf("ran %q", got)
		}
	})
}
