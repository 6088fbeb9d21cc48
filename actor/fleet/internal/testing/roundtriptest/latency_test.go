package roundtriptest

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
	"github.com/quorate/quorate/store/workspace"
)

// latency is measured in round trips.
type latency struct{ mean, p99 float64 }

// latencyBounds has the worst latency that any demand may cause. An update needs two round trips, and
// the other operations one. Near a cluster, the store accepts a short wait in order to save requests.
var latencyBounds = map[string]struct{ near, far latency }{
	"commit":      {near: latency{1.7, 2.35}, far: latency{1.55, 2.1}},
	"load":        {near: latency{1.6, 2.2}, far: latency{1.1, 1.35}},
	"list":        {near: latency{1.6, 2.2}, far: latency{1.1, 1.5}},
	"update many": {near: latency{3.1, 4.5}, far: latency{2.45, 3.3}},
	"update one":  {near: latency{2.1, 2.2}, far: latency{2.1, 2.2}},
	"append":      {near: latency{1.7, 2.35}, far: latency{1.7, 2.35}},
	"enqueue":     {near: latency{1.7, 2.35}, far: latency{1.55, 2.1}},
}

// demand is either a closed loop of callers, or an open loop with random arrivals.
type demand struct {
	callers      int
	perRoundTrip float64
}

var demands = []demand{{callers: 1}, {callers: 4}, {callers: 16}, {callers: 64}, {perRoundTrip: 2}, {perRoundTrip: 8}}

func TestHealthyStoreAddsLittleLatency(t *testing.T) {
	for name, bounds := range latencyBounds {
		for distance, bound := range map[time.Duration]latency{
			2 * time.Millisecond:  bounds.near,
			20 * time.Millisecond: bounds.far,
			60 * time.Millisecond: bounds.far,
		} {
			t.Run(fmt.Sprint(name, " at ", distance), func(t *testing.T) {
				faketime.Test(t, func(t *testing.T) {
					cluster := newIdleCluster(t, distance)
					operate := operationsOn(t, cluster)[name]
					for _, d := range demands {
						got, requests := cluster.measure(t, d, operate)
						t.Logf("%+v: mean %.2f, p99 %.2f, %.2f requests each", d, got.mean, got.p99, requests)
						if got.mean > bound.mean || got.p99 > bound.p99 {
							t.Errorf("want at most %+v", bound)
						}
						if d.callers == 64 && name == "load" && requests > 0.2 {
							t.Error("want at most 0.2 requests each")
						}
					}
				})
			})
		}
	}
}

// operationsOn opens a store, and returns its operations by name. Each call gets a new number n.
func operationsOn(t *testing.T, eng engine.Engine) map[string]func(n int64) error {
	ctx := context.Background()
	f, err := fleet.Open(ctx, func(context.Context) (engine.Engine, error) { return eng, nil })
	must(t, err)
	t.Cleanup(func() { must(t, f.Close(ctx)) })
	ws, err := workspace.New(ctx, eng)
	must(t, err)
	log, err := actor.NewLog(ws)
	must(t, err)
	t.Cleanup(func() { must(t, log.Close(ctx)) })
	job := fleet.Job(f, "job", func(context.Context, int64) (struct{}, error) { return struct{}{}, nil })

	const records = 128
	id := func(n int64) string { return fmt.Sprintf("record-%03d", n%records) }
	s := f.Store()
	var saves []*actor.CommitFuture
	for n := range int64(records) {
		e := store.NewExecution("record")
		e.ID = id(n)
		saves = append(saves, s.Save(ctx, e))
	}
	must(t, errorOf(actor.AwaitAll(ctx, saves...)))

	change := func(c *store.Commit) error { return c.Execution.Context.Set("version", c.Execution.Version) }
	return map[string]func(int64) error{
		"commit":      func(int64) error { return errorOf(s.Save(ctx, store.NewExecution("record")).Await(ctx)) },
		"load":        func(n int64) error { return errorOf(s.Load(ctx, id(n)).Await(ctx)) },
		"list":        func(n int64) error { return errorOf(s.List(ctx, store.ListQuery{IDPrefix: id(n)}).Await(ctx)) },
		"update many": func(n int64) error { return errorOf(s.Update(ctx, id(n), change).Await(ctx)) },
		"update one":  func(int64) error { return errorOf(s.Update(ctx, id(0), change).Await(ctx)) },
		"enqueue":     func(n int64) error { return errorOf(job.Enqueue(ctx, n).Await(ctx)) },
		"append": func(n int64) error {
			entry, err := workspace.NewEntry("counted", map[string]int64{"n": n})
			if err != nil {
				return err
			}
			return errorOf(log.Append(ctx, workspace.Ref{Tenant: "tenant", Workspace: id(n)}, entry).Await(ctx))
		},
	}
}

