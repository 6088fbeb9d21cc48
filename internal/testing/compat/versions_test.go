package compat_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// lastWithoutVersions is release 0.6, which can share a database with runs that have a version.
const lastWithoutVersions = "a37b3fa"

// The workflow of that release's worker fits these runs, but returns a product where theirs returns a sum.
func TestReleaseWithoutVersionsLeavesSuchRunsAlone(t *testing.T) {
	testkit.LongOnly(t)
	earlier, _ := buildWayback(t, lastWithoutVersions)
	const factor = flow.Message[int]("factor")
	define := func(f *fleet.Fleet) *fleet.Method[int, int] {
		reserve := fleet.Job(f, "reserve", func(context.Context, int) (int, error) { return 0, fleet.Again(time.Hour) })
		return flow.Define(f, "product", func(r *flow.Run, n int) (int, error) {
			square, _ := flow.Do(r, "square", func(context.Context, string) (int, error) { return n * n, nil })
			if r.ID() == "cancelled" {
				flow.Call(r, "reserve", reserve, "seat", n)
			}
			by, err := flow.Receive(r, factor, time.Hour)
			return square + by, err
		}, flow.WithVersion(1))
	}
	compat.EachEngine(t, func(t *testing.T, name string) {
		db, ctx := compat.NewDatabase(t, name), t.Context()
		f := db.Fleet(t)
		runs := define(f)
		t.Run("this tree begins them", func(t *testing.T) { // its end stops the worker
			worker := db.Fleet(t)
			define(worker)
			compat.Run(t, worker)
			for _, id := range []string{"told", "cancelled"} {
				must(runs.Send(ctx, id, 3).Await(ctx))(t)
				compat.Await(t, "true", func() string {
					return fmt.Sprint(strings.Contains(must(f.Inspect(ctx, id))(t).Why, "It waits at step"))
				})
			}
		})

		start(t, earlier, db, "open").ask("run")
		must(flow.Send(ctx, runs, "told", factor, 10).Await(ctx))(t)
		must(f.Cancel(ctx, "product", "cancelled").Await(ctx))(t)
		compat.Await(t, "2 true", func() string {
			all := must(f.Status(ctx))(t)
			stranded := all[slices.IndexFunc(all, func(s fleet.Status) bool { return s.DefinitionID == "product" })].Stranded
			return fmt.Sprint(stranded.Runs.N, strings.Contains(stranded.Reason, "release 0.6"))
		})

		compat.Run(t, f)
		expect(t, "the result", "19", fmt.Sprint(must(flow.Result(ctx, runs, "told"))(t)))
		if _, err := flow.Result(ctx, runs, "cancelled"); !errors.Is(err, flow.ErrCancelled) {
			t.Errorf("the cancelled run ends with %v; want ErrCancelled", err)
		}
		for _, e := range must(f.Store().Sync().Waiting(ctx, "seat", "reserve"))(t) {
			if e.Event.Kind == fleet.Start {
				t.Error("the call of the cancelled run still waits; want it withdrawn")
			}
		}
	})
}
