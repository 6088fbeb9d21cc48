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
	"github.com/quorate/quorate/store/engine"
)

// The owner's only worker is busy throughout, so another process takes every turn.
func TestFlowWhoseTurnsAreStolen(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		var turns atomic.Int32
		var f *fleet.Fleet
		var w *textFlow
		for range 2 {
			f = open(t, eng, fleet.WithConcurrency(1), fleet.WithGrace(time.Millisecond))
			w = flow.Define(f, "w", func(r *flow.Run, role string) (string, error) {
				if role != "waits" {
					r.Undo(role, s.undo)
					return flow.Do(r, role, s.hang, fleet.WithTimeout(time.Hour))
				}
				turns.Add(1)
				return flow.Expect(r, note).Await()
			})
			run(t, f)
		}
		time.Sleep(4 * time.Second)
		ids := ofOneSlot("w", 3)
		startRun(t, w, ids[0], "busy")
		until(t, "a busy owner", func() bool { return len(s.calls()) == 1 })
		startRun(t, w, ids[1], "waits")
		time.Sleep(20 * time.Second)
		sendNote(t, w, ids[1], "hello")
		wantResult(t, w, ids[1], "hello")
		if turns.Load() != 2 {
			t.Errorf("a start and a message took %d turns", turns.Load())
		}
		startRun(t, w, ids[2], "stolen")
		until(t, "the theft", func() bool { return len(s.calls()) == 2 })
		cancelRun(t, f, ids[2])
		wantRunError(t, w, ids[2], flow.ErrCancelled, "")
		s.want(t, "busy stolen stolen#undo")
	})
}

func TestFlowGracefulStop(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		var stopped atomic.Bool
		code := func(r *flow.Run, _ string) (string, error) {
			taking := func(d time.Duration) func(context.Context, string) (string, error) {
				return func(ctx context.Context, key string) (string, error) {
					if !stopped.Load() {
						select {
						case <-time.After(d):
						case <-ctx.Done():
							return "", ctx.Err()
						}
					}
					return s.do(ctx, key)
				}
			}
			long := flow.Go(r, "beyond the grace", taking(time.Hour), fleet.WithTimeout(time.Hour), fleet.WithMaxAttempts(1))
			_, _ = flow.Do(r, "within", taking(2*time.Second))
			_, _ = flow.Do(r, "next", s.do)
			return long.Await()
		}
		f, w, stop := deploy(t, eng, code)
		startRun(t, w, "x", "")
		until(t, "the start", func() bool { return journalOfRun(t, f, "x") != nil })
		stop()
		s.want(t, "within")
		stopped.Store(true)
		deploy(t, eng, code)
		wantResult(t, w, "x", "beyond the grace")
		if calls := s.calls(); len(calls) != 3 {
			t.Error(calls)
		}
	})
}

func TestFlowRetriesStepsThatFailedTogether(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var mended atomic.Bool
		do := func(ctx context.Context, key string) (string, error) {
			if !mended.Load() {
				return "", errSoldOut
			}
			return s.do(ctx, key)
		}
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			_, _ = flow.Do(r, "optional", do)
			all, err := flow.All(flow.Go(r, "a", do), flow.Go(r, "b", do))
			return strings.Join(all, " "), err
		}, fleet.WithMaxAttempts(1))
		startRun(t, w, "x", "")
		f.Wait()
		wantRunError(t, w, "x", errSoldOut, "")
		mended.Store(true)
		retryRun(t, f.Fleet, "x")
		if wantResult(t, w, "x", "a b"); slices.Contains(s.calls(), "optional") {
			t.Error("a step runs again whose failure the function had handled")
		}
	})
}

func TestFlowWhoseRetryWaitsHasNotEnded(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		f, w, stop := deploy(t, eng, func(r *flow.Run, _ string) (string, error) {
			return flow.Do(r, "a", s.fail, fleet.WithMaxAttempts(1))
		})
		startRun(t, w, "x", "")
		wantRunError(t, w, "x", errSoldOut, "")
		stop()
		retryRun(t, f, "x")
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if _, err := flow.Result(ctx, w, "x"); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the result while the retry waits: %v", err)
		}
		cancelRun(t, f, "x")
		deploy(t, eng, func(r *flow.Run, _ string) (string, error) {
			return flow.Do(r, "a", s.hang, fleet.WithTimeout(time.Hour))
		})
		until(t, "an empty inbox", func() bool { return count(t, f, "quorate_inbox") == 0 })
		wantRunError(t, w, "x", errSoldOut, "")
		s.want(t, "a")
	})
}

func TestFlowJournalLimitStopsParallelSteps(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		code := func(r *flow.Run, _ string) (string, error) {
			var futures []*flow.Future[string]
			for range 150 {
				futures = append(futures, flow.Go(r, "a", s.do))
			}
			all, err := flow.All(futures...)
			return fmt.Sprint(len(all)), err
		}
		f := open(t, eng)
		w := flow.Define(f, "w", code, flow.WithJournalLimit(0, 50))
		stop := run(t, f)
		startRun(t, w, "x", "")
		wantRunError(t, w, "x", fleet.ErrParked, "the journal is full")
		stop()
		retryRun(t, f, "x")
		deploy(t, eng, code)
		if wantResult(t, w, "x", "150"); len(s.calls()) != 150 {
			t.Errorf("%d calls", len(s.calls()))
		}
	})
}
