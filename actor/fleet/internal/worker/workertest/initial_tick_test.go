//go:build extra

package workertest_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// deploySchedule runs some processes for 25 s, and returns the number of ticks that have ever been committed. Each tick
// enqueues a job that nobody runs, so an attempt that is repeated after a failed commit counts once.
func deploySchedule(t *testing.T, eng engine.Engine, processes int, expr string, opts ...fleet.Option) int {
	var fleets []*fleet.Fleet
	for range processes {
		f := open(t, eng)
		report := fleet.NewMethod[time.Time, none](f, "report", fleet.Start)
		fleet.Periodic(f, "reports", expr, func(ctx context.Context, tick time.Time) error {
			if age := time.Since(tick); age < 0 || age > 25*time.Second {
				t.Errorf("the tick is %v old", age)
			}
			_, err := fleet.EnqueueTo(ctx, report, tick)
			return err
		}, opts...)
		fleets = append(fleets, f)
	}
	for _, f := range fleets {
		defer run(t, f)()
	}
	time.Sleep(25 * time.Second)
	return count(t, fleets[0], "quorate_inbox WHERE definition_id='report'")
}

func TestInitialTickHappensOnceInTheFleet(t *testing.T) {
	testkit.Slow(t)
	for name, mode := range map[string]fleet.Option{"plain": nil, "as jobs": fleet.WithHistory(5)} {
		t.Run(name, func(t *testing.T) {
			everywhere(t, func(t *testing.T, eng engine.Engine) {
				for _, when := range []string{"the first start", "a restart"} {
					if n := deploySchedule(t, eng, 3, "@daily", fleet.WithInitialTick(), mode); n != 1 {
						t.Fatalf("%d ticks after %s, want 1", n, when)
					}
				}
			})
		})
	}
}

// Each new owner sends an event that stores the schedule, and several such events can share a commit.
func TestInitialTickAfterSeveralOwnersKeepsTheSchedule(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		for range 3 {
			event, err := store.NewEvent(record.ScheduleKind, nil)
			must(t, err)
			send := store.Send{DefinitionID: "reports", ExecutionID: record.PeriodicID("reports"), Event: event}
			_, err = f.Store().Send(t.Context(), send).Await(t.Context())
			must(t, err)
		}
		if n := deploySchedule(t, eng, 1, "@every 10s", fleet.WithInitialTick()); n != 3 {
			t.Errorf("%d ticks, want the initial tick and two scheduled ones", n)
		}
	})
}

func TestStoredScheduleGetsNoInitialTick(t *testing.T) {
	testkit.Slow(t)
	for expr, option := range map[string]fleet.Option{"@daily": nil, "@weekly": nil, "off": fleet.WithInitialTick()} {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			deploySchedule(t, eng, 1, expr, option)
			if n := deploySchedule(t, eng, 1, "@daily", fleet.WithInitialTick()); n != 0 {
				t.Errorf("%d ticks of a schedule that was stored as %q", n, expr)
			}
		})
	}
}

func TestInitialTickIsOnlyForPeriodic(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f, option := open(t, eng), fleet.WithInitialTick()
		wantRefusal := func(where string, got any) {
			if !strings.Contains(fmt.Sprint(got), "WithInitialTick") {
				t.Errorf("%s: got %v, want an error that names the option", where, got)
			}
		}
		_, err := fleet.Open(t.Context(), harness.Borrowed(eng), option)
		wantRefusal("Open", err)
		handle := func(context.Context, *fleet.Step[none]) error { return nil }
		for where, define := range map[string]func(){
			"Job":         func() { harness.PlainJob(f, "a", func(context.Context, none) error { return nil }, option) },
			"Define":      func() { fleet.Define[none](f, "b", option) },
			"OnTimer":     func() { fleet.OnTimer(fleet.Define[none](f, "c"), "tick", handle, option) },
			"flow.Define": func() { flow.Define(f, "d", func(*flow.Run, none) (none, error) { return none{}, nil }, option) },
		} {
			func() {
				defer func() { wantRefusal(where, recover()) }()
				define()
			}()
		}
	})
}
