package oncall

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// JobCount is the number of a definition's jobs in one state.
type JobCount struct {
	State fleet.JobState
	store.Count
}

// JobCounts returns the counts of a definition in the order of a job's life, or nil if it is no job.
func JobCounts(s *fleet.Status) []JobCount {
	c := s.Jobs
	if c == nil {
		return nil
	}
	return []JobCount{
		{fleet.JobScheduled, c.Scheduled},
		{fleet.JobQueued, c.Queued},
		{fleet.JobRunning, c.Running},
		{fleet.JobRetrying, c.Retrying},
		{fleet.JobParked, c.Parked},
		{fleet.JobDone, c.Done},
		{fleet.JobFailed, c.Failed},
		{fleet.JobCancelled, c.Cancelled},
	}
}

// Recount returns statuses with the counts of a census, which go further and include the earlier jobs of ids.
func Recount(all []fleet.Status, census joblist.CountsByDefinition) []fleet.Status {
	all = slices.Clone(all)
	for i := range all {
		s, counts := &all[i], census[all[i].DefinitionID]
		if counts.All().N == 0 {
			continue
		}
		s.Parked = joblist.Closer(s.Parked, counts[jobrows.Parked])
		if failed := counts[jobrows.Failed]; failed.N > s.Failed.N {
			s.Failed = failed
		}
		if s.Jobs != nil {
			s.Retrying = joblist.Closer(s.Retrying, counts[jobrows.Retrying])
			s.Jobs = ByState(counts)
		}
	}
	return all
}

// ByState returns counts as a status has them.
func ByState(counts joblist.Counts) *fleet.JobCounts {
	return &fleet.JobCounts{
		Scheduled: counts[jobrows.Scheduled],
		Queued:    counts[jobrows.Queued],
		Running:   counts[jobrows.Running],
		Retrying:  counts[jobrows.Retrying],
		Parked:    counts[jobrows.Parked],
		Done:      counts[jobrows.Done],
		Failed:    counts[jobrows.Failed],
		Cancelled: counts[jobrows.Cancelled],
	}
}
