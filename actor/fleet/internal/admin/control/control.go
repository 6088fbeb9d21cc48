// Package control carries out what operators do to executions and to their events.
//
// Its actions do not queue behind the events of an execution. An action that must take effect at once changes the
// stored execution, so that a handler which is running cannot commit. It also sends a wake event to the owner, which
// might otherwise continue with the state that it has in memory. Suspend, Resume and Terminate work this way. If only a
// first event exists so far, they store the execution, which makes that event's commit fail too. Cancel is only an
// urgent event, since a definition may handle it.
//
// Writes go through package overtime, which decides what happens to a change when its caller gives up.
//
// Methods that also exist on fleet.Fleet are documented there.
package control

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// Operator carries out operators' actions through one process.
type Operator struct {
	*process.Process
	// SparesFailedJobs makes a deletion leave the failed jobs in the id's history.
	SparesFailedJobs bool
	// AcceptsValues makes a replay accept the stored values that its events have refused. It is only for work that an
	// operator has named by its id or number.
	AcceptsValues bool
	// AcceptsLossOf makes a replay accept the refused values that drop no other fields than these.
	AcceptsLossOf []string
	// FollowsAncestors is set once an action has cancelled executions that may pass the request on to their children.
	// A child's request is then no proof of an earlier action.
	FollowsAncestors bool
}

// Accepts reports whether the text of an error is about a refused value that a replay accepts.
func (o Operator) Accepts(reason string) bool {
	if !record.IsRefusal(reason) {
		return false
	}
	if o.AcceptsValues {
		return true
	}
	_, dropped := statejson.FieldsIn(reason)
	isUnnamed := func(field string) bool { return !slices.Contains(o.AcceptsLossOf, field) }
	return len(dropped) > 0 && !slices.ContainsFunc(dropped, isUnnamed)
}

// Terminate ends an execution at once, even if it cannot be read.
func (o Operator) Terminate(ctx context.Context, id string) error {
	return o.retryConflicts(ctx, func() error {
		err := o.changeOrCreate(ctx, id, lifecycle.Terminate)
		if err == nil {
			o.removeParkedStarts(ctx, id)
		}
		if errors.Is(err, store.ErrInvalidData) {
			if _, broken := o.Store.Load(ctx, id).Await(ctx); errors.Is(broken, store.ErrInvalidData) {
				last, err := lookup.LastSeq(ctx, o.Store.Sync())
				if err != nil {
					return err
				}
				return o.EndUnreadable(ctx, id, record.Terminated, last, broken)
			}
		}
		return err
	})
}

// Suspend stops an execution from handling events until it is resumed. It may return [ErrUnchanged].
func (o Operator) Suspend(ctx context.Context, id string) error {
	return o.retryConflicts(ctx, func() error { return o.changeOrCreate(ctx, id, lifecycle.Suspend) })
}

// Resume lets a suspended or halted execution continue, or retries an event that is in backoff.
func (o Operator) Resume(ctx context.Context, id string) error {
	_, err := o.resume(ctx, id)
	return err
}

// resume is Resume that reports whether it has lifted a suspension, retried a step, or sent the end of a child.
func (o Operator) resume(ctx context.Context, id string) (hasChanged bool, _ error) {
	// An execution that cannot be loaded here is left to resumeByID, which loads it again.
	if x, err := o.Store.Load(ctx, id).Await(ctx); err == nil {
		switch target := o.targetOf(x); target.Verdict(lifecycle.Resume) {
		case lifecycle.GoOn:
			return o.resumeUnfinished(ctx, x)
		case lifecycle.Hurry:
			return false, o.wakeForNextRun(ctx, target)
		}
	}
	return false, o.resumeByID(ctx, id)
}

