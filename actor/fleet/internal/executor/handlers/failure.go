package handlers

import (
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

func (t *Executor) Classify(e *store.InboxEntry, err error) attempt.Failure {
	policy := t.def.Policy
	if h := t.def.handlerFor(e); h != nil {
		policy = h.Policy
	}
	f := fault.Explain(err, policy)
	switch {
	case errors.Is(err, ErrDeclined):
		f.Kind, f.Err, f.Text = attempt.Declined, errors.New(e.ExhaustedBy), e.ExhaustedBy
		if stack := lifecycle.StackOf(e); stack != "" {
			f.Text += "\n" + stack
		}
	case lifecycle.IsExhausted(e) && (f.Kind == attempt.Retry || f.Kind == attempt.Permanent):
		f.Text = "OnFailure: " + f.Text + "\nThe event had failed with: " + e.ExhaustedBy
	case (t.def.OnFailure != nil || t.isNeverParked(e)) && t.reachesHandler(e, err):
		f.HasFallback, f.Reason = true, fault.Text(err)
	}
	return f
}

// reachesHandler reports whether a failed event has a handler, and a state for it to work on.
func (t *Executor) reachesHandler(e *store.InboxEntry, err error) bool {
	x := t.State
	if x == nil || x.DefinitionID != t.def.Name || isStray(err) {
		return false
	}
	hasHandler := e.Err == nil && e.Event.Kind != record.WakeKind && t.def.handler(e.Event.Kind) != nil
	return hasHandler && (!x.Status.Finished() || t.def.Restarts(x, e))
}
