package flow_test

import (
	"cmp"
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func retryRun(t *testing.T, f *fleet.Fleet, id string) {
	t.Helper()
	must(t, f.Do(t.Context(), fleet.ActionRetryStep, store.Summary{ID: id}))
}

// Whatever a deployment has put before an Undo makes the function return without registering it.
func TestFlowReachesUndosBehindAddedSteps(t *testing.T) {
	testkit.Slow(t)
	for added, want := range map[string]string{
		"check that fails":        "added a#undo",
		"check that is cancelled": "added a#undo",
		"sleep":                   "a#undo",
		"value that fails":        "added added a#undo",
		"value that is cancelled": "added added a#undo",
	} {
		t.Run(added, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				var s service
				var deployed atomic.Bool
				attempt := func(ctx context.Context, key string) (string, error) {
					switch {
					case len(s.calls()) > 0:
						return s.do(ctx, key)
					case added == "check that fails", added == "value that fails":
						return s.fail(ctx, key)
					}
					return s.hang(ctx, key)
				}
				w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (_ string, err error) {
					value := "added"
					switch {
					case !deployed.Load(): //quoratevet:ignore stands for a deployment
					case added == "sleep":
						err = flow.Sleep(r, "added", time.Hour)
					case added == "check that fails", added == "check that is cancelled":
						_, err = flow.Do(r, "added", func(ctx context.Context, key string) (struct{}, error) {
							_, err := attempt(ctx, key)
							return struct{}{}, err
						})
						if err == nil {
							r.Undo("added", s.undo)
						}
					default:
						value, err = flow.Do(r, "added", attempt)
					}
					if err != nil {
						return "", err
					}
					r.Undo("a", func(ctx context.Context, key string) error {
						if value != "added" {
							t.Errorf("the compensation sees the result %q", value)
						}
						return s.undo(ctx, key)
					})
					return flow.Expect(r, note).Await()
				}, fleet.WithMaxAttempts(1))
				startRun(t, w, "x", "")
				f.Wait()
				deployed.Store(true)
				must(t, f.Resume(t.Context(), "x"))
				time.Sleep(2 * time.Second)
				if added == "value that fails" {
					wantRunError(t, w, "x", fleet.ErrParked, `step "added"`)
					replayOnlyParked(t, f)
				}
				end := errSoldOut
				if added != "check that fails" {
					end = flow.ErrCancelled
					cancelRun(t, f.Fleet, "x")
				}
				wantRunError(t, w, "x", end, "")
				s.want(t, want)
			}, lenient)
		})
	}
}

// Where the Undo is gone from the code, no step is in its way, so none may run again.
func TestFlowWithoutItsUndoRepeatsNoStep(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var removed atomic.Bool
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			if !removed.Load() { //quoratevet:ignore stands for a deployment
				r.Undo("a", s.undo)
			}
			for {
				if _, err := flow.Do(r, "b", s.fail, fleet.WithRetryPause(time.Hour)); err != nil {
					return "", err
				}
			}
		})
		startRun(t, w, "x", "")
		f.Wait()
		removed.Store(true)
		cancelRun(t, f.Fleet, "x")
		wantRunError(t, w, "x", fleet.ErrParked, `"a#undo"`)
		removed.Store(false)
		replayOnlyParked(t, f)
		wantRunError(t, w, "x", flow.ErrCancelled, "")
		s.want(t, "b a#undo")
	}, lenient)
}

func TestFlowCancelsARunThatAChildsEndHasParked(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var mended atomic.Bool
		child := fleet.Job(f.Fleet, "child", func(_ context.Context, in string) (string, error) { return in, nil })
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			r.Undo("a", s.undo)
			if _, _ = flow.Spawn(r, "child", child, "").Await(); !mended.Load() { //quoratevet:ignore stands for a deployment
				panic("a bug")
			}
			return flow.Do(r, "too late", s.do)
		})
		startRun(t, w, "x", "")
		f.Wait()
		wantRunError(t, w, "x", fleet.ErrParked, "a bug")
		mended.Store(true)
		cancelRun(t, f.Fleet, "x")
		f.Wait()
		wantRunError(t, w, "x", flow.ErrCancelled, "")
		s.want(t, "a#undo")
	})
}

func TestFlowKeepsACancellationThatMeetsABug(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var mended atomic.Bool
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			r.Undo("a", s.undo)
			if _, _ = flow.Do(r, "a", s.do); !mended.Load() { //quoratevet:ignore stands for a deployment
				panic("a bug")
			}
			return flow.Do(r, "too late", s.do)
		})
		startRun(t, w, "x", "")
		f.Wait()
		cancelRun(t, f.Fleet, "x")
		f.Wait()
		wantRunError(t, w, "x", fleet.ErrParked, "a bug")
		mended.Store(true)
		retryRun(t, f.Fleet, "x")
		f.Wait()
		f.Waiting("x")
		wantRunError(t, w, "x", flow.ErrCancelled, "")
		s.want(t, "a a#undo")
	})
}

