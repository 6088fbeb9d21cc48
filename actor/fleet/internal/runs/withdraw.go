package runs

import (
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/actor/fleet/internal/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/lookup"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/store"
)

// This file has both sides of a run's withdrawal of its calls: the caller's, and that of a run which was called.

func (t *runTurn) ServesAnother() bool {
	x := t.step.Commit.Execution
	return x.ParentID != "" || len(record.CallingRuns(x)) > 0
}

func (t *runTurn) HasChildren() bool { return t.step.Running() > 0 }

func (t *runTurn) Withdraw(call *runlog.Entry) error {
	// Release 0.3 would cancel the whole callee.
	if previous, err := t.task.HasPreviousRelease(t.task.Ctx, call.Definition); previous || err != nil {
		return fault.Unreachable(err)
	}
	s := t.step
	s.SendUrgent(call.Definition, call.Child, record.CancelKind)
	if s.Err != nil {
		return s.Err
	}
	request := &s.Commit.Sends[len(s.Commit.Sends)-1].Event
	record.MarkWithdrawal(request, record.CallingRun{Definition: t.task.Def.Name, ID: t.task.ID}, call.Event)
	return nil
}

// withdraw handles the withdrawal of a call to a run that has begun and not ended.
func (t *executor) withdraw(request *store.InboxEntry) error {
	x, callID := t.Next.Execution, record.WithdrawnCall(&request.Event)
	if _, awaitsEnd := record.CallingRuns(x)[callID]; awaitsEnd {
		return t.cancelUnlessShared(request)
	}
	if h, _, _ := runlog.HeaderOf(x); h.Holding == callID { // the run has taken it in, and its event brings on the rest of that turn
		return nil
	}
	call, err := t.DropCall(callID)
	if call == nil || err != nil {
		return err
	}
	// The call may have had a turn that was cut short, and that nothing else would repeat.
	_, err = t.Send(t.Ctx, time.Time{}, "", t.Def.Name, t.ID, record.ResumeKind, record.Wake{Discarded: []int64{call.Seq}}).Await(t.Ctx)
	return fault.Unreachable(err)
}

// cancelUnlessShared cancels a run that exists only for the call that is withdrawn. Any other goes on, and the
// caller waits for its end.
func (t *executor) cancelUnlessShared(request *store.InboxEntry) error {
	x, callID := t.Next.Execution, record.WithdrawnCall(&request.Event)
	if h, _, _ := runlog.HeaderOf(x); !record.ServesOnly(x, callID) || h.Cancelled && x.Status == store.StatusSuspended {
		return nil // a repetition must not count as an operator's second request
	}
	joining, err := t.Events().Find(t.Ctx, func(e *store.InboxEntry) bool { return e.Event.Kind == record.StartKind && e.Event.ID != callID })
	if joining != nil || err != nil {
		return fault.Unreachable(err)
	}
	return t.Executor.Apply(lifecycle.Cancel, record.AsCancelRequest(request))
}

// A request to cancel a child or to withdraw a call needs a worker of the other definition. Where there is none, since it
// is paused or not deployed, the run itself discards what has not begun. That is safe because the request was stored
// before the run found no worker: one that comes later handles the request first.

// scanWidth is for how many executions one search goes through a backlog.
const scanWidth = 250

func (t *runTurn) DiscardUnserved(calls []*runlog.Entry) error {
	targets := make(map[string][]string) // the ids of executions, by definition
	marks := make(map[string]bool)       // the ids of the events that the run has sent them
	for _, call := range calls {
		targets[call.Definition] = append(targets[call.Definition], call.Child)
		marks[call.Event] = true
	}
	for _, row := range t.step.AllRunning() {
		targets[row.Child.RootPath] = append(targets[row.Child.RootPath], row.ID)
		if row.Child.Key != "" {
			marks[row.Child.Key] = true
		} else {
			marks[row.ID] = true
		}
	}
	task := t.task
	for _, definition := range slices.Sorted(maps.Keys(targets)) {
		served, err := task.Control.HasWorkers(task.Ctx, definition)
		if err != nil {
			return fault.Unreachable(err)
		}
		if served {
			continue
		}
		ids := slices.Compact(slices.Sorted(slices.Values(targets[definition])))
		for some := range slices.Chunk(ids, scanWidth) {
			if err := task.discardUnbegun(definition, some, marks); err != nil {
				return fault.Unreachable(err)
			}
		}
	}
	return nil
}

// discardUnbegun discards the events with some ids that have not begun.
func (t *executor) discardUnbegun(definition string, ids []string, marks map[string]bool) error {
	refs, err := lookup.OfMany{Store: t.Store.Sync(), Definition: definition, IDs: ids}.Find(t.Ctx)
	if err != nil {
		return err
	}
	var sent []store.InboxEntry
	err = t.VisitEntries(t.Ctx, refs, func(e *store.InboxEntry) {
		if marks[e.Event.ID] {
			sent = append(sent, *e)
		}
	})
	if err != nil {
		return err
	}
	var unbegun []int64
	for _, e := range sent {
		begun, err := t.mayHaveBegun(&e)
		if err != nil {
			return err
		}
		if !begun {
			unbegun = append(unbegun, e.Seq)
		}
	}
	return t.Control.Discard(t.Ctx, unbegun...)
}

// mayHaveBegun reports whether only a worker can take back a call or the start of a child.
func (t *executor) mayHaveBegun(e *store.InboxEntry) (bool, error) {
	if e.Passed || lifecycle.IsExhausted(e) && !e.Parked { // its handler may outlive its worker's lease, or OnFailure is due
		return true, nil
	}
	rules := t.Rules(e.DefinitionID)
	mayHaveOnCancel := rules == nil || !rules.Job && !rules.Workflow
	if record.StartsChild(e) && mayHaveOnCancel && e.Attempts+e.Crashes > 0 { // that has to undo the failed attempt
		return true, nil
	}
	x, err := t.LoadOf(t.Ctx, e.DefinitionID, e.ExecutionID)
	switch {
	case errors.Is(err, store.ErrInvalidData): // nothing tells
		return true, nil
	case errors.Is(err, store.ErrNotFound): // the id is of another definition
		return false, nil
	case x == nil || x.Status.Finished():
		return false, err
	case record.StartsChild(e):
		return !record.ClaimsID(x, e) && record.HasStarted(x), nil
	}
	h, _, _ := runlog.HeaderOf(x)
	_, awaitsEnd := record.CallingRuns(x)[e.Event.ID]
	return awaitsEnd || h.Holding == e.Event.ID || record.IsHaltedBy(x, e), nil
}
