package selection

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// Standing is how an execution stands, for operators.
type Standing struct {
	// Status is what a filter finds it by.
	Status store.Status
	// Phase is what no status tells, or "": halted, cancelling, the state of a job that has not ended,
	// retrying for a run whose turn has failed, or the phase of a record whose program has set no status.
	Phase string
	// At is where a listed run stands, if that is known.
	At record.Position
	// AwaitsCode is true if its next event waits for a type that fits a stored value.
	AwaitsCode bool
	// Run is what is stored of a workflow run that has begun. It is zero for anything else.
	Run standing.RunFacts
}

// String returns the status, as in "running" or "suspended (halted)", or else the state of a job.
func (s Standing) String() string {
	name := strings.ToLower(string(s.Status))
	if s.Run.Status != "" && !s.AwaitsCode {
		return s.factsOfRun().String()
	} else if name == "" {
		return "unreadable"
	} else if s.Phase == record.Record {
		return s.Phase
	} else if s.Phase == record.Expired {
		return record.Record + " (" + s.Phase + ")"
	} else if s.AwaitsCode {
		return name + " (waits for other code)"
	} else if s.Phase == "" || s.Phase == name {
		return name
	} else if s.Status == fleet.StatusQueued && jobrows.State(s.Phase).IsOpen() {
		return s.Phase // The status says no more than that the job has not ended.
	}
	return name + " (" + s.Phase + ")"
}

// factsOfRun adds to Run what the run's events and workers tell.
func (s Standing) factsOfRun() standing.RunFacts {
	facts := s.Run
	facts.IsCancelled = facts.IsCancelled || s.Phase == record.Cancelling
	if s.At.State == record.StepWaiting {
		facts.Step = record.StepWaiting
	}
	return facts
}

// Listed returns what the summary of an execution tells. [Standings] reads more.
func Listed(it *store.Summary) Standing {
	s := Standing{Status: it.Status, At: record.PositionOf(it)}
	if s.At.State != "" {
		s.Run = standing.RunFacts{Status: it.Status, IsHalted: record.IsHalted(it), Step: s.At.State}
	}
	return s
}

// IsRecord reports whether it is displayed as a record.
func (s Standing) IsRecord() bool { return s.Phase == record.Record || s.Phase == record.Expired }

// State returns the word by which [Executions.At] finds it, or "". Only a run whose turn has failed is still found by the
// state of its step, since a change by a filter must not take more runs than it did.
func (s Standing) State() string {
	switch {
	case s.Status.Finished():
		return strings.ToLower(string(s.Status))
	case s.Phase == record.Halted.String():
		return string(jobrows.Parked)
	case jobrows.State(s.Phase).IsOpen():
		return s.Phase
	}
	return string(s.At.State.Stored())
}

// Step returns the step with its state, as in "charge (retrying, 22 attempts left)", or "".
func (s Standing) Step() string {
	switch at := s.At; {
	case at.Step == "", at.State == record.StepFailed, at.State == record.StepSuspended, at.State == record.StepWaiting:
		return at.Step
	case at.State == record.StepRetrying && at.Left > 0:
		return at.Step + " (retrying, " + words.Number(store.Count{N: at.Left}, "attempt") + " left)"
	default:
		return at.Step + " (" + string(at.State) + ")"
	}
}

// HaveSteps reports whether any execution of a list stands at a step.
func HaveSteps(all map[string]Standing) bool {
	for _, s := range all {
		if s.At.Step != "" {
			return true
		}
	}
	return false
}

// IsQueued reports whether the latest run of an id has not begun.
func IsQueued(in *fleet.Inspection) bool {
	if in.Phase == record.Cancelling {
		x := in.Execution
		return x == nil || x.Status.Finished() || record.PhaseOf(x) == record.Queued
	}
	return in.Phase == record.Queued.String()
}

// statusOf returns the status by which actions go. It is "" if only events wait that cannot begin an execution.
func statusOf(in *fleet.Inspection) store.Status {
	switch {
	case IsQueued(in):
		return fleet.StatusQueued
	case in.Execution != nil:
		return in.Execution.Status
	}
	return ""
}

// StandingOf returns that of an execution. It is zero if only events wait that cannot begin one.
func StandingOf(in *fleet.Inspection) (s Standing) {
	// A parked job keeps its id queued, even if a later one has ended there. The id then stands for the later one, as in Info.
	hasEndedJob := in.Job != nil && !jobrows.State(in.Job.State).IsOpen()
	isPhaseOfParkedJob := in.Phase == record.Queued.String() || in.Phase == record.Cancelling
	if hasEndedJob && isPhaseOfParkedJob {
		return Standing{Status: in.Execution.Status}
	}
	s.Status = statusOf(in)
	if x := in.Execution; x != nil && record.IsRun(x) && s.Status == x.Status {
		s.Run = standing.FactsOfRun(x)
		if slices.ContainsFunc(in.Waiting, isFailedTurn) {
			s.Run.Step = record.StepRetrying
		}
	}
	isShownAsRecord := s.Status == store.StatusPending && Standing{Phase: in.Phase}.IsRecord()
	if isShownAsRecord || in.Phase == record.Cancelling || in.Phase == record.Halted.String() {
		s.Phase = in.Phase
	} else if in.Job != nil && s.Status == fleet.StatusQueued {
		s.Phase = string(in.Job.State)
	} else if in.Execution != nil && IsCancelledRun(in.Execution) {
		s.Phase = record.Cancelling
	} else if in.Journal != nil && slices.ContainsFunc(in.Journal.Entries, waitsForWorker) {
		s.At.State = record.StepWaiting
	}
	return s
}

