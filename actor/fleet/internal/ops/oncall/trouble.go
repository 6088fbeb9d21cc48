package oncall

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// CountResting counts up to 1,000 executions that have not moved for a day. They may wait for a message that never comes.
func CountResting(ctx context.Context, f *fleet.Fleet) (store.Count, error) {
	return f.Count(ctx, store.ListQuery{NotMovedSince: time.Now().Add(-24 * time.Hour), Limit: 1000})
}

// StepRow is the row of a step and an error in the overview.
type StepRow struct {
	fleet.FailingStep
	Texts []StepRow // the most frequent, if it stands for many
}

// StepRows returns the rows of the first failing steps of a workflow. A row that stands for several errors lists the most
// frequent ones.
func StepRows(ctx context.Context, st *store.Store, s *fleet.Status) (rows []StepRow, err error) {
	const mostSteps, mostRuns = 5, 1000
	steps := s.FailingSteps.All()
	steps = steps[:min(len(steps), mostSteps)]
	hasSeveralErrors := func(step fleet.FailingStep) bool { return step.Filter != "" } // Filter is their common pattern.
	var runs []standing.Run
	if slices.ContainsFunc(steps, hasSeveralErrors) {
		runs, _, err = standing.HeldUp(ctx, st, []string{s.DefinitionID}, mostRuns)
		if err != nil {
			return nil, err
		}
	}
	for _, step := range steps {
		row := StepRow{FailingStep: step}
		for _, text := range standing.TextsOf(standing.Group(step), runs) {
			row.Texts = append(row.Texts, StepRow{FailingStep: fleet.FailingStep(text)})
		}
		rows = append(rows, row)
	}
	return rows, nil
}

// StateOf returns the state by which a filter finds the runs of a failing step.
func StateOf(s fleet.FailingStep) record.StepState {
	if s.Hung {
		return record.StepHung
	}
	return record.StepRetrying
}

// Outlook says for how long the runs of a failing step have been there, and how long they will try.
func Outlook(s fleet.FailingStep) string {
	text := "for " + words.Short(time.Since(s.Since))
	if !s.Hung && s.AttemptsLeft > 0 {
		text += ", " + words.Number(store.Count{N: s.AttemptsLeft}, "attempt") + " left"
	}
	return text
}

// RetryingRuns counts the runs among a definition's Retrying.
func RetryingRuns(s *fleet.Status) (n int) {
	for _, step := range s.FailingSteps.All() {
		if !step.Hung {
			n += step.Runs.N
		}
	}
	return n
}

// HasHungHandler reports whether that of a definition's oldest due event goes on after its timeout.
func HasHungHandler(s *fleet.Status) bool {
	_, note := inboxrow.SplitNote(s.DueError)
	return inboxrow.IsHung(note)
}

// FailureShare says how many executions have failed lately.
func FailureShare(s *fleet.Status) string {
	return fmt.Sprintf("%d of the last %d that ended have failed", s.FailedLately, s.EndedLately)
}

// StepGauge is the runs that one step holds up in one state, whatever their errors.
type StepGauge struct {
	Step    string
	State   record.StepState
	Runs    int
	Longest time.Duration
}

// StepGauges returns the failing steps of a definition for metrics, which have no label for the error.
func StepGauges(s *fleet.Status) (gauges []StepGauge) {
	at := make(map[[2]string]int)
	for _, step := range s.FailingSteps.All() {
		key := [2]string{step.Step, string(StateOf(step))}
		if _, known := at[key]; !known {
			at[key], gauges = len(gauges), append(gauges, StepGauge{Step: step.Step, State: StateOf(step)})
		}
		g := &gauges[at[key]]
		g.Runs, g.Longest = g.Runs+step.Runs.N, max(g.Longest, time.Since(step.Since))
	}
	return gauges
}
