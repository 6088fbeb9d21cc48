package runs

import (
	"encoding/json"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

// warnOfIgnoredInput reports a start that joins a run although its input is not the run's. It is not refused, since a right
// program may repeat a start with the time in its input.
func (t *executor) warnOfIgnoredInput(e *store.InboxEntry) {
	x := t.handlers.Pending().Execution
	if e.Event.Kind != record.StartKind || x.DefinitionID != t.def.Name || record.IsWithdrawn(x, e) {
		return
	}
	h, begun, err := runlog.HeaderOf(x)
	if !begun || err != nil || h.Start == e.Event.ID {
		return
	}
	first, err := runlog.Read(t.ctx, t.store.Sync(), x, 1)
	if err != nil { // a warning is no reason to hold up the event
		return
	}
	input := json.RawMessage(record.Unpack(e.Event.Data))
	if runlog.StartDigest(first[0]) != runlog.InputDigest(input) {
		t.task.Env.Drops.Add(t.log, e, invoke.IgnoredInput)
	}
}
