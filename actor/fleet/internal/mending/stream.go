package mending

import "github.com/quorate/quorate/actor/fleet/internal/effects"

// clearStream lets the commit of a restart remove what the failed run has emitted. The new run has other keys, so a
// reader would show both. A follower that has read some of it gets a gap, and begins afresh.
func clearStream(step *effects.Step) {
	step.Exec(`DELETE FROM quorate_streams WHERE execution_id=?`, step.ID)
}
