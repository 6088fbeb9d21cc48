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

// A run that has failed may get a second try, unless it is a child. This file keeps what comes meanwhile.

const (
	// lateRoom is how many bytes of messages a failed run keeps. Each takes at least minLateBytes of that.
	maxLateBytes = 1 << 20
	minLateBytes = 1 << 10
)

var errTooManyLateMessages = fmt.Errorf("%w: the run has failed, and keeps no more messages; replay it once the run is mended", record.ErrRefused)

// missesMessage reports whether a stray is a message that a second try should get. A caller hears that its call is a stray.
func (ex *executor) isLateMessage(e *store.InboxEntry) bool {
	x := ex.handlers.PendingCommit().Execution
	mayGoOn := x.Status == store.StatusFailed && record.IsRun(x) && x.ParentID == ""
	isMessage := !record.IsCall(&e.Event) && ex.causeOf(e) == turn.Messaged
	return mayGoOn && isMessage && !ex.def.ParkStrays
}

// keepLate reports a message as a stray, and adds it to those that the failed run has not received.
func (ex *executor) storeLateMessage(e *store.InboxEntry) error {
	s := ex.handlers.NewStep(e)
	x, value := s.Commit.Execution, json.RawMessage(record.Unpack(e.Event.Data))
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
	arrived := min(time.Now().UnixMicro(), max(e.Event.CreatedTime.UnixMicro(), e.At.UnixMicro()))
	message := &runlog.Entry{Place: h.Entries, Kind: runlog.Message, State: runlog.Waiting, Name: e.Event.Kind, Event: e.Event.ID, Value: value, Began: arrived}
	h.Entries++
	h.Position = record.PositionIn(x)
	if h.Mail == runlog.MailNone {
		h.Mail = runlog.MailKept
	}
	s.Check(fault.Permanent(runlog.Write(ex.store.Sync(), &s.Commit, h, []*runlog.Entry{message}, nil)))
	return ex.handlers.AddStep(s)
}

// join answers a call that would start a finished run with that run's outcome.
func (ex *executor) replyWithOutcome(e *store.InboxEntry) error {
	s := ex.handlers.NewStep(e)
	x := s.Commit.Execution
	data, err := effects.OutcomeOfRun(x)
	if err != nil {
		return err
	}
	expires := record.ReplyExpiry(&e.Event).Truncate(time.Millisecond) // as it is stored, since a second try finds the row by it
	reply := store.Reply{CallID: record.CallID(&e.Event), Expires: expires, Data: data}
	ex.handlers.PendingCommit().Replies = append(ex.handlers.PendingCommit().Replies, reply)
	if _, byRun := record.CallingRunOf(&e.Event); byRun || !record.NoteTold(x, []store.Reply{reply}) {
		return nil
	}
	record.KeepAsItIs(x)
	return ex.handlers.AddStep(s)
}
