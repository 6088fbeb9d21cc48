package record

import "github.com/quorate/quorate/store"

// A run holds no worker while it waits for a call, so the reply reaches it as an event.

// ReplyKind is the kind of the event that delivers a reply to a run. Its data has the format of a stored reply.
const ReplyKind = "fleet:reply"

const (
	CallingRunKey  = "quorate_calling_run"  // in the Meta of a call: its CallingRun; exported for SQL
	repliesMeta    = "quorate_replies_to"   // in the Meta of a reply: the id of the call
	CallingRunsKey = "quorate_calling_runs" // in History: the runs among a run's callers, by call id; exported for SQL
)

// CallingRun is a run that waits for a reply. It is stored under the names of its fields.
type CallingRun struct {
	Definition, ID string
	// Priority is the priority of the call, which the reply inherits.
	Priority Priority `json:",omitempty"`
}

// AskForReplyTo turns e into a call from the given run. If the reply is stored instead of sent, it lasts as long as the
// reply to a call with a key.
func AskForReplyTo(e *store.Event, run CallingRun) error {
	AskForReply(e, true)
	return e.Meta.Set(CallingRunKey, run)
}

// CallingRunOf returns the run that has sent a call, and false if the event is not a call from a run.
func CallingRunOf(call *store.Event) (CallingRun, bool) {
	run := get[CallingRun](call.Meta, CallingRunKey)
	run.Priority = PriorityOf(call)
	return run, run.Definition != "" && run.ID != "" && IsCall(call)
}

// MarkReply makes an event the reply to a call.
func MarkReply(e *store.Event, callID string) {
	e.Kind = ReplyKind
	_ = e.Meta.Set(repliesMeta, callID)
}

// RepliedCall returns the id of the call that an event replies to, or "" if it is another event.
func RepliedCall(e *store.Event) string {
	if e.Kind != ReplyKind {
		return ""
	}
	return get[string](e.Meta, repliesMeta)
}

// CallingRuns returns the runs among the [Callers] of a run, by the ids of their calls.
func CallingRuns(x *store.Execution) map[string]CallingRun {
	runs := make(map[string]CallingRun)
	_, _ = x.History.Get(CallingRunsKey, &runs) // if the list is broken, its runs get a stored reply instead
	return runs
}

// SetCallingRuns replaces the runs that [CallingRuns] returns.
func SetCallingRuns(x *store.Execution, runs map[string]CallingRun) error {
	if len(runs) == 0 {
		x.History.Delete(CallingRunsKey)
		return nil
	}
	return x.History.Set(CallingRunsKey, runs)
}

// WaitersOf returns the ids of the parent and of the calling runs, which are notified when x ends.
func WaitersOf(x *store.Execution) (ids []string) {
	if x.ParentID != "" {
		ids = append(ids, x.ParentID)
	}
	for _, run := range get[map[string]CallingRun](x.History, CallingRunsKey) {
		ids = append(ids, run.ID)
	}
	return ids
}

// WaitersIn is [WaitersOf] for a start that is still in the inbox.
func WaitersIn(start *store.Event) []string {
	if parent, isChild := ParentIn(start); isChild {
		return []string{parent.ID}
	}
	if run, isCalled := CallingRunOf(start); isCalled {
		return []string{run.ID}
	}
	return nil
}
