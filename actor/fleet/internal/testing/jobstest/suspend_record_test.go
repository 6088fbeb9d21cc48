//go:build extra

package jobstest

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
)

func TestASuspensionThatReplacesARecordOrHoldsNothingIsLogged(t *testing.T) {
	var log harness.Logbook
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		job := fleet.Job(f.Fleet, "job", func(_ context.Context, n int) (int, error) { return n, nil })
		check := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		for _, id := range []string{"by-id", "listed", "only-finished"} {
			_, err := job.Send(ctx, id, 1).Await(ctx)
			check(err)
		}
		f.Advance(time.Second)
		for _, id := range []string{"by-id", "listed", "only-waiting"} {
			_, err := job.Send(ctx, id, 2, fleet.At(time.Now().Add(time.Hour))).Await(ctx)
			check(err)
		}
		check(f.Suspend(ctx, "by-id"))
		check(f.Suspend(ctx, "only-finished"))
		for _, id := range []string{"listed", "only-waiting"} {
			check(f.Do(ctx, fleet.ActionSuspend, store.Summary{DefinitionID: "job", ID: id, Status: fleet.StatusQueued}))
		}
		check(f.Suspend(ctx, "only-waiting")) // it is held already
		for id, want := range map[string]string{"by-id": "has replaced", "listed": "has replaced", "only-finished": "nothing was suspended"} {
			if got := log.Lines("execution=" + id); len(got) != 1 || !strings.Contains(got[0], want) {
				t.Errorf("%s: logged %q, want one line with %q", id, got, want)
			}
		}
		if got := log.Lines("execution=only-waiting"); len(got) > 0 {
			t.Errorf("only-waiting: logged %q", got)
		}
	}, log.Option())
}
