//go:build extra

package fromriver_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/examples/fromriver"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func TestOneJobEnqueuesThousands(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		ctx := t.Context()
		f, err := fleet.Open(ctx, sqlite.File(":memory:"), fleet.WithMaxAttempts(1))
		must(t, err)
		defer f.Close(context.Background())
		// The mails stay queued, because this test does not define their job.
		mails := fromriver.Many(f, "mails", fleet.NewMethod[int, struct{}](f, "mail", fleet.Start))
		id := enqueue(t, mails, make([]int, 5000), fleet.Under("acme/"))
		go f.Run(ctx)
		time.Sleep(time.Second)
		wantState(t, mails, id, fleet.JobDone)
		for _, sql := range []string{
			"SELECT executions FROM quorate_demand WHERE definition='mail'",
			"SELECT count(*) FROM quorate_jobs WHERE definition='mail' AND id LIKE 'acme/%'",
		} {
			results, err := f.Store().Sync().Engine().Query(ctx, engine.Linearizable, []engine.Statement{{SQL: sql}})
			must(t, err)
			if n, _ := results[0].Row(0)[0].Int(); n != 5000 {
				t.Errorf("%s: got %d, want 5000", sql, n)
			}
		}
		statuses, err := f.Status(ctx)
		must(t, err)
		if due := statuses[0].Due; due.N != 1000 {
			t.Errorf("Status counts %+v, want it to stop at 1000", due)
		}
	})
}
