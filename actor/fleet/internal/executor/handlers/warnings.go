package handlers

import (
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// reportNothingToCancel names an id at which a request to cancel has found nothing, so that the work which was meant goes on.
// Coming after the end is no mistake, and both a parent's request and a deadline may well come after the retention too.
func (ex *Executor) reportNothingToCancel(request *store.InboxEntry) {
	isFromCancel := lifecycle.IsCancelRequest(request) && !record.IsSigned(&request.Event)
	if isFromCancel && ex.Stored.Version == 0 {
		ex.task.Env.Drops.Add(ex.log, request, invoke.NothingToCancel)
	}
}

// reportUnstoredWork follows a commit that has failed. If an operator has come in between, the code has done its work, and is
// going to do it again. A workflow keeps the outcomes of its steps, and a direct call has no effects.
func (ex *Executor) reportUnstoredWork(err error) {
	hasWorked := ex.task.Calls > 0 && !ex.def.Workflow && ex.task.Scheduled.Direct == nil
	eventStays := errors.Is(err, store.ErrConflict) && !errors.Is(err, store.ErrGone)
	if !hasWorked || !eventStays {
		return
	}
	x, err := ex.store.Load(ex.ctx, ex.id).Await(ex.ctx)
	if err != nil { // the next task reads again, and reports that
		return
	}
	// A job is stored only with its end, unless it was suspended. It may have been resumed since.
	if record.PhaseOf(x) == record.Suspended || ex.def.Job && record.PhaseOf(x) == record.Queued {
		ex.task.Env.Drops.Add(ex.log, ex.batch.events[0], invoke.UnstoredWork)
	}
}