func errorOf[T any](_ T, err error) error { return err }

// idleCluster has the concurrency of rqlite, and answers any request after a round trip, give or take 5 %.
type idleCluster struct {
	engine.Engine
	roundTrip time.Duration
	requests  atomic.Int64

	mu     sync.Mutex
	random *rand.Rand
}

func newIdleCluster(t *testing.T, roundTrip time.Duration) *idleCluster {
	db, err := sqlite.Open(":memory:")
	must(t, err)
	return &idleCluster{Engine: db, roundTrip: roundTrip, random: rand.New(rand.NewPCG(1, 0))}
}

func (c *idleCluster) Traits() engine.Traits {
	traits := c.Engine.Traits()
	traits.Name, traits.Embedded, traits.Replicated = "cluster", false, true
	traits.Writers, traits.Readers = 4, 4
	return traits
}

func (c *idleCluster) travel() {
	c.requests.Add(1)
	c.mu.Lock()
	factor := 0.95 + c.random.Float64()/10
	c.mu.Unlock()
	time.Sleep(time.Duration(factor * float64(c.roundTrip)))
}

func (c *idleCluster) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	defer c.travel()
	return c.Engine.Exec(ctx, stmts)
}

func (c *idleCluster) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	defer c.travel()
	return c.Engine.Query(ctx, level, stmts)
}

// measure returns the latency of an operation under a demand, and the requests per operation.
func (c *idleCluster) measure(t *testing.T, d demand, operate func(n int64) error) (latency, float64) {
	trips := testkit.Size[time.Duration](50, 400)
	if d.callers >= 16 {
		trips /= 3 // Many callers give enough samples sooner.
	}
	warm := time.Now().Add(4 * c.roundTrip)
	end := warm.Add(trips * c.roundTrip)
	c.requests.Store(0)

	var started atomic.Int64
	var mu sync.Mutex
	var samples []float64
	sample := func() {
		began := time.Now()
		if err := operate(started.Add(1)); err != nil {
			t.Error(err)
		}
		mu.Lock()
		defer mu.Unlock()
		if began.After(warm) {
			samples = append(samples, float64(time.Since(began))/float64(c.roundTrip))
		}
	}
	var running sync.WaitGroup
	for caller := range d.callers {
		running.Go(func() {
			random := rand.New(rand.NewPCG(2, uint64(caller)))
			for time.Now().Before(end) {
				// Real callers do not all come back at the same instant.
				time.Sleep(time.Duration(random.Float64() * float64(50*time.Microsecond)))
				sample()
			}
		})
	}
	arrivals := rand.New(rand.NewPCG(3, 0))
	for d.perRoundTrip > 0 && time.Now().Before(end) {
		time.Sleep(time.Duration(arrivals.ExpFloat64() / d.perRoundTrip * float64(c.roundTrip)))
		running.Go(sample)
	}
	running.Wait()

	if len(samples) < 10 {
		t.Fatalf("only %d operations were measured", len(samples))
	}
	slices.Sort(samples)
	result := latency{p99: samples[len(samples)*99/100]}
	for _, s := range samples {
		result.mean += s / float64(len(samples))
	}
	return result, float64(c.requests.Load()) / float64(started.Load())
}
