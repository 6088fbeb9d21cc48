package standing

import (
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// RunFacts are the facts from which all pages and commands name the state of a workflow run.
type RunFacts struct {
	Status store.Status
	// IsHalted is true while a parked step or event stops the run.
	IsHalted bool
	// IsCancelled is true once the run has been asked to cancel.
	IsCancelled bool
	// Step is the state of the step that it has reached. It is retrying too if a whole turn has failed.
	Step record.StepState
}

// FactsOfRun returns the facts that are stored in a run's execution.
func FactsOfRun(x *store.Execution) RunFacts {
	h, _, _ := runlog.HeaderOf(x) // A broken one is reported with the journal.
	return RunFacts{Status: x.Status, IsHalted: record.PhaseOf(x) == record.Halted, IsCancelled: h.Cancelled, Step: record.PositionIn(x).State}
}

// State returns the state under which the list of jobs has the run.
func (f RunFacts) State() jobrows.State {
	switch {
	case f.IsHalted:
		return jobrows.Parked
	case f.Status.Finished(), f.Status == store.StatusSuspended:
		return jobrows.State(strings.ToLower(string(f.Status)))
	case f.Step == record.StepRetrying:
		return jobrows.Retrying
	}
	return jobrows.Running
}

// String returns the state with what it does not tell, as in "parked (cancelling)".
func (f RunFacts) String() string {
	state := string(f.State())
	switch {
	case f.IsCancelled && !f.Status.Finished():
		return state + " (" + record.Cancelling + ")"
	case f.Step == record.StepWaiting:
		return state + " (" + record.WaitingForWorker + ")"
	}
	return state
}

// StateOfStep returns the state of a journal's entry in the words that lists use for the step of a run.
func StateOfStep(kind runlog.Kind, state string) string {
	switch isWaiting := state == string(runlog.Waiting); {
	case isWaiting && kind == runlog.Sleep:
		return string(record.StepSleeping)
	case isWaiting && (kind == runlog.Receive || kind == runlog.Answer):
		return string(record.StepReceiving)
	}
	return state
}
