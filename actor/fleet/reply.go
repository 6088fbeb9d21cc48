package fleet

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/replies"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/retry"
	"github.com/quorate/quorate/store"
)

// RejectedError is a handler's refusal of a call: see [Reject].
type RejectedError struct {
	// Code is for programs, such as "seat_taken", and Message for people.
	Code    string `json:"code"`
	Message string `json:"message"`
}

// Error returns the code and the message.
func (e *RejectedError) Error() string { return "rejected: " + e.Code + ": " + e.Message }

// Reject returns the error with which a handler refuses a call. The event is removed, nothing of the step
// is stored, and the caller gets a [*RejectedError]. If the event was only sent, nobody would hear of
// that, so the error is [Permanent].
func Reject(code, message string) error { return Permanent(&RejectedError{code, message}) }

// replyWith answers the step's event, if that is a call.
func (s *step) replyWith(value any) error {
	if !record.IsCall(&s.event) {
		return nil
	}
	r, err := callReplied.encode(&s.event, value)
	s.commit.Replies = []store.Reply{r}
	return err
}

// answer sees to it that a call which the fold takes has a reply. before is the number of replies to
// earlier events, and stepped tells that a handler has run.
func (t *task) answer(f *fold, e *store.InboxEntry, before int, stepped bool) {
	t.r.answers.Store(true)
	var r store.Reply
	switch rejected, _ := errors.AsType[*RejectedError](f.err); {
	case rejected != nil:
		r, f.err = callRejected.encode(&e.Event, RejectedError{record.Storable(rejected.Code, record.MaxText), record.Storable(rejected.Message, record.MaxText)})
		// Only a commit finds out whether the handler saw the newest state.
		f.ran = f.ran || isRemembered(t.state) && record.HasStarted(t.state)
		if f.err == nil && record.IsHaltedBy(f.commit.Execution, e) {
			f.endHalt()
		}
	case f.err != nil, len(f.commit.Replies) > before, stepped && t.q.workflow != nil: // a run replies when it ends
		return
	case stepped && isExhausted(e):
		r, f.err = callFailed.encode(&e.Event, record.Storable(e.ExhaustedBy, record.MaxText))
	case stepped:
		r = callHandled.to(&e.Event)
	case record.IsWithdrawn(f.commit.Execution, e):
		r = callDiscarded.to(&e.Event)
	default:
		r = callStrayed.to(&e.Event)
	}
	if f.err == nil && !f.halted {
		f.commit.Replies = append(f.commit.Replies, r)
	}
}

// drop removes events without a commit. answers has a reply for each call among them, in order.
func (f *Fleet) drop(ctx context.Context, events []*store.InboxEntry, answers []store.Reply) error {
	var writes []*actor.DoneFuture
	if len(answers) > 0 {
		for _, e := range events {
			if record.IsCall(&e.Event) {
				writes = append(writes, f.store.Reply(ctx, e, answers[len(writes)]))
			}
		}
		events = slices.DeleteFunc(slices.Clone(events), func(e *store.InboxEntry) bool { return record.IsCall(&e.Event) })
	}
	_, first := f.store.DropEntries(ctx, events...).Await(ctx)
	for i, w := range writes {
		if _, err := w.Await(ctx); first == nil {
			first = err
		}
		f.replies.Check(answers[i].CallID) // another process may have answered first
	}
	return first
}

// discard is drop for events that an operator has given up.
func (f *Fleet) discard(ctx context.Context, events []*store.InboxEntry) error {
	var answers []store.Reply
	for _, e := range events {
		if record.IsCall(&e.Event) {
			answers = append(answers, callDiscarded.to(&e.Event))
		}
	}
	return f.drop(ctx, events, answers)
}

// expireReplies removes old replies until ctx ends, if this process has to do with calls.
func (r *runner) expireReplies(ctx context.Context) {
	for ok := true; ok; ok = retry.Sleep(ctx, purgeInterval) {
		if !r.answers.Load() {
			continue
		}
		if err := replies.Sweep(ctx, r.store.Sync()); err != nil && ctx.Err() == nil && r.isNews("replies") {
			r.log.Warn("fleet: expired replies cannot be removed", "error", err)
		}
	}
}
