package actor

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

const defaultLimit = 30 * time.Second

// atCapacities runs a test in fake time on clusters of 100 to 10,000 operations per second. Those
// above quickUpTo need much real time, and so they run only in long runs, which also have more seeds.
func atCapacities(t *testing.T, quickUpTo int, test func(t *testing.T, c *slowCluster, seed int)) {
	for _, capacity := range testkit.Size([]int{100, 300, 1000, 10_000}, []int{100, 300, 1500, 5000, 10_000}) {
		if capacity > testkit.Size(quickUpTo, capacity) || raceEnabled && capacity > 100 {
			continue
		}
		for seed := range testkit.Size(1, 2) {
			t.Run(fmt.Sprintf("capacity %d seed %d", capacity, seed), func(t *testing.T) {
				faketime.Test(t, func(t *testing.T) { test(t, newSlowCluster(t, capacity), seed) })
			})
		}
	}
}

// workFor returns how many operations the cluster completes in the given time.
func (c *slowCluster) workFor(d time.Duration) int { return int(d / c.cost) }

var trafficKinds = map[string]func(*traffic, context.Context){
	"writes": (*traffic).numberedWrite,
	"loads":  (*traffic).load,
}

func TestCapacityBurstLongerThanTheLimit(t *testing.T) {
	testkit.Slow(t)
	for name, submit := range trafficKinds {
		t.Run(name, func(t *testing.T) {
			atCapacities(t, 300, func(t *testing.T, c *slowCluster, seed int) {
				tr := newTraffic(t, c, openWithLimit(t, c, 0), seed)
				tr.burst(t.Context(), c.workFor(80*time.Second), submit)
				tr.wantAllGood(0, 0)
				tr.wantGoodput(0.95, 0, 80*time.Second, 0)
				if c.repeated > 0 {
					t.Errorf("%d writes were sent twice", c.repeated)
				}
			})
		})
	}
}

// Nothing is shed or paced before something has expired.
func TestCapacityBurstThatJustFitsAStrictLimit(t *testing.T) {
	testkit.Slow(t)
	atCapacities(t, 10_000, func(t *testing.T, c *slowCluster, seed int) {
		tr := newTraffic(t, c, openWithLimit(t, c, 3*time.Second), seed)
		tr.burst(t.Context(), c.workFor(2800*time.Millisecond), (*traffic).numberedWrite)
		tr.wantAllGood(0, 0)
	})
}

func TestCapacitySteadyOverloadWithoutDeadlines(t *testing.T) {
	testkit.Slow(t)
	atCapacities(t, 100, func(t *testing.T, c *slowCluster, seed int) {
		tr := newTraffic(t, c, openWithLimit(t, c, 0), seed)
		tr.offer(3, time.Minute, 0, (*traffic).numberedWrite)
		tr.wantAllGood(0, 0)
		tr.wantGoodput(0.95, 0, time.Minute, 0)
	})
}

func TestCapacitySteadyOverloadWithAStrictLimit(t *testing.T) {
	testkit.Slow(t)
	const limit = 2 * time.Second
	atCapacities(t, 10_000, func(t *testing.T, c *slowCluster, seed int) {
		tr := newTraffic(t, c, openWithLimit(t, c, limit), seed)
		tr.offer(1.5, 15*time.Second, 0, (*traffic).numberedWrite)
		tr.wantGoodput(0.8, 8*time.Second, 15*time.Second, limit)
		tr.wantAllEnded(limit)
	})
}

// Writes whose callers have left keep their original limit, and the database still does useful work.
func TestCapacitySteadyOverloadByCallersThatLeave(t *testing.T) {
	testkit.Slow(t)
	atCapacities(t, 100, func(t *testing.T, c *slowCluster, seed int) {
		tr := newTraffic(t, c, openWithLimit(t, c, 0).Try(), seed)
		tr.offer(2, 130*time.Second, time.Second, (*traffic).numberedWrite)
		tr.wantGoodput(0.9, 100*time.Second, 130*time.Second, 0)
		tr.wantAllEnded(defaultLimit)
	})
}

func TestCapacityReadsWithDeadlines(t *testing.T) {
	testkit.Slow(t)
	atThreeTimes := func(t *testing.T, c *slowCluster, seed int, read func(*traffic, context.Context)) {
		tr := newTraffic(t, c, openWithLimit(t, c, 0), seed)
		tr.offer(3, 10*time.Second, time.Second, read)
		tr.wantGoodput(0.8, 3*time.Second, 10*time.Second, time.Second)
	}
	atCapacities(t, 10_000, func(t *testing.T, c *slowCluster, seed int) { atThreeTimes(t, c, seed, (*traffic).load) })
	t.Run("lists", func(t *testing.T) {
		faketime.Test(t, func(t *testing.T) { atThreeTimes(t, newSlowCluster(t, 100), 0, (*traffic).list) })
	})
}

