//go:build extra

package workertest_test

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const encodingTime = 40 * time.Second

// encoding returns a slow job that counts its starts.
func encoding(starts *atomic.Int64) func(context.Context, none) (none, error) {
	return func(ctx context.Context, _ none) (none, error) {
		starts.Add(1)
		select {
		case <-time.After(encodingTime):
			return none{}, nil
		case <-ctx.Done():
			return none{}, ctx.Err()
		}
	}
}

// sendEight starts the ids from 0 to 7, one after the other.
func sendEight(t *testing.T, m *fleet.Method[none, none], opts ...fleet.SendOption) {
	t.Helper()
	for i := range 8 {
		_, err := m.Send(t.Context(), fmt.Sprint(i), none{}, opts...).Await(t.Context())
		must(t, err)
		time.Sleep(time.Second)
	}
}

func isCancelled(t *testing.T, f *fleet.Fleet, id string) bool {
	x, err := f.Store().Load(t.Context(), id).Await(t.Context())
	return err == nil && x.Status == store.StatusCancelled
}

func TestCancellingWhatWaitsNeedsNoWorker(t *testing.T) {
	for _, sort := range []string{"job", "job at a limit", "run"} {
		t.Run(sort, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				ctx := t.Context()
				var starts atomic.Int64
				f := open(t, eng, fleet.WithConcurrency(2), fleet.WithGrace(time.Millisecond))
				var m *fleet.Method[none, none]
				switch sort {
				case "job":
					m = fleet.Job(f, "d", encoding(&starts))
				case "job at a limit":
					m = fleet.Job(f, "d", encoding(&starts), fleet.WithLimit(fleet.Limit{Running: 1}))
				case "run":
					m = flow.Define(f, "d", func(r *flow.Run, _ none) (none, error) {
						return flow.Do(r, "encode", func(ctx context.Context, _ string) (none, error) { return encoding(&starts)(ctx, none{}) })
					})
				}
				run(t, f)
				sendEight(t, m)
				call := m.Call(ctx, "last", none{})
				time.Sleep(time.Second)
				asked := time.Now()
				_, err := f.Cancel(ctx, "d", "last").Await(ctx)
				must(t, err)
				if _, err := call.Await(ctx); err == nil {
					t.Error("the call has succeeded")
				}
				if took := time.Since(asked); took > 3*time.Second || !isCancelled(t, f, "last") || starts.Load() > 2 {
					t.Errorf("the caller has heard after %v and %d starts; cancelled: %t", took, starts.Load(), isCancelled(t, f, "last"))
				}
			})
		})
	}
}

// A process reads 5,000 jobs of a backlog, and more only as it works them off. The first that wait are on offer.
func TestCancelTakesSecondsAnywhereInABacklog(t *testing.T) {
	testkit.Slow(t)
	const backlog = 14_000
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, client := t.Context(), open(t, eng)
		var starts atomic.Int64
		encode := fleet.NewMethod[none, none](client, "encode", fleet.Start)
		video := flow.Define(client, "video", func(r *flow.Run, _ none) (none, error) {
			return flow.Spawn(r, "encode", encode, none{}).Await()
		})
		run(t, client)
		harness.Flood(t, client, "encode", "%d", fleet.Start, backlog, none{})
		call := encode.Call(ctx, "called", none{})
		_, err := video.Send(ctx, "parent", none{}).Await(ctx)
		must(t, err)
		for range 2 {
			f := open(t, eng, fleet.WithConcurrency(1), fleet.WithGrace(time.Millisecond))
			fleet.Job(f, "encode", encoding(&starts))
			run(t, f)
		}
		time.Sleep(10 * time.Second)

		offers, err := client.Store().Sync().Inbox(ctx, store.InboxQuery{Delayed: true, Limit: 100})
		must(t, err)
		at := slices.IndexFunc(offers, func(e store.InboxEntry) bool { return e.Passed && e.Crashes == 0 && e.Error == "" })
		if at < 0 {
			t.Fatal("no job is on offer")
		}
		startsBefore := starts.Load()
		for id, definition := range map[string]string{
			offers[at].ExecutionID: "encode", "1000": "encode", fmt.Sprint(backlog - 1): "encode", "called": "encode", "parent": "video",
		} {
			_, err := client.Cancel(ctx, definition, id).Await(ctx)
			must(t, err)
			time.Sleep(4 * time.Second)
			if !isCancelled(t, client, id) {
				t.Errorf("%s is not cancelled", id)
			}
		}
		select {
		case <-call.Done():
		default:
			t.Error("the caller has not heard")
		}
		if n := starts.Load() - startsBefore; n > 0 {
			t.Errorf("%d jobs have begun meanwhile", n)
		}
	})
}

