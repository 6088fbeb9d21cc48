package record

import (
	"testing"

	"github.com/quorate/quorate/store"
)

// Each step is a commit. The texts are those that released versions write and read.
func TestPhasesAsStored(t *testing.T) {
	x := New("order", "o-1")
	parked := &store.InboxEntry{Send: store.Send{Event: store.Event{ID: "e1", Kind: "pay"}}}
	for i, step := range []struct {
		change  func()
		want    Phase
		history string
	}{
		{func() { Suspend(x) }, Suspended, `{"unstarted_at_version":1}`},
		{func() { Resume(x) }, Queued, `{"unstarted_at_version":2}`},
		{func() { Halt(x, parked, "no") }, Halted, `{"unstarted_at_version":3,"halted_by":"e1"}`},
		{func() { Resume(x) }, Running, `{"unstarted_at_version":3,"quorate_no_state":true}`},
		{func() { TakeNoState(x); Halt(x, parked, "no") }, Halted, `{"unstarted_at_version":3,"halted_by":"e1"}`},
		{func() { Suspend(x) }, Suspended, `{"unstarted_at_version":3}`},
		{func() { CancelEventsUpTo(x, 7); End(x, store.StatusCancelled, Terminated, "") }, Finished, `{"unstarted_at_version":3,"withdrawn_up_to":7}`},
		{func() { MarkReusable(x) }, Reusable, `{"unstarted_at_version":3,"withdrawn_up_to":7,"quorate_reusable":true}`},
		{func() { x = Restarted(x); KeepUnstarted(x) }, Queued, `{"unstarted_at_version":9,"withdrawn_up_to":7,"quorate_reusable":true}`},
		{func() { Begin(x) }, Running, `{"withdrawn_up_to":7,"quorate_reusable":true}`},
	} {
		step.change()
		if x.Version++; PhaseOf(x) != step.want || x.History.Raw() != step.history {
			t.Fatalf("step %d: %v with %s, want %v with %s", i, PhaseOf(x), x.History.Raw(), step.want, step.history)
		}
	}
}

func TestUnpackTakesOnlyALoneValue(t *testing.T) {
	for text, want := range map[string]string{
		`{"$value":[1]}`:     `[1]`,
		`{"\u0024value":1}`:  `1`,
		`{}`:                 `{}`,
		`{"$value":1,"a":2}`: `{"$value":1,"a":2}`,
		`{"a":2,"$value":1}`: `{"a":2,"$value":1}`,
	} {
		if o, err := store.ParseObject(text); err != nil || Unpack(o) != want {
			t.Errorf("%s gives %s (%v), want %s", text, Unpack(o), err, want)
		}
	}
}
