//go:build extra

package roundtriptest

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/delay"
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
	leaving      float64 // the share of an open loop's callers who hang up before their answer comes
}

var demands = []demand{
	{callers: 1}, {callers: 4}, {callers: 16}, {callers: 64},
	{perRoundTrip: 2}, {perRoundTrip: 8}, {perRoundTrip: 2, leaving: 0.2},
}

func TestHealthyStoreAddsLittleLatency(t *testing.T) {
	testkit.SlowConcurrent(t)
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
						cluster.requests.Store(0)
						got, operations := measure(t, distance, d, operate)
						requests := float64(cluster.requests.Load()) / float64(operations)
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

// Unlike idleCluster, the client of rqlite has connections that a caller could take with it.
func TestCallersWhoLeaveAddLittleLatency(t *testing.T) {
	const distance = 20 * time.Millisecond
	for _, name := range []string{"load", "list"} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.LogLimit(0))
				eng, err := client.Open(t.Context(), c.URLs(), client.WithDialContext(func(ctx context.Context, network, addr string) (net.Conn, error) {
					time.Sleep(3 * distance) // for the handshakes of TCP and TLS
					conn, err := c.DialContext(ctx, network, addr)
					if err != nil {
						return nil, err
					}
					return delay.Wrap(conn, distance), nil
				}))
				must(t, err)
				operate := operationsOn(t, eng)[name]
				measure(t, distance, demand{perRoundTrip: 8}, operate) // This opens enough connections.
				calm, _ := measure(t, distance, demand{perRoundTrip: 2}, operate)
				disturbed, _ := measure(t, distance, demand{perRoundTrip: 4, leaving: 0.5}, operate)
				if disturbed.p99 > 1.5*calm.p99 {
					t.Errorf("the p99 rises from %.2f to %.2f round trips", calm.p99, disturbed.p99)
				}
			})
		})
	}
}

// Ten updates per second do not make a record busy, so they never wait for a rival.
func TestOccasionalUpdatesDoNotPauseForSlowEdits(t *testing.T) {
	const distance = 5 * time.Millisecond
	for name, edit := range map[string]struct{ takes, every time.Duration }{
		"an edit that retries": {takes: 150 * time.Millisecond},
		"stale edits":          {takes: time.Second, every: 200 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				ctx := t.Context()
				cluster := newIdleCluster(t, distance)
				update := operationsOn(t, cluster)["update one"]
				editor, err := store.New(ctx, cluster)
				must(t, err)
				defer editor.Close()
				var conflicts atomic.Int64
				save := func() {
					e, err := editor.Load(ctx, "record-000")
					if err == nil {
						time.Sleep(edit.takes)
						_, err = editor.Save(ctx, e)
					}
					if errors.Is(err, store.ErrConflict) {
						conflicts.Add(1)
					} else if err != nil {
						t.Error(err)
					}
				}

				end := time.Now().Add(10 * time.Second)
				var editing sync.WaitGroup
				editing.Go(func() {
					for ; time.Now().Before(end); time.Sleep(edit.every) {
						if edit.every == 0 {
							save()
						} else {
							editing.Go(save)
						}
					}
				})
				var longest time.Duration
				for tick := time.Tick(100 * time.Millisecond); time.Now().Before(end); <-tick {
					began := time.Now()
					must(t, update(ctx, 0))
					longest = max(longest, time.Since(began))
				}
				editing.Wait()
				if longest > 3*distance || conflicts.Load() < 10 {
					t.Errorf("beside %d conflicts, an update took %v", conflicts.Load(), longest)
				}
			})
		})
	}
}

// operation is one call of a store. Each call gets a new number n.
type operation func(ctx context.Context, n int64) error

// operationsOn opens a store, and returns its operations by name.
func operationsOn(t *testing.T, eng engine.Engine) map[string]operation {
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
	return map[string]operation{
		"commit": func(ctx context.Context, _ int64) error {
			return errorOf(s.Save(ctx, store.NewExecution("record")).Await(ctx))
		},
		"load": func(ctx context.Context, n int64) error { return errorOf(s.Load(ctx, id(n)).Await(ctx)) },
		"list": func(ctx context.Context, n int64) error {
			return errorOf(s.List(ctx, store.ListQuery{IDPrefix: id(n)}).Await(ctx))
		},
		"update many": func(ctx context.Context, n int64) error { return errorOf(s.Update(ctx, id(n), change).Await(ctx)) },
		"update one":  func(ctx context.Context, _ int64) error { return errorOf(s.Update(ctx, id(0), change).Await(ctx)) },
		"enqueue":     func(ctx context.Context, n int64) error { return errorOf(job.Enqueue(ctx, n).Await(ctx)) },
		"append": func(ctx context.Context, n int64) error {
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

// measure returns the latency of the callers who stay, and the number of all operations.
func measure(t *testing.T, roundTrip time.Duration, d demand, operate operation) (latency, int64) {
	trips := testkit.Size[time.Duration](50, 400)
	if d.callers >= 16 {
		trips /= 3 // Many callers give enough samples sooner.
	}
	warm := time.Now().Add(4 * roundTrip)
	end := warm.Add(trips * roundTrip)

	var started atomic.Int64
	var mu sync.Mutex
	var samples []float64
	sample := func() {
		began := time.Now()
		if err := operate(t.Context(), started.Add(1)); err != nil {
			t.Error(err)
		}
		mu.Lock()
		defer mu.Unlock()
		if began.After(warm) {
			samples = append(samples, float64(time.Since(began))/float64(roundTrip))
		}
	}
	leave := func() {
		ctx, cancel := context.WithCancel(t.Context())
		time.AfterFunc(roundTrip/4, cancel)
		if err := operate(ctx, started.Add(1)); err != nil && !errors.Is(err, context.Canceled) {
			t.Error(err)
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
		time.Sleep(time.Duration(arrivals.ExpFloat64() / d.perRoundTrip * float64(roundTrip)))
		if d.leaving > 0 && arrivals.Float64() < d.leaving {
			running.Go(leave)
		} else {
			running.Go(sample)
		}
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
	return result, started.Load()
}
