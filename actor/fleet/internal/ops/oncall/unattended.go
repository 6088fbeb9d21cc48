package oncall

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/store"
)

// Unattended counts, by workflow, the runs that were executing when their last worker stopped. They are stored as
// running, and filters select them as running: if they counted as queued, a deletion would reach runs that are half done.
type Unattended map[string]store.Count

// CountUnattended reads nothing of a definition that has workers. Of the others it reads the 500 running executions
// that have moved last.
func CountUnattended(ctx context.Context, s *store.Store, all []fleet.Status) (Unattended, error) {
	counts := make(Unattended)
	served := standing.Served{Store: s}
	for _, status := range all {
		// A run keeps its event until the step has ended.
		mayHaveAny := status.Processes == 0 && status.Running.N > 0 && status.Due.N > 0 && status.Jobs == nil
		if !mayHaveAny {
			continue
		}
		n, err := countUnattendedOf(ctx, &served, status.DefinitionID)
		if err != nil {
			return nil, fmt.Errorf("count runs that wait for a worker: %w", err)
		}
		if n.N > 0 {
			counts[status.DefinitionID] = n
		}
	}
	return counts, nil
}

func countUnattendedOf(ctx context.Context, served *standing.Served, definition string) (n store.Count, _ error) {
	q := store.ListQuery{DefinitionID: definition, Status: []store.Status{store.StatusRunning}, NewestFirst: true, Limit: 500}
	page, err := served.Store.List(ctx, q)
	if err != nil {
		return n, err
	}
	for _, it := range page.Items {
		at := record.PositionOf(&it)
		if err := served.CorrectStep(ctx, definition, &at); err != nil {
			return n, err
		}
		if at.State == record.StepWaiting {
			n.N++
		}
	}
	n.More = page.Next != ""
	return n, nil
}

// Without subtracts the waiting executions from the running ones. It stops at zero, because the counts are read separately.
func Without(running, waiting store.Count) store.Count {
	running.N = max(0, running.N-waiting.N)
	return running
}

// Describe returns a text such as "2 runs waiting for a worker", or "" if a definition has none.
func (u Unattended) Describe(definition string) string {
	if u[definition].N == 0 {
		return ""
	}
	return words.Number(u[definition], "run") + " " + record.WaitingForWorker
}
