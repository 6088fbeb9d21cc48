package queued

import (
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// PhaseOf returns the definition of an id, and its phase as operators see it. x is the execution stored under the id,
// or nil if only events wait.
func (r Reader) PhaseOf(x *store.Execution, waiting []store.InboxEntry) (definition, phase string) {
	first := slices.IndexFunc(waiting, func(e store.InboxEntry) bool { return r.Begins(x, &e) })
	switch {
	case first >= 0:
		definition, phase = waiting[first].DefinitionID, record.Queued.String()
	case x == nil:
		return waiting[0].DefinitionID, ""
	case x.Status.Finished():
		return x.DefinitionID, record.Finished.String()
	default:
		definition, phase = x.DefinitionID, record.PhaseOf(x).String()
	}
	cancels := func(e store.InboxEntry) bool {
		if e.DefinitionID != definition || !lifecycle.IsCancelRequest(&e) {
			return false
		}
		// A request to cancel does not cover an event that was sent after it.
		return first < 0 || waiting[first].Seq < e.Seq || waiting[first].Replayed
	}
	if slices.ContainsFunc(waiting, cancels) || x != nil && x.Status == store.StatusCancelling {
		phase = record.Cancelling
	}
	return definition, phase
}

// Latest returns the run of an id that was accepted last. A queued run has [record.StatusQueued] and no state. Latest
// searches the definition's backlog, unless the stored execution rules out a queued run.
func (r Reader) Latest(ctx context.Context, definition, id string) (*store.Execution, error) {
	return r.latest(ctx, definition, id, lookup.Events.Find)
}

// LatestStarted is Latest for a job or workflow. Only a start event begins one, and an index finds starts without a
// search.
func (r Reader) LatestStarted(ctx context.Context, definition, id string) (*store.Execution, error) {
	if rules := r.Rules(definition); rules != nil && !rules.Job && !rules.Workflow {
		return r.Latest(ctx, definition, id)
	}
	return r.latest(ctx, definition, id, lookup.Events.FindStart)
}

type findFunc func(lookup.Events, context.Context, func(*store.InboxEntry) bool) (*store.InboxEntry, error)

func (r Reader) latest(ctx context.Context, definition, id string, find findFunc) (*store.Execution, error) {
	x, err := r.LoadOf(ctx, definition, id)
	for err == nil && (x == nil || r.mayBegin(x)) {
		var first *store.InboxEntry
		if first, err = find(r.EventsOf(definition, id), ctx, func(e *store.InboxEntry) bool { return r.Begins(x, e) && !lifecycle.IsSuperseded(x, e) }); err != nil {
			break
		}
		before := x
		if x, err = r.LoadOf(ctx, definition, id); err != nil || first == nil { // the event may have been handled meanwhile
			break
		}
		stillAbsent := x == nil && before == nil
		if stillAbsent || isSameVersion(x, before) {
			next := (&Execution{Stored: x, First: first}).Next()
			next.Status, next.CreatedAt = record.StatusQueued, first.Event.CreatedTime
			return next, nil
		}
	}
	if err != nil {
		return nil, err
	} else if x == nil {
		return nil, &store.NotFoundError{ID: id}
	}
	return x, nil
}

// ErrQueued is returned by a definition's Load for a queued execution, if the context is from [WithQueuedCheck].
var ErrQueued = fmt.Errorf("the execution is queued: %w", store.ErrNotFound)

type queuedCheckKey struct{}

// WithQueuedCheck returns a context that makes a definition's Load return [ErrQueued] if id is queued. The request
// travels in the context because the application's own function may sit between the caller and Load.
func WithQueuedCheck(ctx context.Context, id string) context.Context {
	return context.WithValue(ctx, queuedCheckKey{}, id)
}

// WantsQueuedCheck reports whether ctx is from [WithQueuedCheck] for id.
func WantsQueuedCheck(ctx context.Context, id string) bool { return ctx.Value(queuedCheckKey{}) == id }
