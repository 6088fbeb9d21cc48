package selection

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet"
)

// Beside returns the history of an id without the job that a page is about. That may be nil, or not have ended.
func Beside(history []fleet.JobInfo, shown *fleet.JobInfo) []fleet.JobInfo {
	if shown == nil {
		return history
	}
	i := slices.IndexFunc(history, func(job fleet.JobInfo) bool {
		return job.State == shown.State && job.FinishedAt.Equal(shown.FinishedAt)
	})
	if i < 0 {
		return history
	}
	return slices.Delete(history, i, i+1)
}
