package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/retry"
)

// One process works off at most 1,600 jobs a second, so the small backlog outlasts the urgent jobs too.
const (
	small, backlogWorkers = 5000, 32
	quickJobTakes         = 20 * time.Millisecond
	urgentJobs            = 5
	urgentPause           = 130 * time.Millisecond
)

// measureBacklogs prints a table, row by row.
func measureBacklogs(ctx context.Context, engines []string) error {
	fmt.Printf("The waits of %d urgent jobs, in seconds, right after a backlog has been sent:\n\n", urgentJobs)
	fmt.Println("| engine | urgent by | backlog | median | longest |\n|---|---|--:|--:|--:|")
	for _, engine := range engines {
		for _, by := range []string{"WithPriority", "Priority"} {
			for _, size := range []int{small, *large} {
				s := setup{System: "quorate", Workers: backlogWorkers, HasUrgentDefinition: by == "WithPriority"}
				waits, err := waitsBeside(ctx, engine, s, size)
				if err != nil {
					return fmt.Errorf("%s, %s, %d: %w", engine, by, size, err)
				}
				fmt.Printf("| %s | %s | %d | %.2f | %.2f |\n", engine, by, size, quantile(waits, 0.5), quantile(waits, 1))
			}
		}
	}
	return nil
}

// waitsBeside sends a backlog, and then urgent jobs one after the other.
func waitsBeside(ctx context.Context, engine string, s setup, size int) (waits []time.Duration, err error) {
	d, err := deploy(ctx, engine, s, 1, 2*urgentJobs)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, d.close()) }()
	job := d.sender.(*quorate).job
	sends := make([]*actor.DoneFuture, size)
	for i := range sends {
		sends[i] = job.Send(ctx, fleet.NewID(), task{Takes: quickJobTakes})
	}
	for _, sent := range sends {
		if _, err := sent.Await(ctx); err != nil {
			return nil, err
		}
	}
	for range urgentJobs {
		sent := time.Now()
		if err := d.sender.send(ctx, task{Reports: true}, true); err != nil {
			return nil, err
		}
		began, err := d.nextStart(ctx)
		if err != nil {
			return nil, err
		}
		waits = append(waits, began.At.Sub(sent))
		retry.Sleep(ctx, urgentPause)
	}
	return waits, nil
}