func TestRefundDoesNotWaitForTheBacklogOfAChild(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var starts, refunds atomic.Int64
		f := open(t, eng, fleet.WithGrace(time.Millisecond))
		encode := fleet.Job(f, "encode", encoding(&starts), fleet.WithConcurrency(2))
		video := flow.Define(f, "video", func(r *flow.Run, _ none) (none, error) {
			r.Undo("refund", func(context.Context, string) error { refunds.Add(1); return nil })
			return flow.Spawn(r, "encode", encode, none{}).Await()
		})
		run(t, f)
		sendEight(t, video)
		_, err := f.Cancel(t.Context(), "video", "7").Await(t.Context())
		must(t, err)
		time.Sleep(3 * time.Second)
		if !isCancelled(t, f, "7") || refunds.Load() != 1 || starts.Load() != 2 {
			t.Errorf("%d refunds and %d starts; cancelled: %t", refunds.Load(), starts.Load(), isCancelled(t, f, "7"))
		}
	})
}

// The cleanup takes two turns: one cancels the child, and the other compensates once that has ended.
func TestCleanupGoesFirstForAWorker(t *testing.T) {
	testkit.Slow(t)
	limit := fleet.WithLimit(fleet.Limit{Running: 1})
	for name, c := range map[string]struct {
		bound  fleet.Option
		others []fleet.SendOption
	}{
		"workers":                  {bound: fleet.WithConcurrency(1)},
		"limit":                    {bound: limit},
		"limit beside urgent runs": {limit, []fleet.SendOption{fleet.Priority(4)}},
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				ctx := t.Context()
				var starts, startsAtRefund atomic.Int64
				f := open(t, eng, fleet.WithGrace(time.Millisecond))
				child := flow.Define(f, "child", func(r *flow.Run, _ none) (none, error) { return none{}, flow.Sleep(r, "sleep", time.Hour) })
				video := flow.Define(f, "video", func(r *flow.Run, _ none) (none, error) {
					if r.ID() != "early" {
						return flow.Do(r, "encode", func(ctx context.Context, _ string) (none, error) { return encoding(&starts)(ctx, none{}) })
					}
					r.Undo("refund", func(context.Context, string) error { startsAtRefund.Store(starts.Load()); return nil })
					return flow.Spawn(r, "child", child, none{}).Await()
				}, c.bound)
				run(t, f)
				_, err := video.Send(ctx, "early", none{}).Await(ctx)
				must(t, err)
				time.Sleep(5 * time.Second)
				harness.Flood(t, f, "video", "ordinary/%d", fleet.Start, 2, none{})
				time.Sleep(time.Second)
				sendEight(t, video, c.others...)
				_, err = f.Cancel(ctx, "video", "early").Await(ctx)
				must(t, err)
				time.Sleep(3 * encodingTime)
				if n := startsAtRefund.Load(); n == 0 || n > 3 {
					t.Errorf("the refund has come after %d starts", n)
				}
			})
		})
	}
}