// resumeUnfinished lets x continue, and sends it the ends of children that it has missed. Checking all children of a
// large family takes long, so neither the lifting of a suspension nor a retry waits for the full check.
func (o Operator) resumeUnfinished(ctx context.Context, x *store.Execution) (hasChanged bool, _ error) {
	if x.Status == store.StatusSuspended {
		if err := o.reportOldestEnds(ctx, x); err != nil {
			return false, err
		}
		return true, o.replayOrResume(ctx, x)
	}
	if err := o.replayOrResume(ctx, x); err != nil {
		return false, err
	}
	sentAny, err := o.reportAllEnds(ctx, x)
	return sentAny || record.PositionIn(x).State.HoldsUp(), err
}

// replayOrResume replays the event that has parked the run x. If there is none, it resumes x.
func (o Operator) replayOrResume(ctx context.Context, x *store.Execution) error {
	if replayed, err := o.replayRun(ctx, x); replayed || err != nil {
		return err
	}
	return o.resumeByID(ctx, x.ID)
}

// resumeByID resumes what is stored under an id, or wakes the owner of its first event.
func (o Operator) resumeByID(ctx context.Context, id string) error {
	if err := o.change(ctx, id, lifecycle.Resume); !errors.Is(err, store.ErrNotFound) {
		return err
	}
	first, err := o.EventsOf("", id).Find(ctx, func(*store.InboxEntry) bool { return true })
	if err != nil {
		return err
	}
	if first == nil {
		return o.change(ctx, id, lifecycle.Resume) // the event may have been handled meanwhile
	}
	return o.Wake(ctx, first.DefinitionID, id)
}

// wakeForNextRun makes the owner try, without further delay, the event that begins the next run of a finished id. It
// does not store that run, since the event may still turn out to begin nothing.
func (o Operator) wakeForNextRun(ctx context.Context, target *lifecycle.Target) error {
	decision, err := o.decideAction(ctx, lifecycle.Resume, target)
	if decision != lifecycle.ChangeNextRun {
		return err
	}
	return o.Wake(ctx, target.Stored.DefinitionID, target.Stored.ID)
}

// change applies an input to an execution that is stored.
func (o Operator) change(ctx context.Context, id string, in lifecycle.Input) error {
	if err := process.ErrIfOwn(id); err != nil {
		return err
	}
	replacesRecord, holdsNothing := false, false
	err := o.Update(ctx, id, func(c *store.Commit) error {
		x := c.Execution
		if why, err := o.RefuseRecord(ctx, x); why != nil || err != nil {
			return errors.Join(why, err)
		}
		if in == lifecycle.Suspend && record.PhaseOf(x) == record.Suspended {
			return ErrUnchanged
		}
		target := o.targetOf(x)
		decision, err := o.decideAction(ctx, in, target)
		if err != nil {
			return err
		}
		replacesRecord = false
		isBetweenRuns := decision == lifecycle.ChangeNothing && x.Status.Finished() && record.IsReusable(x)
		holdsNothing = in == lifecycle.Suspend && isBetweenRuns
		switch decision {
		case lifecycle.ChangeNothing:
			return store.ErrSkip
		case lifecycle.TerminateAgain:
			return o.cancelAllEvents(ctx, x)
		case lifecycle.ChangeNextRun:
			x = record.Restarted(x)
			record.SetParentFromStart(x, target.NextRun.Value)
		}
		s := o.apply(ctx, x, in, target.NextRun.Value)
		if decision == lifecycle.ChangeNextRun {
			replacesRecord = !o.addReplacedToHistory(ctx, s, target.Stored)
		}
		*c = s.Commit
		return s.Err
	})
	if err == nil && replacesRecord {
		o.reportReplaced(id, in)
	}
	if err == nil && holdsNothing {
		o.Log.Warn("fleet: nothing was suspended, since all work at this id has ended; what is sent to it later will run", "execution", id)
		return ErrUnchanged
	}
	return err
}

// reportReplaced is called when a change has replaced a finished run, without adding it to the history, by the next run
// of its id. It warns if the change was a suspension. Users know that the next end replaces the record, but do not
// expect a suspension to.
func (o Operator) reportReplaced(id string, in lifecycle.Input) {
	if in == lifecycle.Suspend {
		o.Log.Warn("fleet: suspending the work that waits at this id has replaced the record of the job or run that had finished there", "execution", id)
	}
}

