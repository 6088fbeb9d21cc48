package flow_test

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestEachActionMendsAParkedRun(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mended atomic.Bool
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, where string) (string, error) {
			if where == "start" && !mended.Load() { //quoratevet:ignore stands for a deployment
				panic("a bug")
			}
			text, err := flow.Receive(r, note, time.Hour)
			if !mended.Load() { //quoratevet:ignore stands for a deployment
				panic("a bug")
			}
			return text, err
		}, fleet.WithStraysDropped())
		for _, where := range []string{"start", "message"} {
			for action, mend := range map[string]func(id string){
				"resume":     func(id string) { must(t, f.Resume(t.Context(), id)) },
				"suspended":  func(id string) { must(t, errors.Join(f.Suspend(t.Context(), id), f.Resume(t.Context(), id))) },
				"retry-step": func(id string) { retryRun(t, f.Fleet, id) },
				"replay":     func(string) { replayOnlyParked(t, f) },
			} {
				id := where + action
				mended.Store(false)
				startRun(t, w, id, where)
				sendNote(t, w, id, "first")
				sendNote(t, w, id, "second")
				f.Wait()
				mended.Store(true)
				mend(id)
				wantResult(t, w, id, "first")
			}
		}
	})
}

func TestOutcomesOutlastSuspendAndResume(t *testing.T) {
	for _, how := range []string{"last", "parallel", "resume"} {
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			var s service
			w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
				if how == "parallel" {
					flow.Go(r, "a", s.taking(4*time.Second))
				}
				if _, err := flow.Do(r, "a", s.taking(2*time.Second)); how == "last" {
					return "b", err
				}
				return flow.Do(r, "b", s.do)
			})
			f.Wait()
			startRun(t, w, "x", "")
			if time.Sleep(time.Second); how != "resume" {
				must(t, f.Suspend(t.Context(), "x"))
				if time.Sleep(5 * time.Second); f.Execution("x").Status.Finished() || strings.Contains(strings.Join(s.calls(), ""), "b") {
					t.Errorf("%s: the run goes on while it is suspended", how)
				}
			}
			must(t, f.Resume(t.Context(), "x"))
			if wantResult(t, w, "x", "b"); len(s.calls()) != map[string]int{"last": 1, "parallel": 3, "resume": 2}[how] {
				t.Errorf("%s: %v", how, s.calls())
			}
		})
	}
}

func TestRetryAfterARace(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var mended atomic.Bool
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			deadline := flow.After(r, "deadline", time.Hour)
			_, _ = flow.First(r, "race", flow.Expect(r, note), deadline, flow.Go(r, "loser", s.hang))
			if _, err := flow.Do(r, "pay", func(context.Context, string) (string, error) {
				return "", map[bool]error{false: fleet.Permanent(errSoldOut)}[mended.Load()]
			}); err != nil {
				return "", err
			}
			_, err := deadline.Await()
			return "paid", err
		})
		startRun(t, w, "x", "")
		sendNote(t, w, "x", "")
		f.Wait()
		wantRunError(t, w, "x", errSoldOut, "")
		mended.Store(true)
		before := len(s.calls())
		retryRun(t, f.Fleet, "x")
		f.Advance(2 * time.Hour)
		if wantResult(t, w, "x", "paid"); len(s.calls()) != before {
			t.Error("the step that had lost runs again")
		}
	})
}

func TestParentNamesItsParkedChild(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mended atomic.Bool
		job := fleet.Job(f.Fleet, "job", func(context.Context, string) (string, error) {
			return "ok", map[bool]error{false: errSoldOut}[mended.Load()]
		}, fleet.WithMaxAttempts(1))
		w := fleet.NewMethod[string, string](f.Fleet, "w", fleet.Start)
		flow.Define(f.Fleet, "w", func(r *flow.Run, how string) (string, error) {
			switch how {
			case "nested":
				return flow.Spawn(r, "child", w, "").Await()
			case "raced":
				_, err := flow.First(r, "race", flow.Spawn(r, "child", job, ""), flow.After(r, "deadline", 5*time.Second))
				return "gave up", err
			}
			return flow.Spawn(r, "child", job, "").Await()
		})
		f.Wait()
		for _, id := range []string{"direct", "nested"} {
			mended.Store(false)
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			_, err := w.Call(ctx, id, id).Await(ctx)
			if cancel(); !errors.Is(err, fleet.ErrParked) || !strings.Contains(err.Error(), "child job") {
				t.Fatalf("%s: %v", id, err)
			}
			wantRunError(t, w, id, fleet.ErrParked, "sold out")
			if in, err := f.Inspect(t.Context(), id); err != nil || !strings.Contains(in.Why, "was parked") {
				t.Errorf("%s: %+v, %v", id, in, err)
			}
			mended.Store(true)
			replayOnlyParked(t, f)
			wantResult(t, w, id, "ok")
		}
		mended.Store(false)
		startRun(t, w, "raced", "raced")
		wantResult(t, w, "raced", "gave up")
		mended.Store(true)
		replayOnlyParked(t, f)
	})
}

func TestFinally(t *testing.T) {
	testkit.Slow(t)
	for end, want := range map[string]string{"done": "b#undo", "failed": "c#undo b#undo a#undo", "cancelled": "c#undo b#undo a#undo"} {
		var log strings.Builder
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			var s service
			w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
				r.Undo("a", s.undo)
				r.Finally("b", s.undo)
				r.Undo("c", s.undo)
				defer func() { _, _ = flow.Do(r, "unlock", func(context.Context, string) (bool, error) { return true, nil }) }() //quoratevet:ignore the mistake under test
				if err := flow.Sleep(r, "nap", time.Minute); err != nil || end == "done" {
					return "", err
				}
				return "", errSoldOut
			})
			startRun(t, w, "x", "")
			if f.Wait(); end == "cancelled" {
				cancelRun(t, f.Fleet, "x")
			}
			f.Advance(2 * time.Minute)
			if s.want(t, want); !strings.EqualFold(string(f.Execution("x").Status), end) {
				t.Errorf("%s, want %s", f.Execution("x").Status, end)
			}
		}, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
		if strings.Contains(log.String(), "Run.Finally") != (end == "cancelled") {
			t.Errorf("%s: the log:\n%s", end, &log)
		}
	}
}

func TestPanicStartsNoDeferredStep(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			defer func() { //quoratevet:ignore the mistake under test
				if r.ID() == "recovered" {
					_ = recover()
				}
				_, _ = flow.Do(r, r.ID(), s.do)
			}()
			panic("a bug")
		})
		startRun(t, w, "parked", "")
		startRun(t, w, "recovered", "")
		f.Wait()
		f.Waiting("parked")
		wantRunError(t, w, "parked", fleet.ErrParked, "a bug")
		wantResult(t, w, "recovered", "")
		s.want(t, "recovered")
	}, lenient)
}

func TestLoopThatIgnoresCancellationIsEnded(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			for r.Undo("a", s.undo); ; {
				if text, err := flow.Receive(r, note, time.Hour); err == nil {
					return text, nil
				}
				_, _ = flow.Do(r, "remind", s.do)
			}
		}, flow.WithJournalLimit(500, 0))
		startRun(t, w, "x", "")
		f.Wait()
		cancelRun(t, f.Fleet, "x")
		wantRunError(t, w, "x", flow.ErrCancelled, "")
		if s.want(t, "a#undo"); len(journalOfRun(t, f.Fleet, "x")) > 110 {
			t.Errorf("%d entries", len(journalOfRun(t, f.Fleet, "x")))
		}
	})
}
