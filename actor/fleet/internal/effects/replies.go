package effects

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
)

// Reply answers the step's event, if that is a call.
func (s *Step) Reply(value any) error {
	if !record.IsCall(&s.Event) {
		return nil
	}
	r, err := replies.CallReplied.Encode(&s.Event, value)
	if err == nil {
		err = checkReply(value)
	}
	replies.SetShape(&r.Data, record.ShapeOf(value))
	s.Commit.Replies = []store.Reply{r}
	return err
}

// checkReply refuses a reply of which JSON has left out a field.
func checkReply(value any) error {
	if err := statejson.CheckSkipped(value); err != nil {
		return fault.BadValue(fmt.Errorf("the reply: %w", err))
	}
	return nil
}

// AnswerCallers replies to the calls that wait for an execution which has finished.
func (s *Step) AnswerCallers() {
	x := s.Commit.Execution
	all := record.TakeCallers(x)
	if len(all) == 0 {
		return
	}
	data, err := OutcomeOfRun(x)
	s.Check(err)
	earliestExpiry := time.Now().Add(record.ReplyLife)
	if record.HasOutlastedKeys(x.CreatedAt) { // The run does not know which of its calls have a key.
		earliestExpiry = record.KeyedReplyExpiry(x.CreatedAt)
	}
	// A large result for many calls would be too much for one commit. A wake event continues with the remaining calls.
	const maxBytes = 8 << 20
	runs, bytes, before := record.CallingRuns(x), 0, len(s.Commit.Replies)
	for key, expires := range all {
		if bytes > maxBytes {
			s.Check(record.SetCallers(x, all))
			s.SendUrgent(x.DefinitionID, x.ID, record.WakeKind)
			break
		}
		bytes += len(data.Raw())
		delete(all, key)
		expires = max(expires, earliestExpiry.UnixMilli())
		r := store.Reply{CallID: strings.TrimPrefix(key, record.CallerPrefix), Expires: time.UnixMilli(expires), Data: data}
		if run, found := runs[r.CallID]; found {
			s.Commit.Sends = append(s.Commit.Sends, replies.ToRun(run, r))
			delete(runs, r.CallID)
		} else {
			s.Commit.Replies = append(s.Commit.Replies, r)
		}
	}
	s.Check(record.SetCallingRuns(x, runs))
	record.RememberFailureReplies(x, s.Commit.Replies[before:])
}

// OutcomeOfRun returns the reply that reports the outcome of a finished run.
func OutcomeOfRun(x *store.Execution) (store.Object, error) {
	switch x.Status {
	case store.StatusDone:
		data, err := replies.CallReplied.With(json.RawMessage(record.Unpack(x.Context)))
		replies.SetShape(&data, record.ResultMark.Of(x))
		return data, err
	case store.StatusCancelled:
		return replies.CallEnded.With(runlog.NewError(CancelledAs(x.Outcome)))
	}
	if h, _, _ := runlog.HeaderOf(x); h.Failure != nil {
		return replies.CallEnded.With(h.Failure)
	}
	return replies.CallEnded.With(runlog.NewError(errors.New(x.Error)))
}

// CancelledAs returns the error of a run or a child that was cancelled.
func CancelledAs(outcome string) error {
	if outcome == record.Cancelled {
		return runlog.ErrCancelled
	}
	return fmt.Errorf("%w: %s", runlog.ErrCancelled, outcome)
}
