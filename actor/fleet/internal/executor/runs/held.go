package runs

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/store"
)

// A question is an event that the run's function answers. If the run cannot answer it yet, the question is held: one
// commit removes the event and sends it again with a later due time. A held question therefore blocks no other event,
// and looks like an ordinary delayed call to its caller and to operators.

// Hold implements [turn.Questions]. It adds a copy of e that is due at until to the next commit.
func (t *runTurn) Hold(e turn.Event, until time.Time) {
	c := &t.pending.Commit
	c.Sends = append(c.Sends, record.DeferQuestion(*e.InboxEntry, until))
}

// Held implements [turn.Questions]. It finds the questions in the inbox that are held beyond the time after, and passes
// them to the function each, in groups of up to eventsPerRead. It skips those that this program has not declared, and
// those that the turn has already read.
func (t *runTurn) Held(after time.Time, each func([]turn.Event) error) error {
	ex := t.executor
	seqs, err := ex.inbox.Lasting(ex.ctx, func(e *store.InboxEntry) bool {
		isDueLater := !e.Parked && e.At.After(after)
		return isDueLater && wasHeld(e) && !ex.isForNewerCode(e)
	})
	if err != nil {
		return fault.Unreachable(err)
	}
	for len(seqs) > 0 {
		n := min(len(seqs), eventsPerRead)
		rows, _, err := t.readUnseen(seqs[:n], unparkedEvents)
		if err != nil {
			return fault.Unreachable(err)
		}
		var events []turn.Event
		for i := range rows {
			if ex.isForThisRun(&rows[i]) {
				events = append(events, turn.Event{Cause: turn.Asked, InboxEntry: &rows[i]})
			}
		}
		if err := each(events); err != nil {
			return err
		}
		seqs = seqs[n:]
	}
	return nil
}

// wasHeld reports whether e is a copy of a question that [record.DeferQuestion] has made.
func wasHeld(e *store.InboxEntry) bool { return !record.DeferredUntil(&e.Event).IsZero() }

// overtakesHeld reports whether a turn for the question e might answer it before earlier questions that are held.
//
// Questions that arrive during a step's backoff are held until the run's timer ends the backoff. If e is due before
// that time, the inbox puts it ahead of them, however late it is handled. If the backoff is over by then, e's turn
// would run the step and answer e first. A question that has had a turn before does not count as overtaking.
func overtakesHeld(h runlog.Header, e *store.InboxEntry) bool {
	const timeToReachStep = time.Second // a generous estimate of how long a turn takes to get to its step
	hasHeldQuestions := h.DeferredUntil != 0
	heldUntil, timerDue := time.UnixMicro(h.DeferredUntil), time.UnixMicro(h.Wake)
	areHeldForTimer := hasHeldQuestions && heldUntil.Sub(timerDue).Abs() < time.Millisecond
	hadTurnBefore := e.Replayed || h.EventInProgress == e.Event.ID
	isAheadInInbox := e.At.Before(heldUntil)
	mayEndBackoff := isAheadInInbox && time.Until(heldUntil) < timeToReachStep
	return areHeldForTimer && !hadTurnBefore && mayEndBackoff
}

// holdBehindOthers holds the question e until the other held questions are due, instead of giving the run a turn. That
// keeps the questions in order: see [overtakesHeld].
func holdBehindOthers(s *effects.Step, h runlog.Header, e *store.InboxEntry) {
	s.Commit.Sends = append(s.Commit.Sends, record.DeferQuestion(*e, time.UnixMicro(h.DeferredUntil)))
	keepPosition(s.Commit.Execution)
}

// keepPosition records the position of the run x again, for a commit that does not move the run. A stored position is
// valid for only one version of the execution, so listings would otherwise stop showing which step the run is at.
func keepPosition(x *store.Execution) { record.SetPosition(x, record.PositionIn(x)) }

// A question that this program has not declared is delegated, so that a newer program can answer it. But the run's
// other events wait behind a delegated event. If nobody has taken the question after delegationPeriod, it is therefore
// held for delegationPause, and then delegated again.
const (
	delegationPeriod = 2 * time.Second
	delegationPause  = 10 * time.Second
)

// isForNewerCode reports whether e is a question that this program has not declared.
func (ex *executor) isForNewerCode(e *store.InboxEntry) bool {
	return ex.causeOf(e) == turn.Asked && !ex.process.Questions.Has(ex.def.Name, e.Event.Kind)
}

// delegationHasExpired reports whether e is delegated, and other programs have had delegationPeriod to take it since it
// was sent or last held.
func delegationHasExpired(e *store.InboxEntry) bool {
	if !e.Passed {
		return false
	}
	return time.Since(e.Event.CreatedTime) > delegationPeriod &&
		time.Since(record.DeferredUntil(&e.Event)) > delegationPeriod
}

// newMarkerPeriod is how long a marker counts as new in [executor.Declines]. It is well above the time between two
// checks of a delegated event.
const newMarkerPeriod = 2 * time.Minute

// Declines reports whether this program leaves the delegated event e to other programs. It differs from package
// handlers in two cases:
//
//   - It accepts an undeclared question that no other program has taken, in order to hold it.
//   - It ignores declinedBefore if the workflow's code has recently reached a marker that this process did not know.
//     The run may have been declined only because that marker seemed to be missing.
func (ex *executor) Declines(e *store.InboxEntry, declinedBefore bool) bool {
	if ex.isForNewerCode(e) && delegationHasExpired(e) {
		return false
	}
	isStillDeclined := declinedBefore && !ex.process.NewMarkers.HasWithin(ex.def.Name, newMarkerPeriod)
	return ex.handlers.Declines(e, isStillDeclined)
}

// leaveToNewerCode handles a question that this program has not declared, instead of giving the run a turn. At first it
// returns an error that delegates the question. Once that delegation has expired, it holds the question.
func leaveToNewerCode(s *effects.Step, h runlog.Header, e *store.InboxEntry) error {
	if !delegationHasExpired(e) {
		return fault.Mismatch(fmt.Errorf("waits for a program that declares the question %.200q", e.Event.Kind))
	}
	x := s.Commit.Execution
	until := time.Now().Add(delegationPause).Truncate(time.Millisecond)
	s.Commit.Sends = append(s.Commit.Sends, record.DeferQuestion(*e, until))
	// DeferredUntil tells later turns that there are held questions. A copy of the run in memory would not know that.
	h.DeferredUntil = max(h.DeferredUntil, until.UnixMicro())
	invalidateCopyInMemory(&h)
	keepPosition(x)
	return fault.Permanent(record.SetRunHeader(x, h))
}
