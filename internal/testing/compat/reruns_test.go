//go:build extra

package compat_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// The fixture "reruns" has a queued job and a waiting run that each hold a subject, and a finished job whose rerun is queued.
// The run has read Run.Now.

// bureau is the fleet of that fixture.
type bureau struct {
	*service

	letters, reviews *fleet.Method[string, string]
}

// openBureau defines the job and the workflow, but does not run them.
func openBureau(t *testing.T, db compat.Database) *bureau {
	b := &bureau{service: &service{Fleet: db.Fleet(t), t: t}}
	b.letters = fleet.Job(b.Fleet, "letter", func(_ context.Context, text string) (string, error) {
		b.note(text)
		return "", nil
	})
	b.reviews = flow.Define(b.Fleet, "review", func(r *flow.Run, _ string) (string, error) {
		if _, err := flow.Do(r, "open", func(context.Context, string) (bool, error) { return true, nil }); err != nil {
			return "", err
		}
		now := r.Now()
		recorded, err := flow.Do(r, "record", func(context.Context, string) (time.Time, error) { return now, nil })
		if err != nil {
			return "", err
		}
		if _, err := flow.Receive(r, goOn, 100*year); err != nil {
			return "", err
		}
		return flow.Spawn(r, "report", b.letters, fmt.Sprint("same time: ", now.Equal(recorded))).Await()
	}, flow.WithVersion(1))
	return b
}

func TestRecordReruns(t *testing.T) {
	if !compat.Recording() {
		t.Skip("for make baseline")
	}
	cli := compat.Build(t, compat.Tree(t, compat.ThisTree), "./client/quorate")
	compat.EachEngine(t, func(t *testing.T, name string) {
		ctx, db := t.Context(), compat.NewDatabase(t, name)
		t.Run("worker", func(t *testing.T) { // Its end stops the worker.
			b := openBureau(t, db)
			compat.Run(t, b.Fleet)
			run := must(b.reviews.Enqueue(ctx, "", fleet.For("order-1")).Await(ctx))(t)
			b.awaitRows("1", "SELECT CAST(count(*) AS TEXT) AS n FROM quorate_inbox WHERE execution_id='"+run.ID+"' AND due>4e12")
			must(b.letters.Enqueue(ctx, "invoice", fleet.Under("acme/")).Await(ctx))(t)
			b.awaitJobs(fleet.JobQuery{Definition: "letter"}, "done")
		})
		compat.RunTool(t, ".", cli, "-db", db.Address, "jobs", "-state", "done", "-rerun", "-yes")
		b := openBureau(t, db)
		must(b.letters.Enqueue(ctx, "reminder", fleet.For("order-1")).Await(ctx))(t)
		b.awaitJobs(fleet.JobQuery{Definition: "letter"}, "done queued queued")
		db.RecordFixture(t, "reruns")
	})
}

func TestSubjectsRerunsAndTimesOfAReleaseHold(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachFixture(t, "reruns", func(t *testing.T, f compat.Fixture) {
		ctx := t.Context()
		b := openBureau(t, f.Restore(t))
		for _, method := range []*fleet.Method[string, string]{b.letters, b.reviews} {
			receipt := must(method.Enqueue(ctx, "duplicate", fleet.For("order-1")).Await(ctx))(t)
			expect(t, "Duplicate of "+receipt.ID, "true", receipt.Duplicate)
		}

		compat.Run(t, b.Fleet)
		must(flow.Send(ctx, b.reviews, b.reviews.IDFor("", "order-1"), goOn, "yes").Await(ctx))(t)
		b.awaitEffects("invoice", "reminder", "same time: true")
		b.awaitJobs(fleet.JobQuery{Definition: "letter", Prefix: "acme/"}, "done done")
	})
}
