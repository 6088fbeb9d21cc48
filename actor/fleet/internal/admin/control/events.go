package control

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Replay lets parked events be handled again.
func (o Operator) Replay(ctx context.Context, seqs ...int64) error {
	_, err := o.ReplayAndReport(ctx, seqs, nil)
	return err
}

// ReplayAndReport is Replay that also returns the events that will be tried again. The others were gone, obsolete or
// refused. If refused is not nil, events that no handler would get stay parked, and are added to refused.
func (o Operator) ReplayAndReport(ctx context.Context, seqs []int64, refused Refusals) (replayed []int64, err error) {
	err = o.changeInParts(ctx, seqs, func(ctx context.Context, waiting, parked []store.InboxEntry) error {
		if err := o.acceptValues(ctx, waiting); err != nil {
			return err
		}
		if err := o.notifyOwners(ctx, waiting, func([]int64) record.Wake { return record.Wake{} }); err != nil {
			return err
		}
		var kept []int64
		err := o.retryConflicts(ctx, func() (err error) {
			kept, err = o.dropObsolete(ctx, parked, refused) // an event parked since the read has had its attempt, and is not replayed
			return err
		})
		if err != nil {
			return err
		}
		for _, e := range waiting {
			replayed = append(replayed, e.Seq)
		}
		if len(kept) == 0 {
			return nil
		}
		replayed = append(replayed, kept...)
		accepted := o.acceptedAmong(parked, kept)
		return untilKnown(ctx, func() error {
			return tables.Inbox{Store: o.Store.Sync()}.Replay(ctx, kept, accepted)
		})
	})
	if err != nil {
		return nil, err
	}
	return replayed, nil
}

// acceptedAmong returns the subset of seqs whose parked events have refused a value that the replay accepts.
func (o Operator) acceptedAmong(parked []store.InboxEntry, seqs []int64) (accepted []int64) {
	for _, e := range parked {
		if o.Accepts(e.Error) && slices.Contains(seqs, e.Seq) {
			accepted = append(accepted, e.Seq)
		}
	}
	return accepted
}

// acceptValues lets the events that wait for another type use their stored values.
func (o Operator) acceptValues(ctx context.Context, waiting []store.InboxEntry) error {
	refused := slices.DeleteFunc(slices.Clone(waiting), func(e store.InboxEntry) bool { return !o.Accepts(record.RefusedValue(&e)) })
	if len(refused) == 0 {
		return nil
	}
	return overtime.Write(ctx, func() (failure error) {
		stored := make([]*actor.DoneFuture, len(refused))
		for i, e := range refused {
			record.Accept(&e)
			stored[i] = hidden.Of(o.Store).Defer(ctx, e)
		}
		for _, future := range stored {
			_, err := overtime.Await(ctx, future)
			failure = overtime.Graver(failure, err)
		}
		return failure
	})
}

// classifyParked returns the sequence numbers of the parked events that can be replayed, and the obsolete events, whose
// runs are over. Each obsolete event is bound to the execution by which it was judged. refused is as for
// ReplayAndReport.
func (o Operator) classifyParked(ctx context.Context, parked []store.InboxEntry, refused Refusals) (kept []int64, obsolete []*store.InboxEntry, _ error) {
	for i, load := range o.loadAll(ctx, parked) {
		e := &parked[i]
		delete(refused, e.Seq) // An attempt that has ended in a conflict may have refused it.
		over, err := o.endedRunOf(ctx, load, e)
		stored, _ := load.Await(ctx) // endedRunOf has checked the error
		switch tooLate := o.whyTooLate(stored, e); {
		case err != nil:
			return nil, nil, err
		case over != nil:
			obsolete = append(obsolete, hidden.Of(o.Store.Sync()).DecidedOn(e, over))
		case tooLate == nil || refused == nil:
			kept = append(kept, e.Seq)
		case e.Event.Kind == record.CancelKind || record.IsOwn(e): // It has no data that an operator could want.
			obsolete = append(obsolete, hidden.Of(o.Store.Sync()).DecidedOn(e, stored))
		default:
			refused[e.Seq] = tooLate
		}
	}
	return kept, obsolete, nil
}

