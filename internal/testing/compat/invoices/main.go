// Invoices takes one step in the test of retried sends across releases, and exits.
//
//	invoices ENGINE ADDRESS STEP
//
// The step "enqueue" stores jobs and a run for each of two tenants. "fail" works until they have sent their mails and failed.
// "finish" retries them, and works until nothing is left.
package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

type none = struct{}

func main() {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	source := map[string]engine.Source{"sqlite": sqlite.File(os.Args[2]), "postgres": postgres.Server(os.Args[2])}[os.Args[1]]
	f := must(fleet.Open(ctx, source, fleet.WithLogger(slog.New(slog.DiscardHandler))))
	step := os.Args[3]
	senders := define(f, step == "fail")
	if step == "enqueue" {
		for _, sender := range senders {
			must(sender.Enqueue(ctx, none{}, fleet.Under("acme/")).Await(ctx))
			must(sender.Enqueue(ctx, none{}, fleet.Under("globex/")).Await(ctx))
		}
	} else {
		must(f.RetryJobs(ctx, fleet.JobQuery{States: []fleet.JobState{fleet.JobParked, fleet.JobFailed}}))
		go func() { _ = f.Run(ctx) }() // Close ends it.
		for isBusy(ctx, f) {
			time.Sleep(20 * time.Millisecond)
		}
	}
	must(0, f.Close(ctx))
}

func define(f *fleet.Fleet, fails bool) []*fleet.Method[none, none] {
	mail := fleet.Job(f, "mail", func(ctx context.Context, text string) (none, error) {
		return none{}, fleet.Exec(ctx, "INSERT INTO mails(line) VALUES($1)", text)
	})
	send := func(ctx context.Context, _ none) (none, error) {
		work := fleet.Current(ctx)
		tenant, _, _ := strings.Cut(work.ID, "/")
		sender := fmt.Sprint(tenant, " ", work.Definition)
		must(mail.Enqueue(ctx, sender+" plain").Await(ctx))
		must(mail.Enqueue(ctx, sender+" keyed", fleet.Once(sender)).Await(ctx))
		must(fleet.EnqueueTo(ctx, mail, sender+" committed"))
		if fails {
			return none{}, fleet.Permanent(errors.New("down"))
		}
		return none{}, nil
	}
	return []*fleet.Method[none, none]{
		fleet.Job(f, "parked", send),
		fleet.Job(f, "failed", send, fleet.WithoutParking()),
		flow.Define(f, "run", func(r *flow.Run, _ none) (none, error) {
			return flow.Do(r, "send", func(ctx context.Context, _ string) (none, error) { return send(ctx, none{}) })
		}),
	}
}

func isBusy(ctx context.Context, f *fleet.Fleet) bool {
	waiting := []engine.Statement{{SQL: "SELECT seq FROM quorate_inbox WHERE parked=0"}}
	return must(f.Store().Sync().Engine().Query(ctx, engine.Linearizable, waiting))[0].Len() > 0
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
