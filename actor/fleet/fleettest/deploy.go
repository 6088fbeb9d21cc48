package fleettest

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Deploy simulates a deployment of new code. It calls [Fleet.Wait], stops the fleet, and replaces the embedded fleet
// with one that has the same database and options, but no definitions. Add the new code to that fleet, as at the
// start of the test. You can still enqueue and read through the [fleet.Method] values that the earlier definitions
// returned.
//
// Deploy may let the old code finish rate-limited work first. That happens when a run with over 100 journal entries
// is waiting for rate-limited children, because such a run stays in memory and counts as busy. To deploy in the
// middle of that run, call [Fleet.AdvanceExactly], pause the children's definition with [fleet.Fleet.Pause], and
// unpause it after Deploy.
//
// If the deployed code does not match a run's version or journal, the run waits. The test continues, so that it can
// deploy compatible code. The test fails if the run is still waiting at the end, unless [Fleet.Waiting] was called
// for it.
func (f *Fleet) Deploy() {
	f.t.Helper()
	f.Wait()
	f.pause()
	f.replaced = append(f.replaced, f.Fleet)
	f.Fleet = hidden.Of(f.Fleet).Successor()
}

// waitsForVersion reports whether the fleet has left an event to another version of its workflow, or of a type.
func waitsForVersion(e *store.InboxEntry) bool {
	hasBegun := e.Crashes > 0
	return e.Passed && !hasBegun && (record.WaitsForVersion(e.Error) || record.TypeAwaited(e.Error) != "")
}
