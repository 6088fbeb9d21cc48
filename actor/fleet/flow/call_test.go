package flow_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func defineCounter(f *fleet.Fleet) *fleet.Method[int, int] {
	counters := fleet.Define[struct{ N int }](f, "counter")
	fleet.On(counters, "close", func(_ context.Context, s *fleet.Step[struct{ N int }], _ struct{}) error { s.Finish(""); return nil })
	return fleet.OnCall(counters, "add", func(_ context.Context, s *fleet.Step[struct{ N int }], n int) (int, error) {
		if s.State.N += n; n < 0 {
			return 0, fleet.Reject("negative", "no debts")
		}
		return s.State.N, nil
	})
}

func TestCallReachesEveryKindOfMethod(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var attempts atomic.Int32
		add, bid := defineCounter(f.Fleet), flow.Question[int, int](f.Fleet, "auction", "bid")
		job := fleet.Job(f.Fleet, "job", func(_ context.Context, n int) (int, error) {
			if n < 0 {
				return 0, fmt.Errorf("attempt %d: %w", attempts.Add(1), errSoldOut)
			}
			return n + 1, nil
		}, fleet.WithMaxAttempts(2))
		auction := flow.Define(f.Fleet, "auction", func(r *flow.Run, _ int) (int, error) { return flow.Answer(r, bid, time.Hour, double) })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			var story []string
			tell := func(n int, err error) {
				for _, known := range []error{errSoldOut, fleet.ErrStray} {
					if errors.Is(err, known) {
						err = known
					}
				}
				story = append(story, outcomeOf(n, err))
			}
			for _, n := range []int{-1, 2, -1, 3} { // the first rejection has no commit
				tell(flow.Call(r, "add", add, "c", n).Await())
			}
			_, err := flow.Call(r, "close", fleet.NewMethod[struct{}, struct{}](f.Fleet, "counter", "close"), "c", struct{}{}).Await()
			tell(flow.Call(r, "add", add, "c", 1).Await())
			tell(flow.Call(r, "mute", fleet.NewMethod[struct{}, int](f.Fleet, "counter", "close"), "d", struct{}{}).Await())
			tell(flow.Call(r, "job", job, "j", 6).Await())
			tell(flow.Call(r, "job", job, "j", -1).Await())
			sold := flow.Call(r, "auction", auction, "a", 0)
			tell(flow.Call(r, "bid", bid, "a", -1).Await())
			tell(flow.Call(r, "bid", bid, "a", 4).Await())
			tell(sold.Await())
			tell(flow.Call(r, "auction", auction, "a", 0).Await())
			return strings.Join(story, "|"), err
		})
		startRun(t, w, "x", "")
		f.Advance(8 * time.Second)
		want(t, "status", f.Execution("x").Status, store.StatusDone)
		wantResult(t, w, "x", "negative|2|negative|5|"+fleet.ErrStray.Error()+`|step "mute": the handler does not reply: it was not set with OnCall|7|sold out|negative|8|4|4`)
		want(t, "the job", fmt.Sprint(f.Execution("j").Status, attempts.Load(), count(t, f.Fleet, "quorate_inbox")), "FAILED2 0")
	})
}

func TestCallerHearsOfWhatOperatorsDo(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng, lenient)
		waits := flow.Define(f, "waits", func(r *flow.Run, _ string) (string, error) { return flow.Expect(r, note).Await() })
		w := flow.Define(f, "w", func(r *flow.Run, of string) (string, error) {
			return flow.Call(r, "call", fleet.NewMethod[string, string](f, of, fleet.Start), r.ID()+"/callee", "").Await()
		})
		run(t, f)
		begin := func(id, of string) {
			startRun(t, w, id, of)
			time.Sleep(2 * time.Second)
		}
		begin("terminated", "waits")
		must(t, f.Terminate(t.Context(), "terminated/callee"))
		wantRunError(t, w, "terminated", flow.ErrCancelled, "terminated")

		begin("discarded", "nobody")
		in, err := f.Inspect(t.Context(), "discarded/callee")
		must(t, err)
		must(t, f.Discard(t.Context(), in.Waiting[0].Seq))
		wantRunError(t, w, "discarded", fleet.ErrDiscarded, "")

		begin("deleted", "waits")
		x, err := f.Store().Sync().Load(t.Context(), "deleted/callee")
		must(t, err)
		must(t, f.Do(t.Context(), fleet.ActionDelete, store.Summary{ID: x.ID, DefinitionID: x.DefinitionID, Version: x.Version}))
		must(t, f.Resume(t.Context(), "deleted"))
		wantRunError(t, w, "deleted", fleet.ErrNoReply, "")

		begin("cancelled", "waits")
		cancelRun(t, f, "cancelled")
		wantRunError(t, w, "cancelled", flow.ErrCancelled, "")
		sendNote(t, waits, "cancelled/callee", "goes on")
		wantResult(t, waits, "cancelled/callee", "goes on")
		until(t, "an empty inbox", func() bool { return count(t, f, "quorate_inbox") == 0 })
	})
}

