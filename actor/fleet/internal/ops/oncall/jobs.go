package oncall

import (
	"github.com/quorate/quorate/actor/fleet"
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
