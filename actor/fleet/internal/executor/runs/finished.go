package runs

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// This file handles the messages and starts that arrive after a run has finished.
//
// An operator may retry a failed run, unless it is a child. The retry receives the messages that arrive in between. They
// are parked as strays, and the retry takes them from there. A workflow that drops its strays stores them in its journal instead.

const (
	// maxLateBytes limits the size of the messages that a failed run stores. Each message counts as at least
	// minLateBytes, which also limits their number.
	maxLateBytes = 1 << 20
	minLateBytes = 1 << 10
)

var errTooManyLateMessages = fmt.Errorf("%w: the run has failed, and keeps no more messages; replay it once the run is mended", record.ErrRefused)

// isLateMessage reports whether the stray event e is a message that a failed run should store for its retry. A call is
// not, because its caller is told that it came too late.
func (ex *executor) isLateMessage(e *store.InboxEntry) bool {
	x := ex.handlers.PendingCommit().Execution
	mayBeRetried := x.Status == store.StatusFailed && record.IsRun(x) && x.ParentID == ""
	isMessage := !record.IsCall(&e.Event) && ex.causeOf(e) == turn.Messaged
	return mayBeRetried && isMessage && ex.def.DropStrays
}

// Missed implements [turn.Inbox].
func (t *runTurn) Missed(journal []*runlog.Entry) (events []turn.Event, _ error) {
	ex := t.executor
	var strays []*store.InboxEntry
	err := ex.visitLasting(func(e *store.InboxEntry) {
		if lifecycle.IsParkedStray(e) {
			strays = append(strays, new(*e))
		}
	})
	if err != nil {
		return nil, fault.Unreachable(err)
	}
	for _, e := range lifecycle.MissedByRun(t.pending.Commit.Execution, journal, strays) {
		if ex.causeOf(e) == turn.Messaged {
			e.Replayed = true // The journal may know it as returned.
			events = append(events, turn.Event{Cause: turn.Messaged, InboxEntry: e})
		}
	}
	return events, nil
}

// storeLateMessage logs the message e as a stray, and appends it to the failed run's journal as not yet received. If
// the run has stored too many such messages, it returns an error that parks e.
func (ex *executor) storeLateMessage(e *store.InboxEntry) error {
	s := ex.handlers.NewStep(e)
	x := s.Commit.Execution
	value := json.RawMessage(record.Unpack(e.Event.Data))
	h, _, err := runlog.HeaderOf(x)
	if err != nil {
		return fault.Permanent(err)
	}
	h.LateBytes += max(len(e.Event.Kind)+len(value), minLateBytes)
	if h.LateBytes > maxLateBytes {
		return fault.Permanent(errTooManyLateMessages)
	}
	if err := ex.handlers.ApplyVerdict(lifecycle.Stray, e); err != nil {
		return err
	}
	message := &runlog.Entry{
		Index: h.Entries,
		Kind:  runlog.Message,
		Shape: record.PayloadOf(&e.Event).Shape,
		State: runlog.Waiting,
		Name:  e.Event.Kind,
		Event: e.Event.ID,
		Value: value,
		Began: arrivalMicros(e),
	}
	h.Entries++
	// runlog.Write stores h.Position, which HeaderOf does not fill in. Keep the position that the run has.
	h.Position = record.PositionIn(x)
	// The journal now has a message. MailUnknown stays as it is, so that a retry still looks for parked messages.
	if h.Mail == runlog.MailNone {
		h.Mail = runlog.MailKept
	}
	s.Check(fault.Permanent(runlog.Write(ex.store.Sync(), &s.Commit, h, []*runlog.Entry{message}, noRequiredEvent)))
	return ex.handlers.AddStep(s)
}

// arrivalMicros returns when the message e arrived, in Unix microseconds: when it was sent, or when it became due if
// that is later. The result is never in the future.
func arrivalMicros(e *store.InboxEntry) int64 {
	sentOrDue := max(e.Event.CreatedTime.UnixMicro(), e.At.UnixMicro())
	return min(time.Now().UnixMicro(), sentOrDue)
}

// replyWithOutcome answers the call e, which would start a run that has already finished, with that run's outcome. If
// the outcome is a failure, the run may also record the reply. A retry of the run then removes the reply, so that a
// repeated call waits for the new outcome.
func (ex *executor) replyWithOutcome(e *store.InboxEntry) error {
	s := ex.handlers.NewStep(e)
	x := s.Commit.Execution
	data, err := effects.OutcomeOfRun(x)
	if err != nil {
		return err
	}
	// A retry of the run finds the reply's row by its expiry, so use the precision with which that is stored.
	expires := record.ReplyExpiry(&e.Event).Truncate(time.Millisecond)
	reply := store.Reply{CallID: record.CallID(&e.Event), Expires: expires, Data: data}
	commit := ex.handlers.PendingCommit()
	commit.Replies = append(commit.Replies, reply)
	// Another run gets its reply as an event, so there is no row that a retry could remove.
	if _, isCalledByRun := record.CallingRunOf(&e.Event); isCalledByRun {
		return nil
	}
	hasChanged := record.RememberFailureReplies(x, []store.Reply{reply})
	if !hasChanged {
		return nil // The reply alone does not need the run to be stored.
	}
	record.PrepareUnrelatedCommit(x) // The run does not move, so its stored position must stay valid.
	return ex.handlers.AddStep(s)
}
