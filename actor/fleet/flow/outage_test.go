package flow_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// A shipping is a way in which a run has the job or the function of a carrier executed.
type shipping func(r *flow.Run, job *textFlow, ship func(context.Context, string) (string, error)) (string, error)

var shippings = map[string]shipping{
	"step": func(r *flow.Run, _ *textFlow, ship func(context.Context, string) (string, error)) (string, error) {
		return flow.Do(r, "ship", ship)
	},
	"child": func(r *flow.Run, job *textFlow, _ func(context.Context, string) (string, error)) (string, error) {
		return flow.Spawn(r, "ship", job, "").Await()
	},
	"call": func(r *flow.Run, job *textFlow, _ func(context.Context, string) (string, error)) (string, error) {
		return flow.Call(r, "ship", job, "parcel", "").Await()
	},
}

// startOrder starts a run that is refunded if its shipping fails. The carrier returns failure until it is mended.
func startOrder(t *testing.T, f *fleettest.Fleet, s *service, way string, failure error, opts ...fleet.Option) (w *textFlow, mend func()) {
	var mended atomic.Bool
	ship := func(context.Context, string) (string, error) {
		if !mended.Load() {
			return "", failure
		}
		return "shipped", nil
	}
	job := fleet.Job(f.Fleet, "ship", ship, opts...)
	w = flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
		r.Undo("charge", s.undo)
		return shippings[way](r, job, ship)
	}, opts...)
	startRun(t, w, "x", "")
	return w, func() { mended.Store(true) }
}

// retryTheParked retries the one parked job or run.
func retryTheParked(t *testing.T, f *fleettest.Fleet) {
	t.Helper()
	done, err := f.RetryJobs(t.Context(), fleet.JobQuery{States: []fleet.JobState{fleet.JobParked}})
	if err != nil || done.Count != 1 {
		t.Fatalf("the retry: %+v, %v; want one", done, err)
	}
	f.Wait()
}

func TestOutageRefundsNothing(t *testing.T) {
	testkit.Slow(t)
	for way := range shippings {
		t.Run(way, func(t *testing.T) {
			fleets(t, func(t *testing.T, f *fleettest.Fleet) {
				var s service
				w, mend := startOrder(t, f, &s, way, errSoldOut, fleet.WithMaxAttempts(0))
				f.Advance(90 * time.Minute)
				mend()
				if way == "step" { // It is still retrying.
					f.Advance(5 * time.Minute)
				} else {
					retryTheParked(t, f)
				}
				wantResult(t, w, "x", "shipped")
				s.want(t, "")
			})
		})
	}
}

func TestPermanentErrorCompensates(t *testing.T) {
	for way := range shippings {
		t.Run(way, func(t *testing.T) {
			fleets(t, func(t *testing.T, f *fleettest.Fleet) {
				var s service
				w, _ := startOrder(t, f, &s, way, fleet.Permanent(errSoldOut))
				f.Wait()
				wantRunError(t, w, "x", fleet.ErrFailed, errSoldOut.Error())
				s.want(t, "charge#undo")
			})
		})
	}
}

func TestChosenAttemptsCompensate(t *testing.T) {
	testkit.Slow(t)
	for name, c := range map[string]struct{ ofFleet, own fleet.Option }{
		"for the definition":     {nil, fleet.WithMaxAttempts(2)},
		"for the fleet":          {fleet.WithMaxAttempts(2), fleet.WithMaxAttempts(0)},
		"as many as the default": {nil, fleet.WithMaxAttempts(25)},
	} {
		for _, way := range []string{"step", "call"} {
			t.Run(name+"/"+way, func(t *testing.T) {
				fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
					var s service
					w, _ := startOrder(t, f, &s, way, errSoldOut, c.own)
					f.Advance(90 * time.Minute)
					wantRunError(t, w, "x", errSoldOut, "")
					s.want(t, "charge#undo")
				}, c.ofFleet)
			})
		}
	}
}

func TestChildThatStaysParked(t *testing.T) {
	for name, c := range map[string]struct {
		failure error
		option  fleet.Option
	}{
		"out of attempts": {errSoldOut, fleet.WithMaxAttempts(2)},
		"with WithHalt":   {fleet.Permanent(errSoldOut), fleet.WithHalt()},
	} {
		t.Run(name, func(t *testing.T) {
			fleets(t, func(t *testing.T, f *fleettest.Fleet) {
				var s service
				w, mend := startOrder(t, f, &s, "child", c.failure, c.option)
				f.Advance(time.Minute)
				mend()
				retryTheParked(t, f)
				wantResult(t, w, "x", "shipped")
			})
		})
	}
}

func TestChildThatCannotReadItsInputStaysParked(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		define := func() *textFlow {
			return flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
				return flow.Spawn(r, "ship", fleet.NewMethod[string, string](f.Fleet, "ship", fleet.Start), "parcel").Await()
			})
		}
		fleet.Job(f.Fleet, "ship", func(context.Context, int) (string, error) { return "", errors.New("it has run") })
		startRun(t, define(), "x", "")
		f.Deploy()
		fleet.Job(f.Fleet, "ship", func(_ context.Context, in string) (string, error) { return in, nil })
		w := define()
		retryTheParked(t, f)
		wantResult(t, w, "x", "parcel")
	})
}

func TestOutageOfALoserParksNothing(t *testing.T) {
	testkit.SlowConcurrent(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			_, _ = flow.First(r, "race", flow.Go(r, "quote", s.fail), flow.After(r, "patience", time.Second))
			return "done", flow.Sleep(r, "nap", 90*time.Minute)
		})
		startRun(t, w, "x", "")
		f.Advance(91 * time.Minute)
		wantResult(t, w, "x", "done")
	})
}
