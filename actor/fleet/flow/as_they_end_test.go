package flow_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// defineNap defines a child that sleeps for so many minutes. With a negative number it fails after that time.
func defineNap(f *fleet.Fleet) *fleet.Method[int, int] {
	return flow.Define(f, "nap", func(r *flow.Run, minutes int) (int, error) {
		err := flow.Sleep(r, "nap", time.Duration(max(minutes, -minutes))*time.Minute)
		if err == nil && minutes < 0 {
			err = errSoldOut
		}
		return minutes, err
	})
}

func spawnNaps(r *flow.Run, nap *fleet.Method[int, int], minutes ...int) (children []*flow.Future[int]) {
	for _, n := range minutes {
		children = append(children, flow.Spawn(r, "child", nap, n))
	}
	return children
}

// listEnds shows and returns the indexes in the order of their ends, each with its error.
func listEnds(r *flow.Run, futures ...*flow.Future[int]) string {
	var ends []string
	r.Show(&ends)
	for i, f := range flow.AsTheyEnd(r, "next", futures...) {
		switch _, err := f.Await(); {
		case errors.Is(err, flow.ErrCancelled):
			ends = append(ends, fmt.Sprint(i, ":cancelled"))
		case err != nil:
			ends = append(ends, fmt.Sprint(i, ":failed"))
		default:
			ends = append(ends, fmt.Sprint(i))
		}
	}
	return strings.Join(ends, " ")
}

func wantEndsShown(t *testing.T, w *textFlow, want string) {
	t.Helper()
	shown, _, err := flow.Load[[]string](t.Context(), w, "x")
	must(t, err)
	if got := strings.Join(shown, " "); got != want {
		t.Fatalf("the run shows %q, want %q", got, want)
	}
}

func TestAsTheyEndYieldsEachIndexOnce(t *testing.T) {
	testkit.Slow(t)
	type naps = fleet.Method[int, int]
	for name, c := range map[string]struct {
		code func(r *flow.Run, nap *naps) string
		want string
	}{
		"no futures": {func(r *flow.Run, _ *naps) string { return listEnds(r) }, ""},
		"a child that fails": {func(r *flow.Run, nap *naps) string {
			return listEnds(r, spawnNaps(r, nap, 3, -2, 1)...)
		}, "2 1:failed 0"},
		"a future given twice": {func(r *flow.Run, nap *naps) string {
			children := spawnNaps(r, nap, 2, 1)
			return listEnds(r, children[1], children[0], children[1])
		}, "0 2 1"},
		"children that have ended before the loop": {func(r *flow.Run, nap *naps) string {
			children := spawnNaps(r, nap, 3, 9, 1, 2)
			_ = flow.Sleep(r, "first", 5*time.Minute)
			return listEnds(r, children...)
		}, "2 3 0 1"},
		"a future that is cancelled": {func(r *flow.Run, nap *naps) string {
			children := spawnNaps(r, nap, 2, 9)
			_ = flow.Sleep(r, "first", time.Minute)
			children[1].Cancel()
			return listEnds(r, children...)
		}, "1:cancelled 0"},
		"a body that waits while others end": {func(r *flow.Run, nap *naps) (order string) {
			for i := range flow.AsTheyEnd(r, "next", spawnNaps(r, nap, 4, 3, 1, 2)...) {
				order += fmt.Sprint(i)
				_ = flow.Sleep(r, "body", 5*time.Minute)
			}
			return order
		}, "2310"},
		"a second loop after a break": {func(r *flow.Run, nap *naps) string {
			children := spawnNaps(r, nap, 3, 1, 2)
			for range flow.AsTheyEnd(r, "next", children...) {
				break
			}
			return listEnds(r, children...)
		}, "1 2 0"},
	} {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				nap := defineNap(f.Fleet)
				w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) { return c.code(r, nap), nil })
				startRun(t, w, "x", "")
				f.Advance(time.Hour)
				wantResult(t, w, "x", c.want)
			})
		})
	}
}

// There are more timers than a wait looks at, and the last of the list is due first.
func TestAsTheyEndOrdersFuturesOfAllKinds(t *testing.T) {
	const timers = 30
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		nap := defineNap(f.Fleet)
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			futures := []flow.Awaitable{flow.Expect(r, note), flow.Spawn(r, "child", nap, 1), flow.Go(r, "step", s.taking(time.Second)), flow.Expect(r, note)}
			for i := range timers {
				futures = append(futures, flow.After(r, "timer", time.Hour-time.Duration(i)*time.Second))
			}
			var order []int
			for i := range flow.AsTheyEnd(r, "next", futures...) {
				order = append(order, i)
			}
			return fmt.Sprint(order), nil
		})
		startRun(t, w, "x", "")
		f.Advance(30 * time.Second)
		sendNote(t, w, "x", "early")
		f.Advance(2 * time.Hour)
		sendNote(t, w, "x", "late")
		want := []int{2, 0, 1}
		for i := range timers + 1 {
			want = append(want, 3+timers-i)
		}
		wantResult(t, w, "x", fmt.Sprint(want))
	})
}

