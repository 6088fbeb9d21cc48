package actor

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// storeAt opens a store on the database of f whose requests take rtt, and are applied halfway.
func storeAt(t *testing.T, f *fakeEngine, rtt time.Duration, opts ...store.Option) *Store {
	distant := &fakeEngine{db: f.db, traits: f.traits}
	s, err := New(openSync(t, distant, opts...), quiet)
	if err != nil {
		t.Fatal(err)
	}
	distant.setScript(func(_ context.Context, r *request) error {
		pass(rtt / 2)
		_, err := r.apply()
		pass(rtt / 2)
		return err
	})
	return s
}

// countAlone is count in a commit that no later update can join.
func countAlone(c *store.Commit) error {
	c.ProcessedEvent = fmt.Sprint("event-", c.Execution.Version)
	return count(c)
}

// updateFor starts an update of "a" after each gap, and returns the sorted latencies. Every update must succeed within
// the timeout.
func updateFor(t *testing.T, s *Store, length, timeout time.Duration, gap func() time.Duration) []time.Duration {
	var mu sync.Mutex
	var latencies []time.Duration
	var callers sync.WaitGroup
	for start := time.Now(); time.Since(start) < length && !t.Failed(); pass(gap()) {
		callers.Go(func() {
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			defer cancel()
			began := time.Now()
			if _, err := s.Update(ctx, "a", count).Await(ctx); err != nil && !t.Failed() {
				t.Error(err)
			}
			mu.Lock()
			defer mu.Unlock()
			latencies = append(latencies, time.Since(began))
		})
	}
	callers.Wait()
	slices.Sort(latencies)
	return latencies
}

func evenGaps(gap time.Duration) func() time.Duration {
	return func() time.Duration { return gap }
}

func TestReplicasTakeTurns(t *testing.T) {
	testkit.Slow(t)
	const ms = time.Millisecond
	type replica struct {
		rtt, meanGap time.Duration
	}
	for _, tc := range []struct {
		name     string
		replicas []replica
		median   time.Duration // the bound for each replica, and a quarter of the run
	}{
		{"leader and followers", []replica{{20 * ms, 10 * ms}, {40 * ms, 10 * ms}, {40 * ms, 10 * ms}}, 2 * time.Second},
		{"same distance", slices.Repeat([]replica{{20 * ms, 5 * ms}}, 3), 2 * time.Second},
		{"eight", slices.Repeat([]replica{{40 * ms, 20 * ms}}, 8), 3 * time.Second},
		{"all distant", slices.Repeat([]replica{{200 * ms, 40 * ms}}, 3), 8 * time.Second},
		{"occasional rival", []replica{{20 * ms, 5 * ms}, {40 * ms, 1000 * ms}}, 3 * time.Second},
		{"distant rival", []replica{{20 * ms, 5 * ms}, {100 * ms, 20 * ms}}, 5 * time.Second},
		{"distant rival of a store that often idles", []replica{{2 * ms, 12 * ms}, {100 * ms, 500 * ms}}, 6 * time.Second},
		{"distant rival of two near stores", []replica{{10 * ms, 10 * ms}, {10 * ms, 10 * ms}, {100 * ms, 100 * ms}}, 5 * time.Second},
	} {
		t.Run(tc.name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				f := newFake(t)
				direct := newStore(t, f)
				create(t, direct, "a")
				latencies := make([][]time.Duration, len(tc.replicas))
				var running sync.WaitGroup
				for i, r := range tc.replicas {
					s := storeAt(t, f, r.rtt)
					defer mustClose(t, s)
					random := rand.New(rand.NewPCG(1, uint64(i)))
					gap := func() time.Duration { return time.Duration(random.ExpFloat64() * float64(r.meanGap)) }
					running.Go(func() {
						pass(time.Duration(i) * 300 * ms)
						latencies[i] = updateFor(t, s, 4*tc.median, time.Minute, gap)
					})
				}
				running.Wait()
				for i, all := range latencies {
					median := all[len(all)/2]
					t.Logf("replica %d: median %d ms, longest %d ms", i, median/ms, slices.Max(all)/ms)
					if median > tc.median {
						t.Errorf("replica %d: the median latency is over %v", i, tc.median)
					}
				}
				wantCount(t, direct, "a", len(slices.Concat(latencies...)))
				mustClose(t, direct)
			})
		})
	}
}

// A turn is not just one commit, and a long backlog does not extend it beyond a period.
func TestReplicasWithBacklogsTakeTurns(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		const each = 200
		f := newFake(t)
		stores := []*Store{storeAt(t, f, 40*time.Millisecond), storeAt(t, f, 40*time.Millisecond)}
		create(t, stores[0], "a")
		updates := make([][]*UpdateFuture, len(stores))
		for i, s := range stores {
			defer mustClose(t, s)
			for range each {
				updates[i] = append(updates[i], s.Update(t.Context(), "a", countAlone))
			}
		}
		for i, own := range updates {
			halfway := await(t, own[each/2]).Version
			rivalsLast := await(t, updates[1-i][each-1]).Version
			if halfway > rivalsLast {
				t.Errorf("store %d was halfway at version %d, but its rival had finished at %d", i, halfway, rivalsLast)
			}
		}
		wantCount(t, stores[0], "a", 2*each)
	})
}

