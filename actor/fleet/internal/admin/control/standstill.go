package control

import (
	"context"
	"errors"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// Standstill returns a [*stream.ParkedError] if an execution is halted, if the event that would begin it is parked, or
// if it waits for a parked child. It returns nil for an execution that continues despite a parked event. Any other
// error comes from a read.
func (o Operator) Standstill(ctx context.Context, id string) error {
	s := o.Store.Sync()
	x, err := s.Load(ctx, id)
	if errors.Is(err, store.ErrNotFound) {
		x, err = record.New("", id), nil
	}
	if err != nil {
		return err
	}
	if record.PhaseOf(x) == record.Running {
		if why := lookup.ParkedChild(ctx, s, x); why != "" {
			return &stream.ParkedError{Why: why}
		}
		return nil
	}
	parked, err := lookup.Events{Store: s, ID: id}.FindLasting(ctx, func(e *store.InboxEntry) bool { return e.Parked && holdsUp(x, e) })
	if parked == nil {
		return err
	}
	// A waiting request to cancel still ends the execution, and another first event still begins it.
	other, err := lookup.Events{Store: s, Definition: parked.DefinitionID, ID: id}.Find(ctx, func(e *store.InboxEntry) bool {
		begins := record.PhaseOf(x) != record.Halted && e.Event.Kind == parked.Event.Kind
		return !e.Parked && (begins || lifecycle.IsCancelRequest(e))
	})
	if other != nil || err != nil {
		return err
	}
	// Such an event may have been handled since x was read.
	now, err := s.Load(ctx, id)
	if errors.Is(err, store.ErrNotFound) {
		now, err = record.New("", id), nil
	}
	if err != nil || now.Version != x.Version {
		return err
	}
	return &stream.ParkedError{Why: parked.Error}
}

// holdsUp reports whether the parked event e blocks x, which is not running.
func holdsUp(x *store.Execution, e *store.InboxEntry) bool {
	switch record.PhaseOf(x) {
	case record.Halted:
		return record.IsHaltedBy(x, e)
	case record.Reusable:
		return continuesStream(x, e)
	case record.Queued:
		return !record.IsOwn(e) && !strings.HasPrefix(e.DefinitionID, record.PublisherPrefix) && !cameTooEarly(e)
	}
	return false
}

// continuesStream reports whether a follower of the finished x has to wait for the run that e begins.
func continuesStream(x *store.Execution, e *store.InboxEntry) bool {
	staysParked := e.Parked && cameTooEarly(e) || lifecycle.IsLeftBehind(x, e)
	return lifecycle.MayRestart(x, e) && !staysParked
}

// cameTooEarly reports whether an event was parked for lack of an execution, which may yet begin.
func cameTooEarly(e *store.InboxEntry) bool {
	reason := record.ReasonIn(e.Error)
	isRefused := e.Event.Kind != record.StartKind && reason.IsRefusal()
	return isRefused || reason == record.Stray
}
