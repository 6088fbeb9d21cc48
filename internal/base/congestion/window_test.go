package congestion

import (
	"context"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// crowd sends n requests by 256 callers, and returns how long that took. A request is told how many are under way.
// With a nil window nothing limits them.
func crowd(w *Window, n int, takes func(underWay int) time.Duration) time.Duration {
	var mu sync.Mutex
	var underWay, sent atomic.Int64
	request := func() bool {
		defer underWay.Add(-1)
		mu.Lock()
		d := takes(int(underWay.Add(1)))
		mu.Unlock()
		time.Sleep(d)
		return true
	}
	began := time.Now()
	var callers sync.WaitGroup
	for range 256 {
		callers.Go(func() {
			for sent.Add(1) <= int64(n) {
				if w == nil {
					request()
				} else {
					w.Do(context.Background(), request)
				}
			}
		})
	}
	callers.Wait()
	return time.Since(began)
}

// swamped is a near server with one core, on which each request costs more the more there are.
func swamped(underWay int) time.Duration {
	each := time.Duration(min(max(underWay, 4), 24)) * 50 * time.Microsecond
	return time.Duration(underWay) * each
}

// narrowed returns a window that has met such a server.
func narrowed(t *testing.T) *Window {
	w := NewWindow()
	var seen []int
	crowd(w, 1000, func(underWay int) time.Duration {
		seen = append(seen, underWay)
		return swamped(underWay)
	})
	if most := slices.Max(seen[600:]); most > 5*narrowest {
		t.Fatalf("a swamped server still gets %d requests at once", most)
	}
	return w
}

// distant is a server that has room for all, with seeded jitter and a few stragglers.
func distant(rtt time.Duration) func(int) time.Duration {
	random := rand.New(rand.NewPCG(1, 2))
	return func(int) time.Duration {
		if random.IntN(20) == 0 {
			return 3 * rtt
		}
		return rtt + time.Duration(random.Int64N(int64(rtt/2)))
	}
}

func expectFullThroughput(t *testing.T, w *Window, rtt time.Duration) {
	t.Helper()
	with, without := crowd(w, 3000, distant(rtt)), crowd(nil, 3000, distant(rtt))
	if with > without+without/100 {
		t.Errorf("at %v the requests took %v, and %v without a window", rtt, with, without)
	}
}

func TestADistantServerLosesNoThroughput(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		for _, rtt := range []time.Duration{time.Millisecond, 20 * time.Millisecond} {
			w := NewWindow()
			if took := crowd(w, 512*int(pace/rtt), func(int) time.Duration { return rtt }); took > 12*pace {
				t.Errorf("at %v it took %v to widen", rtt, took)
			}
			expectFullThroughput(t, w, rtt)
		}
	})
}

func TestTheLimitEndsWhenTheServerMovesAway(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		w := narrowed(t)
		if took := crowd(w, 3000, distant(20*time.Millisecond)); took > 3*time.Second {
			t.Errorf("it took %v to adapt", took)
		}
		expectFullThroughput(t, w, 20*time.Millisecond)
	})
}

// hang begins n requests that last until the test ends.
func hang(t *testing.T, w *Window, n int) {
	for range n {
		go w.Do(t.Context(), func() bool {
			<-t.Context().Done()
			return false
		})
	}
	synctest.Wait()
}

func TestARequestPassesThoseThatHang(t *testing.T) {
	for hanging, longest := range map[int]time.Duration{3: 0, 7: 2 * patience, 1000: 7 * patience} {
		faketime.Test(t, func(t *testing.T) {
			w := narrowed(t)
			w.limit = narrowest
			hang(t, w, hanging)
			began := time.Now()
			w.Do(t.Context(), func() bool { return true })
			if waited := time.Since(began); waited > longest {
				t.Errorf("behind %d requests it waited %v, want at most %v", hanging, waited, longest)
			}
		})
	}
}

func TestImpatientCallersLeaveInTimeAndAreNotStarved(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		const timeout = patience / 5
		w := narrowed(t)
		hanging := int(w.limit)
		hang(t, w, hanging)
		tries := 0
		for served := false; !served && tries < 100; tries++ {
			ctx, cancel := cancelledAfter(t.Context(), timeout)
			w.Do(ctx, func() bool {
				served = ctx.Err() == nil
				return served
			})
			cancel()
		}
		if tries != 6 || w.taken != hanging {
			t.Errorf("it took %d tries, and %d requests count as under way; want 6 and %d", tries, w.taken, hanging)
		}
	})
}

