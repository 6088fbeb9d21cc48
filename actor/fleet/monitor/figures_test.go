//go:build extra

package monitor_test

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/store/engine"
)

// withNaps runs a test with a job that sleeps for as many minutes as its input says.
func withNaps(t *testing.T, test func(d *desk, nap func(minutes ...int)), opts ...fleet.Option) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		d := newDesk(t, eng)
		harness.PlainJob(d.worker, "nap", func(_ context.Context, in struct{ Minutes int }) error {
			select {
			case <-time.After(time.Duration(in.Minutes) * time.Minute):
			case <-t.Context().Done():
			}
			return nil
		}, append(opts, fleet.WithTimeout(time.Hour))...)
		harness.Run(t, d.worker)
		sent := 0
		test(d, func(minutes ...int) {
			for _, m := range minutes {
				sent++
				d.send("nap", fmt.Sprint("nap/", sent), fleet.Start, struct{ Minutes int }{m})
			}
			time.Sleep(10 * time.Second)
		})
	})
}

func TestWorkersCountsTheJobsThatRun(t *testing.T) {
	withNaps(t, func(d *desk, nap func(...int)) {
		nap(30, 30, 30)
		time.Sleep(4 * time.Minute)
		page := d.get("?view=workers")
		wants(d.t, page, "Running now: 3")
		lacks(d.t, page, "0.0 at a time")
	})
}

func TestLimitsCountsThePermitsInUse(t *testing.T) {
	withNaps(t, func(d *desk, nap func(...int)) {
		says := func(state string) {
			d.t.Helper()
			wants(d.t, d.get("?view=limits"), ">"+state+"<")
		}
		nap(30)
		says("not reached, 1 in use")
		nap(2)
		says("not reached, 2 in use")
		nap(2, 2)
		says("reached, 4 in use")
		time.Sleep(3 * time.Minute)
		says("not reached, 1 in use")
	}, fleet.WithLimit(fleet.Limit{Running: 4}))
}

func TestWorkersGetTimeToNoticeAnUnpause(t *testing.T) {
	withNaps(t, func(d *desk, nap func(...int)) {
		const noProcess = "no process runs"
		for _, name := range []string{"nap", "unserved"} {
			harness.Must(d.t, d.worker.Pause(d.t.Context(), name))
		}
		time.Sleep(11 * time.Second)
		nap(30)
		d.post("do=unpause&definition=nap")
		for range 20 {
			lacks(d.t, strings.ToLower(d.get("?")+d.get("?id=nap/1")), noProcess, `class="bad">none`)
			time.Sleep(time.Second)
		}

		d.send("unserved", "u", fleet.Start, nil)
		d.post("do=unpause&definition=unserved")
		time.Sleep(20 * time.Second)
		wants(d.t, d.get("?"), noProcess)
	})
}

func TestAReadOnlyUISaysSo(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		reader := newVisitor(t, eng, monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Read }))
		writer := newVisitor(t, eng)
		for _, address := range []string{"?", "?view=list", "?view=limits"} {
			wants(t, reader.get(address), "Read-only", "quorate serve -change")
			lacks(t, writer.get(address), "Read-only")
		}
		wants(t, reader.ask(form("/", "do=pause&definition=mail"), http.StatusForbidden).Body.String(), "quorate serve -change")
	})
}
