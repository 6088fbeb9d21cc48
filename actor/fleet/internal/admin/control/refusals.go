package control

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// This file refuses the actions that would not do what the operator intends.

// refusal is an error that explains why nothing was changed.
type refusal string

func (r refusal) Error() string { return string(r) }
func (refusal) Unwrap() []error { return []error{store.ErrConflict, engine.ErrNotApplied} }

// Refusals holds the reasons why events were left unchanged, by sequence number.
type Refusals map[int64]error

// First returns the reason of the oldest event, or nil.
func (r Refusals) First() error {
	if len(r) == 0 {
		return nil
	}
	return r[slices.Min(slices.Collect(maps.Keys(r)))]
}

// has reports whether an event was refused.
func (r Refusals) has(e store.InboxEntry) bool { return r[e.Seq] != nil }

// errAmong returns the error of a call that has changed all of seqs but the refused events.
func (r Refusals) errAmong(seqs []int64) error {
	hasChanged := slices.ContainsFunc(seqs, func(seq int64) bool { return r[seq] == nil })
	if len(r) == 0 || !hasChanged {
		return r.First()
	}
	return fmt.Errorf("%d of %d events were left out: %w", len(r), len(seqs), overtime.Partial(r.First()))
}

// ReplayOrRefuse is [Operator.Replay] for events that an operator has chosen. It refuses the events that no handler
// would get, and returns how many of the rest it has replayed.
func (o Operator) ReplayOrRefuse(ctx context.Context, seqs []int64) (int, error) {
	refused := Refusals{}
	replayed, err := o.ReplayAndReport(ctx, seqs, refused)
	if err != nil {
		return 0, err
	}
	return len(replayed), refused.errAmong(seqs)
}

// RefusalsOfReplay returns the reasons for the parked events in seqs that a replay would refuse, drop as obsolete or
// only park again. It changes nothing.
func (o Operator) RefusalsOfReplay(ctx context.Context, seqs []int64) (Refusals, error) {
	refused := Refusals{}
	for part := range slices.Chunk(seqs, eventsPerPart) {
		parked, err := o.Entries(ctx, part, true)
		if err != nil {
			return nil, err
		}
		_, obsolete, err := o.classifyParked(ctx, parked, refused)
		if err != nil {
			return nil, err
		}
		o.refuseStrays(ctx, parked, refused)
		for _, e := range obsolete {
			refused[e.Seq] = refusal(fmt.Sprintf("event %d cannot be retried: it was cancelled, or its run at %q has ended; discard it", e.Seq, e.ExecutionID))
		}
	}
	return refused, nil
}

// refuseStrays adds to refused each event that was parked for lack of an execution to handle it (a stray), if its id
// still has none.
func (o Operator) refuseStrays(ctx context.Context, parked []store.InboxEntry, refused Refusals) {
	var strays []store.InboxEntry
	for _, e := range parked {
		cameBeforeRun := record.ReasonIn(e.Error) == record.NotStarted
		isStray := lifecycle.IsParkedStray(&e) || cameBeforeRun
		if isStray && !refused.has(e) {
			strays = append(strays, e)
		}
	}
	for i, load := range o.loadAll(ctx, strays) {
		e := &strays[i]
		x, err := load.Await(ctx)
		hasNoReceiver := errors.Is(err, store.ErrNotFound) || err == nil && x.Status.Finished()
		// A deployment may since have allowed this kind of event to create an execution.
		rules := o.Rules(e.DefinitionID)
		createsReceiver := rules != nil && !rules.Workflow && rules.MayCreate(e)
		if hasNoReceiver && !createsReceiver {
			refused[e.Seq] = refusal(fmt.Sprintf("event %d cannot be retried: %q has no execution to handle it; begin one first, or discard the event", e.Seq, e.ExecutionID))
		}
	}
}

// whyTooLate returns why a parked event would reach no handler of x, or nil.
func (o Operator) whyTooLate(x *store.Execution, e *store.InboxEntry) error {
	hasFinished := x != nil && x.DefinitionID == e.DefinitionID && x.Status.Finished()
	if !hasFinished {
		return nil
	}
	rules := o.Rules(x.DefinitionID)
	mayBeReused := record.IsReusable(x) || record.IsReuseUnknown(x)
	if rules != nil {
		mayBeReused = rules.Reuse
	}
	isAwaitedStart := record.StartsChild(e) || e.Event.Kind == record.StartKind && record.IsCall(&e.Event)
	switch {
	case mayBeReused && (lifecycle.MayRestart(x, e) || lifecycle.IsParkedStray(e) || e.Event.Kind == record.CancelKind): // It is for the next run.
		return nil
	case isAwaitedStart, e.Event.Kind == record.RetryKind, record.WithdrawnCall(&e.Event) != "": // These get an answer, or reopen the run.
		return nil
	}
	return refusal(fmt.Sprintf("event %d cannot be retried: it %s", e.Seq, DescribeUnapplied(x, e)))
}

