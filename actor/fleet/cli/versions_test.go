//go:build extra

package cli

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/store/engine"
)

func TestVersionsAndStrandedRunsShow(t *testing.T) {
	harness.Engines{Calm: true}.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		w := &watch{T: t, Fleet: harness.Open(t, eng), db: harness.Borrowed(eng)}
		var err error
		w.ui, err = monitor.New(w.Fleet, monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Read }))
		w.ok(err)
		defer func() { w.ok(w.ui.Close()) }()
		stop := func() {}
		deploy := func(sleep string, version fleet.Option) {
			stop()
			f := harness.Open(t, eng)
			flow.Define(f, "order", func(r *flow.Run, _ numbered) (int, error) { return 0, flow.Sleep(r, sleep, 15*time.Second) }, version)
			stop = harness.Run(t, f)
			time.Sleep(10 * time.Second)
		}
		w.begin("order", "old/", 3)
		deploy("nap", nil)
		stop()
		w.begin("order", "new/", 2)
		deploy("nap", flow.WithVersion(1))

		const cure = `version 0 is not served; deploy its code with flow.WithVersion\(1, 0\)`
		w.says("status", `3 runs waiting for other code .*quorate show old/\d`, cure, "!All is well")
		w.says("?", "3 runs waiting for other code", cure)
		for _, list := range []string{"jobs -prefix ", "jobs -limit all -prefix ", "?view=list&prefix="} {
			w.says(list+"old/", "waits for other code: version 0 is not served")
			w.says(list+"new/", "new/1", "!other code")
		}
		w.says("jobs -json", `"AwaitedCode":"version 0`)
		w.says("metrics", `quorate_stranded_runs\{quorate_definition="order"\} 3\n`)
		w.says("versions", `order +0 +3 +old/0`, `order +1 +2 +new/0`)
		w.says("?view=steps", "Version 0: 3 runs", "Version 1: 2 runs", "!Other versions")
		for _, view := range []string{"show ", "?id="} {
			w.says(view+"old/1", "It waits for other code: "+cure, "terminate it")
			w.says(view+"new/1", "Workflow steps, version 1", "!#version", "!#fence")
		}

		deploy("rest", flow.WithVersion(1))
		w.says("status", "5 runs waiting for other code")
		w.says("show new/1", `version 1 has stored the sleep "nap", and this code comes to the sleep "rest" first; run the code`)

		deploy("nap", flow.WithVersion(1, 0))
		w.says("status", "!other code")
		w.says("versions", "No run of a workflow is under way")
	})
}

// A failed run cannot be terminated, so the usual way out of a wait for code is closed to it.
func TestRetryOfDeletedVersionShowsTheWayOut(t *testing.T) {
	harness.Engines{Calm: true}.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		w := &watch{T: t, Fleet: harness.Open(t, eng), db: harness.Borrowed(eng)}
		deploy := func(version int, failure error) (stop func()) {
			f := harness.Open(t, eng)
			flow.Define(f, "order", func(r *flow.Run, _ numbered) (int, error) {
				return flow.Do(r, "charge", func(context.Context, string) (int, error) { return 0, failure })
			}, flow.WithVersion(version))
			stop = harness.Run(t, f)
			time.Sleep(10 * time.Second)
			return stop
		}
		w.begin("order", "order/", 1)
		stop := deploy(1, fleet.Permanent(errors.New("declined")))
		stop()
		w.says("mend order/0", "To be retried")
		w.says("show order/0", "waits for a process to take it", "!discard")
		deploy(2, nil)

		in, err := w.Inspect(t.Context(), "order/0")
		w.ok(err)
		request := strconv.FormatInt(in.Waiting[0].Seq, 10)
		w.says("show order/0", "Its retry waits for other code: version 1 is not served", "discard event "+request, "!quorate mend", "! -retry")
		w.says("restart order/0 -yes", "its retry waits for other code; discard event "+request)

		w.says("discard -yes "+request, "Removed: 1 event")
		w.says("restart order/0 -yes", "Restarted")
		time.Sleep(10 * time.Second)
		w.says("show order/0", "order/0: done", "Workflow steps, version 2")
	})
}