var interruptions = map[string]func(*slowCluster, time.Duration){
	"stall":  (*slowCluster).stall,
	"outage": (*slowCluster).loseLeader,
}

func TestCapacityRecoveryWithAStrictLimit(t *testing.T) {
	testkit.Slow(t)
	const limit, begins, lasts, recovery = time.Second, time.Second, 5 * time.Second, 5 * time.Second
	for name, interrupt := range interruptions {
		for kind, submit := range trafficKinds {
			t.Run(name+" of "+kind, func(t *testing.T) {
				atCapacities(t, 300, func(t *testing.T, c *slowCluster, seed int) {
					tr := newTraffic(t, c, openWithLimit(t, c, limit), seed)
					time.AfterFunc(begins, func() { interrupt(c, lasts) })
					tr.offer(0.9, 16*time.Second, 0, submit)
					tr.wantAllGood(begins+lasts+recovery, limit)
					tr.wantAllEnded(limit)
				})
			})
		}
	}
}

func TestCapacityRecoveryWithTheDefaultLimit(t *testing.T) {
	testkit.Slow(t)
	const begins, lasts = time.Second, 40 * time.Second
	for name, interrupt := range interruptions {
		t.Run(name, func(t *testing.T) {
			atCapacities(t, 300, func(t *testing.T, c *slowCluster, seed int) {
				tr := newTraffic(t, c, openWithLimit(t, c, 0), seed)
				time.AfterFunc(begins, func() { interrupt(c, lasts) })
				tr.offer(0.9, 50*time.Second, 0, (*traffic).numberedWrite)
				tr.wantAllGood(begins+lasts, 0)
			})
		})
	}
}

// An outage in the middle of a long burst ends every future one limit after the last answer.
func TestCapacityOutageDuringABurst(t *testing.T) {
	testkit.Slow(t)
	atCapacities(t, 300, func(t *testing.T, c *slowCluster, seed int) {
		n := c.workFor(45 * time.Second)
		tr := newTraffic(t, c, openWithLimit(t, c, 0, WithMaxPending(n, 0)), seed)
		time.AfterFunc(35*time.Second, func() { c.loseLeader(time.Hour) })
		tr.burst(t.Context(), n, (*traffic).numberedWrite)
		var lastAnswer, lastEnd time.Duration
		for _, op := range tr.ops {
			lastEnd = max(lastEnd, op.ended)
			switch {
			case op.err == nil:
				lastAnswer = max(lastAnswer, op.ended)
			case errors.Is(op.err, store.ErrOutcomeUnknown) || !errors.Is(op.err, store.ErrUnavailable):
				t.Fatalf("a write that was never sent failed with %v", op.err)
			}
		}
		if (lastEnd - lastAnswer).Round(time.Second) != defaultLimit {
			t.Errorf("the last answer came at %v, and the last future ended at %v", lastAnswer, lastEnd)
		}
	})
}

// This is the manual's recipe for shedding load: Try, and a queue of half a second's work.
func TestCapacitySheddingRecipe(t *testing.T) {
	testkit.Slow(t)
	atCapacities(t, 300, func(t *testing.T, c *slowCluster, seed int) {
		s := openWithLimit(t, c, 0, WithMaxPending(c.workFor(time.Second/2), 0))
		tr := newTraffic(t, c, s.Try(), seed)
		time.AfterFunc(5*time.Second, func() { c.stall(5 * time.Second) })
		tr.offer(3, 16*time.Second, time.Second, (*traffic).numberedWrite)
		tr.wantGoodput(0.85, 0, 5*time.Second, time.Second)
		tr.wantGoodput(0.85, 11*time.Second, 16*time.Second, time.Second)
	})
}

// Lease renewals do not pass through the store's queue, but they wait behind its requests in the database.
func TestCapacityLeaseSurvivesAnImport(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		c := newSlowCluster(t, 200)
		s := openWithLimit(t, c, 0)
		p, err := coordination.New(t.Context(), c)
		if err != nil {
			t.Fatal(err)
		}
		defer p.Close(t.Context())
		lock, err := p.Lock("worker", coordination.LockOptions{KeepAlive: true})
		if err != nil {
			t.Fatal(err)
		}
		lease, err := lock.Acquire(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		newTraffic(t, c, s, 0).burst(t.Context(), c.workFor(time.Minute), (*traffic).numberedWrite)
		if err := lease.Release(t.Context()); err != nil {
			t.Error(err)
		}
	})
}
