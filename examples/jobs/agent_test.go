//go:build extra

package main

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestAgent(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var asked, used int
		research := defineAgent(f.Fleet, scriptedAgent(&asked, &used))
		f.Wait()
		answer, err := research.Call(t.Context(), "x", "?").Await(t.Context())
		if err != nil || answer != "[hit-1 hit-3 hit-5 hit-7]" || asked != 5 || used != 7 {
			t.Errorf("%q after %d model calls and %d tool calls: %v", answer, asked, used, err)
		}
	})
}