// DescribeUnapplied says what has become of an event that is parked at the finished execution x, and what to do about it.
// The text lacks its subject.
func DescribeUnapplied(x *store.Execution, e *store.InboxEntry) string {
	fate := fmt.Sprintf("was still parked when %q finished", x.ID)
	if lifecycle.CameTooLate(x, e) {
		fate = fmt.Sprintf("came too late, after %q had finished", x.ID)
	}
	advice := "check whether it repeats an event that was applied, and if not, make up for it (as by a refund) before you discard it"
	if x.Status == store.StatusFailed && record.IsRun(x) {
		advice = "retry the run, or discard the event"
	}
	return fate + ", and was never applied; " + advice
}

// DiscardOrRefuse is [Operator.Discard] for events that an operator has chosen. It refuses the events for which a run
// is executing a step, and discards the rest. Without its event, the run could not store the result of that step.
func (o Operator) DiscardOrRefuse(ctx context.Context, seqs ...int64) error {
	refused := Refusals{}
	err := o.changeInParts(ctx, seqs, func(ctx context.Context, waiting, parked []store.InboxEntry) error {
		if err := o.refuseRunningSteps(ctx, waiting, refused); err != nil {
			return err
		}
		return o.discardAll(ctx, slices.DeleteFunc(waiting, refused.has), parked)
	})
	if err != nil {
		return err
	}
	return refused.errAmong(seqs)
}

func (o Operator) refuseRunningSteps(ctx context.Context, waiting []store.InboxEntry, refused Refusals) error {
	healthy := slices.DeleteFunc(slices.Clone(waiting), func(e store.InboxEntry) bool {
		return !IsAtWork(&e) && (e.Attempts > 0 || !mayHaveTurn(&e))
	})
	for i, load := range o.loadAll(ctx, healthy) {
		e := &healthy[i]
		x, err := load.Await(ctx)
		switch {
		case errors.Is(err, store.ErrNotFound), errors.Is(err, store.ErrInvalidData), errors.Is(err, store.ErrInvalid):
			continue
		case err != nil:
			return err
		}
		isOfStep, err := o.isEventOfStep(ctx, x, e)
		if err != nil {
			return err
		}
		if isOfStep {
			refused[e.Seq] = refusal(fmt.Sprintf("event %d cannot be discarded: the run %q is executing a step for it; cancel the run instead", e.Seq, x.ID))
		}
	}
	return nil
}

// isEventOfStep reports whether x is a run that executes a step for e. An attempt has no note in its first second, and
// loses it after a crash. The step then belongs to the oldest event that is due.
func (o Operator) isEventOfStep(ctx context.Context, x *store.Execution, e *store.InboxEntry) (bool, error) {
	switch state := record.PositionIn(x).State; {
	case x.DefinitionID != e.DefinitionID, !isLiveRun(x), state == record.StepHung:
		return false, nil
	case IsAtWork(e):
		return true, nil
	case state != record.StepRunning:
		return false, nil
	}
	ahead, err := o.EventsOf(e.DefinitionID, e.ExecutionID).Find(ctx, func(other *store.InboxEntry) bool {
		return other.Seq != e.Seq && mayHaveTurn(other) && (other.Seq < e.Seq || IsAtWork(other))
	})
	return ahead == nil, err
}

// mayHaveTurn reports whether e is due, and of a kind that gives a run a turn.
func mayHaveTurn(e *store.InboxEntry) bool {
	return !e.Parked && !e.At.After(time.Now()) && e.Event.Kind != record.WakeKind
}

// IsAtWork reports whether a handler or step is running for e, and is not hung.
func IsAtWork(e *store.InboxEntry) bool {
	return !e.Parked && facts.IsRunning(e.Error, time.Now()) && !facts.IsHung(e.Error)
}

// CheckCancellation is [Operator.RefuseRecord] for a request to cancel what is stored under an id.
func (o Operator) CheckCancellation(ctx context.Context, id string) error {
	x, err := o.Store.Load(ctx, id).Await(ctx)
	switch {
	case errors.Is(err, store.ErrNotFound), errors.Is(err, store.ErrInvalidData):
		return nil
	case err != nil:
		return err
	}
	why, err := o.RefuseRecord(ctx, x)
	return errors.Join(why, err)
}
