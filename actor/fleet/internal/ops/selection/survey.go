package selection

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// Survey is what an operator has to know about the jobs and runs among some executions, before an action changes them.
type Survey struct {
	Risks jobaction.Risks
	// Counted names the jobs that a confirmation covers. It is nil unless the action ends or deletes them.
	Counted jobaction.PreviewedJobs
	// Rerunnable has some of the ids at which a rerun can undo the action.
	Rerunnable []string
	// HasIrreversible tells that a rerun cannot undo all of the action.
	HasIrreversible bool
	// Remarks name the parked events that a deletion removes.
	Remarks []string
}

// SurveyOf reads the survey for an action.
func SurveyOf(ctx context.Context, f *fleet.Fleet, a fleet.Action, found []store.Summary) (s Survey, err error) {
	switch a {
	case fleet.ActionRestart:
		s.Risks = jobaction.Risks{jobaction.Restarts: len(found)}
	case fleet.ActionMend:
		isMended := func(job *joblist.Row) bool { return job.State != jobrows.Scheduled && !job.IsEarlier() }
		s.Risks, err = RisksOfRetry(ctx, f, idsOf(found), isMended)
	case fleet.ActionCancel, fleet.ActionTerminate, fleet.ActionDelete:
		var ended jobaction.Outcome
		ended, err = ending(f, a).Survey(ctx, unfinishedIDs(found))
		s.Counted = ended.Counted
		s.Risks = jobaction.Risks{}
		if a == fleet.ActionCancel {
			s.Risks, s.Rerunnable = ended.Risks, ended.Rerunnable
			s.HasIrreversible = ended.HasIrreversible
		}
		if a != fleet.ActionDelete && slices.ContainsFunc(found, isSchedule) {
			s.Risks[jobaction.KeepsTicking]++
		}
	}
	if a == fleet.ActionDelete && err == nil {
		s.Remarks, err = describeParked(ctx, f, found)
	}
	return s, err
}

func isSchedule(it store.Summary) bool { return it.ID == record.PeriodicID(it.DefinitionID) }

// StillCovered returns the executions whose ids have got no new job or run since the survey.
func (s Survey) StillCovered(ctx context.Context, f *fleet.Fleet, a fleet.Action, found []store.Summary) ([]store.Summary, error) {
	if s.Counted == nil {
		return found, nil
	}
	hasNewJob, err := ending(f, a).Uncounted(ctx, unfinishedIDs(found), s.Counted)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(slices.Clone(found), func(it store.Summary) bool { return hasNewJob[it.ID] }), nil
}

// RisksOfRetry returns the risks of retrying some of the jobs at some ids.
func RisksOfRetry(ctx context.Context, f *fleet.Fleet, ids []string, isRetried func(*joblist.Row) bool) (jobaction.Risks, error) {
	outcome, err := hidden.Of(f).OnJobs(jobaction.Retry, joblist.Query{Only: isRetried}).Survey(ctx, ids)
	return outcome.Risks, err
}

// RisksOfRetryByKey returns the risks of retrying the failed job with a key.
func RisksOfRetryByKey(ctx context.Context, f *fleet.Fleet, id, key string) (jobaction.Risks, error) {
	return RisksOfRetry(ctx, f, []string{id}, func(job *joblist.Row) bool { return job.Key == key })
}

// RisksOfReplay returns the risks of replaying the parked jobs among some events.
func RisksOfReplay(ctx context.Context, f *fleet.Fleet, seqs []int64) (jobaction.Risks, error) {
	retry, ids, err := retryOfParked(ctx, f, seqs)
	if err != nil {
		return nil, err
	}
	outcome, err := retry.Survey(ctx, ids)
	return outcome.Risks, err
}

// ToReplay is for events that filters have selected for a replay. It leaves out those that cannot be retried. Unless the filters
// name an id, it also leaves out the same parked jobs as a retry of jobs does. The remarks say what it has left out.
func ToReplay(ctx context.Context, f *fleet.Fleet, seqs []int64, namesID bool) (kept []int64, remarks []string, _ error) {
	seqs, remarks, err := replayable(ctx, f, seqs)
	if err != nil || namesID {
		return seqs, remarks, err
	}
	obsolete, err := obsoleteAmong(ctx, f, seqs)
	if err != nil {
		return nil, nil, err
	}
	kept = slices.DeleteFunc(slices.Clone(seqs), func(seq int64) bool { return obsolete[seq] })
	if n := len(seqs) - len(kept); n > 0 {
		remarks = append(remarks, obsoleteRemark(n))
	}
	return kept, remarks, nil
}

// TextsAmong is [EventTexts] for some of the groups' events, such as those that [ToReplay] has kept.
func TextsAmong(groups []tables.FailedGroup, seqs []int64) Texts {
	seqs = slices.Sorted(slices.Values(seqs))
	var kept []tables.FailedGroup
	for _, g := range groups {
		g.Seqs = slices.DeleteFunc(slices.Clone(g.Seqs), func(seq int64) bool {
			_, isAmong := slices.BinarySearch(seqs, seq)
			return !isAmong
		})
		if len(g.Seqs) > 0 {
			kept = append(kept, g)
		}
	}
	return EventTexts(kept)
}

func obsoleteAmong(ctx context.Context, f *fleet.Fleet, seqs []int64) (map[int64]bool, error) {
	retry, ids, err := retryOfParked(ctx, f, seqs)
	if err != nil {
		return nil, err
	}
	return retry.Obsolete(ctx, ids)
}

// retryOfParked returns the action that selects the parked jobs among some events, and their ids.
func retryOfParked(ctx context.Context, f *fleet.Fleet, seqs []int64) (retry jobaction.Action, ids []string, _ error) {
	const eventsPerRequest = 500
	isReplayed := make(map[int64]bool)
	for part := range slices.Chunk(seqs, eventsPerRequest) {
		parked, err := tables.Inbox{Store: f.Store().Sync()}.Outlines(ctx, part, true)
		if err != nil {
			return retry, nil, err
		}
		for _, e := range parked {
			if e.Event.Kind == fleet.Start {
				ids = append(ids, e.ExecutionID)
				isReplayed[e.Seq] = true
			}
		}
	}
	only := func(job *joblist.Row) bool { return isReplayed[job.Seq] }
	return hidden.Of(f).OnJobs(jobaction.Retry, joblist.Query{Only: only}), ids, nil
}

// ending selects the jobs that an action on their id would end. A deletion also removes finished jobs. The latest of those is
// enough to notice that another job has finished.
func ending(f *fleet.Fleet, a fleet.Action) jobaction.Action {
	if a == fleet.ActionDelete {
		isCurrent := func(job *joblist.Row) bool { return !job.IsEarlier() }
		return hidden.Of(f).OnJobs(jobaction.Delete, joblist.Query{Only: isCurrent})
	}
	return hidden.Of(f).OnJobs(jobaction.Cancel, joblist.Query{})
}

// unfinishedIDs skips finished executions, whose versions already keep an action from reaching a later job.
func unfinishedIDs(found []store.Summary) []string {
	return idsOf(slices.DeleteFunc(slices.Clone(found), func(it store.Summary) bool { return it.Status.Finished() }))
}

func idsOf(found []store.Summary) (ids []string) {
	for _, it := range found {
		ids = append(ids, it.ID)
	}
	return ids
}