// dropObsolete removes the parked events of runs that are over, and returns the sequence numbers of the events to
// replay. It must run before the replay, while an event's number and id still show which run it belongs to.
func (o Operator) dropObsolete(ctx context.Context, parked []store.InboxEntry, refused Refusals) ([]int64, error) {
	kept, gone, err := o.classifyParked(ctx, parked, refused)
	if err != nil || len(gone) == 0 {
		return kept, err
	}
	if err := o.dropAsDiscarded(ctx, gone); err != nil {
		return nil, err
	}
	lost := make(map[string][]string)
	for _, e := range gone {
		lost[e.DefinitionID] = append(lost[e.DefinitionID], e.ExecutionID)
	}
	for definition, ids := range lost {
		o.Log.With("definition", definition).Warn(
			"fleet: parked events are dropped instead of replayed, since they were cancelled or their runs have ended", process.NameLost(ids)...)
	}
	return kept, nil
}

// endedRunOf returns the execution of a parked event if the event belongs to a run that is over, and otherwise nil.
func (o Operator) endedRunOf(ctx context.Context, load *actor.Future[*store.Execution], e *store.InboxEntry) (*store.Execution, error) {
	x, err := load.Await(ctx)
	switch {
	case errors.Is(err, store.ErrInvalidData), errors.Is(err, store.ErrInvalid):
		return nil, nil
	case errors.Is(err, store.ErrNotFound):
		x = record.New(e.DefinitionID, e.ExecutionID)
	case err != nil:
		return nil, err
	}
	if isObsolete, err := o.judgeLeftover(ctx, lifecycle.IsObsolete, x, e); !isObsolete || err != nil {
		return nil, err
	}
	return x, nil
}

// dropAsDiscarded removes events, and replies to each call among them that it was discarded.
func (o Operator) dropAsDiscarded(ctx context.Context, events []*store.InboxEntry) error {
	var answers []store.Reply
	for _, e := range events {
		if record.IsCall(&e.Event) {
			answers = append(answers, replies.CallDiscarded.To(&e.Event))
		}
	}
	return o.DropDecided(ctx, events, answers)
}

// Discard removes events.
func (o Operator) Discard(ctx context.Context, seqs ...int64) error {
	return o.changeInParts(ctx, seqs, o.discardAll)
}

func (o Operator) discardAll(ctx context.Context, waiting, parked []store.InboxEntry) error {
	hasOwner, err := o.withOwners(ctx, waiting)
	if err != nil {
		return err
	}
	return o.discard(ctx, waiting, parked, func(*store.InboxEntry, *store.Execution) bool { return true }, hasOwner)
}

// withOwners returns, by sequence number, whether a worker may hold each waiting event in memory.
func (o Operator) withOwners(ctx context.Context, waiting []store.InboxEntry) (map[int64]bool, error) {
	hasOwner, isServed := make(map[int64]bool), make(map[string]bool)
	for _, e := range waiting {
		if _, isKnown := isServed[e.DefinitionID]; !isKnown {
			served, err := o.isServed(ctx, e.DefinitionID)
			if err != nil {
				return nil, err
			}
			isServed[e.DefinitionID] = served
		}
		hasOwner[e.Seq] = isServed[e.DefinitionID] && e.Event.Kind != record.WakeKind
	}
	return hasOwner, nil
}

// DiscardRule reports whether e may be discarded, given the execution x at its id. If nothing is stored, x has version
// 0.
type DiscardRule func(e *store.InboxEntry, x *store.Execution) bool