// The bound holds after every commit, wherever in a period the streak begins.
func TestTurnsCostAtMost15PercentWithoutRivals(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for range 200 {
		rtt := time.Duration(1+random.IntN(400)) * time.Millisecond
		now := time.Unix(0, random.Int64())
		s := streak{began: now}
		var paused time.Duration
		for now.Sub(s.began) < time.Minute {
			now = now.Add(rtt)
			pause := s.won(now, false)
			now = now.Add(pause)
			paused += pause
			if elapsed := now.Sub(s.began); paused > elapsed*15/100 {
				t.Fatalf("with commits of %v, it paused for %v of %v", rtt, paused, elapsed)
			}
		}
		if paused == 0 {
			t.Fatalf("with commits of %v, it never paused", rtt)
		}
	}
}

func TestLatencyOfUpdatesWithoutRivals(t *testing.T) {
	const ms = time.Millisecond
	for _, tc := range []struct {
		name                        string
		gap, length, limit, timeout time.Duration
		least, most                 time.Duration // the bounds of the longest latency
	}{
		{"not busy", 100 * ms, 5000 * ms, time.Minute, time.Minute, 8 * ms, 8 * ms},
		{"short burst", 20 * ms, 1200 * ms, time.Minute, time.Minute, 8 * ms, 8 * ms},
		{"busy", 20 * ms, 3500 * ms, time.Minute, time.Minute, 250 * ms, 290 * ms},
		{"short time limit", 20 * ms, 3500 * ms, 100 * ms, time.Minute, 20 * ms, 60 * ms},
		{"short deadline", 20 * ms, 3500 * ms, time.Minute, 100 * ms, 20 * ms, 60 * ms},
	} {
		t.Run(tc.name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				s := storeAt(t, newFake(t), 4*ms, store.WithTimeLimit(tc.limit))
				create(t, s, "a")
				pass(turnPeriod / 2) // Even the burst then reaches into a second period.
				longest := slices.Max(updateFor(t, s, tc.length, tc.timeout, evenGaps(tc.gap)))
				if longest < tc.least || longest > tc.most {
					t.Errorf("the longest latency is %v, want %v to %v", longest, tc.least, tc.most)
				}
				mustClose(t, s)
			})
		})
	}
}

func TestBacklogMayUseThePeriodInWhichItGetsThrough(t *testing.T) {
	s := streak{began: time.UnixMilli(0), commits: busyCommits}
	s.lost(time.UnixMilli(1990))
	for _, at := range []int64{2100, 3900, 4100} {
		if pause := s.won(time.UnixMilli(at), true); (pause > 0) != (at > 4000) {
			t.Errorf("at %d ms, it pauses for %v", at, pause)
		}
	}
}

func TestSlowCommitCausesNoPause(t *testing.T) {
	s := streak{began: time.Unix(0, 0)}
	if pause := s.won(time.Unix(10, 0), false); pause != 0 {
		t.Errorf("it pauses for %v", pause)
	}
}

func TestClosingStoreDoesNotPause(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		const updates, rtt = 50, 100 * time.Millisecond
		s := storeAt(t, newFake(t), rtt)
		create(t, s, "a")
		var last *UpdateFuture
		for range updates {
			last = s.Update(t.Context(), "a", countAlone)
		}
		start := time.Now()
		mustClose(t, s)
		await(t, last)
		if took := time.Since(start); took > (updates+1)*rtt {
			t.Errorf("Close took %v", took)
		}
	})
}

func TestEndedStreaksAreForgotten(t *testing.T) {
	var all streaks
	for i := range int64(1000) {
		all.suspend(fmt.Sprint(i), streak{}, time.UnixMilli(i))
	}
	perGap := int(streakGap.Milliseconds())
	if kept := len(all.newer) + len(all.older); kept < perGap || kept > 2*perGap {
		t.Errorf("%d streaks are kept", kept)
	}
}

func TestMostlyIdleEmbeddedExecutionHasNoPause(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		f.traits.Embedded = true
		s := storeAt(t, f, time.Millisecond)
		defer mustClose(t, s)
		create(t, s, "a")
		for range 100 {
			start := time.Now()
			await(t, s.Update(t.Context(), "a", countAlone))
			if took := time.Since(start); took > 10*time.Millisecond {
				t.Fatalf("an update took %v", took)
			}
			pass(50 * time.Millisecond)
		}
	})
}

func TestShortDeadlineShortensAPause(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := storeAt(t, newFake(t), 10*time.Millisecond)
		defer mustClose(t, s)
		create(t, s, "a")
		for i := range 400 {
			timeout := []time.Duration{time.Minute, time.Minute, 100 * time.Millisecond}[i%3]
			ctx, cancel := context.WithTimeout(t.Context(), timeout)
			if _, err := s.Update(ctx, "a", countAlone).Await(ctx); err != nil {
				t.Error(err)
			}
			cancel()
		}
	})
}