func TestFlowIsNotParkedByAStepThatItHasCancelled(t *testing.T) {
	for how, want := range map[string]error{"cancel": flow.ErrCancelled, "fail": errSoldOut} {
		t.Run(how, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				var s service
				slow := func(ctx context.Context, _ string) (string, error) { time.Sleep(3 * time.Second); return "", ctx.Err() }
				w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
					r.Undo("a", s.undo)
					flow.Go(r, "halts", slow, fleet.WithTimeout(time.Second), fleet.WithMaxAttempts(1), fleet.WithHalt())
					if beside := flow.Go(r, "beside", s.hang, fleet.WithTimeout(time.Hour)); how == "cancel" {
						return beside.Await()
					}
					_ = flow.Sleep(r, "nap", 2*time.Second)
					return "", errSoldOut
				})
				f.Wait()
				startRun(t, w, "x", "")
				if time.Sleep(5 * time.Second); how == "cancel" {
					cancelRun(t, f.Fleet, "x")
				}
				wantRunError(t, w, "x", want, "")
				s.want(t, "beside a#undo")
			})
		})
	}
}

func TestFlowParksWhenAnotherGoroutineUsesItsRun(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		_, w, _ := deploy(t, eng, func(r *flow.Run, _ string) (string, error) {
			awake, used := make(chan struct{}), make(chan struct{})
			misuse := func(context.Context, string) (string, error) {
				defer close(used)
				<-awake
				if r.Undo("inner", s.undo); r.ID() == "goroutine" {
					_, _ = flow.First(r, "inner", flow.Go(r, "inner", s.do), flow.After(r, "inner", 0))
				}
				return "", nil
			}
			if r.ID() == "step" {
				flow.Go(r, "outer", misuse)
				_, _ = flow.Do(r, "a", s.do)
			} else {
				go func() { _, _ = misuse(t.Context(), "") }() //quoratevet:ignore wrong on purpose
			}
			close(awake)
			<-used
			return "", nil
		})
		for id, want := range map[string]string{"step": "used inside a step", "goroutine": "another goroutine"} {
			startRun(t, w, id, "")
			wantRunError(t, w, id, fleet.ErrParked, want)
		}
		s.want(t, "a")
	})
}

func TestFlowUndoBehindAnAddedStepSeesLaterResults(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var deployed atomic.Bool
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			if deployed.Load() { //quoratevet:ignore stands for a deployment
				if _, err := flow.Do(r, "check", func(context.Context, string) (struct{}, error) { return struct{}{}, errSoldOut }); err != nil {
					return "", err
				}
			}
			var booking string
			r.Undo("a", func(ctx context.Context, key string) error { return s.undo(ctx, key+"="+booking) })
			booking, _ = flow.Do(r, "a", s.do)
			return flow.Expect(r, note).Await()
		}, fleet.WithMaxAttempts(1), fleet.WithStraysDropped())
		startRun(t, w, "x", "")
		f.Wait()
		deployed.Store(true)
		sendNote(t, w, "x", "")
		f.Wait()
		wantRunError(t, w, "x", errSoldOut, "")
		s.want(t, "a a#undo=a")
	}, lenient)
}

// The function returns before it has set the variable that an Undo above the added step reads.
func TestFlowReportsAnUndoThatMissesStoredResults(t *testing.T) {
	testkit.Slow(t)
	for _, c := range []struct{ after, logged string }{
		{"~a !b a w", "compensation=a#undo step=a"},
		{"~a ~b !b a w", "compensation=a#undo step=a"},
		{"~a a !b w", ""},
		{"!b ~a a w", ""}, // a dry run finds that Undo, and sets the variable
	} {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			var log service
			ids := []string{"x", "y"}
			for i, words := range []string{"~a a w", c.after} {
				f := open(t, eng, lenient, log.logTo())
				w := new(script).define(f, func() string { return words })
				stop := run(t, f)
				for _, id := range ids {
					if i == 0 {
						startRun(t, w, id, "")
					} else {
						must(t, f.Resume(t.Context(), id))
					}
				}
				time.Sleep(4 * time.Second)
				stop()
			}
			for _, id := range ids {
				if log.hasLogged("execution="+id+" "+cmp.Or(c.logged, "compensation=")) != (c.logged != "") {
					t.Errorf("%s: for %s the log has %q", c.after, id, log.calls())
				}
			}
		})
	}
}
