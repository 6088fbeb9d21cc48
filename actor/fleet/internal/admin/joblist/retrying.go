package joblist

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// A run is retrying if a step or a whole turn has failed. The execution records a failed step, but only the inbox
// records a failed turn.

// retryingRuns returns the definition of each retrying run by the run's id, and whether there may be more.
func (c catalog) retryingRuns(ctx context.Context, s *store.Store) (runs map[string]string, more bool, _ error) {
	return c.retryingRunsUpTo(ctx, s, jobrows.MostCounted)
}

func (c catalog) retryingRunsUpTo(ctx context.Context, s *store.Store, most int) (runs map[string]string, more bool, _ error) {
	var withRuns []string
	for _, shelf := range c.shelves {
		if shelf.Status == store.StatusRunning && !slices.Contains(withRuns, shelf.Definition) {
			withRuns = append(withRuns, shelf.Definition)
		}
	}
	heldUp, more, err := standing.HeldUp(ctx, s, withRuns, most)
	if err != nil {
		return nil, false, err
	}
	runs = make(map[string]string)
	for _, run := range heldUp {
		if run.State == record.StepRetrying {
			runs[run.ExecutionID] = run.DefinitionID
		}
	}
	for _, name := range withRuns {
		ids, hasOthers, err := idsWithFailedEvents(ctx, s, name, most)
		if err != nil {
			return nil, false, err
		}
		turns, err := failedTurns(ctx, s, ids)
		if err != nil {
			return nil, false, err
		}
		for _, turn := range turns {
			runs[turn.ID] = turn.Definition
		}
		more = more || hasOthers
	}
	return runs, more, nil
}

// idsWithFailedEvents returns the ids of a definition that have events waiting for another attempt. It reads only the
// events that are due first, up to most.
func idsWithFailedEvents(ctx context.Context, s *store.Store, definition string, most int) (ids []string, more bool, _ error) {
	const perRequest = 100
	groups, more, err := tables.Inbox{Store: s}.FailedEvents(ctx, tables.FailedQuery{Retrying: true, DefinitionID: definition, Limit: most})
	if err != nil {
		return nil, false, err
	}
	var seqs []int64
	for _, g := range groups {
		seqs = append(seqs, g.Seqs...)
	}
	for some := range slices.Chunk(seqs, perRequest) {
		receivers, err := tables.Inbox{Store: s}.Receivers(ctx, some)
		if err != nil {
			return nil, false, err
		}
		ids = append(ids, receivers...)
	}
	return ids, more, nil
}

// failedTurns returns the failed turns at ids. It returns none while the store lacks the index for them.
func failedTurns(ctx context.Context, s *store.Store, ids []string) ([]jobrows.FailedTurn, error) {
	if !hidden.Of(s).Searches().Jobs {
		return nil, nil
	}
	return jobrows.FailedTurns(ctx, s, ids)
}

// failedTurnsAmong returns the failed turns of the runs in a batch.
func failedTurnsAmong(ctx context.Context, s *store.Store, batch []*tables.JobRow) ([]jobrows.FailedTurn, error) {
	var ids []string
	for _, it := range batch {
		if it == nil || it.Execution == nil {
			continue
		}
		if x := it.Execution; x.Status == store.StatusRunning && record.IsRun(x) {
			ids = append(ids, x.ID)
		}
	}
	return failedTurns(ctx, s, ids)
}

// noteFailedTurn sets a run's state to retrying if one of turns is its own.
func (row *Row) noteFailedTurn(turns []jobrows.FailedTurn) {
	i := slices.IndexFunc(turns, func(turn jobrows.FailedTurn) bool { return turn.ID == row.ID })
	if i < 0 || !row.IsRun {
		return
	}
	turn := turns[i]
	row.State, row.Error = jobrows.Retrying, turn.Error
	row.facts.Step = record.StepRetrying
	row.Attempts, row.AttemptsLeft = turn.Failed, turn.Left
	row.Step = record.Position{} // the run has moved past the stored step
}
