// Outage is a process in the test of a failing step across releases. It works on one run until something has happened.
//
//	outage ENGINE ADDRESS GOAL
//
// The goals are:
//
//	park      the step fails until the run is parked
//	outlast   the step fails more often than the default attempts of a job
//	finish    the step succeeds, and the run ends
//
// The last two begin with a retry of the run, if that is parked.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	source := map[string]engine.Source{"sqlite": sqlite.File(os.Args[2]), "postgres": postgres.Server(os.Args[2])}[os.Args[1]]
	goal := os.Args[3]
	f := must(fleet.Open(ctx, source, fleet.WithBackoff(func(int, error) time.Duration { return time.Millisecond })))
	var failures atomic.Int64
	orders := flow.Define(f, "order", func(r *flow.Run, _ struct{}) (string, error) {
		r.Undo("charge", func(context.Context, string) error { return fleet.Permanent(errors.New("the order was refunded")) })
		return flow.Do(r, "ship", func(context.Context, string) (string, error) {
			if goal == "finish" {
				return "shipped", nil
			}
			failures.Add(1)
			return "", errors.New("the carrier is down")
		})
	})
	must(orders.Send(ctx, "o", struct{}{}, fleet.Once("o")).Await(ctx))
	if goal != "park" {
		must(f.RetryJobs(ctx, fleet.JobQuery{States: []fleet.JobState{fleet.JobParked}}))
	}
	go func() { _ = f.Run(ctx) }() // until Close

	hasReachedGoal := map[string]func() bool{
		"park":    func() bool { return len(must(f.Parked(ctx, 0, 1))) > 0 },
		"outlast": func() bool { return failures.Load() > 30 },
		"finish": func() bool {
			result, _ := flow.Result(ctx, orders, "o") // It reports the run as parked until a worker has taken the retry.
			return result == "shipped"
		},
	}[goal]
	for !hasReachedGoal() {
		if ctx.Err() != nil {
			panic(fmt.Sprintf("the run did not %s: its step has failed %d times", goal, failures.Load()))
		}
		time.Sleep(10 * time.Millisecond)
	}
	if err := f.Close(ctx); err != nil {
		panic(err)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
