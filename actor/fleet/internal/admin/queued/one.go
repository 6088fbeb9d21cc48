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

// PhaseOf returns the definition of an id, and its phase as operators see it. x is what is stored under it, or nil
// if only events wait.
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

// Latest returns the run of an id that was accepted last. If that is queued, it has [record.StatusQueued] and no
// state. Unless the stored one rules that out, it goes through the definition's backlog.
func (r Reader) Latest(ctx context.Context, definition, id string) (*store.Execution, error) {
	return r.latest(ctx, definition, id, lookup.Events.Find)
}

// LatestStarted is Latest for a job or workflow. Only a start begins one, and an index finds that.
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

// ErrQueued is what a definition's Load returns for a queued execution, if it was asked to by [WithQueuedCheck].
var ErrQueued = fmt.Errorf("the execution is queued: %w", store.ErrNotFound)

type queuedCheckKey struct{}

// WithQueuedCheck asks a definition's Load to tell whether an id is queued. That travels in the context, since the
// application's own function may stand between the two.
func WithQueuedCheck(ctx context.Context, id string) context.Context {
	return context.WithValue(ctx, queuedCheckKey{}, id)
}

// WantsQueuedCheck reports whether [WithQueuedCheck] has asked about an id.
func WantsQueuedCheck(ctx context.Context, id string) bool { return ctx.Value(queuedCheckKey{}) == id }
