//go:build extra

package main

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestRenamedFieldKeepsItsValue(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		defineMembers(f.Fleet)
		if err := storeOldMember(t.Context(), f.Fleet, "m"); err != nil {
			t.Fatal(err)
		}
		f.Send("member", "m", "visit", nil)
		if got := f.Execution("m").Context.Raw(); got != `{"Points":42}` {
			t.Errorf("stored %s", got)
		}
	})
}
