package flow_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
)

// These tests are about a workflow without flow.WithVersion.

func TestEditWithoutAVersionRepeatsNothing(t *testing.T) {
	const before = "charge wait:note ship"
	for name, after := range map[string]string{
		"a renamed step":   "pay wait:note ship",
		"a new first step": "check charge wait:note ship",
	} {
		t.Run(name, func(t *testing.T) {
			fleets(t, func(t *testing.T, f *fleettest.Fleet) {
				var s service
				w := defineWorded(f, &s, before)
				startRun(t, w, "x", "")
				f.Deploy()
				w = defineWorded(f, &s, after)
				sendNote(t, w, "x", "")
				wantWaitForCode(t, f, "x", `has stored the step "charge"`)
				s.want(t, "charge")

				f.Deploy()
				w = flow.Define(f.Fleet, "w", func(r *flow.Run, in string) (string, error) {
					if r.Version() == 0 {
						return worded(&s, nil, before)(r, in)
					}
					return worded(&s, nil, after)(r, in)
				}, flow.WithVersion(1, 0))
				f.Wait()
				wantResult(t, w, "x", "done")
				s.want(t, "charge ship")
			})
		})
	}
}

func TestChargeNeverFollowsItsRefundWithoutAVersion(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		charge := fleet.Job(f.Fleet, "charge", func(ctx context.Context, _ string) (string, error) {
			if time.Since(f.Execution("x").CreatedAt) < time.Minute {
				return "", fleet.Again(time.Minute)
			}
			return s.do(ctx, fleet.Current(ctx).Key+"/charge")
		})
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			flow.Call(r, "charge", charge, "card", "")
			r.Undo("charge", s.undo)
			return flow.Receive(r, note, time.Second)
		})
		startRun(t, w, "x", "")
		f.Advance(5 * time.Minute)
		wantRunError(t, w, "x", flow.ErrTimeout, "")
		s.want(t, "charge#undo")
	})
}

func TestClockWithoutAVersion(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			began := r.Now()
			err := flow.Sleep(r, "nap", time.Hour)
			return r.Now().Sub(began).Round(time.Hour).String(), err
		})
		startRun(t, w, "x", "")
		f.Advance(time.Hour + time.Minute)
		wantResult(t, w, "x", "1h0m0s")
	})
}

func TestLenientRunKeepsItsRulesUntilItContinuesAsNew(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		define := func(words string, opts ...fleet.Option) *textFlow {
			return flow.Define(f.Fleet, "w", func(r *flow.Run, in string) (string, error) {
				if _, err := worded(&s, nil, words)(r, in); err != nil {
					return "", err
				}
				return "", r.ContinueAsNew(in)
			}, opts...)
		}
		startRun(t, define("a wait:note", lenient), "x", "")
		f.Wait()
		if record.RunVersion.In(f.Execution("x")) {
			t.Fatal("the run is not stored as release 0.12 stores it")
		}
		f.Deploy()
		sendNote(t, define("b a wait:note"), "x", "")
		f.Wait()
		s.want(t, "a b b a")
		// Release 0.12 leaves a run alone whose version it does not serve, and can serve no negative one.
		if stored := record.RunVersion.Of(f.Execution("x")); stored >= 0 {
			t.Errorf("the stored version is %d", stored)
		}
		f.Deploy()
		sendNote(t, define("c b a wait:note"), "x", "")
		wantWaitForCode(t, f, "x", `version 0 has stored the step "b"`)
	})
}
