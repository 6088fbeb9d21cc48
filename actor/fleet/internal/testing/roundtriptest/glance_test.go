//go:build extra

package roundtriptest

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/actor/fleet/internal/testing/bubble"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

// glancing is a worker on the double of rqlite. It counts its polls, and a test may give its glances another answer.
type glancing struct {
	engine.Engine
	polls    atomic.Int64
	glances  atomic.Int64
	answered atomic.Int64 // reads of any kind
	answer   atomic.Pointer[wire.Request]

	worker, sender *fleet.Fleet
	started        chan time.Time
}

func (g *glancing) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if answer := g.answer.Load(); answer != nil && level == engine.Weak {
		return (*answer)()
	}
	if level == engine.Weak && wire.Has(stmts, "last event") {
		g.glances.Add(1)
	}
	if wire.Has(stmts, "inbox") && strings.Contains(stmts[len(stmts)-1].SQL, "is_stored") {
		g.polls.Add(1)
	}
	results, err := g.Engine.Query(ctx, level, stmts)
	if err == nil {
		g.answered.Add(1)
	}
	return results, err
}

func withGlances(t *testing.T, test func(*testing.T, *glancing), opts ...client.Option) {
	faketime.Test(t, func(t *testing.T) {
		eng, err := bubble.CalmWith(t.Context(), opts...)
		must(t, err)
		t.Cleanup(func() { must(t, eng.Close()) })
		g := &glancing{Engine: eng, sender: harness.Open(t, eng), started: make(chan time.Time, 1)}
		g.worker = harness.Open(t, g)
		fleet.Job(g.worker, "job", func(context.Context, int) (int, error) {
			g.started <- time.Now()
			return 0, nil
		})
		harness.Run(t, g.worker)
		settle()
		test(t, g)
	})
}

// longestPickup sends jobs from another process, with pauses that meet the worker's reads at several phases.
func (g *glancing) longestPickup(t *testing.T) (longest time.Duration) {
	for n := range time.Duration(7) {
		time.Sleep(time.Second + n*170*time.Millisecond)
		longest = max(longest, g.runJobFrom(t, g.sender))
	}
	return longest
}

// runJobFrom sends a job, and returns how long it took to start.
func (g *glancing) runJobFrom(t *testing.T, sender *fleet.Fleet) time.Duration {
	sent := time.Now()
	_, err := fleet.NewMethod[int, int](sender, "job", fleet.Start).Send(t.Context(), fleet.NewID(), 0).Await(t.Context())
	must(t, err)
	return (<-g.started).Sub(sent)
}

const gathering = 20 * time.Millisecond // before a poll, at most

func TestAGlanceFindsTheJobOfAnotherProcess(t *testing.T) {
	withGlances(t, func(t *testing.T, g *glancing) {
		if longest := g.longestPickup(t); longest > feed.GlanceInterval+gathering {
			t.Errorf("a job has waited %v", longest)
		}
	})
}

func TestAnActiveWorkerFindsJobsSooner(t *testing.T) {
	withGlances(t, func(t *testing.T, g *glancing) {
		g.runJobFrom(t, g.sender)
		if longest := g.longestPickup(t); longest > feed.ActiveGlanceInterval+gathering {
			t.Errorf("a job has waited %v", longest)
		}
	})
}

func TestOnlyRecentJobsOfOtherProcessesCauseMoreGlances(t *testing.T) {
	testkit.Slow(t)
	withGlances(t, func(t *testing.T, g *glancing) {
		wantIdle := func(when string) {
			t.Helper()
			glances, polls := g.glances.Load(), g.polls.Load()
			time.Sleep(6 * time.Second)
			glances, polls = g.glances.Load()-glances, g.polls.Load()-polls
			if glances < 35 || glances > 41 || polls > 4 {
				t.Errorf("%s: %d glances and %d polls in 6 s, want one every 150 ms and one every 2 s", when, glances, polls)
			}
		}
		wantIdle("after the start")
		g.runJobFrom(t, g.worker)
		wantIdle("after a job of its own")
		_, err := g.sender.Send(t.Context(), "unserved", "id", "kind", nil).Await(t.Context())
		must(t, err)
		wantIdle("after an event for another worker")
		g.runJobFrom(t, g.sender)
		time.Sleep(feed.ActivePeriod)
		wantIdle("long after a job of another process")
	})
}

func TestGlancesSpareAnIdleWorkerMostPolls(t *testing.T) {
	withGlances(t, func(t *testing.T, g *glancing) {
		before := g.polls.Load()
		_, err := g.sender.Send(t.Context(), "unserved", "id", "kind", nil).Await(t.Context())
		must(t, err)
		time.Sleep(20 * time.Second)
		if polls := g.polls.Load() - before; polls < 10 || polls > 11 {
			t.Errorf("%d polls in 20 s, want one every 2 s and one for the event", polls)
		}
	})
}

func TestNoGlanceUsesUpARateLimit(t *testing.T) {
	testkit.Slow(t)
	withGlances(t, func(t *testing.T, g *glancing) {
		before := g.answered.Load()
		time.Sleep(20 * time.Second)
		if reads := g.answered.Load() - before; reads > 80 {
			t.Errorf("an idle worker has made %d reads in 20 s", reads)
		}
		if longest := g.longestPickup(t); longest > 500*time.Millisecond+gathering {
			t.Errorf("a job has waited %v, want the polls of a worker that does not glance", longest)
		}
	}, client.WithRateLimit(50, 50))
}

func TestAWrongGlanceOnlyDelaysAJob(t *testing.T) {
	testkit.Slow(t)
	number := func(n int64) wire.Request {
		return func() ([]engine.Result, error) {
			return []engine.Result{{Columns: []string{"last"}, Values: []engine.Value{engine.Int(n)}}}, nil
		}
	}
	for name, answer := range map[string]wire.Request{
		"too low":  number(0),
		"too high": number(1 << 40),
		"empty":    func() ([]engine.Result, error) { return nil, nil },
		"failed":   func() ([]engine.Result, error) { return nil, wire.ErrNotTaken },
	} {
		t.Run(name, func(t *testing.T) {
			withGlances(t, func(t *testing.T, g *glancing) {
				g.answer.Store(&answer)
				if longest := g.longestPickup(t); longest <= feed.GlanceInterval+gathering || longest > 2*time.Second+gathering {
					t.Errorf("a job has waited %v, want the time until a regular poll", longest)
				}
			})
		})
	}
}
