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

// A question that cannot be decided yet is held: one commit takes it and sends it again, due later. So it holds up no
// other event, and its caller, operators and earlier releases find an ordinary delayed call.

func (t *runTurn) Hold(e turn.Event, until time.Time) {
	c := &t.step.Commit
	c.Sends = append(c.Sends, record.Hold(*e.InboxEntry, until))
}

func (t *runTurn) Held(after time.Time, each func([]turn.Event) error) error {
	seqs, err := t.executor.inbox.Lasting(t.executor.ctx, func(e *store.InboxEntry) bool {
		isHeld := !e.Parked && e.At.After(after) && !record.HeldUntil(&e.Event).IsZero()
		return isHeld && !t.executor.isForNewerCode(e)
	})
	if err != nil {
		return fault.Unreachable(err)
	}
	for len(seqs) > 0 {
		n := min(len(seqs), eventsPerRead)
		rows, _, err := t.readUnseen(seqs[:n], false)
		if err != nil {
			return fault.Unreachable(err)
		}
		var events []turn.Event
		for i := range rows {
			if rows[i].DefinitionID == t.executor.def.Name && rows[i].ExecutionID == t.executor.id {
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

// overtakesHeld reports whether a call's turn might end the backoff for which earlier calls are held, and so answer it before
// them. The inbox puts it first if it was sent before the backoff's end, however late it is handled.
func overtakesHeld(h runlog.Header, e *store.InboxEntry) bool {
	const timeToReachStep = time.Second // is ample for a turn to come to its step
	until, wake := time.UnixMicro(h.HeldUntil), time.UnixMicro(h.Wake)
	areHeldForTimer := h.HeldUntil != 0 && until.Sub(wake).Abs() < time.Millisecond
	isBegun := e.Replayed || h.Holding == e.Event.ID
	mayEndBackoff := e.At.Before(until) && time.Until(until) < timeToReachStep
	return areHeldForTimer && !isBegun && mayEndBackoff
}

// holdBehindOthers takes the place of such a call's turn.
func holdBehindOthers(s *effects.Step, h runlog.Header, e *store.InboxEntry) {
	x := s.Commit.Execution
	s.Commit.Sends = append(s.Commit.Sends, record.Hold(*e, time.UnixMicro(h.HeldUntil)))
	record.Stand(x, record.PositionIn(x))
}

// A question that this program has not declared is delegated to those that have. The run's other events wait behind a
// delegated one, so after offerFor it is held for offerPause, and then offered again.
const (
	delegationPeriod = 2 * time.Second
	delegationPause  = 10 * time.Second
)

// isForNewerCode reports whether an event is a question that this program has not declared.
func (ex *executor) isForNewerCode(e *store.InboxEntry) bool {
	return ex.causeOf(e) == turn.Asked && !ex.process.Questions.Has(ex.def.Name, e.Event.Kind)
}

// wasOfferedInVain reports whether other programs have had their time to take an event.
func delegationHasExpired(e *store.InboxEntry) bool {
	return e.Passed && time.Since(e.Event.CreatedTime) > delegationPeriod && time.Since(record.HeldUntil(&e.Event)) > delegationPeriod
}

// markerIsNewFor is well above the time between two looks at a delegated event.
const newMarkerPeriod = 2 * time.Minute

// Declines takes a question back that no other program has taken, in order to hold it. It also takes back any event once the
// code has shown another marker, since the run may have been left for lack of that.
func (ex *executor) Declines(e *store.InboxEntry, before bool) bool {
	if ex.isForNewerCode(e) && delegationHasExpired(e) {
		return false
	}
	stillHolds := before && !ex.process.NewMarkers.HasWithin(ex.def.Name, newMarkerPeriod)
	return ex.handlers.Declines(e, stillHolds)
}

// leaveToNewerCode takes the place of such a question's turn.
func leaveToNewerCode(s *effects.Step, h runlog.Header, e *store.InboxEntry) error {
	if !delegationHasExpired(e) {
		return fault.Mismatch(fmt.Errorf("waits for a program that declares the question %.200q", e.Event.Kind))
	}
	x := s.Commit.Execution
	until := time.Now().Add(delegationPause).Truncate(time.Millisecond)
	s.Commit.Sends = append(s.Commit.Sends, record.Hold(*e, until))
	h.HeldUntil = max(h.HeldUntil, until.UnixMicro())
	h.Stamp = "" // a run that is kept in memory has the header as it was
	record.Stand(x, record.PositionIn(x))
	return fault.Permanent(record.SetRunHeader(x, h))
}
