//go:build extra

package main

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestFanOut(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		defineFanOut(f.Fleet)
		f.Send("sum", "s", "start", number{1000})
		if sum := fleettest.State[number](f, "s").N; sum != 999*1000*1999/6 || f.Execution("s").Outcome != "done" {
			t.Errorf("the sum is %d, the outcome %q", sum, f.Execution("s").Outcome)
		}
	})
}
