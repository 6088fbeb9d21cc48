//go:build extra

package monitor_test

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/monitor"
)

func TestCarriedValuesObeyWithData(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		nap := flow.Define(f.Fleet, "nap", func(r *flow.Run, _ int) (int, error) { return 0, flow.Sleep(r, "nap", time.Hour) })
		ctx := fleet.Carry(t.Context(), "tenant", "<i>private")
		for id, at := range map[string]time.Time{"begun": {}, "queued": time.Now().Add(time.Hour)} {
			if _, err := nap.Send(ctx, id, 0, fleet.At(at)).Await(ctx); err != nil {
				t.Fatal(err)
			}
			f.Wait()
			wants(t, v.get("?id="+id), "tenant=&lt;i&gt;private")
			if page := v.get("?guest&id=" + id); strings.Contains(page, "private") {
				t.Error(page)
			}
		}
	}, monitor.WithData(func(r *http.Request, _, data string) string {
		if r.URL.Query().Has("guest") {
			return ""
		}
		return data
	}))
}
