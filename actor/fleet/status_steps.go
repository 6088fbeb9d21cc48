package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/store"
)

// FailingStep is runs of a workflow that are held up at one step, with errors that differ only in ids and the like.
type FailingStep struct {
	DefinitionID, Step, Error string
	// Hung tells that the step goes on after its timeout. Otherwise it is tried again.
	Hung bool
	// Runs counts to a thousand. The rest is about those that were counted.
	Runs store.Count
	// Since is when the first of them came to the step, AttemptsLeft the fewest that any has.
	Since        time.Time
	AttemptsLeft int
	// Example is the id of that first run.
	Example string
}

// FailingSteps is a list that [Status] has behind a pointer, so that it can be compared.
type FailingSteps []FailingStep

// All returns the steps; none if l is nil.
func (l *FailingSteps) All() FailingSteps {
	if l == nil {
		return nil
	}
	return *l
}

// OftenFails reports whether more executions have failed lately than declined cards and the like explain: over
// a fifth of those that ended, and three more.
func (s *Status) OftenFails() bool { return 5*(s.FailedLately-3) > s.EndedLately }

// lookAtTrouble fills in what the backlog does not tell.
func (f *Fleet) lookAtTrouble(ctx context.Context, all []Status) error {
	names := make([]string, len(all))
	for i := range all {
		names[i] = all[i].DefinitionID
	}
	unstored, jobs, err := f.lookAtCleanup(ctx, all, names)
	if err != nil {
		return err
	}
	if err := f.countJobs(ctx, all, jobs); err != nil {
		return err
	}
	if err := f.lookAtStranded(ctx, all); err != nil {
		return err
	}
	if err := f.lookAtWaits(ctx, all); err != nil {
		return err
	}
	reports, err := standing.Look(ctx, f.store.Sync(), names, unstored)
	for i := 0; i < len(all) && err == nil; i++ {
		s, r := &all[i], reports[names[i]]
		r.AddTo(&s.Backlog)
		for _, g := range r.Steps {
			s.FailingSteps = new(append(s.FailingSteps.All(), FailingStep(g)))
		}
		s.EndedLately, s.FailedLately = r.Ended, r.Failed
		if s.Late() >= time.Second {
			s.Limited, err = permitdb.Describe(ctx, f.store.Sync(), s.DefinitionID)
		}
	}
	return err
}

// heldUp returns one of some children, or of theirs, that a step holds up; nil if there is none.
func heldUp(children []Relative) *store.Summary {
	for _, c := range children {
		if record.PositionOf(&c.Summary).State.HoldsUp() {
			return &c.Summary
		} else if it := heldUp(c.Children); it != nil {
			return it
		}
	}
	return nil
}
