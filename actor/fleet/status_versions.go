package fleet

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// StrandedRuns describes workflow runs that are ready to continue, but for which no process has compatible
// code (see flow.WithVersion). During a rollout, it is normal for a run to be stranded for a few seconds. A
// sleeping run is not counted until it wakes.
//
// It also counts the jobs and other executions that wait for a program whose types fit their input or state.
type StrandedRuns struct {
	// Runs is the number of stranded runs. Counting stops at 5,000 across all workflows.
	Runs store.Count
	// Example is the id of one stranded run. Reason names that run's version or mismatched step, and explains the
	// fix.
	Example, Reason string
}

const mostStranded = 5000

// lookAtStranded fills in Stranded.
func (f *Fleet) lookAtStranded(ctx context.Context, all []Status) error {
	if !slices.ContainsFunc(all, func(s Status) bool { return s.Due.N > 0 }) {
		return nil
	}
	events, err := tables.Inbox{Store: f.store.Sync()}.Delegated(ctx, mostStranded)
	if err != nil {
		return fmt.Errorf("look for runs that wait for code: %w", err)
	}
	stranded := make(map[string]StrandedRuns)
	counted := make(map[string]bool)
	for _, e := range events {
		reason := cmp.Or(record.CodeAwaited(e.Error), record.TypeAwaited(e.Error))
		if reason == "" || e.HasBegun || counted[e.Execution] {
			continue
		}
		counted[e.Execution] = true
		s, known := stranded[e.Definition]
		if !known {
			s = StrandedRuns{Example: e.Execution, Reason: reason}
		}
		s.Runs = store.Count{N: s.Runs.N + 1, More: len(events) == mostStranded}
		stranded[e.Definition] = s
	}
	for i := range all {
		all[i].Stranded = stranded[all[i].DefinitionID]
	}
	return nil
}

// describeStranded says that an event's run waits for other code, or is empty.
func describeStranded(e *store.InboxEntry) string {
	reason := record.CodeAwaited(e.Error)
	if !e.Passed || e.Crashes > 0 || reason == "" {
		return ""
	}
	return sentence("It waits for other code", reason) + " To give it up without compensation, terminate it."
}
