package handlers

import (
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

// Classify decides what err means for the event e under its handler's retry policy, and which text is stored in e's
// row.
func (ex *Executor) Classify(e *store.InboxEntry, err error) attempt.Failure {
	policy := ex.def.Policy
	if h := ex.def.handlerForEvent(e); h != nil {
		policy = h.Policy
	}
	f := fault.Explain(err, policy)
	switch {
	// OnFailure has declined the event, so it is parked with the error of its original handler.
	case errors.Is(err, ErrDeclined):
		f.Kind, f.Err, f.Text = attempt.Declined, errors.New(e.ExhaustedBy), e.ExhaustedBy
		if stack := lifecycle.StackOf(e); stack != "" {
			f.Text += "\n" + stack
		}
	// OnFailure itself has failed. Operators need both errors.
	case lifecycle.IsExhausted(e) && (f.Kind == attempt.Retry || f.Kind == attempt.Permanent):
		f.Text = "OnFailure: " + f.Text + "\nThe event had failed with: " + e.ExhaustedBy
	// After its last attempt the event is not parked, but goes to OnFailure or ends its job as failed.
	case (ex.def.OnFailure != nil || ex.isNeverParked(e)) && ex.reachesHandler(e, err):
		f.HasFallback, f.Reason = true, fault.Text(err)
	}
	return f
}

// reachesHandler reports whether the failed event e has a handler, and an execution that this handler could work on.
// Otherwise OnFailure could not run for e either.
func (ex *Executor) reachesHandler(e *store.InboxEntry, err error) bool {
	x := ex.Stored
	if x == nil || x.DefinitionID != ex.def.Name || isStray(err) {
		return false
	}
	hasHandler := e.Err == nil && e.Event.Kind != record.WakeKind && ex.def.handlerForKind(e.Event.Kind) != nil
	return hasHandler && (!x.Status.Finished() || ex.def.Restarts(x, e))
}
