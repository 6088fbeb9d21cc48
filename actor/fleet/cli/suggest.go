package cli

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// suggest prints the command that lets an execution go on, if it needs one.
func (c *call) suggest(id string, in *fleet.Inspection) error {
	x := in.Execution
	hasWork := x == nil || !x.Status.Finished() || in.Restarts()
	if in.Definition.Paused && hasWork {
		fmt.Fprintf(c.out, "  → %s unpause %s\n", c.self, argument(in.Definition.DefinitionID))
		return nil
	}
	if slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return lifecycle.IsStrandedRetry(&e) }) {
		return nil // another mend would wait as well
	}
	offered, err := selection.Offered(c, c.Fleet, id, in)
	if err != nil {
		return err
	}
	// Handlers, attempts that hang, and ids with more than one kind of trouble are left to mend.
	state := listedState(in)
	hasFailed := state == jobrows.Parked || state == jobrows.Retrying || state == jobrows.Failed
	hasOtherParked := state != jobrows.Parked && slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return e.Parked })
	if hasFailed && !hasOtherParked && slices.Contains(offered, fleet.ActionMend) {
		fmt.Fprintf(c.out, "  → %s\n", c.retryCommand(id, state))
		return nil
	}
	for _, a := range []fleet.Action{fleet.ActionMend, fleet.ActionRestart, fleet.ActionResume} {
		if slices.Contains(offered, a) {
			fmt.Fprintf(c.out, "  → %s %s %s\n", c.self, a, argument(id))
			return nil
		}
	}
	if state == jobrows.Scheduled {
		fmt.Fprintf(c.out, "  → to run it now: %s\n", c.retryCommand(id, state))
	}
	return nil
}

func isJobOrRun(in *fleet.Inspection) bool { return in.Job != nil || in.Journal != nil }

// listedState returns the state by which the command jobs finds a job or a run. It is "" for other executions.
func listedState(in *fleet.Inspection) jobrows.State {
	switch {
	case in.Job != nil:
		return jobrows.State(in.Job.State)
	case in.Journal != nil:
		return joblist.StateOfRun(in.Execution)
	}
	return ""
}

// retryCommand names the state too, since the id alone would also run the jobs that are scheduled there.
func (c *call) retryCommand(id string, state jobrows.State) string {
	return fmt.Sprintf("%s jobs -state %s -id %s -retry", c.self, state, quote(id))
}
