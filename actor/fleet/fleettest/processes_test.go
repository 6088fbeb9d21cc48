package fleettest_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestProgramThatOnlyEnqueues(t *testing.T) {
	harness.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		mail := fleet.NewMethod[string, string](f.Fleet, "mail", fleet.Start)
		receipt, err := mail.Enqueue(ctx, "ann", fleet.At(time.Now().Add(time.Hour))).Await(ctx)
		harness.Must(t, err)
		for _, want := range []fleet.JobState{fleet.JobScheduled, fleet.JobQueued} {
			f.Wait()
			if info, err := mail.Info(ctx, receipt.ID); info.State != want {
				t.Errorf("the job is %s, %v; want %s", info.State, err, want)
			}
			if page, err := f.Jobs(ctx, fleet.JobQuery{}); len(page.Jobs) != 1 {
				t.Errorf("the list is %+v, %v; want the job", page, err)
			}
			f.Advance(2 * time.Hour)
		}
	})
}

func TestSendInAProgramThatOnlyEnqueues(t *testing.T) {
	harness.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		f.Send("cart", "17", "add", nil)
		if events := f.Waiting("17"); len(events) != 1 || events[0].Kind != "add" {
			t.Errorf("the events are %v; want the one that was sent", events)
		}
	})
}

func defineCounted(f *fleet.Fleet, calls *atomic.Int64) {
	fleet.Job(f, "job", func(context.Context, order) (int64, error) { return calls.Add(1), nil })
}

// wantWorkers checks that the status and the list of workers count all slots, however many rows stand for them.
func wantWorkers(t *testing.T, f *fleettest.Fleet, processes, rows int) {
	t.Helper()
	if s := harness.StatusOf(t, f.Fleet, "job"); s.Processes != processes || s.Slots != store.Slots {
		t.Errorf("%d processes own %d slots; want %d with all slots", s.Processes, s.Slots, processes)
	}
	leases, err := tables.Locks{Store: f.Store().Sync()}.LiveLeases(t.Context())
	harness.Must(t, err)
	tokens := make(map[string]bool)
	for _, lease := range leases {
		if lease.IsSlot {
			tokens[lease.Token] = true
		}
	}
	if len(leases) != processes+store.Slots || len(tokens) != rows {
		t.Errorf("got %d leases and %d rows of slots; want %d and %d", len(leases), len(tokens), processes+store.Slots, rows)
	}
}

func TestSecondFleetGetsItsShareAfterAJump(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var first, second atomic.Int64
		defineCounted(f.Fleet, &first)
		f.Advance(time.Hour)
		wantWorkers(t, f, 1, 1)

		other, err := fleet.New(f.Store())
		harness.Must(t, err)
		defineCounted(other, &second)
		stop := harness.Run(t, other)
		f.Advance(500 * time.Millisecond)
		if s := harness.StatusOf(t, f.Fleet, "job"); s.Slots > store.Slots {
			t.Errorf("%d slots have owners during the handover", s.Slots)
		}
		f.Advance(5 * time.Second)
		wantWorkers(t, f, 2, store.Slots)
		const jobs = 20
		for i := range jobs {
			f.Send("job", fmt.Sprint(i), fleet.Start, nil)
		}
		if a, b := first.Load(), second.Load(); a == 0 || b == 0 || a+b != jobs {
			t.Errorf("the fleets have run %d and %d of %d jobs", a, b, jobs)
		}

		f.Advance(20 * time.Second)
		f.Advance(5 * time.Second)
		wantWorkers(t, f, 2, store.Slots)
		stop()
		f.Advance(time.Hour)
		wantWorkers(t, f, 1, 1)
	})
}

// This is the recipe in the comment of Deploy.
func TestDeployInTheMiddleOfARateLimitedImport(t *testing.T) {
	testkit.Slow(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		const rows = 110
		var before, after atomic.Int64
		define := func(calls *atomic.Int64) *fleet.Method[int, []int64] {
			limit := fleet.WithLimit(fleet.Limit{Rate: 5, Per: time.Second})
			row := fleet.Job(f.Fleet, "row", func(context.Context, int) (int64, error) { return calls.Add(1), nil }, limit)
			return flow.Define(f.Fleet, "import", func(r *flow.Run, rows int) ([]int64, error) {
				var children []*flow.Future[int64]
				for i := range rows {
					children = append(children, flow.Spawn(r, "row", row, i))
				}
				return flow.All(children...)
			}, flow.WithVersion(1))
		}
		_, err := define(&before).Enqueue(t.Context(), rows).Await(t.Context())
		harness.Must(t, err)
		f.AdvanceExactly(3 * time.Second)
		harness.Must(t, f.Pause(t.Context(), "row"))
		f.Deploy()
		define(&after)
		harness.Must(t, f.Unpause(t.Context(), "row"))
		f.Advance(time.Minute)
		if a, b := before.Load(), after.Load(); a == 0 || a > rows/2 || a+b != rows {
			t.Errorf("the old code has imported %d of %d rows, and the new code %d", a, rows, b)
		}
	})
}