func TestCallerLooksForRepliesThatAreNotSent(t *testing.T) {
	testkit.Slow(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		waits := flow.Define(f.Fleet, "waits", func(r *flow.Run, _ string) (string, error) { return flow.Expect(r, note).Await() })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			return flow.Call(r, "call", waits, r.ID()+"/callee", "").Await()
		})
		for _, id := range []string{"stored", "lost", "suspended"} {
			startRun(t, w, id, "")
		}
		f.Wait()
		// Release 0.3 knows nothing of runs that call.
		_, err := f.Store().Update(t.Context(), "stored/callee", func(c *store.Commit) error { return record.SetCallingRuns(c.Execution, nil) }).Await(t.Context())
		must(t, err)
		sendNote(t, waits, "stored/callee", "found")
		must(t, f.Store().Sync().Delete(t.Context(), f.Execution("lost/callee")))
		f.Advance(70 * time.Second)
		wantResult(t, w, "stored", "found")
		f.Advance(3 * time.Hour)
		wantRunError(t, w, "lost", fleet.ErrNoReply, "")

		// The reply waits behind the timer by which the run looks, and finds neither it nor the call.
		want(t, "status", f.Execution("suspended").Status, store.StatusRunning)
		must(t, f.Suspend(t.Context(), "suspended"))
		f.Advance(3 * time.Hour)
		sendNote(t, waits, "suspended/callee", "in time")
		f.Wait()
		must(t, f.Resume(t.Context(), "suspended"))
		wantResult(t, w, "suspended", "in time")
	})
}

func TestRunThatStoppedWaitingForACallIsNotRetried(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		waits := flow.Define(f.Fleet, "waits", func(r *flow.Run, _ string) (string, error) { return flow.Expect(r, note).Await() })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			flow.Call(r, "call", waits, "callee", "")
			return flow.Do(r, "step", s.fail, fleet.WithMaxAttempts(1))
		})
		startRun(t, w, "x", "")
		f.Wait()
		if j, err := f.Journal(t.Context(), "x", 10); err != nil || j.NoRetry == "" {
			t.Errorf("%+v, %v", j, err)
		}
	})
}

func TestOneFutureIsCancelled(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		f := open(t, eng)
		waits := flow.Define(f, "waits", func(r *flow.Run, _ string) (string, error) {
			r.Undo("child", s.undo)
			return flow.Expect(r, note).Await()
		})
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (story string, _ error) {
			all := []*flow.Future[string]{
				flow.Go(r, "done", s.do), flow.Go(r, "hangs", func(ctx context.Context, _ string) (string, error) { <-ctx.Done(); return "", ctx.Err() }),
				flow.Go(r, "stubborn", func(ctx context.Context, _ string) (string, error) { <-ctx.Done(); return "stubborn", nil }),
				flow.Go(r, "retries", func(context.Context, string) (string, error) { return "", errSoldOut }, fleet.WithRetryPause(time.Hour)),
				flow.Spawn(r, "child", waits, ""), flow.SpawnAs(r, "named", waits, "named", ""), flow.Call(r, "call", waits, "callee", ""), flow.Expect(r, note),
			}
			_ = flow.Sleep(r, "a while", 3*time.Second)
			all = append(all, flow.Go(r, "never", s.do), flow.Spawn(r, "unborn", waits, ""))
			for _, future := range all {
				future.Cancel()
			}
			for _, future := range all {
				future.Cancel()
				if text, err := future.Await(); errors.Is(err, flow.ErrCancelled) {
					story += "-"
				} else {
					story += text
				}
			}
			_ = flow.Sleep(r, "for a replay", time.Minute)
			last, err := flow.Do(r, "last", s.do)
			return story + last, err
		})
		run(t, f)
		startRun(t, w, "x", "")
		wantResult(t, w, "x", "done-stubborn-------last")
		s.want(t, "done child#undo child#undo last")
	})
}

func TestCalledJobWhoseSQLIsRefusedFails(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		job := fleet.Job(f.Fleet, "job", func(ctx context.Context, _ int) (string, error) { return "", fleet.Exec(ctx, insert, "") }, fleet.WithMaxAttempts(2))
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) { return flow.Call(r, "call", job, "j", 0).Await() })
		startRun(t, w, "x", "")
		f.Advance(5 * time.Second)
		wantRunError(t, w, "x", fleet.ErrFailed, "no such table")
		want(t, "the job", f.Execution("j").Status, store.StatusFailed)
	})
}

func TestKindOfAStepIsTheSameWhateverWokeTheRun(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		add := defineCounter(f.Fleet)
		kind := func(ctx context.Context, _ string) (string, error) { return fleet.Current(ctx).Kind, nil }
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			_ = flow.Sleep(r, "rest", time.Second)
			woken, _ := flow.Do(r, "woken", kind)
			_, _ = flow.Call(r, "add", add, "c", 1).Await()
			replied, err := flow.Do(r, "replied", kind)
			return woken + " " + replied, err
		})
		startRun(t, w, "x", "")
		f.Advance(2 * time.Second)
		wantResult(t, w, "x", "start start")
	})
}

func TestInspectTellsThatAnAwaitedCallIsParked(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		broken := fleet.OnCall(fleet.Define[struct{}](f.Fleet, "shelf"), "take", func(context.Context, *fleet.Step[struct{}], int) (string, error) {
			return "", fleet.Permanent(errSoldOut)
		})
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			flow.Expect(r, note)
			return flow.Call(r, "take", broken, "shelf/1", 1).Await()
		})
		startRun(t, w, "x", "")
		f.Wait()
		in, err := f.Inspect(t.Context(), "x")
		if must(t, err); !strings.Contains(in.Why, `Its call "take" of shelf/1 is parked: sold out.`) || !f.Waiting("shelf/1")[0].Parked {
			t.Error(in.Why)
		}
	})
}