// While the limit falls no request finds room, and that must not be taken for a stall.
func TestTheLimitFallsWhileAnswersCome(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		var seen []int
		w := NewWindow()
		w.limit = widest
		crowd(w, 1500, func(underWay int) time.Duration {
			seen = append(seen, underWay)
			return 2 * swamped(underWay)
		})
		if most := slices.Max(seen[1200:]); most > 5*narrowest {
			t.Errorf("a swamped server still gets %d requests at once", most)
		}
	})
}

func TestLateAnswersFromAfarSetNoLimit(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		w := NewWindow()
		crowd(w, 512, func(int) time.Duration { return 20 * time.Millisecond })
		if took := crowd(w, 4*256, func(int) time.Duration { return 50 * time.Millisecond }); took != 200*time.Millisecond {
			t.Errorf("four rounds of 50 ms took %v", took)
		}
	})
}

// A server that divides its time among all requests answers even the first of a crowd late, and would seem distant.
func TestACrowdThatComesFirstIsLimited(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		w := NewWindow()
		var underWay, most atomic.Int64
		var callers sync.WaitGroup
		for range 256 {
			callers.Go(func() {
				w.Do(t.Context(), func() bool {
					underWay.Add(1)
					defer underWay.Add(-1)
					time.Sleep(time.Microsecond)
					n := underWay.Load()
					most.Store(max(most.Load(), n))
					time.Sleep(swamped(int(n)))
					return true
				})
			})
		}
		callers.Wait()
		if n := most.Load(); n == 0 || n > 5*narrowest {
			t.Errorf("the server got %d requests at once", n)
		}
	})
}

// So it is behind a balancer with one near node among distant ones.
func TestAFewQuickAnswersSetNoLimit(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		sent := 0
		uneven := func(int) time.Duration {
			sent++
			if sent%5 == 0 {
				return time.Millisecond
			}
			return 40 * time.Millisecond
		}
		w := NewWindow()
		crowd(w, 1000, uneven)
		if took := crowd(w, 256, uneven); took != 40*time.Millisecond {
			t.Errorf("a round of 40 ms took %v", took)
		}
	})
}

// So it is with nodes that limit their own reads, since reads that come together share the round that confirms the leader.
func TestABusyServerThatGainsFromACrowdGetsIt(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		sharing := func(underWay int) time.Duration {
			return 600*time.Microsecond + time.Duration(underWay)*150*time.Microsecond
		}
		with, without := crowd(NewWindow(), 20_000, sharing), crowd(nil, 20_000, sharing)
		if with > without+without/10 {
			t.Errorf("the requests took %v, and %v without a window", with, without)
		}
	})
}

func TestAFewVeryLateAnswersOutweighManyPromptOnes(t *testing.T) {
	const crowd = 64
	w := &Window{limit: crowd, baseline: time.Millisecond}
	for range 3 {
		w.learn(time.Millisecond, crowd)
	}
	w.learn(100*time.Millisecond, crowd)
	if w.limit >= crowd {
		t.Errorf("answers took 26 ms on average where 16 would do, and the limit went from %d to %.1f", crowd, w.limit)
	}
}

func TestAShortRunOfPromptAnswersLeavesTheLimitLow(t *testing.T) {
	w := NewWindow()
	for range 300 {
		w.learn(time.Millisecond, int(w.limit))
	}
	if w.limit <= narrowest || w.limit > 5*narrowest {
		t.Errorf("the limit is %.1f", w.limit)
	}
}

// cancelledAfter is a timeout that has no deadline, as when the client of a web server hangs up.
func cancelledAfter(parent context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancel(parent)
	time.AfterFunc(d, cancel)
	return ctx, cancel
}

func TestCallersWithTimeoutsAreServedWhenTheServerMovesAway(t *testing.T) {
	const rtt, requests = 20 * time.Millisecond, 1000
	for _, c := range []struct {
		name     string
		limit    func(context.Context, time.Duration) (context.Context, context.CancelFunc)
		mostLost int64
	}{
		{"a deadline", context.WithTimeout, 0},
		{"a cancellation", cancelledAfter, requests / 10}, // until the stall is noticed
	} {
		faketime.Test(t, func(t *testing.T) {
			w := narrowed(t)
			var lost atomic.Int64
			var callers sync.WaitGroup
			for range requests {
				time.Sleep(2 * time.Millisecond)
				callers.Go(func() {
					ctx, cancel := c.limit(t.Context(), 5*rtt)
					defer cancel()
					w.Do(ctx, func() bool {
						select {
						case <-time.After(rtt):
							return true
						case <-ctx.Done():
							lost.Add(1)
							return false
						}
					})
				})
			}
			lastSend := time.Now()
			callers.Wait()
			if took := time.Since(lastSend); lost.Load() > c.mostLost || took != rtt {
				t.Errorf("with %s, %d of %d requests were lost, and the last took %v", c.name, lost.Load(), requests, took)
			}
		})
	}
}

