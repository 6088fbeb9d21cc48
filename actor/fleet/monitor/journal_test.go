//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/monitor"
)

func TestWorkflowStepsAndRetry(t *testing.T) {
	redact := func(_ *http.Request, definition, data string) string {
		return strings.ReplaceAll(data, "secret", "hidden in "+definition)
	}
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, broken *atomic.Bool) {
		flow.Define(f.Fleet, "trip", func(r *flow.Run, _ struct{}) (int, error) {
			for range 200 {
				flow.After(r, "filler", 0)
			}
			_, _ = flow.Do(r, "<hotel>", func(context.Context, string) (string, error) { return "secret", nil })
			return flow.Do(r, "pay", func(context.Context, string) (int, error) {
				if broken.Load() {
					return 0, errors.New("<declined>")
				}
				return 4711, nil
			}, fleet.WithMaxAttempts(1), fleet.WithHalt())
		})
		f.Send("trip", "t", fleet.Start, nil)
		wants(t, v.get("?id=t"), "last error: &lt;declined&gt;", `<rect class="gave-up"`, `value="mend"`, "Steps left out: 3.")
		broken.Store(false)
		v.post("do=mend&id=t")
		f.Wait()
		wants(t, v.ask(form("/", "do=mend&id=t"), http.StatusConflict).Body.String(), "cannot be mended: it is done")
		page := v.get("?id=t")
		wants(t, page, "&lt;hotel&gt;", "hidden in trip", `<rect class="retried"`, "retry trip t")
		if strings.Contains(page, "secret") || strings.Contains(page, "mend") || strings.Count(page, "retry trip") != 1 {
			t.Errorf("want no secret, no button and one audit record:\n%s", page)
		}
	}, monitor.WithData(redact))
}
