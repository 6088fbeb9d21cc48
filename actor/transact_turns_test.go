package actor

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/rivals"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// storeAt opens a store on the database of f whose requests take rtt, and are applied halfway.
func storeAt(t *testing.T, f *fakeEngine, rtt time.Duration, opts ...store.Option) *Store {
	distant := &fakeEngine{db: f.db, traits: f.traits}
	s, err := New(openSync(t, distant, opts...), quiet)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Sync().Close() })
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
	c.Trace = &store.Object{}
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
	testkit.SlowConcurrent(t)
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

// keepBusy updates "a" without a gap until stop is called.
func keepBusy(t *testing.T, s *Store) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	for range 2 {
		running.Go(func() {
			for ctx.Err() == nil && !t.Failed() {
				await(t, s.Update(t.Context(), "a", countAlone))
			}
		})
	}
	return func() {
		cancel()
		running.Wait()
	}
}

// starve plays a rival that loses every conflict on an execution until stop is called.
func starve(t *testing.T, f *fakeEngine, id string) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	requester := rivals.NewRequester(f.db)
	var running sync.WaitGroup
	running.Go(func() {
		for version := int64(1); ctx.Err() == nil; version++ {
			requester.Lost(id, version)
			pass(100 * time.Millisecond)
		}
	})
	return func() {
		cancel()
		running.Wait()
		requester.Close(t.Context())
	}
}

// rivalCalls are the ways to change "a". The caller repeats them after a conflict.
var rivalCalls = map[string]func(context.Context, *Store) error{
	"Update": func(ctx context.Context, s *Store) error {
		_, err := s.Update(ctx, "a", count).Await(ctx)
		return err
	},
	"synchronous Update": func(ctx context.Context, s *Store) error {
		_, err := s.Sync().Update(ctx, "a", count)
		return err
	},
	"Load and Save": func(ctx context.Context, s *Store) error {
		e, err := s.Load(ctx, "a").Await(ctx)
		if err == nil {
			pass(25 * time.Millisecond) // Meanwhile, another update of the same store can commit.
			_, err = s.Save(ctx, e).Await(ctx)
		}
		return err
	},
	"synchronous Load and Save": func(ctx context.Context, s *Store) error {
		e, err := s.Sync().Load(ctx, "a")
		if err == nil {
			_, err = s.Sync().Save(ctx, e)
		}
		return err
	},
}

// wantTurn repeats a call until it succeeds, which must take at most four seconds.
func wantTurn(t *testing.T, s *Store, call func(context.Context, *Store) error) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 4*time.Second)
	defer cancel()
	err := call(ctx, s)
	for errors.Is(err, store.ErrConflict) && ctx.Err() == nil {
		err = call(ctx, s)
	}
	if err != nil {
		t.Error(err)
	}
}

func TestDistantRivalGetsItsTurnWithinFourSeconds(t *testing.T) {
	testkit.Slow(t)
	for name, call := range rivalCalls {
		for _, busyStores := range []int{1, 2} {
			t.Run(fmt.Sprint(name, " against ", busyStores), func(t *testing.T) {
				faketime.Test(t, func(t *testing.T) {
					f := newFake(t)
					rival := storeAt(t, f, 100*time.Millisecond)
					defer mustClose(t, rival)
					create(t, rival, "a")
					for range busyStores {
						s := storeAt(t, f, 20*time.Millisecond)
						defer mustClose(t, s)
						defer keepBusy(t, s)()
					}
					random := rand.New(rand.NewPCG(1, 1))
					for range testkit.Size(3, 60) {
						pass(time.Duration(random.Int64N(int64(2 * turnPeriod))))
						wantTurn(t, rival, call)
					}
					if rival.Stats().Outcomes.Conflicts == 0 {
						t.Error("the rival met no conflict")
					}
				})
			})
		}
	}
}

func TestLoopOfLoadAndDeleteGetsItsTurn(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		rival, busy := storeAt(t, f, 20*time.Millisecond), storeAt(t, f, 10*time.Millisecond)
		defer mustClose(t, rival)
		defer mustClose(t, busy)
		create(t, rival, "a")
		ctx, stop := context.WithCancel(t.Context())
		var running sync.WaitGroup
		defer running.Wait()
		defer stop()
		running.Go(func() {
			for withoutValue(busy.Update(ctx, "a", count).Await(ctx)) == nil {
			}
		})
		pass(time.Second)
		attempts := 0
		wantTurn(t, rival, func(ctx context.Context, s *Store) error {
			attempts++
			e, err := s.Sync().Load(ctx, "a")
			if err != nil {
				return err
			}
			return s.Sync().Delete(ctx, e)
		})
		if attempts == 1 {
			t.Error("the rival met no conflict")
		}
		pass(200 * time.Millisecond)
		if rivals.NewRequester(f.db).ReadOthers(t.Context()).Has("a") {
			t.Error("the rival still asks for a turn")
		}
	})
}

// The deadlines shorten each pause to about one of the rival's attempts.
func TestDistantRivalGetsItsTurnBesideUpdatesWithDeadlines(t *testing.T) {
	testkit.SlowConcurrent(t)
	faketime.Test(t, func(t *testing.T) {
		const ms = time.Millisecond
		f := newFake(t)
		rival, busy := storeAt(t, f, 100*ms), storeAt(t, f, 2*ms)
		defer mustClose(t, rival)
		defer mustClose(t, busy)
		create(t, rival, "a")
		var running sync.WaitGroup
		defer running.Wait()
		const length = 30 * time.Second
		running.Go(func() { updateFor(t, busy, length, 500*ms, evenGaps(10*ms)) })
		random := rand.New(rand.NewPCG(1, 1))
		for began := time.Now(); time.Since(began) < length; {
			pass(time.Duration(random.Int64N(int64(turnPeriod))))
			wantTurn(t, rival, rivalCalls["Update"])
		}
		if rival.Stats().Outcomes.Conflicts == 0 {
			t.Error("the rival met no conflict")
		}
	})
}