func TestAsTheyEndYieldsTheRestAfterACancellation(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		nap := defineNap(f.Fleet)
		stubborn := flow.Define(f.Fleet, "stubborn", func(r *flow.Run, _ int) (int, error) {
			_ = flow.Sleep(r, "nap", time.Hour)
			return 0, nil
		})
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			children := append(spawnNaps(r, nap, 9, 8, 1), flow.Spawn(r, "stubborn", stubborn, 0))
			return listEnds(r, children...), flow.ErrCancelled
		})
		startRun(t, w, "x", "")
		f.Advance(2 * time.Minute)
		wantEndsShown(t, w, "2")
		cancelRun(t, f.Fleet, "x")
		wantRunError(t, w, "x", flow.ErrCancelled, "")
		wantEndsShown(t, w, "2 0:cancelled 1:cancelled 3")
	})
}

func TestStepsGoOnAfterABreakFromAsTheyEnd(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			for _, step := range flow.AsTheyEnd(r, "next", flow.Go(r, "slow", s.taking(time.Minute)), flow.Go(r, "quick", s.do)) {
				return step.Await()
			}
			return "", nil
		})
		startRun(t, w, "x", "")
		f.Wait()
		wantResult(t, w, "x", "quick")
		if slow := journalOfRun(t, f.Fleet, "x")["slow"]; slow.State != runlog.Done {
			t.Errorf("the other step is %s", slow.State)
		}
	})
}

func TestARunThatHasFailedInAsTheyEndIsRetried(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var mended atomic.Bool
		broken := func(ctx context.Context, key string) (string, error) {
			if !mended.Load() {
				return "", fleet.Permanent(errSoldOut)
			}
			return s.do(ctx, key)
		}
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (all string, _ error) {
			for _, step := range flow.AsTheyEnd(r, "next", flow.Go(r, "a", s.taking(time.Minute)), flow.Go(r, "b", broken)) {
				name, err := step.Await()
				if err != nil {
					return "", err
				}
				all += name
			}
			return all, nil
		})
		startRun(t, w, "x", "")
		f.Wait()
		wantRunError(t, w, "x", errSoldOut, "")
		mended.Store(true)
		retryRun(t, f.Fleet, "x")
		wantResult(t, w, "x", "ba")
	})
}

// The journal is that of a loop around First, so each of the two can take over from the other.
func TestAsTheyEndKeepsItsOrderAcrossDeployments(t *testing.T) {
	testkit.Slow(t)
	withFirst := func(r *flow.Run, children ...*flow.Future[int]) string {
		var ends []string
		r.Show(&ends)
		var rest []flow.Awaitable
		for _, child := range children {
			rest = append(rest, child)
		}
		for len(rest) > 0 {
			i, _ := flow.First(r, "next", rest...)
			ends = append(ends, fmt.Sprint(slices.Index(children, rest[i].(*flow.Future[int]))))
			rest = slices.Delete(rest, i, i+1)
		}
		return strings.Join(ends, " ")
	}
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		start := func(loop func(*flow.Run, ...*flow.Future[int]) string) (*textFlow, func()) {
			f := open(t, eng)
			nap := defineNap(f)
			w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) { return loop(r, spawnNaps(r, nap, 5, 1, 7, 3)...), nil })
			if unfit, err := flow.Check(t.Context(), w); err != nil || len(unfit) > 0 {
				t.Fatalf("Check: %v, %v", unfit, err)
			}
			return w, run(t, f)
		}
		w, stop := start(listEnds)
		startRun(t, w, "x", "")
		for i, loop := range []func(*flow.Run, ...*flow.Future[int]) string{listEnds, withFirst, listEnds} {
			time.Sleep(2 * time.Minute)
			wantEndsShown(t, w, []string{"1", "1 3", "1 3 0"}[i])
			stop()
			w, stop = start(loop)
		}
		wantResult(t, w, "x", "1 3 0 2")
	})
}

func TestAsTheyEndParksARunWhoseWinnerIsGone(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		code := func(from int) func(*flow.Run, string) (string, error) {
			return func(r *flow.Run, _ string) (string, error) {
				futures := []flow.Awaitable{flow.After(r, "a", 0), flow.Expect(r, note)}
				for range flow.AsTheyEnd(r, "next", futures[from:]...) {
					r.Show("one more")
				}
				return "", nil
			}
		}
		_, w, stop := deployLenient(t, eng, code(0))
		startRun(t, w, "x", "")
		time.Sleep(time.Minute)
		stop()
		deployLenient(t, eng, code(1))
		sendNote(t, w, "x", "")
		wantRunError(t, w, "x", fleet.ErrParked, `its winner "a" is not among the futures`)
	})
}

// The child that ends first is the last of the list, beyond those that a wait looks at.
func TestAsTheyEndTakesOneEntryForEachChild(t *testing.T) {
	testkit.Slow(t)
	const n = 60
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var minutes []int
		var want []string
		for i := range n {
			minutes = append(minutes, n-i)
			want = append(want, fmt.Sprint(n-1-i))
		}
		f := open(t, eng, fleet.WithLease(time.Hour))
		nap := defineNap(f)
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) { return listEnds(r, spawnNaps(r, nap, minutes...)...), nil })
		run(t, f)
		startRun(t, w, "x", "")
		time.Sleep(150 * time.Second)
		wantEndsShown(t, w, "59 58")
		time.Sleep(n * time.Minute)
		wantResult(t, w, "x", strings.Join(want, " "))
		if entries := len(journalOfRun(t, f, "x")); entries != 1+2*n {
			t.Errorf("the journal has %d entries, want the input and two for each child", entries)
		}
	})
}
