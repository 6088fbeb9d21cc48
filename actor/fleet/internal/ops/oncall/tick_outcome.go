package oncall

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// TickOutcome is what has become of the latest tick of a periodic job, also of one that an operator has added.
type TickOutcome struct {
	// State is that of a job. It is "unknown" if the tick was discarded, or if release 0.6 has handled it.
	State jobrows.State
	// At is the time of the tick that has succeeded, or when its job has ended.
	At time.Time `json:",omitzero"`
	// Error is the first line of why it has failed.
	Error string `json:",omitempty"`
	// ExecutionID is where it runs.
	ExecutionID string
}

func (o TickOutcome) String() string {
	if o.Error != "" {
		return o.Summary() + ": " + o.Error
	}
	return o.Summary()
}

// Summary leaves out the error.
func (o TickOutcome) Summary() string {
	if o.At.IsZero() {
		return string(o.State)
	}
	return string(o.State) + " " + words.Ago(o.At)
}

// readOutcome reports a success only where one is stored, so that a tick which has vanished does not look well.
func (s *Schedule) readOutcome(ctx context.Context, from *store.Store, state record.PeriodicState) (o TickOutcome, _ error) {
	events := tables.Events{Store: from, Definition: s.DefinitionID, ID: state.WorkID(s.DefinitionID)}
	failed, err := events.LastFailed(ctx)
	isSuperseded := failed != nil && failed.Parked && record.TickOf(&failed.Event).Before(state.Succeeded)
	switch {
	case err != nil:
		return o, err
	case state.AsJobs:
		o, err = s.outcomeOfJobs(ctx, events, failed)
	case failed != nil && !isSuperseded:
		o = outcomeOfEvent(failed)
	case state.Succeeded.Before(s.Last): // unknown
	case state.Succeeded.IsZero():
		return o, nil // it has not ticked yet
	default:
		o = TickOutcome{State: jobrows.Done, At: state.Succeeded}
	}
	o.State = cmp.Or(o.State, "unknown")
	o.ExecutionID = events.ID
	return o, err
}

// outcomeOfJobs puts a failure before a later job that has not ended yet.
func (s *Schedule) outcomeOfJobs(ctx context.Context, events tables.Events, failed *store.InboxEntry) (TickOutcome, error) {
	next, err := events.FindLastingByTurn(ctx, func(*store.InboxEntry) bool { return true })
	if err != nil {
		return TickOutcome{}, err
	}
	x, err := events.Store.Load(ctx, events.ID)
	if err != nil && !errors.Is(err, store.ErrNotFound) && !errors.Is(err, store.ErrInvalidData) {
		return TickOutcome{}, err
	}
	switch {
	case failed != nil && lifecycle.IsOpenJob(x, failed):
		return outcomeOfEvent(failed), nil
	case x != nil && x.Status == store.StatusFailed:
		return TickOutcome{State: jobrows.Failed, Error: errortext.FirstLine(x.Error)}, nil
	case next != nil && lifecycle.IsOpenJob(x, next):
		return outcomeOfEvent(next), nil
	case x == nil, x.Status.Finished() && x.FinishedAt.Before(s.Last):
		return TickOutcome{}, nil
	}
	return TickOutcome{State: lifecycle.StateOfJob(x, nil, time.Now()), At: x.FinishedAt}, nil
}

func outcomeOfEvent(e *store.InboxEntry) TickOutcome {
	_, failure := lifecycle.FailuresOf(e)
	return TickOutcome{State: lifecycle.StateOfJob(nil, e, time.Now()), Error: errortext.FirstLine(failure)}
}
