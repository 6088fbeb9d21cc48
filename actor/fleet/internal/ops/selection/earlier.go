package selection

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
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

// HasFailedJob reports whether an id keeps a failed job with a key, however many have followed it.
func HasFailedJob(ctx context.Context, f *fleet.Fleet, id, key string) (bool, error) {
	// In this order, a job that the next one replaces meanwhile is not missed.
	last, err := hidden.Of(f).JobHistory(ctx, "", id, 1)
	if err != nil || len(last) > 0 && last[0].Key == key {
		return err == nil, err
	}
	row, err := tables.History{Store: f.Store().Sync()}.WithKey(ctx, record.IndexedKey(id, key))
	if row == nil {
		return false, err
	}
	x, err := record.ReadEarlierJob(row.Definition, id, row.Finished, row.Data)
	return err == nil && x.Status == store.StatusFailed, err
}
