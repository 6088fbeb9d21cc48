package control

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// This file and standstill.go implement [stream.Work].

// Identify implements [stream.Work].
func (o Operator) Identify(ctx context.Context, id string) (who stream.Identity, _ error) {
	starts, x, err := o.startsAndStored(ctx, id)
	if err != nil {
		return who, err
	}
	var definition string
	switch {
	case x != nil:
		definition = x.DefinitionID
	case len(starts) > 0:
		definition = starts[0].DefinitionID
	default:
		return who, nil
	}
	who.Exists = true
	if x == nil || !record.HasEndedAsJob(x) {
		if kind, err := o.kindOf(ctx, definition); !kind.IsJob {
			return who, err
		}
	}
	who.IsJob = true
	isOver := func(e store.InboxEntry) bool { return e.DefinitionID != definition || !lifecycle.IsOpenJob(x, &e) }
	if open := slices.DeleteFunc(starts, isOver); len(open) > 0 {
		who.Job = latestJob(open).Event.ID
	} else if x != nil {
		who.Job = record.EmitterOf(x)
	}
	return who, nil
}

// latestJob returns the start of the due job that was sent last. If none is due, it returns the start that is due
// first, or else the last parked one. Unique starts do not count as due, because one may be merged into an earlier
// start, and then never runs under its own key.
func latestJob(starts []store.InboxEntry) store.InboxEntry {
	waiting := slices.DeleteFunc(slices.Clone(starts), func(e store.InboxEntry) bool { return e.Parked })
	if len(waiting) == 0 {
		return starts[len(starts)-1]
	}
	for _, e := range slices.Backward(waiting) {
		if !e.At.After(time.Now()) && !record.IsUnique(&e.Event) {
			return e
		}
	}
	return slices.MinFunc(waiting, func(a, b store.InboxEntry) int { return a.At.Compare(b.At) })
}

// startsAndStored returns the starts that wait at an id, and its execution or nil. It reads the starts first, so that a
// job which ends meanwhile is in one of the two results.
func (o Operator) startsAndStored(ctx context.Context, id string) (starts []store.InboxEntry, x *store.Execution, err error) {
	if starts, err = o.EventsOf("", id).Starts(ctx); err != nil {
		return nil, nil, err
	}
	x, err = o.loadOrNil(ctx, id)
	return starts, x, err
}

// Exists implements [stream.Work].
func (o Operator) Exists(ctx context.Context, id string) (bool, error) {
	if starts, x, err := o.startsAndStored(ctx, id); len(starts) > 0 || x != nil || err != nil { // That needs no search of the backlog.
		return err == nil, err
	}
	isWork := func(e *store.InboxEntry) bool {
		return !record.IsOwn(e) && !strings.HasPrefix(e.DefinitionID, record.PublisherPrefix)
	}
	if e, err := o.EventsOf("", id).Find(ctx, isWork); e != nil || err != nil {
		return e != nil, err
	}
	x, err := o.loadOrNil(ctx, id)
	return x != nil, err
}

// End implements [stream.Work].
func (o Operator) End(ctx context.Context, id string) (*store.Execution, error) {
	x, err := o.Store.Load(ctx, id).Await(ctx)
	if err != nil {
		return nil, err
	}
	if isOver, err := o.isOver(ctx, x, continuesStream); !isOver {
		return nil, err
	}
	return x, nil
}

// EndOfJob implements [stream.Work].
func (o Operator) EndOfJob(ctx context.Context, id, key string) (*store.Execution, error) {
	starts, x, err := o.startsAndStored(ctx, id)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(starts, func(e store.InboxEntry) bool { return e.Event.ID == key })
	hasStart := i >= 0
	if hasStart && (x == nil || !record.IsCancelledEvent(x, &starts[i])) {
		return nil, o.standstillOfJob(ctx, x, &starts[i])
	}
	if x == nil {
		return nil, stream.ErrGap
	}
	emitter, prior := record.EmitterOf(x), record.StatusOfPriorEmitter(x, key)
	isOnlyJob := emitter == "" && prior == "" && (!hasStart || x.Status == store.StatusCancelled)
	switch {
	case x.Status.Finished() && (emitter == key || isOnlyJob):
		return x, nil
	case prior != "", hasStart:
		status := cmp.Or(prior, store.StatusCancelled)
		return &store.Execution{Status: status, Outcome: record.Cancelled, Error: "a later job has replaced its record"}, nil
	}
	return nil, stream.ErrGap
}

// standstillOfJob is [Operator.Standstill] for the job of one start. Another parked job blocks this job only if it has
// halted the id. x may be nil.
func (o Operator) standstillOfJob(ctx context.Context, x *store.Execution, start *store.InboxEntry) error {
	if x != nil && record.PhaseOf(x) == record.Halted {
		return o.Standstill(ctx, x.ID)
	}
	if !start.Parked {
		return nil
	}
	request, err := o.EventsOf(start.DefinitionID, start.ExecutionID).FindLasting(ctx, lifecycle.IsCancelRequest)
	if request != nil || err != nil {
		return err
	}
	// A request may have been handled meanwhile.
	if x, err := o.loadOrNil(ctx, start.ExecutionID); err != nil || x != nil && record.IsCancelledEvent(x, start) {
		return err
	}
	return &stream.ParkedError{Why: start.Error}
}
