package selection

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/jobrows"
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

// OwnLabels returns the labels to show for an inspection, given ofID, all labels stored under its id.
//   - For a finished job, own has the labels that the job set itself: see [joblist.Row.Labels].
//   - For an unfinished job, parked has the labels that it was parked with.
//   - For anything else, own is ofID.
func OwnLabels(ctx context.Context, f *fleet.Fleet, in *fleet.Inspection, ofID map[string]string) (own, parked map[string]string, _ error) {
	if in.Job == nil {
		return ofID, nil, nil
	}
	if jobrows.State(in.Job.State).IsOpen() {
		start, err := failingStart(ctx, f, in)
		return nil, record.LabelsAfter(start.Labels), err
	}
	isLast := func(row *joblist.Row) bool { return row.Rank == tables.LastJob }
	page, err := joblist.ReadByID(ctx, f.Store().Sync(), joblist.Query{IDs: []string{in.Execution.ID}, Only: isLast, Limit: 1})
	if len(page.Rows) == 0 {
		return nil, nil, err
	}
	return page.Rows[0].LabelValues(), nil, nil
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
