package handlers

import (
	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/actor/fleet/internal/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/replies"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// withdraw handles a run's withdrawal of its call. The execution goes on if that call has halted it.
func (t *Executor) withdraw(request *store.InboxEntry) error {
	callID := record.WithdrawnCall(&request.Event)
	if _, err := t.DropCall(callID); err != nil {
		return err
	}
	if x := t.Next.Execution; x.DefinitionID == t.Def.Name && record.IsHaltedByCall(x, callID) {
		t.endHalt()
	}
	return nil
}

// DropCall removes a call that waits or is parked, answers it as discarded, and returns it. No handler runs for it
// meanwhile, since this task has the execution. The result is nil if the call has had its reply, or gets it from OnFailure.
func (t *Executor) DropCall(callID string) (*store.InboxEntry, error) {
	call, err := t.Events().Find(t.Ctx, func(e *store.InboxEntry) bool { return e.Event.ID == callID && record.IsCall(&e.Event) })
	if call == nil || lifecycle.AwaitsOnFailure(call) {
		return nil, fault.Unreachable(err)
	}
	err = t.dropWaiting([]*store.InboxEntry{call}, []store.Reply{replies.CallDiscarded.To(&call.Event)})
	return call, fault.Unreachable(err)
}
