//go:build extra

package main

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestApprovalOrTimeout(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		defineApproval(f.Fleet, 48*time.Hour)
		for outcome, delay := range map[string]time.Duration{"approved": 47 * time.Hour, "expired": 49 * time.Hour} {
			id := "expense/" + outcome
			f.Send("approval", id, "request", nil)
			f.Advance(delay)
			f.Send("approval", id, "decide", decision{"approved"})
			if got := f.Execution(id).Outcome; got != outcome {
				t.Errorf("a decision after %v: %q", delay, got)
			}
		}
		if late := f.Waiting("expense/expired"); len(late) != 1 || !late[0].Parked {
			t.Errorf("the late decision is not parked: %v", late)
		}
	})
}