// With its usual backoff of up to a second, it could sleep through its turn.
func TestStarvingSynchronousUpdateRetriesQuickly(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s, rival := storeAt(t, f, 0), storeAt(t, f, 0)
		defer mustClose(t, s)
		defer mustClose(t, rival)
		create(t, s, "a")
		turnBegins := time.Now().Add(3 * time.Second)
		_, err := s.Sync().Update(t.Context(), "a", func(*store.Commit) error {
			if time.Now().After(turnBegins) {
				return nil
			}
			_, err := rival.Sync().Update(t.Context(), "a", count)
			return err
		})
		if delay := time.Since(turnBegins); err != nil || delay > rivals.RetryDelay {
			t.Errorf("it ended %v after its turn began, with error %v", delay, err)
		}
	})
}

func TestUpdatesPauseForOtherCommitsOfTheirOwnStore(t *testing.T) {
	for name, call := range rivalCalls {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				s := storeAt(t, newFake(t), 20*time.Millisecond)
				defer mustClose(t, s)
				create(t, s, "a")
				defer keepBusy(t, s)()
				pass(105 * time.Millisecond)
				wantTurn(t, s, call)
			})
		})
	}
}

func TestUpdatesPauseOnlyForAStarvingRival(t *testing.T) {
	const ms = time.Millisecond
	for _, tc := range []struct {
		name, starvingOn string
		limit, timeout   time.Duration
		least, most      time.Duration // the bounds of the longest latency
	}{
		{"another execution", "b", time.Minute, time.Minute, 8 * ms, 8 * ms},
		{"this execution", "a", time.Minute, time.Minute, 670 * ms, 710 * ms},
		{"short time limit", "a", 100 * ms, time.Minute, 20 * ms, 60 * ms},
		{"short deadline", "a", time.Minute, 100 * ms, 20 * ms, 60 * ms},
	} {
		t.Run(tc.name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				f := newFake(t)
				s := storeAt(t, f, 4*ms, store.WithTimeLimit(tc.limit))
				defer mustClose(t, s)
				create(t, s, "a")
				longestIn := func(length time.Duration) time.Duration {
					return slices.Max(updateFor(t, s, length, tc.timeout, evenGaps(20*ms)))
				}

				stop := starve(t, f, tc.starvingOn)
				defer stop()
				if longest := longestIn(3 * time.Second); longest < tc.least || longest > tc.most {
					t.Fatalf("the longest latency is %v, want %v to %v", longest, tc.least, tc.most)
				}
				stop()
				if longest := longestIn(turnPeriod); longest != 8*ms {
					t.Errorf("without a rival, the longest latency is %v", longest)
				}
			})
		})
	}
}

func TestOnlyABusyStorePollsForRivals(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := newStore(t, f)
		defer mustClose(t, s)
		create(t, s, "a")
		updateFor(t, s, 5*time.Second, time.Minute, evenGaps(streakGap))
		updateFor(t, s, busyAfter/2, time.Minute, evenGaps(10*time.Millisecond))
		if polls := f.count("requested turns"); polls > 0 {
			t.Errorf("occasional updates and a burst caused %d polls", polls)
		}

		updateFor(t, s, 10*pollInterval, time.Minute, evenGaps(50*time.Millisecond))
		pass(time.Minute)
		if polls, writes := f.count("requested turns"), f.count("request turns"); polls < 8 || polls > 10 || writes > 0 {
			t.Errorf("a store that was busy and then idle sent %d polls and %d requests", polls, writes)
		}
	})
}

func TestFailingPollsDelayNothing(t *testing.T) {
	for name, answer := range map[string]func(context.Context, *request) error{
		"refused": func(context.Context, *request) error { return engine.ErrUnauthorized },
		"hanging": func(ctx context.Context, r *request) error { return newGate().hold(ctx, r) },
	} {
		faketime.Test(t, func(t *testing.T) {
			f := newFake(t)
			s := newStore(t, f)
			create(t, s, "a")
			f.setScript(func(ctx context.Context, r *request) error {
				if r.kinds["requested turns"] > 0 {
					return answer(ctx, r)
				}
				return nil
			})
			longest := slices.Max(updateFor(t, s, 7*time.Second, time.Minute, evenGaps(50*time.Millisecond)))
			start := time.Now()
			mustClose(t, s)
			if polls := f.count("requested turns"); polls < 2 || longest > 0 || time.Since(start) > 0 {
				t.Errorf("with %d %s polls, an update took %v and Close %v", polls, name, longest, time.Since(start))
			}
		})
	}
}

func TestBacklogMayUseThePeriodInWhichItGetsThrough(t *testing.T) {
	s := streak{began: time.UnixMilli(0), commits: busyCommits}
	s.lost(time.UnixMilli(1990))
	for _, at := range []int64{2100, 3900, 4100} {
		s.won(time.UnixMilli(at))
		if got := s.mayPause(time.UnixMilli(at), true); got != (at > 4000) {
			t.Errorf("at %d ms, mayPause is %t", at, got)
		}
	}
}

func TestClosingStoreDoesNotPause(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		const updates, rtt = 50, 100 * time.Millisecond
		f := newFake(t)
		defer starve(t, f, "a")()
		s := storeAt(t, f, rtt)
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

func TestShortDeadlineShortensAPause(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		defer starve(t, f, "a")()
		s := storeAt(t, f, 10*time.Millisecond)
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
