package fleet_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func tenantOf(id string) string { tenant, _, _ := strings.Cut(id, "/"); return tenant }

// gauge is a handler that notes when it starts, and how many run at once by tenant and ("") in all.
type gauge struct {
	takes         time.Duration
	mu            sync.Mutex
	running, most map[string]int
	starts        []time.Time
}

func newGauge(takes time.Duration) *gauge {
	return &gauge{takes: takes, running: make(map[string]int), most: make(map[string]int)}
}

func (g *gauge) count(id string, n int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	for _, key := range []string{"", tenantOf(id)} {
		g.running[key] += n
		g.most[key] = max(g.most[key], g.running[key])
	}
	if n > 0 {
		g.starts = append(g.starts, time.Now())
	}
}

func (g *gauge) handle(ctx context.Context, s *fleet.Step[order]) error {
	g.count(s.ID, 1)
	defer g.count(s.ID, -1)
	return busyFor(ctx, g.takes)
}

func (g *gauge) started() []time.Time {
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.Clone(g.starts)
}

// workOff lets three processes handle so many events of each tenant, each with one call, and returns the
// time from the first start to the last.
func (g *gauge) workOff(t *testing.T, eng engine.Engine, each int, tenants []string, opts ...fleet.Option) time.Duration {
	for range 3 {
		defer process(t, storeOn(t, eng), handling(g.handle, opts...), fleet.WithLease(0))()
	}
	time.Sleep(3 * time.Second)
	f := fleetOn(t, eng)
	for _, tenant := range tenants {
		flood(t, f, tenant, each)
	}
	until(t, "all is handled", func() bool { return len(g.started()) >= each*len(tenants) && len(inbox(t, f)) == 0 })
	starts := g.started()
	if len(starts) != each*len(tenants) {
		t.Errorf("%d calls", len(starts))
	}
	return starts[len(starts)-1].Sub(starts[0])
}

func flood(t *testing.T, f *fleet.Fleet, tenant string, n int) {
	var sent []*actor.DoneFuture
	for i := range n {
		sent = append(sent, f.Send(t.Context(), "order", fmt.Sprint(tenant, "/", i), "go", nil))
	}
	_, err := actor.AwaitAll(t.Context(), sent...)
	must(t, err)
}

func TestLimitOnRunningHandlers(t *testing.T) {
	testkit.SlowConcurrent(t)
	for _, limit := range []int{1, 5} {
		t.Run(fmt.Sprint(limit), func(t *testing.T) {
			everywhere(t, func(t *testing.T, eng engine.Engine) {
				g := newGauge(500 * time.Millisecond)
				took := g.workOff(t, eng, 20*limit, []string{"a"}, fleet.WithLimit(fleet.Limit{Running: limit}))
				if t.Log(took); g.most[""] != limit || !harness.HasFaults(t) && took > 10600*time.Millisecond {
					t.Errorf("%d ran at once, and 10 s of work began within %s", g.most[""], took)
				}
			})
		})
	}
}

func TestLimitByTenantAndInTotal(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		g := newGauge(300 * time.Millisecond)
		took := g.workOff(t, eng, 20, []string{"a", "b", "c"}, fleet.WithLimit(fleet.Limit{Running: 5}), fleet.WithLimit(fleet.Limit{Running: 2, By: tenantOf}))
		if t.Log(took); g.most[""] != 5 || max(g.most["a"], g.most["b"], g.most["c"]) != 2 {
			t.Errorf("at once: %v", g.most)
		}
	})
}

func TestRateLimit(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		g := newGauge(0)
		took := g.workOff(t, eng, 100, []string{"a"}, fleet.WithLimit(fleet.Limit{Rate: 20}))
		if t.Log(took); !harness.HasFaults(t) && took > 5500*time.Millisecond {
			t.Errorf("100 calls took %s", took)
		}
		for i, at := range g.starts[30:] {
			if d := at.Sub(g.starts[i]); d < time.Second {
				t.Fatalf("31 calls within %s", d)
			}
		}
	})
}

