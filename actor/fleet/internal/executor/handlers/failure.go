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
	f.Labels = ex.labelsToPark(e)
	originalError := e.ExhaustedBy // the error with which e's own handler used up its attempts, if it has
	switch {
	// OnFailure has declined the event, so it is parked with the error of its original handler.
	case errors.Is(err, ErrDeclined):
		f.Kind = attempt.FallbackRefused
		f.Err = errors.New(originalError)
		f.Text = originalError
		if stack := lifecycle.StackOf(e); stack != "" {
			f.Text += "\n" + stack
		}
	// OnFailure itself has failed. Operators need both errors.
	case lifecycle.IsExhausted(e) && countsAsFailedAttempt(f):
		f.Text = "OnFailure: " + f.Text + "\nThe event had failed with: " + originalError
	// After its last attempt, e is marked as exhausted instead of being parked. Reason then becomes its ExhaustedBy.
	case ex.hasFallback(e, f) && ex.reachesHandler(e, err):
		f.HasFallback = true
		f.Reason = fault.Text(err)
	}
	return f
}

// countsAsFailedAttempt reports whether f uses up an attempt of its event. A handler that postpones its event, for
// example, does not, and neither does an unreachable database.
func countsAsFailedAttempt(f attempt.Failure) bool {
	return f.Kind == attempt.Retry || f.Kind == attempt.Permanent
}

// hasFallback reports whether e is not parked if f is its last failure, but goes to OnFailure or ends its job as failed.
func (ex *Executor) hasFallback(e *store.InboxEntry, f attempt.Failure) bool {
	return ex.def.OnFailure != nil || ex.endsAsFailed(e, f)
}

// reachesHandler reports whether e, which has failed with err, is an event that a handler can be called for. It must be
// readable, not be a stray or a wake event, and have a handler. Its execution must be loaded, belong to this
// definition, and not stay finished. OnFailure needs the same, so Classify gives no fallback to any other event.
func (ex *Executor) reachesHandler(e *store.InboxEntry, err error) bool {
	x := ex.Stored
	isLoaded := x != nil
	isOwnExecution := isLoaded && ex.def.Owns(x)
	if !isOwnExecution || isStray(err) {
		return false
	}
	isUnreadable := e.Err != nil
	if isUnreadable || e.Event.Kind == record.WakeKind {
		return false
	}
	hasHandler := ex.def.handlerForKind(e.Event.Kind) != nil
	return hasHandler && !ex.def.staysFinished(x, e)
}
