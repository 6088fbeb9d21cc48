// Rules is a small rule engine on an event log: a user who fails to log in three times is
// locked out, and a schedule resets the counts every hour.
//
//	go run ./examples/rules
//
// The rule's progress, its state for each user, its dead letters and the schedule's last tick
// are documents. They commit together with the runs, so each event is evaluated exactly once.
// Time is simulated, so that the example ends at once.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	"github.com/quorate/quorate/store/sqlite"
	"github.com/quorate/quorate/store/workspace"
	"github.com/quorate/quorate/store/workspace/rules"
)

var logins = workspace.Ref{Tenant: "acme", Workspace: "logins"}

func main() {
	ctx := context.Background()
	db := must(sqlite.Open(":memory:"))
	defer db.Close()
	ws := must(workspace.New(ctx, db))
	defer ws.Close()
	now, outage := time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC), true
	w := &worker{name: "worker-1", ws: ws, runs: must(rules.New(ctx, ws))}
	w.now = func() time.Time { return now }
	w.lockOut = func(context.Context, string) error {
		if outage {
			return errors.New("the directory is down")
		}
		return nil
	}
	fail := func(users ...string) {
		for _, user := range users {
			must(ws.Append(ctx, logins, must(workspace.NewEntry(loginFailed, failure{user}))))
		}
	}

	check(w.poll(ctx))
	fail("u1", "u2", "u1", "", "u2", "u1")
	check(w.poll(ctx))
	show(ctx, w, "At noon")

	now, outage = now.Add(time.Hour), false
	check(w.poll(ctx))
	fail("u2") // the third time, but the first in this hour
	check(w.poll(ctx))
	show(ctx, w, "An hour later")
}

func show(ctx context.Context, w *worker, title string) {
	fmt.Println(title)
	for _, kind := range []string{progressKind, stateKind, deadLetterKind, scheduleKind} {
		for _, doc := range must(w.ws.Documents(ctx, logins, kind)) {
			fmt.Printf("  %s %s: %s\n", kind, doc.Name, doc.Value)
		}
	}
	for _, run := range must(w.runs.Runs(ctx, logins, rules.Filter{})) {
		fmt.Printf("  run %s for %s: %s after attempt %d\n", run.ID, run.ScopeKey, run.Status, run.Attempts)
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