// In waves, the last of them would outlast a timeout that suits the distance.
func TestABurstGoesAtOnceToADistantServer(t *testing.T) {
	for rtt, burst := range map[time.Duration]int{30 * time.Millisecond: 24, 80 * time.Millisecond: 64, 400 * time.Millisecond: 256} {
		faketime.Test(t, func(t *testing.T) {
			w := NewWindow()
			idle := func(int) time.Duration { return rtt }
			crowd(w, 1, idle)
			if took := crowd(w, burst, idle); took != rtt {
				t.Errorf("at %v a burst of %d took %v", rtt, burst, took)
			}
		})
	}
}

// Slow answers that have nothing to do with crowding must not hold other requests back.
func TestSlowAnswersAreNotMistakenForCrowding(t *testing.T) {
	const quick = 2 * time.Millisecond
	for _, c := range []struct {
		oneIn int
		slow  time.Duration
	}{
		{10, 30 * time.Millisecond},
		{3, 30 * time.Millisecond},
		{10, 200 * time.Millisecond},
		{100, time.Second},
	} {
		faketime.Test(t, func(t *testing.T) {
			random := rand.New(rand.NewPCG(1, 2))
			mixed := func(int) time.Duration {
				if random.IntN(c.oneIn) == 0 {
					return c.slow
				}
				return quick
			}
			w := NewWindow()
			waits := make([]time.Duration, 10_000)
			var callers sync.WaitGroup
			for i := range waits {
				time.Sleep(time.Second / 2000)
				arrived, takes := time.Now(), mixed(0)
				callers.Go(func() {
					w.Do(t.Context(), func() bool {
						waits[i] = time.Since(arrived)
						time.Sleep(takes)
						return true
					})
				})
			}
			callers.Wait()
			slices.Sort(waits)
			median, longest := waits[len(waits)/2], slices.Max(waits)
			if median > 0 || longest > 300*time.Millisecond {
				t.Errorf("when one answer in %d takes %v, the median wait is %v and the longest %v", c.oneIn, c.slow, median, longest)
			}
		})
	}
}

// The gain must also return after the server has paused, as it does during an election.
func TestASwampedServerGainsThroughput(t *testing.T) {
	for _, pause := range []time.Duration{0, 30 * time.Millisecond, 2 * time.Second} {
		faketime.Test(t, func(t *testing.T) {
			// As in rqlite, some requests find an idle connection and are quick even in a crowd.
			random := rand.New(rand.NewPCG(1, 2))
			uneven := func(underWay int) time.Duration {
				if random.IntN(2) == 0 {
					return swamped(narrowest)
				}
				return swamped(underWay)
			}
			w := NewWindow()
			crowd(w, narrowest, uneven)
			crowd(w, narrowest, func(n int) time.Duration { return pause + uneven(n) })
			crowd(w, 1000, uneven)
			with, without := crowd(w, 2000, uneven), crowd(nil, 2000, uneven)
			if with > without/2 {
				t.Errorf("after a pause of %v the requests took %v, and %v without a window", pause, with, without)
			}
		})
	}
}

// medianWait sends requests at random moments for about eight seconds, and returns the median time until they were answered.
func medianWait(w *Window, random *rand.Rand, perSecond int, rtt time.Duration) time.Duration {
	waits := make([]time.Duration, 8*perSecond)
	var callers sync.WaitGroup
	for i := range waits {
		time.Sleep(time.Duration(random.ExpFloat64() * float64(time.Second) / float64(perSecond)))
		arrived := time.Now()
		takes := rtt + time.Duration(random.Int64N(int64(rtt/10)))
		callers.Go(func() {
			w.Do(context.Background(), func() bool {
				time.Sleep(takes)
				return true
			})
			waits[i] = time.Since(arrived)
		})
	}
	callers.Wait()
	slices.Sort(waits)
	return waits[len(waits)/2]
}

func TestTheLimitFollowsRandomChangesOfLatency(t *testing.T) {
	testkit.Slow(t)
	for seed := range testkit.Size[uint64](10, 300) {
		faketime.Test(t, func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			w := NewWindow()
			perSecond := 50 + random.IntN(450)
			var before time.Duration
			for range 8 {
				// Each order of magnitude from 0.3 ms to 300 ms is equally likely.
				rtt := time.Duration(float64(300*time.Microsecond) * math.Pow(1000, random.Float64()))
				if wait := medianWait(w, random, perSecond, rtt); wait < rtt || wait > 5*rtt {
					t.Errorf("seed %d, %d per second: after a change from %v to %v, the median request took %v", seed, perSecond, before, rtt, wait)
				}
				before = rtt
			}
		})
	}
}
