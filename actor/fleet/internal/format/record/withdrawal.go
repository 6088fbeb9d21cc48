package record

import "github.com/quorate/quorate/store"

// A run that is about to compensate withdraws its calls. Each withdrawal is a request to cancel, so that it precedes
// the callee's other events, needs no permit, and waits for a handler that runs in another process. It carries a token
// that no child has, so it does not cancel the execution.

const (
	withdrawsMeta = "quorate_withdraws" // in the Meta of a withdrawal: the id of the call
	onlyCallKey   = "quorate_only_call" // in the History of a run: the call of another run that began it, until a start joins it
)

// MarkWithdrawal turns a request to cancel into the withdrawal of one call.
func MarkWithdrawal(request *store.Event, run CallingRun, callID string) {
	SetCancellingParent(request, Parent{Definition: run.Definition, ID: run.ID, Token: callID})
	_ = request.Meta.Set(withdrawsMeta, callID)
}

// WithdrawnCall returns the id of the call that an event withdraws, or "" if it is another event.
func WithdrawnCall(e *store.Event) string {
	if e.Kind != CancelKind {
		return ""
	}
	return get[string](e.Meta, withdrawsMeta)
}

// AsCancelRequest returns a copy of a withdrawal that cancels the whole execution.
func AsCancelRequest(withdrawal *store.InboxEntry) *store.InboxEntry {
	request := *withdrawal
	request.Event.Meta.Delete(withdrawsMeta)
	request.Event.Meta.Delete(ParentMeta)
	return &request
}

// NoteStart tracks whether a run exists only for the sake of one call. begun is true if the run has had a turn.
func NoteStart(x *store.Execution, start *store.Event, begun bool) {
	_, byRun := CallingRunOf(start)
	switch {
	case !begun && byRun:
		_ = x.History.Set(onlyCallKey, start.ID)
	case !ServesOnly(x, start.ID):
		x.History.Delete(onlyCallKey)
	}
}

// ServesOnly reports whether a run was begun by this call from another run, and nobody else has started it since.
func ServesOnly(x *store.Execution, callID string) bool {
	return callID != "" && get[string](x.History, onlyCallKey) == callID && len(get[Callers](x.History, callers)) <= 1
}

// IsHaltedByCall is [IsHaltedBy] for the call of a run, whose event has the call's id and may be gone.
func IsHaltedByCall(x *store.Execution, callID string) bool {
	return x.Status == store.StatusSuspended && get[string](x.History, HaltedByKey) == callID
}
