package handlers

import (
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// reportNothingToCancel logs that a call of Cancel found nothing at its id. The caller probably used the wrong id or
// definition, and the work that it meant continues.
//
// It stays silent if the execution is stored, because cancelling too late is no mistake. It also stays silent for a
// parent's request and for a deadline, which may well arrive after retention has removed the execution.
func (ex *Executor) reportNothingToCancel(request *store.InboxEntry) {
	// IsCancelRequest is true only for an urgent request, which excludes a deadline. HasCancellingParent is true for
	// the request of a parent that has chosen the child's id.
	isFromCancel := lifecycle.IsCancelRequest(request) && !record.HasCancellingParent(&request.Event)
	if isFromCancel && !isStored(ex.Stored) {
		ex.task.Env.Drops.Add(ex.log, request, invoke.NothingToCancel)
	}
}

// reportUnstoredWork warns if the batch's commit has conflicted because an operator suspended the execution while the
// handler ran. The handler has then done its work, and will do it again. err is the commit's error. Workflows and
// direct calls need no warning: a workflow keeps the outcomes of its steps, and a direct call has no outside effects.
func (ex *Executor) reportUnstoredWork(err error) {
	calledHandler := ex.task.Calls > 0
	mayRepeatWork := calledHandler && !ex.def.Workflow && !ex.task.IsDirect()
	eventStays := errors.Is(err, store.ErrConflict) && !errors.Is(err, store.ErrGone)
	if !mayRepeatWork || !eventStays {
		return
	}
	// A conflict does not say what has changed, so the execution is read again.
	x, err := ex.store.Load(ex.ctx, ex.id).Await(ex.ctx)
	if err != nil { // The next task loads the execution again, and reports the error.
		return
	}
	phase := record.PhaseOf(x)
	// A job is normally stored only when it ends. So a stored job that is queued was suspended, and has been resumed
	// since.
	isResumedJob := ex.def.Job && phase == record.Queued
	if phase == record.Suspended || isResumedJob {
		ex.task.Env.Drops.Add(ex.log, ex.batch.events[0], invoke.UnstoredWork)
	}
}
