package flow

import (
	"fmt"
	"strconv"

	"github.com/quorate/quorate/actor/fleet"
)

// verify replaces the paused function by a replay, and returns an error unless that took the same path.
func (m *machine) verify() error {
	first := m.run
	pause := first.describePause()
	first.unwind()
	if m.run = m.replay(); m.run.fault != nil {
		return m.run.fault
	}
	i := 0
	for i < min(len(first.trail), len(m.run.trail)) && first.trail[i] == m.run.trail[i] {
		i++
	}
	if was, is := first.describeStep(i, pause), m.run.describeStep(i, m.run.describePause()); was != is {
		return fleet.Permanent(fmt.Errorf("the workflow is not deterministic: after %d steps it %.300s, but its replay %.300s", i, was, is))
	}
	return nil
}

func (r *Run) describeStep(i int, otherwise string) string {
	if i < len(r.trail) {
		return "came to " + strconv.Quote(r.trail[i])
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
