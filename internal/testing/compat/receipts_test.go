//go:build extra

package compat_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// The fixture "receipts" has a job that was enqueued with a key, jobs that wait with and without a priority,
// an id with earlier jobs, and a run on each side of a marker.

// depot is the fleet of that fixture.
type depot struct {
	*service

	parcels, counts, claims *fleet.Method[string, string]
}

// openDepot defines the jobs and the workflow, but does not run them.
func openDepot(t *testing.T, db compat.Database, outage, hasMarker bool) *depot {
	d := &depot{service: &service{Fleet: db.Fleet(t), t: t, outage: outage}}
	d.parcels = fleet.Job(d.Fleet, "parcel", func(_ context.Context, in string) (string, error) {
		d.note(in)
		return "shipped " + in, nil
	}, fleet.WithConcurrency(1))
	d.counts = fleet.Job(d.Fleet, "count", func(_ context.Context, in string) (string, error) {
		if outage && in == "monday" {
			return "", fleet.Permanent(errors.New("no scanner"))
		}
		return "counted " + in, nil
	}, fleet.WithHistory(5), fleet.WithoutParking())
	d.claims = flow.Define(d.Fleet, "claim", func(r *flow.Run, _ string) (string, error) {
		step := "pay by cheque"
		if hasMarker && r.Changed("transfer") {
			step = "pay by transfer"
		}
		paid, err := flow.Do(r, step, func(context.Context, string) (string, error) {
			return fmt.Sprint(step, " outage=", outage), nil
		})
		if err != nil {
			return "", err
		}
		_, err = flow.Receive(r, goOn, 100*year)
		return paid, err
	})
	return d
}

// startClaim returns when the run waits for its message.
func (d *depot) startClaim(id string) {
	ctx := d.t.Context()
	must(d.claims.Send(ctx, id, "").Await(ctx))(d.t)
	d.awaitRows("1", "SELECT CAST(count(*) AS TEXT) AS n FROM quorate_inbox WHERE execution_id='"+id+"' AND due>4e12")
}

func (d *depot) historyOfCounts() string {
	var texts []string
	for _, job := range must(d.counts.History(d.t.Context(), "shelf"))(d.t) {
		texts = append(texts, fmt.Sprint(job.State, " ", string(job.Input)))
	}
	return strings.Join(texts, ", ")
}

const recordedCounts = `done "wednesday", done "tuesday", failed "monday"`

func TestRecordReceipts(t *testing.T) {
	if !compat.Recording() {
		t.Skip("for make baseline")
	}
	compat.EachEngine(t, func(t *testing.T, name string) {
		ctx, db := t.Context(), compat.NewDatabase(t, name)
		t.Run("before the marker", func(t *testing.T) { // Its end stops the worker.
			d := openDepot(t, db, true, false)
			compat.Run(t, d.Fleet)
			d.startClaim("claim/old")
		})
		d := openDepot(t, db, true, true)
		check(t, d.Pause(ctx, "parcel"))
		compat.Run(t, d.Fleet)
		d.startClaim("claim/new")

		must(d.parcels.Enqueue(ctx, "keyed", fleet.Once("order 7")).Await(ctx))(t)
		must(d.parcels.Enqueue(ctx, "plain").Await(ctx))(t)
		must(d.parcels.Enqueue(ctx, "urgent", fleet.Priority(4)).Await(ctx))(t)
		for _, day := range []string{"monday", "tuesday", "wednesday"} {
			if _, err := d.counts.Call(ctx, "shelf", day).Await(ctx); !errors.Is(err, fleet.ErrFailed) {
				check(t, err)
			}
		}
		compat.Await(t, recordedCounts, d.historyOfCounts)
		db.RecordFixture(t, "receipts")
	})
}

func TestReceiptOfAReleaseStillCounts(t *testing.T) {
	t.Parallel()
	compat.EachFixture(t, "receipts", func(t *testing.T, f compat.Fixture) {
		ctx, db := t.Context(), restore(t, f)
		// Keys expire, so this process lives when the fixture was written.
		then := must(fleet.Open(ctx, func(context.Context) (engine.Engine, error) {
			return clock.Engine{Engine: db.Open(t), Own: behind(f.Age(t))}, nil
		}, fleet.WithLogger(slog.New(slog.DiscardHandler))))(t)
		defer then.Close(ctx)

		parcels := fleet.NewMethod[string, string](then, "parcel", fleet.Start)
		receipt := must(parcels.Enqueue(ctx, "again", fleet.Once("order 7")).Await(ctx))(t)
		first := must(parcels.Info(ctx, receipt.ID))(t)
		expect(t, "the receipt", `true "keyed"`, receipt.Duplicate, string(first.Input))
	})
}

func TestPrioritiesEarlierJobsAndMarkersOfAReleaseHold(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	compat.EachFixture(t, "receipts", func(t *testing.T, f compat.Fixture) {
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
		defer cancel()
		d := openDepot(t, f.Restore(t), false, true)
		expect(t, "the earlier jobs", recordedCounts, d.historyOfCounts())
		compat.Run(t, d.Fleet)

		for id, want := range map[string]string{"claim/old": "pay by cheque outage=true", "claim/new": "pay by transfer outage=true"} {
			must(flow.Send(ctx, d.claims, id, goOn, "yes").Await(ctx))(t)
			expect(t, id, want, must(flow.Result(ctx, d.claims, id))(t))
		}

		failed := must(d.counts.History(ctx, "shelf"))(t)[2]
		check(t, d.MendJob(ctx, "shelf", failed.Key))
		compat.Await(t, `done "monday", done "wednesday", done "tuesday"`, d.historyOfCounts)

		// The order of three quick jobs would not show it, since one may begin before the worker has read the others.
		eng := d.Store().Sync().Engine()
		dialect := eng.Traits().Dialect
		priority := "CASE WHEN " + inboxrow.SQLPrioritized(dialect) + " THEN " + inboxrow.SQLPriority(dialect) + " ELSE '0' END"
		priorities := compat.Texts(t, eng, "SELECT "+priority+" AS p FROM quorate_inbox WHERE definition_id='parcel' ORDER BY seq")
		expect(t, "the priorities", "0 0 4", strings.Join(priorities, " "))

		check(t, d.Unpause(ctx, "parcel"))
		d.awaitEffects("keyed", "plain", "urgent")
	})
}