// DiscardIf removes the events that mayDiscard accepts. An event is removed only if its execution is unchanged since
// that decision. It stays if its execution cannot be read.
func (o Operator) DiscardIf(ctx context.Context, seqs []int64, mayDiscard DiscardRule) error {
	return o.retryConflicts(ctx, func() error {
		return o.inParts(ctx, seqs, func(waiting, parked []store.InboxEntry) (err error) {
			if waiting, err = o.decide(ctx, waiting, mayDiscard); err != nil {
				return err
			}
			if parked, err = o.decide(ctx, parked, mayDiscard); err != nil {
				return err
			}
			return o.discard(ctx, waiting, parked, mayDiscard, nil) // This drop may be skipped, so it must not notify owners itself.
		})
	})
}

// decide returns the events that mayDiscard accepts, each bound to the execution by which it was judged.
func (o Operator) decide(ctx context.Context, events []store.InboxEntry, mayDiscard DiscardRule) (going []store.InboxEntry, _ error) {
	for i, load := range o.loadAll(ctx, events) {
		e := &events[i]
		x, err := load.Await(ctx)
		switch {
		case errors.Is(err, store.ErrInvalidData):
			continue
		case errors.Is(err, store.ErrNotFound):
			x = record.New(e.DefinitionID, e.ExecutionID)
		case err != nil:
			return nil, err
		}
		if mayDiscard(e, x) {
			going = append(going, *hidden.Of(o.Store.Sync()).DecidedOn(e, x))
		}
	}
	return going, nil
}

