//go:build extra

package tables_test

import (
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
)

func TestAJobThatWaitsIsNotExplainedByAParkedOneAtItsID(t *testing.T) {
	try(t, func(w *world) {
		const other = " Another job at its id is parked: down."
		reasons := map[string]string{"scheduled": "is due at", "retrying": "is tried again at", "running": "is running since"}
		w.run()
		for id := range reasons {
			w.send(id, "park")
		}
		w.send("scheduled", "ok", after(time.Hour))
		w.send("retrying", "retry")
		w.send("running", "slow")
		for id, reason := range reasons {
			in, err := w.op.Inspect(w.ctx, id)
			w.ok(err)
			own, namesOther := strings.CutSuffix(in.Why, other)
			hasOwnReason := strings.Contains(own, reason) && !strings.Contains(own, "parked")
			if !namesOther || !hasOwnReason {
				w.Errorf("a job that is %s is explained with %q", id, in.Why)
			}
		}
	})
}

func TestAJobIsNotExplainedAsAnEvent(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("scheduled", "ok", after(time.Hour))
		w.send("parked", "park")
		w.send("retrying", "retry")
		w.send("running", "slow")
		w.send("running", "behind")
		for id, want := range map[string]string{"scheduled": "It is due at", "parked": "It was parked", "retrying": "It has failed", "running": "It is running since"} {
			in, err := w.op.Inspect(w.ctx, id)
			w.ok(err)
			if !strings.HasPrefix(in.Why, want) || strings.Contains(in.Why, "event") {
				w.Errorf("a job that is %s is explained with %q", id, in.Why)
			}
		}
	})
}

func TestAJobStaysDoneWhileARequestToCancelAnEarlierOneWaits(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "park")
		w.send("a", "ok")
		w.stop()
		w.cancel("j", "a")
		in, err := w.op.Inspect(w.ctx, "a")
		w.ok(err)
		if heading := selection.StandingOf(in).String(); heading != "done" {
			w.Errorf("the heading is %q", heading)
		}
		if in.Why != "It is done. An earlier job at its id is parked: down." {
			w.Errorf("it is explained with %q", in.Why)
		}
	})
}
