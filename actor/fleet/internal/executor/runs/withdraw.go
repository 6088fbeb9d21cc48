package runs

import (
	"cmp"
	"maps"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// A run that no longer needs a call withdraws it, so that the callee drops the call if it has not begun. This file is
// the caller's side, and withdraw.go in package handlers is the callee's.

// ServesAnother implements [turn.Calls]. It reports whether a parent or a calling run waits for this run.
func (t *runTurn) ServesAnother() bool {
	x := t.pending.Commit.Execution
	return x.ParentID != "" || len(record.CallingRuns(x)) > 0
}

func (t *runTurn) RunningChildren() int { return t.pending.Running() }

// Withdraw implements [turn.Calls]. It adds an urgent request to cancel the callee to the next commit, with a token
// that limits the request to this one call.
func (t *runTurn) Withdraw(call *runlog.Entry) error {
	s := t.pending
	s.SendUrgent(call.Definition, call.Child, record.CancelKind)
	if s.Err != nil {
		return s.Err
	}
	request := &s.Commit.Sends[len(s.Commit.Sends)-1].Event
	record.MarkWithdrawal(request, record.CallingRun{Definition: t.executor.def.Name, ID: t.executor.id}, call.Event)
	return nil
}

// A request to cancel a child or to withdraw a call needs a worker of the other definition. If there is none, because
// that definition is paused or not deployed, the run would keep waiting. The run therefore discards the events that
// have not begun by itself. That is safe, because the request was stored before the run found no worker: a worker that
// starts later handles the request first.

// executionsPerScan is how many executions one search of a backlog looks for.
const executionsPerScan = 250

// DiscardUnserved implements [turn.Calls]. It groups the calls and the starts of the running children by definition.
// For each definition that has no workers, it discards those that have not begun.
func (t *runTurn) DiscardUnserved(calls []*runlog.Entry) error {
	targets := make(map[string][]string) // the ids of executions, by definition
	eventIDs := make(map[string]bool)    // the ids of the events that the run has sent them
	for _, call := range calls {
		targets[call.Definition] = append(targets[call.Definition], call.Child)
		eventIDs[call.Event] = true
	}
	for _, row := range t.pending.AllRunning() {
		definition := row.Child.RootPath
		targets[definition] = append(targets[definition], row.ID)
		startEventID := cmp.Or(row.Child.Key, row.ID)
		eventIDs[startEventID] = true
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
		for group := range slices.Chunk(ids, executionsPerScan) {
			if err := ex.discardIfNotBegun(definition, group, eventIDs); err != nil {
				return fault.Unreachable(err)
			}
		}
	}
	return nil
}

// discardIfNotBegun searches the inbox for the events of the given executions of a definition. It discards those that
// are listed in eventIDs, unless they may have begun.
func (ex *executor) discardIfNotBegun(definition string, ids []string, eventIDs map[string]bool) error {
	refs, err := lookup.OfMany{Store: ex.store.Sync(), Definition: definition, IDs: ids}.Find(ex.ctx)
	if err != nil {
		return err
	}
	var seqs []int64
	err = ex.process.VisitEntries(ex.ctx, refs, func(e *store.InboxEntry) {
		if eventIDs[e.Event.ID] {
			seqs = append(seqs, e.Seq)
		}
	})
	if err != nil {
		return err
	}
	return ex.task.Env.Control.DiscardIf(ex.ctx, seqs, ex.hasNotBegun)
}

// hasNotBegun reports whether e, a call or the start of a child, has certainly not begun, and can be discarded without
// a worker. x is the execution with the id that e is addressed to. It counts as the callee only if it is stored and
// belongs to e's definition.
func (ex *executor) hasNotBegun(e *store.InboxEntry, x *store.Execution) bool {
	u := lifecycle.Unserved{Event: e, Rules: ex.process.Rules(e.DefinitionID)}
	isStored := x.Version > 0
	if isStored && x.DefinitionID == e.DefinitionID {
		u.Callee = x
	}
	return !lifecycle.MayHaveBegun(&u)
}
