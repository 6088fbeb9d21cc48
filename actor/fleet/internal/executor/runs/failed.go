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
	lateRoom     = 1 << 20
	minLateBytes = 1 << 10
)

var errNoLateRoom = fmt.Errorf("%w: the run has failed, and keeps no more messages; replay it once the run is mended", record.ErrRefused)

// missesMessage reports whether a stray is a message that a second try should get. A caller hears that its call is a stray.
func (t *executor) missesMessage(e *store.InboxEntry) bool {
	x := t.handlers.Pending().Execution
	mayGoOn := x.Status == store.StatusFailed && record.IsRun(x) && x.ParentID == ""
	isMessage := !record.IsCall(&e.Event) && t.causeOf(e) == turn.Messaged
	return mayGoOn && isMessage && !t.def.ParkStrays
}

// keepLate reports a message as a stray, and adds it to those that the failed run has not received.
func (t *executor) keepLate(e *store.InboxEntry) error {
	s := t.handlers.StepFor(e)
	x, value := s.Commit.Execution, json.RawMessage(record.Unpack(e.Event.Data))
	h, _, err := runlog.HeaderOf(x)
	if err != nil {
		return fault.Permanent(err)
	}
	h.LateBytes += max(len(e.Event.Kind)+len(value), minLateBytes)
	if h.LateBytes > lateRoom {
		return fault.Permanent(errNoLateRoom)
	}
	if err := t.handlers.Apply(lifecycle.Stray, e); err != nil {
		return err
	}
	arrived := min(time.Now().UnixMicro(), max(e.Event.CreatedTime.UnixMicro(), e.At.UnixMicro()))
	message := &runlog.Entry{Place: h.Entries, Kind: runlog.Message, State: runlog.Waiting, Name: e.Event.Kind, Event: e.Event.ID, Value: value, Began: arrived}
	h.Entries++
	h.Position = record.PositionIn(x)
	if h.Mail == runlog.MailNone {
		h.Mail = runlog.MailKept
	}
	s.Check(fault.Permanent(runlog.Write(t.store.Sync(), &s.Commit, h, []*runlog.Entry{message}, nil)))
	return t.handlers.Add(s)
}

// join answers a call that would start a finished run with that run's outcome.
func (t *executor) join(e *store.InboxEntry) error {
	s := t.handlers.StepFor(e)
	x := s.Commit.Execution
	data, err := effects.OutcomeOfRun(x)
	if err != nil {
		return err
	}
	expires := record.ReplyExpiry(&e.Event).Truncate(time.Millisecond) // as it is stored, since a second try finds the row by it
	reply := store.Reply{CallID: record.CallID(&e.Event), Expires: expires, Data: data}
	t.handlers.Pending().Replies = append(t.handlers.Pending().Replies, reply)
	if _, byRun := record.CallingRunOf(&e.Event); byRun || !record.NoteTold(x, []store.Reply{reply}) {
		return nil
	}
	record.KeepAsItIs(x)
	return t.handlers.Add(s)
}