// changeOrCreate is like change, but stores a new execution if only its first event exists so far. Then either this
// commit or the commit of that event's handler fails with a conflict.
func (o Operator) changeOrCreate(ctx context.Context, id string, in lifecycle.Input) error {
	release := hidden.Of(o.Store.Sync()).PreemptLockWaits(id)
	defer release()
	if err := o.change(ctx, id, in); !errors.Is(err, store.ErrNotFound) {
		return err
	}
	first, err := o.EventsOf("", id).Find(ctx, func(e *store.InboxEntry) bool {
		return queued.Reader{Process: o.Process}.Begins(nil, e)
	})
	if err != nil {
		return err
	}
	if first == nil {
		return o.change(ctx, id, in) // the event may have been handled meanwhile
	}
	x := record.New(first.DefinitionID, id)
	record.SetParentFromStart(x, first)
	return o.commitStep(ctx, o.apply(ctx, x, in, first))
}

// apply returns the step that carries out the lifecycle's verdict on an input, and wakes the owner. first is the event
// that would begin the execution, or nil if that is not known.
func (o Operator) apply(ctx context.Context, x *store.Execution, in lifecycle.Input, first *store.InboxEntry) *effects.Step {
	s := effects.New(ctx, o.Store.Sync(), x)
	switch lifecycle.On(in, x) {
	case lifecycle.End:
		s.Check(o.FindParent(ctx, x))
		if record.IsTypedRecord(x) {
			s.Check(o.cancelTimersOfRecord(ctx, s))
		}
		o.terminate(ctx, s, first)
	case lifecycle.Hold:
		record.Suspend(x)
	case lifecycle.GoOn:
		record.Resume(x)
	}
	s.Check(o.addWake(ctx, s))
	return s
}

func (o Operator) commitStep(ctx context.Context, s *effects.Step) error {
	if s.Err != nil {
		return s.Err
	}
	return o.Commit(ctx, &s.Commit)
}

// Commit stores a commit as a write of an operator's change.
func (o Operator) Commit(ctx context.Context, c *store.Commit) error {
	hidden.Of(c).ReloadsAfterConflict = true
	return overtime.Submit(ctx, func() *actor.CommitFuture { return o.Store.Commit(ctx, c) })
}

// Deliver sends events as a write of an operator's change.
func (o Operator) Deliver(ctx context.Context, sends ...store.Send) error {
	return overtime.Submit(ctx, func() *actor.DoneFuture { return o.Store.Send(ctx, sends...) })
}

// retryConflicts calls do again after each conflict, until the store's time limit has passed. It does not retry a
// refusal or [store.ErrGone]. do must be safe to repeat.
func (o Operator) retryConflicts(ctx context.Context, do func() error) error {
	pause, began := retry.Pauses(), time.Now()
	for {
		err := do()
		_, isRefused := errors.AsType[refusal](err)
		if !errors.Is(err, store.ErrConflict) || isRefused || errors.Is(err, store.ErrGone) || time.Since(began) > o.Store.Sync().TimeLimit() {
			return err
		}
		if !retry.Sleep(ctx, pause.NextBackOff()) {
			return fmt.Errorf("%w: %w", retry.Ended(ctx), err)
		}
	}
}

// untilKnown makes one write of a change, and repeats it a few times while its outcome is unknown. do must be
// idempotent.
func untilKnown(ctx context.Context, do func() error) error {
	return overtime.Write(ctx, func() error { return repeatWhileUnknown(ctx, do) })
}

// deleteUntilKnown is untilKnown for the store's deletions. They read before they write, so the first attempt gets no
// overtime. If that attempt is interrupted with an unknown outcome, the repetition determines the outcome.
func deleteUntilKnown(ctx context.Context, remove func(context.Context) error) error {
	ofAttempt := overtime.OnlyForFollowUp(ctx)
	return untilKnown(ctx, func() error {
		err := remove(ofAttempt)
		ofAttempt = ctx
		return err
	})
}

