package joblist

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// This file has what the CLI and the web UI ask about the earlier jobs of ids.

// DefinitionOfEarlier returns that of the latest job which has ended at an id and is still kept, or "".
func DefinitionOfEarlier(ctx context.Context, f *fleet.Fleet, id string) (string, error) {
	jobs, _, err := tables.History{Store: f.Store().Sync()}.From(ctx, id, tables.LastJob, 1)
	if len(jobs) == 0 {
		return "", err
	}
	return jobs[0].Definition, nil
}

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

// HasEarlierFailures reports whether a definition has a failed job that a later one has followed at its id. "" stands for any.
func HasEarlierFailures(ctx context.Context, f *fleet.Fleet, definition string) (bool, error) {
	t := tables.Jobs{Store: f.Store().Sync()}
	names, err := t.DefinitionsWithEarlierJobs(ctx)
	var failed []tables.RangeBelow
	for _, name := range names {
		for _, ended := range tables.EndedOf(name) {
			if (definition == "" || name == definition) && slices.Contains(ended.States(), jobrows.Failed) {
				failed = append(failed, tables.RangeBelow{Range: ended.Range(), Below: tables.FirstJobKey})
			}
		}
	}
	if err != nil || len(failed) == 0 {
		return false, err
	}
	keys, err := t.Keys(ctx, failed, 1)
	return len(slices.Concat(keys...)) > 0, err
}
