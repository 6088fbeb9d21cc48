package fleet

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/replies"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/replicated"
	"github.com/quorate/quorate/internal/retry"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A call that starts a run outlives its event. History notes it, and the commit that ends the run replies.

const maxCallers = 1000

func (s *step) addCaller() error {
	n, err := record.AddCaller(s.commit.Execution, &s.event)
	if n > maxCallers {
		return Reject("too_many_calls", fmt.Sprintf("%d calls wait for the run already; use flow.Result", maxCallers))
	}
	return Permanent(err)
}

// answerCallers replies to the calls that wait for an execution which has finished.
func (s *step) answerCallers() {
	x := s.commit.Execution
	all := record.TakeCallers(x)
	if len(all) == 0 {
		return
	}
	data, err := outcomeOfRun(x)
	s.fail(err)
	// A large result for many calls would be too much for the commit. A wake event brings on the rest.
	const maxBytes = 8 << 20
	for key, expires := range all {
		if len(s.commit.Replies)*len(data.Raw()) > maxBytes {
			s.fail(record.SetCallers(x, all))
			s.send(atOnce, "", x.DefinitionID, x.ID, record.WakeKind, nil)
			return
		}
		delete(all, key)
		expires = max(expires, time.Now().Add(record.ReplyLife).UnixMilli())
		s.commit.Replies = append(s.commit.Replies, store.Reply{CallID: strings.TrimPrefix(key, record.CallerPrefix), Expires: time.UnixMilli(expires), Data: data})
	}
}

func replyOfRun(x *store.Execution, call *store.Event) (store.Reply, error) {
	data, err := outcomeOfRun(x)
	return store.Reply{CallID: record.CallID(call), Expires: record.ReplyExpiry(call), Data: data}, err
}

// outcomeOfRun returns the reply that stands for a finished run.
func outcomeOfRun(x *store.Execution) (store.Object, error) {
	switch x.Status {
	case store.StatusDone:
		return callReplied.with(unpackJSON(x.Context))
	case store.StatusCancelled:
		return callEnded.with(runlog.NewError(cancelledAs(x.Outcome)))
	}
	if h, _, _ := runlog.HeaderOf(x); h.Failure != nil {
		return callEnded.with(h.Failure)
	}
	return callEnded.with(runlog.NewError(errors.New(x.Error)))
}

// awaitRun reads a run until it has ended or is parked.
func awaitRun(ctx context.Context, f *Fleet, definition, id string, out any) error {
	if inHandler(ctx) {
		return errInHandler
	}
	began, search := time.Now(), time.Time{}
	_, hasDeadline := ctx.Deadline()
	for {
		x, err := f.loadRun(ctx, definition, id)
		if err == nil && (x == nil || x.Status.Finished() && record.IsReusable(x)) {
			x = nil
			if !time.Now().Before(search) { // rarely, since that goes through the backlog
				x, err = f.unlessStarting(ctx, definition, id)
				search = time.Now().Add(min(time.Since(began), time.Minute))
			}
		}
		if x != nil {
			x, err = f.unlessResuming(ctx, x)
		}
		if x != nil && x.Status.Finished() {
			x, err = f.ifReplicated(ctx, x)
		}
		reason, halted := "", false
		if x != nil {
			reason, halted = record.HaltReason(x)
		}
		switch {
		case errors.Is(err, store.ErrNotFound), errors.Is(err, store.ErrInvalid), errors.Is(err, ErrParked):
			return err
		case errors.Is(err, store.ErrInvalidData), errors.Is(err, store.ErrClosed):
			return unanswered(err, nil)
		case x != nil && x.Status.Finished():
			data, err := outcomeOfRun(x)
			if err != nil {
				return err
			}
			return decodeResult(replies.Result{State: replies.Answered, Text: data.Raw()}, out)
		case halted:
			return decodeResult(replies.Result{State: replies.Parked, Text: reason}, out)
		case f.options.flow.Verify && !hasDeadline && time.Since(began) > time.Minute: // polling keeps fake time going for ever
			return unanswered(errors.New("fleettest: the run has not ended within a minute; call Wait or Advance first"), err)
		case !retry.Sleep(ctx, min(max(time.Since(began)/4, 2*time.Millisecond), 500*time.Millisecond)):
			return unanswered(retry.Ended(ctx), err)
		}
	}
}

// ifReplicated returns x once a failover to a synchronous standby would keep it, or nil if it has changed.
func (f *Fleet) ifReplicated(ctx context.Context, x *store.Execution) (*store.Execution, error) {
	s := f.store.Sync()
	if s.Traits().Dialect != engine.PostgreSQL {
		return x, nil
	}
	kept, err := s.Load(replicated.Require(ctx), x.ID)
	if errors.Is(err, store.ErrNotFound) || err == nil && kept.Version != x.Version {
		return nil, nil
	}
	return kept, err
}

// loadRun returns nil if there is no execution.
func (f *Fleet) loadRun(ctx context.Context, definition, id string) (*store.Execution, error) {
	x, err := f.store.Load(ctx, id).Await(ctx)
	switch {
	case errors.Is(err, store.ErrNotFound):
		return nil, nil
	case err == nil && x.DefinitionID != definition:
		return nil, fmt.Errorf("the execution is of another definition, %q: %w", x.DefinitionID, store.ErrNotFound)
	}
	return x, err
}

// unlessStarting returns the latest run of an id, or nil while an event waits that begins a new one.
func (f *Fleet) unlessStarting(ctx context.Context, definition, id string) (*store.Execution, error) {
	var parked []int64
	start, err := f.eventsOf(definition, id).Find(ctx, func(e *store.InboxEntry) bool {
		if e.Event.Kind == Start && e.Parked {
			parked = []int64{e.Seq}
		}
		return e.Event.Kind == Start && !e.Parked
	})
	if start != nil || err != nil {
		return nil, err
	}
	switch x, err := f.loadRun(ctx, definition, id); { // the event may have been handled meanwhile
	case x != nil || err != nil:
		return x, err
	case parked != nil:
		rows, err := f.entries(ctx, parked, true) // with its error
		if len(rows) == 0 {
			return nil, err
		}
		return nil, decodeResult(replies.Result{State: replies.Parked, Text: rows[0].Error}, nil)
	}
	return nil, store.ErrNotFound
}
