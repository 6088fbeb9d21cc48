package runs

import (
	"maps"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// This file has the caller's side of a run's withdrawal of its calls. Package handlers has that of the callee.

func (t *runTurn) ServesAnother() bool {
	x := t.step.Commit.Execution
	return x.ParentID != "" || len(record.CallingRuns(x)) > 0
}

func (t *runTurn) RunningChildren() int { return t.step.Running() }

func (t *runTurn) Withdraw(call *runlog.Entry) error {
	// Release 0.3 would cancel the whole callee.
	if previous, err := t.executor.process.HasPreviousRelease(t.executor.ctx, call.Definition); previous || err != nil {
		return fault.Unreachable(err)
	}
	s := t.step
	s.SendUrgent(call.Definition, call.Child, record.CancelKind)
	if s.Err != nil {
		return s.Err
	}
	request := &s.Commit.Sends[len(s.Commit.Sends)-1].Event
	record.MarkWithdrawal(request, record.CallingRun{Definition: t.executor.def.Name, ID: t.executor.id}, call.Event)
	return nil
}

// A request to cancel a child or to withdraw a call needs a worker of the other definition. Where there is none, since it
// is paused or not deployed, the run itself discards what has not begun. That is safe because the request was stored
// before the run found no worker: one that comes later handles the request first.

// scanWidth is for how many executions one search goes through a backlog.
const executionsPerScan = 250

func (t *runTurn) DiscardUnserved(calls []*runlog.Entry) error {
	targets := make(map[string][]string) // the ids of executions, by definition
	eventIDs := make(map[string]bool)    // the ids of the events that the run has sent them
	for _, call := range calls {
		targets[call.Definition] = append(targets[call.Definition], call.Child)
		eventIDs[call.Event] = true
	}
	for _, row := range t.step.AllRunning() {
		targets[row.Child.RootPath] = append(targets[row.Child.RootPath], row.ID)
		if row.Child.Key != "" {
			eventIDs[row.Child.Key] = true
		} else {
			eventIDs[row.ID] = true
		}
	}
	ex := t.executor
	for _, definition := range slices.Sorted(maps.Keys(targets)) {
		served, err := ex.task.Env.Control.HasWorkers(ex.ctx, definition)
		if err != nil {
			return fault.Unreachable(err)
		}
		if served {
			continue
		}
		ids := slices.Compact(slices.Sorted(slices.Values(targets[definition])))
		for some := range slices.Chunk(ids, executionsPerScan) {
			if err := ex.discardUnbegun(definition, some, eventIDs); err != nil {
				return fault.Unreachable(err)
			}
		}
	}
	return nil
}

// discardUnbegun discards the events with some ids that have not begun.
func (ex *executor) discardUnbegun(definition string, ids []string, eventIDs map[string]bool) error {
	refs, err := lookup.OfMany{Store: ex.store.Sync(), Definition: definition, IDs: ids}.Find(ex.ctx)
	if err != nil {
		return err
	}
	var sent []int64
	err = ex.process.VisitEntries(ex.ctx, refs, func(e *store.InboxEntry) {
		if eventIDs[e.Event.ID] {
			sent = append(sent, e.Seq)
		}
	})
	if err != nil {
		return err
	}
	return ex.task.Env.Control.DiscardIf(ex.ctx, sent, ex.isUnbegun)
}

// isUnbegun reports whether a call or the start of a child can be taken back without a worker.
func (ex *executor) isUnbegun(e *store.InboxEntry, x *store.Execution) bool {
	u := lifecycle.Unserved{Event: e, Rules: ex.process.Rules(e.DefinitionID)}
	if x.Version > 0 && x.DefinitionID == e.DefinitionID {
		u.Callee = x
	}
	return !lifecycle.MayHaveBegun(&u)
}
