package runs

import (
	"encoding/json"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

// warnOfIgnoredInput warns if the start event e joins an existing run whose input differs, because e's input is then
// ignored. The start is not refused, because a correct program may repeat a start with the current time in its input.
func (ex *executor) warnOfIgnoredInput(e *store.InboxEntry) {
	x := ex.handlers.PendingCommit().Execution
	if e.Event.Kind != record.StartKind || x.DefinitionID != ex.def.Name || record.IsWithdrawn(x, e) {
		return
	}
	h, begun, err := runlog.HeaderOf(x)
	// If h.Start names e, then e has started this run itself, and is only being delivered again.
	if !begun || err != nil || h.Start == e.Event.ID {
		return
	}
	// The journal's first entry is the run's start, from which the digest of its input comes.
	first, err := runlog.Read(ex.ctx, ex.store.Sync(), x, 1)
	if err != nil { // A warning is not worth delaying the event.
		return
	}
	input := json.RawMessage(record.Unpack(e.Event.Data))
	if runlog.StartDigest(first[0]) != runlog.InputDigest(input) {
		ex.task.Env.Drops.Add(ex.log, e, invoke.IgnoredInput)
	}
}
