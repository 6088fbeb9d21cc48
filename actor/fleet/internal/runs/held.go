package runs

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/actor/fleet/internal/turn"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/store"
)

// A question that cannot be decided yet is held: one commit takes it and sends it again, due later. So it holds up no
// other event, and its caller, operators and earlier releases find an ordinary delayed call.

func (t *runTurn) Hold(e turn.Event, until time.Time) {
	c := &t.step.Commit
	c.Sends = append(c.Sends, record.Hold(*e.InboxEntry, until))
}

func (t *runTurn) Held(after time.Time, each func([]turn.Event) error) error {
	seqs, err := t.task.Events().Lasting(t.task.Ctx, func(e *store.InboxEntry) bool {
		return !e.Parked && e.At.After(after) && !record.HeldUntil(&e.Event).IsZero() && !t.task.isForNewerCode(e)
	})
	if err != nil {
		return fault.Unreachable(err)
	}
	for len(seqs) > 0 {
		n := min(len(seqs), chunk)
		rows, _, err := t.readUnseen(seqs[:n], false)
		if err != nil {
			return fault.Unreachable(err)
		}
		var events []turn.Event
		for i := range rows {
			if rows[i].DefinitionID == t.task.Def.Name && rows[i].ExecutionID == t.task.ID {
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

// A question that this program has not declared is delegated to those that have. The run's other events wait behind a
// delegated one, so after offerFor it is held for offerPause, and then offered again.
const (
	offerFor   = 2 * time.Second
	offerPause = 10 * time.Second
)

// isForNewerCode reports whether an event is a question that this program has not declared.
func (t *executor) isForNewerCode(e *store.InboxEntry) bool {
	return t.causeOf(e) == turn.Asked && !t.Questions.Has(t.Def.Name, e.Event.Kind)
}

// wasOfferedInVain reports whether other programs have had their time to take an event.
func wasOfferedInVain(e *store.InboxEntry) bool {
	return e.Passed && time.Since(e.Event.CreatedTime) > offerFor && time.Since(record.HeldUntil(&e.Event)) > offerFor
}

// Declines takes a question back that no other program has taken, in order to hold it.
func (t *executor) Declines(e *store.InboxEntry, before bool) bool {
	if t.isForNewerCode(e) && wasOfferedInVain(e) {
		return false
	}
	return t.Executor.Declines(e, before)
}

// leaveToNewerCode takes the place of such a question's turn.
func leaveToNewerCode(s *effects.Step, h runlog.Header, e *store.InboxEntry) error {
	if !wasOfferedInVain(e) {
		return fault.Mismatch(fmt.Errorf("waits for a program that declares the question %.200q", e.Event.Kind))
	}
	x := s.Commit.Execution
	until := time.Now().Add(offerPause).Truncate(time.Millisecond)
	s.Commit.Sends = append(s.Commit.Sends, record.Hold(*e, until))
	h.HeldUntil = max(h.HeldUntil, until.UnixMicro())
	h.Stamp = "" // a run that is kept in memory has the header as it was
	record.Stand(x, record.PositionIn(x))
	return fault.Permanent(record.SetRunHeader(x, h))
}
