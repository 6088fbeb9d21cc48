package sched

import (
	"fmt"
	"testing"

	"github.com/quorate/quorate/store"
)

// Events of suspended executions are the first in their slot after each crash.
func TestSuspendedExecutionsDoNotHideACrashingEvent(t *testing.T) {
	r := newRig(t, 1, Definition{Name: "order"})
	slot := store.Slot("order", "poison")
	r.slots[slot].startsLeftToRecord = r.cfg.StartsToRecord
	for i := 0; r.seq < int64(r.cfg.StartsToRecord); i++ {
		if id := fmt.Sprint(i); store.Slot("order", id) == slot {
			r.seq++
			r.send(event(r.seq, "order", id))
			task := r.flush()[0]
			r.Begin(task)
			r.Returned(task, 0)
			r.Finish(task, &Result{Hold: Suspended})
		}
	}
	r.send(event(r.seq+1, "order", "poison"))
	if !r.flush()[0].RecordStart {
		t.Error("the start of the first handler after a crash is not recorded")
	}
}