func repeatWhileUnknown(ctx context.Context, do func() error) error {
	err := do()
	for pause := 100 * time.Millisecond; errors.Is(err, store.ErrOutcomeUnknown) && pause < 5*time.Second && retry.Sleep(ctx, pause); pause *= 2 {
		// A request that was not accepted, or was interrupted, says nothing about the previous one.
		again := do()
		wasBrokenOff := again != nil && ctx.Err() != nil
		if !errors.Is(again, store.ErrUnavailable) && !wasBrokenOff {
			err = again
		}
	}
	return err
}

// addWake adds to s a wake event for the owner of its execution, if one is needed.
func (o Operator) addWake(ctx context.Context, s *effects.Step) error {
	definition := s.Commit.Execution.DefinitionID
	rule := o.needsWake
	if x := s.Commit.Execution; isLiveRun(x) || mayBeLeftEmpty(x) {
		rule = alwaysNeeded
	}
	needed, err := rule(ctx, definition, s.ID)
	if needed {
		s.SendUrgent(definition, s.ID, record.WakeKind)
	}
	return err
}

// isLiveRun reports whether x is a running workflow run, which gets a turn from a wake event. No other event may ever
// give it a turn, so it is woken even if no worker runs now.
func isLiveRun(x *store.Execution) bool { return record.IsRun(x) && x.Status == store.StatusRunning }

// needsWakeOrTurn is like needsWake, but also loads the execution and returns true for a live run: see isLiveRun.
func (o Operator) needsWakeOrTurn(ctx context.Context, definition, id string) (bool, error) {
	if needed, err := o.needsWake(ctx, definition, id); needed || err != nil {
		return needed, err
	}
	x, err := o.Store.Load(ctx, id).Await(ctx)
	if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrInvalidData) {
		return false, nil
	}
	return err == nil && x.DefinitionID == definition && isLiveRun(x), err
}

// needsWake reports whether an owner must be notified that an execution has changed. If the definition is retired or
// belongs to another service, a wake event would stay in the inbox forever.
func (o Operator) needsWake(ctx context.Context, definition, id string) (bool, error) {
	if isServed, err := o.isServed(ctx, definition); isServed || err != nil {
		return isServed, err
	}
	return o.EventsOf(definition, id).MayBeDue(ctx)
}

// isServed reports whether a definition has workers, or is defined in this process.
func (o Operator) isServed(ctx context.Context, definition string) (bool, error) {
	if o.Defines(definition) {
		return true, nil
	}
	return o.MayRunHandlers(ctx, definition)
}

// HasWorkers reports whether a process runs a definition.
func (o Operator) HasWorkers(ctx context.Context, definition string) (bool, error) {
	shares, err := coordination.LookAtSlots(ctx, o.Store.Sync().Engine(), record.SlotsOf(definition))
	_, runs := shares[record.SlotsOf(definition)]
	return runs, err
}

// replayRun replays the event that has parked a workflow's run, and reports whether there is one. The run
// stays halted until that is handled, so no other event overtakes it.
func (o Operator) replayRun(ctx context.Context, x *store.Execution) (bool, error) {
	id := record.RunParkedBy(x)
	if id == "" {
		return false, nil
	}
	e, err := o.EventsOf(x.DefinitionID, x.ID).FindLasting(ctx, func(e *store.InboxEntry) bool { return e.Parked && e.Event.ID == id })
	if e == nil {
		return false, err
	}
	if !record.IsHaltedBy(x, e) { // an operator has suspended it since
		halted := x.Clone()
		record.Halt(halted, e, "the run was resumed, and waits for a process to take the event")
		if err := o.commitStep(ctx, effects.New(ctx, o.Store.Sync(), halted)); err != nil {
			return false, err
		}
	}
	return true, o.Replay(ctx, e.Seq)
}