func TestCancelStopsChildrenThatHoldAllWorkers(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		var starts, refunds atomic.Int64
		f := open(t, eng, fleet.WithConcurrency(2), fleet.WithGrace(time.Millisecond))
		encode := fleet.Job(f, "encode", encoding(&starts))
		part := flow.Define(f, "part", func(r *flow.Run, _ none) (none, error) {
			return flow.Spawn(r, "encode", encode, none{}).Await()
		})
		video := flow.Define(f, "d", func(r *flow.Run, _ none) ([]none, error) {
			r.Undo("refund", func(context.Context, string) error { refunds.Add(1); return nil })
			return flow.All(flow.Spawn(r, "first", part, none{}), flow.Spawn(r, "second", part, none{}))
		})
		run(t, f)
		harness.SendJob(t, video, "a", none{})
		until(t, "both workers are held", func() bool { return starts.Load() == 2 })
		cancel(t, f, "a")
		time.Sleep(3 * time.Second)
		if !isCancelled(t, f, "a") || refunds.Load() != 1 {
			t.Errorf("cancelled: %t, with %d refunds; want true and 1", isCancelled(t, f, "a"), refunds.Load())
		}
	})
}

func TestChildOfACancelledRunIsAskedOnce(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var asked atomic.Int64
		f := open(t, eng, fleet.WithConcurrency(1))
		busy := fleet.Job(f, "busy", hold)
		stubborn := fleet.Define[none](f, "child")
		fleet.On(stubborn, fleet.Start, func(context.Context, *step, none) error { return nil })
		fleet.OnCancel(stubborn, func(context.Context, *step) error { asked.Add(1); return nil })
		child := fleet.NewMethod[none, none](f, "child", fleet.Start)
		parent := flow.Define(f, "d", func(r *flow.Run, _ none) (none, error) { return flow.Spawn(r, "child", child, none{}).Await() })
		run(t, f)
		harness.SendJob(t, parent, "a", none{})
		time.Sleep(3 * time.Second)
		for range 2 {
			harness.SendJob(t, busy, "busy", 2*time.Second)
			time.Sleep(time.Second)
			cancel(t, f, "a")
			time.Sleep(2 * time.Second)
		}
		if n := asked.Load(); n != 1 {
			t.Errorf("it was asked %d times, want once", n)
		}
		must(t, f.Terminate(t.Context(), "a"))
		time.Sleep(time.Second)
		if n := asked.Load(); n != 2 {
			t.Errorf("with Terminate it was asked %d times, want twice", n)
		}
	})
}

func TestOnJobFailureRunsNext(t *testing.T) {
	for name, scarce := range map[string]fleet.Option{
		"workers": fleet.WithConcurrency(1),
		"permits": fleet.WithLimit(fleet.Limit{Running: 1}),
	} {
		t.Run(name, func(t *testing.T) {
			harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
				var starts, startsAtFailure atomic.Int64
				f := open(t, eng)
				job := fleet.Job(f, "d", func(context.Context, none) (none, error) {
					isFirst := starts.Add(1) == 1
					time.Sleep(time.Second)
					if isFirst {
						return none{}, fleet.Permanent(errDown)
					}
					return none{}, nil
				}, scarce)
				fleet.OnJobFailure(job, func(context.Context, none, fleet.Failure) error {
					startsAtFailure.Store(starts.Load())
					return nil
				})
				harness.Flood(t, f, "d", "%d", fleet.Start, 11, none{})
				run(t, f)
				until(t, "OnJobFailure runs", func() bool { return startsAtFailure.Load() > 0 })
				if n := startsAtFailure.Load(); n != 1 {
					t.Errorf("it has run after %d jobs, want 1", n)
				}
			})
		})
	}
}

// The compensation's second attempt is a turn of its own.
func TestCompensationOfAFailedRunPassesABacklog(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var refunds atomic.Int64
		f := open(t, eng, fleet.WithConcurrency(1))
		w := flow.Define(f, "d", func(r *flow.Run, _ none) (none, error) {
			if r.ID() != "fails" {
				return takeASecond(r)
			}
			r.Undo("refund", func(context.Context, string) error {
				if refunds.Add(1) == 1 {
					return errDown
				}
				return nil
			})
			return none{}, errDown
		}, retryAfter(2*time.Second))
		run(t, f)
		harness.SendJob(t, w, "fails", none{})
		until(t, "the first attempt", func() bool { return refunds.Load() == 1 })
		harness.Flood(t, f, "d", "%d", fleet.Start, 30, none{})
		time.Sleep(5 * time.Second)
		if n := refunds.Load(); n != 2 {
			t.Errorf("the refund has had %d attempts, want 2", n)
		}
	})
}
