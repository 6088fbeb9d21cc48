package control

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// The rules on reused ids are in lifecycle/reuse.go. This file reads the facts that those rules ask for.

func (o Operator) targetOf(x *store.Execution) *lifecycle.Target {
	return &lifecycle.Target{Stored: x, Rules: o.Rules(x.DefinitionID)}
}

// restartRule reports whether e counts as the beginning of the run that follows the finished x.
type restartRule func(x *store.Execution, e *store.InboxEntry) bool

// findNextRun looks for an event that is about to begin the next run under a finished id.
func (o Operator) findNextRun(ctx context.Context, target *lifecycle.Target, restarts restartRule) error {
	x := target.Stored
	first, err := o.EventsOf(x.DefinitionID, x.ID).Find(ctx, func(e *store.InboxEntry) bool { return restarts(x, e) })
	if err != nil {
		return err
	}
	target.NextRun = lifecycle.Known(first)
	return nil
}

// decideAction returns what an operator's action applies to.
func (o Operator) decideAction(ctx context.Context, in lifecycle.Input, target *lifecycle.Target) (lifecycle.ActionDecision, error) {
	decision, lack := lifecycle.DecideAction(in, target)
	if lack == lifecycle.LacksNextRun {
		if err := o.findNextRun(ctx, target, lifecycle.MayRestart); err != nil {
			return "", err
		}
		decision, _ = lifecycle.DecideAction(in, target)
	}
	return decision, nil
}

// isOver reports whether an execution has finished, and no event waits that begins its next run.
func (o Operator) isOver(ctx context.Context, x *store.Execution, restarts restartRule) (bool, error) {
	target := o.targetOf(x)
	over, lack := lifecycle.IsOver(target)
	if lack == lifecycle.LacksNextRun {
		if err := o.findNextRun(ctx, target, restarts); err != nil {
			return false, err
		}
		over, _ = lifecycle.IsOver(target)
	}
	return over, nil
}

// CancelsNothing reports whether a parked request to cancel covers no event that waits for the next run of x.
func (o Operator) CancelsNothing(ctx context.Context, x *store.Execution, request *store.InboxEntry) (bool, error) {
	return o.judgeLeftover(ctx, lifecycle.CancelsNothing, x, request)
}

// judgeLeftover applies a rule to the parked event e of x, and reads the facts that the rule asks for.
func (o Operator) judgeLeftover(ctx context.Context, rule func(*lifecycle.Leftover) (bool, lifecycle.MissingFact), x *store.Execution, e *store.InboxEntry) (bool, error) {
	leftover := &lifecycle.Leftover{Event: e, Stored: x}
	holds, lack := rule(leftover)
	if lack == lifecycle.LacksCovered {
		covered, err := o.EventsOf(x.DefinitionID, x.ID).Find(ctx, leftover.Covers)
		if err != nil {
			return false, err
		}
		leftover.Covered = lifecycle.Known(covered)
		holds, _ = rule(leftover)
	}
	return holds, nil
}

// cancelAllEvents prevents the waiting events from restarting an execution that is being terminated.
func (o Operator) cancelAllEvents(ctx context.Context, x *store.Execution) error {
	if !lifecycle.TerminationCancelsEvents(x) {
		return nil
	}
	last, snapshot, err := lookup.LastSeqAndSnapshot(ctx, o.Store.Sync())
	if err != nil {
		return err
	}
	err = o.cancelEventsUpTo(ctx, x, last)
	record.SetCancelSnapshot(x, snapshot)
	return err
}

// CancelEventsBefore cancels the events that were accepted before a request to cancel.
func (o Operator) CancelEventsBefore(ctx context.Context, x *store.Execution, request *store.InboxEntry) error {
	snapshot, err := o.SnapshotOf(ctx, request)
	if err != nil {
		return err
	}
	err = o.cancelEventsUpTo(ctx, x, record.LastCancelledBy(request))
	record.SetCancelSnapshot(x, snapshot)
	return err
}

// cancelEventsUpTo records in x that its events up to a sequence number are permanently cancelled. A replay gives an
// event a higher number, so parked and replayed events are also listed by id. If there are too many to list,
// [Operator.Replay] drops the rest instead of replaying them.
func (o Operator) cancelEventsUpTo(ctx context.Context, x *store.Execution, upTo int64) error {
	const maxNamed = 1000
	var ids []string
	_, err := o.EventsOf(x.DefinitionID, x.ID).FindLasting(ctx, func(e *store.InboxEntry) bool {
		if lifecycle.MayEscapeByReplay(e, upTo) {
			ids = append(ids, e.Event.ID)
		}
		return len(ids) == maxNamed
	})
	record.CancelEventsUpTo(x, upTo)
	record.SetCancelledParked(x, ids)
	return err
}
