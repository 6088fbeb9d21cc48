package fleettest

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Deploy stands for a deployment of other code. It waits until the fleet is idle, stops it, and replaces the embedded
// fleet by one without definitions, on the same database and with the same options. Add the new code to that, as at the
// beginning of the test. The methods of earlier definitions can still send and read.
//
// If a workflow's run has to wait for other code, the test goes on, so that it can deploy that code. It fails if the
// run still waits at the end, unless it has seen that by [Fleet.Waiting].
func (f *Fleet) Deploy() {
	f.t.Helper()
	f.Wait()
	f.pause()
	f.replaced = append(f.replaced, f.Fleet)
	f.Fleet = hidden.Of(f.Fleet).Successor()
}

// waitsForVersion reports whether the fleet has left an event to another version of its workflow.
func waitsForVersion(e *store.InboxEntry) bool {
	hasBegun := e.Crashes > 0
	return e.Passed && !hasBegun && record.WaitsForVersion(e.Error)
}
