package runs

import (
	"encoding/json"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// warnOfIgnoredInput warns if the start event e joins an existing run whose input differs, because e's input is then
// ignored. The start is not refused, because a correct program may repeat a start with the current time in its input.
func (ex *executor) warnOfIgnoredInput(e *store.InboxEntry) {
	x := ex.handlers.PendingCommit().Execution
	isStartOfThisWorkflow := e.Event.Kind == record.StartKind && x.DefinitionID == ex.def.Name
	if !isStartOfThisWorkflow || record.IsCancelledEvent(x, e) {
		return
	}
	h, begun, err := runlog.HeaderOf(x)
	hasHeader := begun && err == nil
	isRedelivered := h.Start == e.Event.ID // e has started this run itself.
	if !hasHeader || isRedelivered {
		return
	}
	// The journal's first entry is the run's start, from which the digest of its input comes.
	const entriesToRead = 1
	entries, err := tables.ReadJournal(ex.ctx, ex.store.Sync(), x, entriesToRead)
	if err != nil { // A warning is not worth delaying the event.
		return
	}
	input := json.RawMessage(record.Unpack(e.Event.Data))
	if runlog.StartDigest(entries[0]) != runlog.InputDigest(input) {
		ex.task.Env.Drops.Add(ex.log, e, invoke.IgnoredInput)
	}
}