// Events that share a commit each count, and other handlers are not limited.
func TestSlowRateOfOneHandler(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		d := fleet.Define[order](f.Fleet, "order")
		fleet.On(d, "item", add, fleet.WithLimit(fleet.Limit{Rate: 1, Per: time.Minute, Burst: 3}))
		fleet.On(d, "free", add)
		for range 5 {
			f.Fleet.Send(t.Context(), "order", "a", "item", nil)
		}
		f.Send("order", "b", "free", nil)
		in, err := f.Inspect(t.Context(), "a")
		must(t, err)
		if !strings.Contains(in.Why, "rate per 1m0s of item") || len(fleettest.State[order](f, "b").Items) != 1 {
			t.Errorf("the other handler has not run, or: %s", in.Why)
		}
		for want := 3; want <= 5; want++ {
			if n := len(fleettest.State[order](f, "a").Items); n != want {
				t.Errorf("%d calls, want %d", n, want)
			}
			f.Advance(61 * time.Second)
		}
	})
}

// A tenant's backlog does not delay another tenant, and waiting writes nothing.
func TestTenantsTakeTurns(t *testing.T) {
	testkit.Slow(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var reads, writes atomic.Int64
		f, g := fleetOn(t, eng), newGauge(time.Minute)
		flood(t, f, "big", 6500) // more than a process reads of a backlog
		process(t, storeOn(t, counted{eng, &reads, &writes}), handling(g.handle, fleet.WithLimit(fleet.Limit{Running: 2, By: tenantOf})), fleet.WithLease(time.Hour), fleet.WithGrace(1))
		time.Sleep(3 * time.Second)
		writes.Store(0)
		if time.Sleep(5 * time.Second); writes.Load() > 0 {
			t.Errorf("%d writes while events wait", writes.Load())
		}
		flood(t, f, "small", 1)
		if time.Sleep(time.Second); len(g.started()) != 3 {
			t.Errorf("%d handlers have started", len(g.started()))
		}
	})
}

// The permits of a process that is cut off are free after its lease, and it gets new ones when it is back.
func TestPermitsOfALostProcess(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		g, link := newGauge(time.Minute), &cut{Engine: eng}
		define := handling(g.handle, fleet.WithLimit(fleet.Limit{Running: 3}))
		process(t, storeOn(t, link), define, fleet.WithGrace(1))
		flood(t, fleetOn(t, eng), "a", 20)
		time.Sleep(2 * time.Second)
		stop := process(t, storeOn(t, eng), define, fleet.WithGrace(1))
		link.off.Store(true)
		time.Sleep(6 * time.Second)
		second := len(g.started())
		stop()
		link.off.Store(false)
		time.Sleep(6 * time.Second)
		if third := len(g.started()); second != 6 || third != 9 || g.most[""] != 3 {
			t.Errorf("%d and then %d starts, %d at once", second, third, g.most[""])
		}
	})
}

func TestBadLimits(t *testing.T) {
	f := open(t, sqlite.File(":memory:"))
	for _, c := range []struct {
		name  string
		limit fleet.Limit
	}{
		{"Limit.Running", fleet.Limit{}}, {"Limit.Running", fleet.Limit{Running: -1}}, {"Limit.Rate", fleet.Limit{Rate: -1}},
		{"Limit.Rate", fleet.Limit{Running: 1, Per: time.Second}}, {"Limit.Rate", fleet.Limit{Rate: 100, Per: 60}},
		{"Limit.Per", fleet.Limit{Rate: 1, Per: -1}}, {"Limit.Burst", fleet.Limit{Rate: 1, Burst: 1 << 30}}, {"twice", fleet.Limit{Running: 1}},
	} {
		func() {
			defer func() {
				if text := fmt.Sprint(recover()); !strings.Contains(text, c.name) {
					t.Errorf("%+v: %s", c.limit, text)
				}
			}()
			fleet.Define[order](f, "order", fleet.WithLimit(c.limit), fleet.WithLimit(c.limit))
		}()
	}
}
