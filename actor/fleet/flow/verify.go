package flow

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
)

// verifyEach is the journal length up to which every pause is verified. Doing so for longer journals would take
// quadratic time.
const verifyEach = 100

// isVerificationDue counts a pause of the function, and reports whether to verify it. The function's end is always
// verified, which compares the whole path.
func (m *machine) isVerificationDue() bool {
	n := len(m.log.entries)
	m.unverified++
	// The function's deferred calls cannot be muted while its steps may log, so a later pause is verified instead.
	if m.run.awaited != nil && len(m.executing) > 0 && m.run.logging.isUsed.Load() {
		return false
	}
	if n > verifyEach && m.unverified < n/4 && m.run.awaited != nil {
		return false
	}
	m.unverified = 0
	return true
}

// verify replaces the paused function with a replay, and returns an error unless the replay takes the same path.
func (m *machine) verify() error {
	first := m.run
	pause, waited := first.describePause(), first.awaited != nil
	first.unwind()
	m.run = m.replay()
	hasLeftPath := errors.Is(m.run.fault, record.ErrOtherVersion)
	if hasLeftPath { // this same code wrote the journal, so waiting for other code would not help
		return fleet.Permanent(fmt.Errorf("the workflow is not deterministic: %s", record.CodeAwaited(m.run.fault.Error())))
	}
	if m.run.fault != nil {
		return m.run.fault
	}
	i := 0
	for i < min(len(first.trail), len(m.run.trail)) && first.trail[i].Entry == m.run.trail[i].Entry {
		i++
	}
	was, is := first.describeStep(i, pause), m.run.describeStep(i, m.run.describePause())
	if i < min(len(first.trail), len(m.run.trail)) && m.haveSameSteps(first, m.run) {
		// Only the order differs, as in a loop over a map whose keys are in the names.
		was, is = pause, m.run.describePause()
		if waited || m.run.awaited != nil {
			return nil
		}
	}
	onlyPausesDiffer := was == pause && is == m.run.describePause()
	if onlyPausesDiffer && m.returnAlike(first, m.run) {
		return nil
	}
	if was != is {
		return fleet.Permanent(fmt.Errorf("the workflow is not deterministic: after %d steps it %.300s, but its replay %.300s", i, was, is))
	}
	return nil
}

// haveSameSteps reports whether a call of the function and its replay reach the same entries.
func (m *machine) haveSameSteps(first, replay *Run) bool {
	if !m.isLenient() { // a strict replay has reached every entry of the first call
		return len(first.declared) == len(replay.declared)
	}
	return m.reaches(slices.Concat(first.trail, replay.trail))
}

// returnAlike reports whether two calls of the function have returned the same value. Their texts may differ, since a
// type's own method may write a nonce.
func (m *machine) returnAlike(a, b *Run) bool {
	if a.returned == nil || b.returned == nil {
		return false
	}
	return reflect.DeepEqual(a.returned, b.returned) || m.sameResult(a.result, b.result)
}

func (r *Run) describeStep(i int, otherwise string) string {
	if i < len(r.trail) {
		return "came to " + strconv.Quote(r.trail[i].Name)
	}
	return otherwise
}

func (r *Run) describePause() string {
	switch {
	case r.awaited != nil:
		return "waited for " + strconv.Quote(r.awaited.Name)
	case r.failure != nil:
		return "failed with " + strconv.Quote(r.failure.Text)
	}
	return "returned " + string(r.result)
}
