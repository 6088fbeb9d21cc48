package shape

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
)

// The two cases, which are also the names of their definitions.
const recordedJobs, unrecordedJobs = "recorded", "unrecorded"

func (h *handler) defineEmptyJob(f *fleet.Fleet, name string) {
	var option fleet.Option
	if name == unrecordedJobs {
		option = fleet.WithoutRecord()
	}
	fleet.Job(f, name, func(context.Context, int) (struct{}, error) {
		h.handled.Add(1)
		return struct{}{}, nil
	}, option)
}

func unrecorded(ctx context.Context, m *measurement) error {
	if err := interleave(ctx, m, []string{recordedJobs, unrecordedJobs}, func(ctx context.Context, t *trial, name string) error {
		w, err := t.startWorker(ctx, setup{Jobs: name})
		if err != nil {
			return err
		}
		job := fleet.NewMethod[int, struct{}](t.fleet, name, fleet.Start)
		send := func(n int) (span, error) {
			return t.measure(ctx, func() error {
				return sendEach(ctx, n, 0, func(i int) *actor.DoneFuture { return job.Send(ctx, fleet.NewID(), i) })
			})
		}
		warmup, n := t.scaled(1000), t.scaled(20_000)
		if _, err := send(warmup); err != nil {
			return err
		}
		s, err := send(n)
		if err != nil {
			return err
		}
		t.column(name).cost(s, n)
		r, err := w.ask(ctx, askUsage)
		if err == nil && r.Handled != int64(warmup+n) {
			err = fmt.Errorf("verifying: %d jobs have run, not %d", r.Handled, warmup+n)
		}
		records := map[string]int{recordedJobs: warmup + n}[name]
		return errors.Join(err, t.expect(ctx, records, "jobs are recorded", "SELECT count(*) FROM executions"))
	}); err != nil {
		return err
	}
	m.compare()
	return nil
}
