package selection

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// Times are those of an execution. Each is zero if it is not known.
type Times struct {
	CreatedAt, UpdatedAt time.Time
	// FailedAt is when the last attempt of a parked or retrying job has ended.
	FailedAt time.Time
}

// TimesOf reads the times that are stored beside what an inspection has.
func TimesOf(ctx context.Context, f *fleet.Fleet, in *fleet.Inspection) (t Times, err error) {
	start, err := failingStart(ctx, f, in)
	t.FailedAt = start.TriedAt
	if err != nil || in.Execution == nil {
		return t, err
	}
	x := in.Execution
	t.CreatedAt, t.UpdatedAt = x.CreatedAt, x.UpdatedAt
	if !x.CreatedAt.IsZero() {
		return t, nil
	}
	// A typed record has no times in its JSON. Its id is the first with that prefix.
	page, err := f.Store().Sync().List(ctx, store.ListQuery{IDPrefix: x.ID, Limit: 1})
	if len(page.Items) > 0 && page.Items[0].ID == x.ID {
		t.CreatedAt, t.UpdatedAt = page.Items[0].CreatedAt, page.Items[0].MovedAt
	}
	return t, err
}

// ParkedLabelsOf reads the labels of the attempt that has parked the job of an inspection.
func ParkedLabelsOf(ctx context.Context, f *fleet.Fleet, in *fleet.Inspection) (map[string]string, error) {
	if in.Job == nil || in.Job.State != fleet.JobParked {
		return nil, nil
	}
	start, err := failingStart(ctx, f, in)
	return start.ParkedLabels, err
}

// failingStart reads the row of a parked or retrying job. It is zero for any other.
func failingStart(ctx context.Context, f *fleet.Fleet, in *fleet.Inspection) (tables.JobRow, error) {
	isFailing := in.Job != nil && (in.Job.State == fleet.JobParked || in.Job.State == fleet.JobRetrying)
	start := lifecycle.NextJob(in.Definition.DefinitionID, in.Execution, in.Waiting, time.Now())
	if !isFailing || start == nil {
		return tables.JobRow{}, nil
	}
	read, err := tables.Jobs{Store: f.Store().Sync()}.Starts(ctx, []tables.JobKey{{Order: start.Seq}})
	if err != nil || read.Rows[0] == nil {
		return tables.JobRow{}, err
	}
	return *read.Rows[0], nil
}
