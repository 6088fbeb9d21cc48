package shape

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor"
)

// restart replaces one worker after the other: the new one starts, then the old one closes its
// fleet. The measured events are for other executions than the slow ones.
func restart(ctx context.Context, t *trial) error {
	const rate = 200
	s := setup{Definitions: 1}
	if err := t.startWorkers(ctx, t.scaled(4), s); err != nil {
		return err
	}
	err := sendEach(ctx, t.Long, 0, func(i int) *actor.DoneFuture {
		return t.fleet.Send(ctx, jobs, fmt.Sprint("long", i), jobKind, job{Takes: t.scaledTime(30 * time.Second)})
	})
	if err != nil {
		return err
	}
	phase := func(name string, n int, replaced []*worker) error {
		t.background(ctx, func(ctx context.Context) error { return sendJobs(ctx, t.fleet, n, n, rate) })
		for _, old := range replaced {
			if _, err := t.startWorker(ctx, s); err != nil {
				return err
			}
			if _, err := old.ask(ctx, askToLeave); err != nil {
				return err
			}
			if err := t.pause(ctx, 2250*time.Millisecond); err != nil { // out of step with what happens each second
				return err
			}
		}
		ms, err := t.pickups(ctx, n)
		if err != nil {
			return err
		}
		slices.Sort(ms)
		soon, _ := slices.BinarySearch(ms, 5000)
		record := t.column(name)
		record.pickups(ms)
		record("share_over_5s", 1-float64(soon)/float64(len(ms)))
		return nil
	}
	if err := phase("before", t.scaled(rate), nil); err != nil {
		return err
	}
	return phase("during", t.scaled(10*rate), t.workers)
}
