package main

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

const batchRows = 1000

// Batch is the rows from First up to, and without, End.
type Batch struct{ First, End int }

// Progress counts the batches of an import. One that has failed still counts as failed after a retry: see Report.
type Progress struct{ Total, Done, Failed int }

// Importer copies the rows of a file in batches, four at a time.
type Importer struct {
	f       *fleet.Fleet
	imports *fleet.Definition[Progress]
	start   *fleet.Method[int, struct{}]
	batch   *fleet.Method[Batch, struct{}]
}

// NewImporter adds the definitions to a fleet. copyRows may be called again for rows that it has copied.
func NewImporter(f *fleet.Fleet, copyRows func(context.Context, Batch) error) *Importer {
	im := &Importer{f: f}
	im.batch = fleet.Job(f, "batch", func(ctx context.Context, b Batch) (struct{}, error) {
		return struct{}{}, copyRows(ctx, b)
	},
		fleet.WithLimit(fleet.Limit{Name: "import", Running: 4}),
		// Somebody watches the progress bar, so a batch gives up within a minute and goes into the report.
		fleet.WithRetryPause(2*time.Second),
		fleet.WithMaxAttempts(5))

	// With this handler a bad batch ends as failed, and the import goes on. Without it the import would wait for a mend.
	fleet.OnJobFailure(im.batch, func(context.Context, Batch, fleet.Failure) error { return nil })

	im.imports = fleet.Define[Progress](f, "import")
	im.start = fleet.OnCall(im.imports, fleet.Start, func(_ context.Context, s *fleet.Step[Progress], rows int) (struct{}, error) {
		for first := 0; first < rows; first += batchRows {
			fleet.SpawnAs(s, im.batch, fmt.Sprint(s.ID, "/", first), Batch{First: first, End: min(first+batchRows, rows)})
			s.State.Total++
		}
		finishIfComplete(s)
		return struct{}{}, nil
	})
	fleet.OnChild(im.imports, "batch", func(_ context.Context, s *fleet.Step[Progress], c fleet.Child) error {
		if c.Status == store.StatusDone {
			s.State.Done++
		} else {
			s.State.Failed++
		}
		finishIfComplete(s)
		return nil
	})
	return im
}

func finishIfComplete(s *fleet.Step[Progress]) {
	if s.Running() == 0 {
		s.Finish("imported")
	}
}

// Start returns once the batches are stored. It is safe to repeat.
func (im *Importer) Start(ctx context.Context, id string, rows int) error {
	_, err := im.start.Call(ctx, id, rows, fleet.Once("start")).Await(ctx)
	return err
}

// Progress is for a progress bar.
func (im *Importer) Progress(ctx context.Context, id string) (p Progress, ended bool, err error) {
	p, x, err := im.imports.Load(ctx, id)
	return p, err == nil && x.Status.Finished(), err
}

// Cancel ends an import, and the batches that have not ended.
func (im *Importer) Cancel(ctx context.Context, id string) error {
	_, err := im.f.Cancel(ctx, "import", id).Await(ctx)
	return err
}

// failedBatches selects the batches of an import whose last try has failed.
func failedBatches(id string) fleet.JobQuery {
	return fleet.JobQuery{Parent: id, States: []fleet.JobState{fleet.JobFailed}}
}

// Report returns the first page of those, each with its error.
func (im *Importer) Report(ctx context.Context, id string) ([]fleet.ListedJob, error) {
	page, err := im.f.Jobs(ctx, failedBatches(id))
	return page.Jobs, err
}

// Retry runs all failed batches again, also after the import has ended, and returns their number.
func (im *Importer) Retry(ctx context.Context, id string) (int, error) {
	done, err := im.f.RetryJobs(ctx, failedBatches(id))
	return done.Count, err
}
