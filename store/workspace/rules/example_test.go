package rules_test

import (
	"context"
	"fmt"
	"log"
	"time"

	"github.com/quorate/quorate/store/sqlite"
	"github.com/quorate/quorate/store/workspace"
	"github.com/quorate/quorate/store/workspace/rules"
)

// A rule has fired: the run waits until it is due, and one process claims it.
func Example() {
	ctx := context.Background()
	eng, err := sqlite.Open(":memory:")
	if err != nil {
		log.Fatal(err)
	}
	defer eng.Close()
	ws, err := workspace.New(ctx, eng)
	if err != nil {
		log.Fatal(err)
	}
	defer ws.Close()
	runs, err := rules.New(ctx, ws)
	if err != nil {
		log.Fatal(err)
	}
	orders := workspace.Ref{Tenant: "acme", Workspace: "orders"}
	err = runs.Transact(ctx, orders, func(_ context.Context, tx *rules.Tx) error {
		return tx.SaveRuns(rules.Run{ID: "remind-o-17", Rule: "remind", ScopeKey: "o-17", Status: rules.Pending, NextAttemptAt: time.Now()})
	})
	if err != nil {
		log.Fatal(err)
	}

	due, err := runs.Due(ctx, time.Now(), 10, rules.Policy{})
	if err != nil {
		log.Fatal(err)
	}
	for _, found := range due {
		attempt, err := claim(ctx, runs, found)
		if err != nil {
			log.Fatal(err)
		}
		if attempt > 0 { // Act only after the commit, and then save the run's result.
			fmt.Printf("attempt %d of %s\n", attempt, found.Run.ID)
		}
	}
	// Output:
	// attempt 1 of remind-o-17
}

// claim returns the number of the attempt that this worker may make, or 0.
func claim(ctx context.Context, runs *rules.Store, found rules.Found) (attempt int, err error) {
	err = runs.Transact(ctx, found.Ref, func(ctx context.Context, tx *rules.Tx) error {
		attempt = 0
		run, _, err := tx.Run(ctx, found.Run.ID)
		isUnchanged := run.Status == found.Run.Status && run.Attempts == found.Run.Attempts
		if err != nil || !isUnchanged || run.NextAttemptAt.After(time.Now()) {
			return err // another worker was faster, or has extended its lease
		}
		if run.Attempts >= 5 { // the worker of the last attempt has died
			run.Status = rules.Dead
			return tx.SaveRuns(run)
		}
		attempt = run.Attempts + 1
		run.Status, run.Attempts, run.NextAttemptAt = rules.Running, attempt, time.Now().Add(time.Minute)
		return tx.SaveRuns(run)
	})
	if err != nil {
		return 0, err // the claim may not have committed
	}
	return attempt, nil
}
