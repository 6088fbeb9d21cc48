package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/store"
)

// FailingStep describes a group of workflow runs that are stuck at the same step with the same error. Errors
// that differ only in UUIDs and words with digits count as the same if they have more than five different texts.
type FailingStep struct {
	DefinitionID, Step, Error string
	// Hung reports whether the step is still running after its timeout. If it is false, the step is being
	// retried.
	Hung bool
	// Runs is the number of runs in the group, capped at 1,000. The following fields cover only the counted runs.
	Runs store.Count
	// Since is when the first of the runs reached the step. AttemptsLeft is the lowest number of remaining
	// attempts among the runs, or 0 if none of them has a limit.
	Since        time.Time
	AttemptsLeft int
	// Example is the id of the run that reached the step first.
	Example string
	// Filter is the CLI's -error that selects the group. It is empty if Error does.
	Filter string `json:",omitempty"`
}

// FailingSteps is a list of failing steps. [Status] holds it by pointer so that Status remains comparable
// with ==.
type FailingSteps []FailingStep

// All returns the steps, or nil if l is nil.
func (l *FailingSteps) All() FailingSteps {
	if l == nil {
		return nil
	}
	return *l
}

// OftenFails reports whether more than about a fifth of the definition's recently finished executions have failed.
// Three failures are always tolerated, so the exact test is FailedLately > EndedLately/5 + 3. The threshold allows
// for routine failures, such as declined cards.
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
	served := &standing.Served{Store: f.store.Sync()}
	if err := f.countJobs(ctx, all, jobs, served); err != nil {
		return err
	}
	for i, s := range all {
		oldest := store.InboxEntry{Send: store.Send{DefinitionID: s.DefinitionID, ExecutionID: s.DueExecution}, Error: s.DueError}
		if err := served.Correct(ctx, &oldest); err != nil {
			return err
		}
		all[i].DueError = oldest.Error
	}
	if err := f.lookAtStranded(ctx, all); err != nil {
		return err
	}
	if err := f.lookAtWaits(ctx, all); err != nil {
		return err
	}
	queues, err := f.lookAtStoreQueues(ctx)
	if err != nil {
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
		s.StoreQueues = queues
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