// discard removes events, and notifies everything that waits for them. It returns a conflict if an event has stayed
// because its execution has changed. The owners of the events in hasOwner are woken by the removal itself, and all
// other owners afterwards.
func (o Operator) discard(ctx context.Context, waiting, parked []store.InboxEntry, mayDiscard DiscardRule, hasOwner map[int64]bool) error {
	var all []*store.InboxEntry
	var answers []store.Reply
	for _, e := range slices.Concat(waiting, parked) {
		if record.StartsChild(&e) || record.EndedChild(&e.Event) != "" {
			err := o.retryConflicts(ctx, func() error { return o.discardForChild(ctx, &e, mayDiscard) })
			if err != nil && !errors.Is(err, store.ErrGone) {
				return err
			}
		}
		if err := o.discardTick(ctx, &e); err != nil {
			return err
		}
		all = append(all, &e)
		if record.IsCall(&e.Event) {
			answers = append(answers, replies.CallDiscarded.To(&e.Event))
		}
	}
	dropped := o.DropAndTell(ctx, all, answers, hasOwner)
	if dropped != nil && !errors.Is(dropped, store.ErrConflict) {
		return dropped
	}
	stayed := make(map[int64]bool)
	if dropped != nil { // The store does not report which events have stayed, if any.
		err := o.inParts(ctx, process.Seqs(all), func(waiting, parked []store.InboxEntry) error {
			for _, e := range slices.Concat(waiting, parked) {
				stayed[e.Seq] = true
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	needsNoWake := func(e store.InboxEntry) bool { return stayed[e.Seq] || hasOwner[e.Seq] }
	err := o.notifyOfDiscard(ctx, slices.DeleteFunc(waiting, needsNoWake), slices.DeleteFunc(parked, needsNoWake))
	if err == nil && len(stayed) > 0 {
		return dropped
	}
	return err
}

// notifyOfDiscard wakes the owners of discarded events.
func (o Operator) notifyOfDiscard(ctx context.Context, waiting, parked []store.InboxEntry) error {
	discarded := func(seqs []int64) record.Wake { return record.Wake{Discarded: seqs} }
	// A placeholder would stay queued forever, so its owner is woken even if no worker runs now.
	orphaning := o.ofPlaceholders(ctx, slices.Concat(waiting, parked))
	if err := o.wakeIf(ctx, alwaysNeeded, orphaning, discarded); err != nil {
		return err
	}
	others := slices.DeleteFunc(waiting, func(e store.InboxEntry) bool {
		return slices.ContainsFunc(orphaning, func(told store.InboxEntry) bool { return told.Seq == e.Seq })
	})
	return o.notifyOwners(ctx, others, discarded)
}

func alwaysNeeded(context.Context, string, string) (bool, error) { return true, nil }

// ofPlaceholders returns the events whose executions are placeholders: stored and not suspended, but not yet begun.
// Once these events are gone, the owners may have to remove the executions.
func (o Operator) ofPlaceholders(ctx context.Context, events []store.InboxEntry) (some []store.InboxEntry) {
	for i, load := range o.loadAll(ctx, events) {
		if x, err := load.Await(ctx); err == nil && mayBeLeftEmpty(x) {
			some = append(some, events[i])
		}
	}
	return some
}

// mayBeLeftEmpty reports whether an execution may have nothing to do once its waiting events are gone.
func mayBeLeftEmpty(x *store.Execution) bool {
	return record.PhaseOf(x) == record.Queued || record.IsResumedEmpty(x)
}

// loadAll loads the execution of each event.
func (o Operator) loadAll(ctx context.Context, events []store.InboxEntry) []*actor.Future[*store.Execution] {
	return process.LoadAll(ctx, o.Store, events, func(e store.InboxEntry) string { return e.ExecutionID })
}

// discardForChild removes the start or the end of a child, in a commit that stops the parent from waiting for the
// child. If no such commit is needed, it leaves the event in the inbox.
func (o Operator) discardForChild(ctx context.Context, e *store.InboxEntry, mayDiscard DiscardRule) error {
	x, err := o.Store.Load(ctx, e.ExecutionID).Await(ctx)
	switch {
	case errors.Is(err, store.ErrNotFound):
		x = record.New(e.DefinitionID, e.ExecutionID)
	case errors.Is(err, store.ErrInvalidData):
		return nil
	case err != nil:
		return err
	case x.DefinitionID != e.DefinitionID:
		return nil
	}
	if !mayDiscard(e, x) {
		return nil
	}
	if record.StartsChild(e) {
		return o.discardStart(ctx, x, e)
	}
	return o.discardEnd(ctx, x, e)
}

// discardStart removes the start of a child, and notifies its parent. x is the execution at the child's id.
func (o Operator) discardStart(ctx context.Context, x *store.Execution, start *store.InboxEntry) error {
	s := effects.New(ctx, o.Store.Sync(), x)
	hadParent := x.ParentID != ""
	record.SetParentFromStart(x, start)
	switch lifecycle.DecideDiscardedStart(x, hadParent, start) {
	case lifecycle.DeclineChild:
		s.Decline(start, record.Discarded)
	case lifecycle.AbortChild:
		s.Abort(record.Discarded, !record.HasStarted(x))
		s.Ended()
		if x.Version > 0 {
			s.Check(o.addWake(ctx, s))
		}
	case lifecycle.ReportEnd:
		s.TellParent()
	case lifecycle.ParentKnows:
		return nil
	}
	s.Commit.Take(start)
	return o.commitStep(ctx, s)
}

// discardEnd removes the end of a child, and lets its parent count the child as finished.
func (o Operator) discardEnd(ctx context.Context, parent *store.Execution, end *store.InboxEntry) error {
	s := effects.New(ctx, o.Store.Sync(), parent)
	known, err := s.ChildEnded(&end.Event)
	if fault.IsUnreachable(err) {
		return err
	}
	if !known || parent.Status.Finished() {
		return nil
	}
	s.Changed[0].Child.Result = store.Object{} // the result may be why the event was parked
	s.Family.Apply(s.Changed)
	// Only the parent's owner decides whether its children move to rows of their own.
	s.Family.Save(&s.Commit, false)
	s.Commit.Take(end)
	return o.commitStep(ctx, s)
}

// discardTick replaces a pending tick with the next one. It does nothing for other events.
func (o Operator) discardTick(ctx context.Context, e *store.InboxEntry) error {
	err := o.retryConflicts(ctx, func() error {
		s, err := o.SkipTick(ctx, e)
		if s == nil || err != nil {
			return err
		}
		s.Commit.Take(e)
		return o.commitStep(ctx, s)
	})
	if errors.Is(err, store.ErrGone) {
		return nil
	}
	return err
}

// SkipTick returns a step that continues a schedule without its tick e, or nil if no step is needed. The ticks that
// have fallen due since e was set are merged into one.
func (o Operator) SkipTick(ctx context.Context, e *store.InboxEntry) (*effects.Step, error) {
	if !record.IsTick(&e.Event) {
		return nil, nil
	}
	x, err := o.Store.Load(ctx, e.ExecutionID).Await(ctx)
	if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrInvalidData) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	next, err := effects.SuccessorOf(x, e, e.Event.CreatedTime)
	if next == nil {
		return nil, err
	}
	s := effects.New(ctx, o.Store.Sync(), x)
	s.Repeat(next)
	return s, s.Err
}

// notifyOwners wakes the executions to which events are addressed. data returns the content of each wake event, given
// the sequence numbers of that execution's events.
func (o Operator) notifyOwners(ctx context.Context, events []store.InboxEntry, data func(seqs []int64) record.Wake) error {
	return o.wakeIf(ctx, o.needsWakeOrTurn, events, data)
}

// wakeRule reports whether an execution has to be woken.
type wakeRule func(ctx context.Context, definition, id string) (bool, error)

func (o Operator) wakeIf(ctx context.Context, needsWake wakeRule, events []store.InboxEntry, data func(seqs []int64) record.Wake) error {
	seqs := make(map[[2]string][]int64)
	for _, e := range events {
		if e.Event.Kind != record.WakeKind {
			of := [2]string{e.DefinitionID, e.ExecutionID}
			seqs[of] = append(seqs[of], e.Seq)
		}
	}
	var woken [][2]string
	needed := make(map[string]bool) // by definition
	for of := range seqs {
		if !needed[of[0]] {
			needs, err := needsWake(ctx, of[0], of[1])
			needed[of[0]] = needs || err != nil // a needless wake does less harm than a missing one
		}
		if needed[of[0]] {
			woken = append(woken, of)
		}
	}
	if len(woken) == 0 {
		return nil
	}
	return overtime.Write(ctx, func() (failure error) {
		told := make([]*actor.DoneFuture, len(woken))
		for i, of := range woken {
			told[i] = o.SendUrgent(ctx, of[0], of[1], record.WakeKind, data(seqs[of]))
		}
		for _, future := range told {
			_, err := overtime.Await(ctx, future)
			failure = overtime.Graver(failure, err)
		}
		return failure
	})
}

// changeInParts is inParts for a function that writes. Each part is a change in the sense of package overtime.
func (o Operator) changeInParts(ctx context.Context, seqs []int64, do func(ctx context.Context, waiting, parked []store.InboxEntry) error) error {
	return o.inParts(ctx, seqs, func(waiting, parked []store.InboxEntry) error {
		return overtime.Change(ctx, func(ctx context.Context) error { return do(ctx, waiting, parked) })
	})
}

const eventsPerPart = 500

// inParts reads the events with seqs and passes them to do in parts, so that no transaction is long.
func (o Operator) inParts(ctx context.Context, seqs []int64, do func(waiting, parked []store.InboxEntry) error) error {
	n := 0
	for part := range slices.Chunk(seqs, eventsPerPart) {
		waiting, err := o.Entries(ctx, part, false)
		var parked []store.InboxEntry
		if err == nil {
			parked, err = o.Entries(ctx, part, true) // read second, so that an event parked meanwhile is not missed
		}
		if err == nil {
			err = do(waiting, parked)
		}
		if err != nil && n > 0 {
			return fmt.Errorf("after %d of %d events: %w", n, len(seqs), overtime.Partial(err))
		} else if err != nil {
			return err
		}
		n += len(part)
	}
	return nil
}
