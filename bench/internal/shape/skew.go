package shape

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// skew sends to random executions, so some processes own more of the jobs than others. Its ratio is
// the mean of the rounds, because a round takes a whole number of job times.
func skew(ctx context.Context, t *trial) error {
	const jobsEach = 4
	processes, takes := t.scaled(8), t.scaledTime(time.Second)
	if err := t.startWorkers(ctx, processes, setup{Definitions: 1, Concurrency: 1}); err != nil {
		return err
	}
	record := t.column(fmt.Sprint("processes=", processes))
	var total time.Duration
	for range t.Rounds {
		s, err := t.measure(ctx, func() error {
			for range processes * jobsEach {
				if _, err := t.fleet.Send(ctx, jobs, fleet.NewID(), jobKind, job{time.Now().UnixNano(), takes}).Await(ctx); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
		reports, err := t.askAll(ctx, askPickups)
		if err != nil {
			return err
		}
		most := 0
		for _, r := range reports {
			most = max(most, len(r.Pickups))
		}
		record("time_ms", millis(s.took))
		record("busiest_jobs", float64(most))
		total += s.took
	}
	record("ratio", total.Seconds()/float64(t.Rounds)/(jobsEach*takes.Seconds()))
	return t.verify(ctx, t.Rounds*processes*jobsEach)
}
