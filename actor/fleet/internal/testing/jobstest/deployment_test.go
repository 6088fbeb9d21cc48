//go:build extra

package jobstest

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestJobWithOptionalFieldsRunsOnAnyPayload(t *testing.T) {
	type options struct {
		Region string `json:",omitempty"`
		Tenant *string
		DryRun bool
	}
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ran := 0
		fleet.Job(f.Fleet, "sweep", func(context.Context, options) (int, error) { ran++; return 0, nil })
		fleet.Debounce(f.Fleet, "index", time.Second, func(context.Context, options) error { ran++; return nil })
		fleet.Job(f.Fleet, "mail", func(context.Context, struct{ Address string }) (int, error) { ran++; return 0, nil })
		f.Send("sweep", "a", fleet.Start, map[string]string{"source": "cron"})
		f.Send("sweep", "b", fleet.Start, map[string]string{"source": "cron"})
		f.Send("sweep", "c", fleet.Start, map[string]string{"area": "north"})
		f.Send("index", "d", fleet.Start, map[string]string{"source": "cron"})
		f.Send("mail", "renamed", fleet.Start, map[string]string{"Email": "ann@example.com"})
		f.Advance(2 * time.Second)
		if left := f.Waiting("renamed"); ran != 4 || len(left) != 1 || !left[0].Parked {
			t.Errorf("%d have run, and the one with a renamed field has %v", ran, left)
		}
	})
}

func TestTickThatIsRemovedWithItsScheduleIsLogged(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var log harness.Logbook
		job := func(context.Context, time.Time) error { return fleet.Permanent(errors.New("no ledger")) }
		f := open(t, eng)
		fleet.Periodic(f, "invoices", "@every 10s", job)
		stop := run(t, f)
		time.Sleep(15 * time.Second)
		stop()
		f = open(t, eng, log.Option())
		fleet.Periodic(f, "invoices", "off", job)
		run(t, f)
		time.Sleep(4 * time.Second)
		got := log.Lines("removed with its schedule")
		if len(got) != 1 || !strings.Contains(got[0], "T00:00:10") || !strings.Contains(got[0], "no ledger") {
			t.Errorf("the log has %q", got)
		}
	})
}