func isFailedTurn(e store.InboxEntry) bool {
	return lifecycle.StateOfJob(nil, &e, time.Now()) == jobrows.Retrying
}

func waitsForWorker(e fleet.JournalEntry) bool {
	kind := runlog.Kind(e.Kind)
	return (kind == runlog.Step || kind == runlog.Undo) && e.State == string(runlog.Waiting)
}

// IsCancelledRun reports whether a run has taken its request to cancel, and has not ended yet.
func IsCancelledRun(x *store.Execution) bool {
	h, _, _ := runlog.HeaderOf(x) // a broken one is reported with the journal
	return h.Cancelled && x.Status == store.StatusRunning
}

// cancelledRunsAmong returns their ids. It loads only runs that are at work, since a cancelled one neither sleeps nor receives.
func cancelledRunsAmong(ctx context.Context, f *fleet.Fleet, list []store.Summary) (map[string]bool, error) {
	atWork := slices.DeleteFunc(slices.Clone(list), func(it store.Summary) bool {
		at := record.PositionOf(&it).State
		return at != record.StepRunning && at != record.StepAwaiting && !at.HoldsUp()
	})
	isCancelled := make(map[string]bool)
	return isCancelled, visitLoaded(ctx, f, atWork, func(x *store.Execution) {
		if IsCancelledRun(x) {
			isCancelled[x.ID] = true
		}
	})
}

// Standings returns those of a list, by id.
func Standings(ctx context.Context, f *fleet.Fleet, list []store.Summary) (map[string]Standing, error) {
	all := make(map[string]Standing, len(list))
	served := standing.Served{Store: f.Store().Sync()}
	for some := range slices.Chunk(list, 500) {
		open, sent := []string{}, make(map[string]time.Time)
		for _, it := range some {
			s := Listed(&it)
			if err := served.CorrectStep(ctx, it.DefinitionID, &s.At); err != nil {
				return nil, err
			}
			if record.IsHalted(&it) {
				s.Phase = record.Halted.String()
			}
			all[it.ID] = s
			if it.Status == fleet.StatusQueued || it.Status.Valid() && !it.Status.Finished() {
				open = append(open, it.ID)
			}
			if it.Status == fleet.StatusQueued {
				sent[it.ID] = it.CreatedAt
			}
		}
		if err := noteFailedTurns(ctx, f, some, all); err != nil {
			return nil, err
		}
		cancelled, err := cancelledRunsAmong(ctx, f, some)
		if err != nil {
			return nil, err
		}
		for id := range cancelled {
			all[id] = all[id].cancelling()
		}
		if err := noteHaltedRuns(ctx, f, some, all); err != nil {
			return nil, err
		}
		for requests := (store.InboxQuery{Executions: open, Delayed: true, Until: inboxrow.DelegatedAt, Limit: 100}); ; {
			urgent, err := f.Store().Sync().Inbox(ctx, requests)
			if err != nil {
				return nil, err
			}
			for _, e := range urgent {
				if record.RefusedValue(&e) != "" {
					s := all[e.ExecutionID]
					s.AwaitsCode = true
					all[e.ExecutionID] = s
				}
				if e.Event.Kind == record.CancelKind && !e.Event.CreatedTime.Before(sent[e.ExecutionID]) { // it does not cover what was sent after it
					all[e.ExecutionID] = all[e.ExecutionID].cancelling()
				}
			}
			if len(urgent) < requests.Limit {
				break
			}
			requests.Behind = &urgent[len(urgent)-1]
		}
		// A fleet never stores the status pending, so a list of work costs no load.
		pending := slices.DeleteFunc(slices.Clone(some), func(it store.Summary) bool { return it.Status != store.StatusPending })
		records, err := recordsAmong(ctx, f, pending)
		if err != nil {
			return nil, err
		}
		for id, phase := range records {
			all[id] = Standing{Status: store.StatusPending, Phase: phase}
		}
	}
	return all, nil
}

func (s Standing) cancelling() Standing {
	return Standing{Status: s.Status, Phase: record.Cancelling, At: s.At, Run: s.Run}
}

// noteHaltedRuns loads the suspended executions of a list, since their summaries do not tell whether they are cancelled runs.
func noteHaltedRuns(ctx context.Context, f *fleet.Fleet, list []store.Summary, all map[string]Standing) error {
	suspended := slices.DeleteFunc(slices.Clone(list), func(it store.Summary) bool { return it.Status != store.StatusSuspended })
	return visitLoaded(ctx, f, suspended, func(x *store.Execution) {
		if record.IsRun(x) {
			s := all[x.ID]
			s.Run = standing.FactsOfRun(x)
			all[x.ID] = s
		}
	})
}

// noteFailedTurns lets the runs of a list stand as retrying whose turn has failed, as when their own SQL was refused.
func noteFailedTurns(ctx context.Context, f *fleet.Fleet, list []store.Summary, all map[string]Standing) error {
	if !hidden.Of(f.Store().Sync()).Searches().Jobs {
		return nil
	}
	var running []string
	for _, it := range list {
		if it.Status == store.StatusRunning {
			running = append(running, it.ID)
		}
	}
	turns, err := jobrows.FailedTurns(ctx, f.Store().Sync(), running)
	for _, turn := range turns {
		s := all[turn.ID]
		s.Phase, s.At.Error = string(jobrows.Retrying), turn.Error
		s.Run = standing.RunFacts{Status: store.StatusRunning, Step: record.StepRetrying}
		all[turn.ID] = s
	}
	return err
}
