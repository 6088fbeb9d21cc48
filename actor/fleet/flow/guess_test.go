package flow_test

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestLogGathersRunsThatLeaveTheirPath(t *testing.T) {
	testkit.Slow(t)
	const warning = "leaves the path of its journal"
	for name, c := range map[string]struct {
		after string
		lines int // that each run causes
	}{
		"a renamed step": {"pay wait:note ship sleep:a mail", 1},
		"a removed step": {"wait:note ship sleep:a mail", 1},
		"an early end":   {"charge", 1},
		"a marker":       {"marker:charge/pay wait:note ship", 0},
		"a later step":   {"charge wait:note ship mail", 0},
	} {
		t.Run(name, func(t *testing.T) {
			var log harness.Logbook
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				const runs = 5
				w := defineWorded(f, new(service), "charge wait:note ship")
				for i := range runs {
					startRun(t, w, fmt.Sprint(i), "")
				}
				f.Deploy()
				defineWorded(f, new(service), c.after, fleet.WithStraysDropped())
				for i := range runs {
					sendNote(t, w, fmt.Sprint(i), "")
				}
				f.Advance(5 * time.Second)
				f.Advance(time.Minute)
				// The first run is logged at once, and the other four share a line.
				for text, times := range map[string]int{warning: 2, "skipped=": 2, "count=1 ": 1, "count=4 ": 1} {
					if got := strings.Count(strings.Join(log.Lines(warning), ""), text); got != times*c.lines {
						t.Errorf("%q occurs %d times; want %d in %q", text, got, times*c.lines, log.Lines(warning))
					}
				}
			}, log.Option(), lenient)
		})
	}
}

func TestLogNamesACallThatMayFollowACompensation(t *testing.T) {
	var log testkit.Buffer
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		if got := reserveBehindACondition(t, f); got != "release#undo reserve" {
			t.Errorf("the effects are %q; want the release, and then the reservation", got)
		}
		if want := "execution=x call=reserve callee=seat"; !strings.Contains(log.String(), want) {
			t.Errorf("the log lacks %q:\n%s", want, log.String())
		}
	}, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))), lenient)
}

func TestCheckFindsARunThatWouldEndEarly(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		startRun(t, defineWorded(f, new(service), "charge wait:note ship"), "x", "")
		for _, after := range []string{"charge", "charge fail:"} {
			f.Deploy()
			wantFinding(t, defineWorded(f, new(service), after), `would end early, without the receive "note"`)
		}
	}, lenient)
}

func TestMarkerLetsNoLoopRunOnAnInventedNumber(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		type terms struct{ Rate int }
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			r.Changed("instalments")
			_, _ = flow.Do(r, "greet", new(service).do)
			got, err := flow.Do(r, "terms", func(context.Context, string) (terms, error) { return terms{40}, nil })
			var plan []int
			for left := 100; left > 0; left -= got.Rate {
				if plan = append(plan, got.Rate); len(plan) > 1000 {
					t.Errorf("the loop does not end with the rate %d", got.Rate)
					break
				}
			}
			return fmt.Sprint(plan), err
		})
		startRun(t, w, "x", "")
		f.Wait()
		wantResult(t, w, "x", "[40 40 40]")
	}, lenient)
}
