package main

import (
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

// clashes reports whether an event cannot be handled because its id is stored under another definition. x may be nil.
func clashes(e *store.InboxEntry, x *store.Execution) bool {
	return x != nil && e.DefinitionID != x.DefinitionID && !isPublisher(e.DefinitionID)
}

// explainClash says what helps the first such event that is parked. Trying it again would only park it again.
func (c *call) explainClash(id string, in *fleet.Inspection) {
	for i := range in.Waiting {
		e := &in.Waiting[i]
		if !e.Parked || !clashes(e, in.Execution) {
			continue
		}
		owner := line(in.Execution.DefinitionID, 30)
		fmt.Fprintf(c.out, "Event %d is for %s, and is parked because this id belongs to %s. Enqueue gives each job an id of its own.\n", e.Seq, line(e.DefinitionID, 30), owner)
		fmt.Fprintf(c.out, "  → send it to another id, and then: %s discard %d\n", c.self, e.Seq)
		if in.Execution.Status.Finished() {
			fmt.Fprintf(c.out, "  → or give up the record of %s: %s delete %s && %s replay %d\n", owner, c.self, argument(id), c.self, e.Seq)
		}
		return
	}
}
