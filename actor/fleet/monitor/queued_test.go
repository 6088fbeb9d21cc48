//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestQueuedAndHalted(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		fleet.On(fleet.Define[order](f.Fleet, "refund", fleet.WithHalt()), "asked", func(context.Context, *fleet.Step[order], struct{}) error {
			return fleet.Permanent(errors.New("no"))
		})
		f.Send("refund", "r-1", "asked", nil)
		for _, id := range []string{"acme/1", "acme/2", "acme/3", "zeta/1"} {
			f.Send("order", id, "placed", nil, fleet.At(time.Now().Add(time.Hour)))
		}
		press := func(fields string) string {
			return v.post(fieldsOf(v.ask(form("/", fields), http.StatusOK).Body.String()))
		}
		wants(t, v.get("?view=executions"), "5 executions", `"status queued">queued<`, "suspended (halted)")
		wants(t, v.get("?id=r-1"), "suspended (halted)")
		wants(t, v.get("?id=acme/1"), `"status queued">queued<`, `value="delete"`)
		wants(t, press("do=delete&prefix=acme/"), "n=0")
		v.ask(form("/", "do=delete&id=acme/3&sure=yes"), http.StatusConflict) // asked about the run before it
		wants(t, press("do=delete&id=acme/3"), "n=1")
		wants(t, press("do=terminate&prefix=acme/"), "n=2")
		wants(t, v.get("?view=executions&status=queued"), "1 execution<", "zeta/1")
		f.Waiting("r-1") // its failure is expected
	})
}
