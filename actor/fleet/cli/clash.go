package cli

import (
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
)

// explainClash says what helps an event that is parked because its id is stored under another definition.
func (c *call) explainClash(id string, in *fleet.Inspection) {
	e := selection.ParkedClash(in)
	if e == nil {
		return
	}
	owner := line(in.Execution.DefinitionID, 30)
	fmt.Fprintf(c.out, "Event %d is for %s, and is parked because this id belongs to %s. Enqueue gives each job an id of its own.\n", e.Seq, line(e.DefinitionID, 30), owner)
	fmt.Fprintf(c.out, "  → send it to another id, and then: %s discard %d\n", c.self, e.Seq)
	if in.Execution.Status.Finished() {
		fmt.Fprintf(c.out, "  → or give up the record of %s: %s delete %s && %s replay %d\n", owner, c.self, argument(id), c.self, e.Seq)
	}
}
