//go:build extra

package queued_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func find(t *testing.T, f *fleet.Fleet, statuses []store.Status) []store.Summary {
	t.Helper()
	found, _, err := f.Find(t.Context(), store.ListQuery{Status: statuses}, 100)
	must(t, err)
	return found
}

func wantChanged(t *testing.T, f *fleet.Fleet, a fleet.Action, found []store.Summary, want int) {
	t.Helper()
	if n, err := f.DoAll(t.Context(), a, found); n != want || err != nil {
		t.Errorf("%s has changed %d of %d, want %d: %v", a, n, len(found), want, err)
	}
}

func (r *reports) wantRuns(t *testing.T, want ...string) {
	t.Helper()
	if got := r.runs(); !slices.Equal(got, want) {
		t.Errorf("these ran: %q, want %q", got, want)
	}
}

// The deletion also removes the event that tells the worker of the end, and the job is in its memory.
func TestTerminatedAndDeletedJobDoesNotRun(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f, operator := harness.Open(t, struct{ engine.Engine }{eng}), harness.Open(t, eng) // without notifications it polls
		r := defineReports(f, fleet.WithLimit(fleet.Limit{Rate: 1, Per: 10 * time.Second}))
		harness.Run(t, f)
		for _, id := range []string{"first", "unwanted"} {
			r.send(t, id, id)
			time.Sleep(3 * time.Second)
		}
		synctest.Wait()
		wantChanged(t, operator, fleet.ActionTerminate, find(t, operator, onlyQueued), 1)
		wantChanged(t, operator, fleet.ActionDelete, find(t, operator, nil), 2)
		time.Sleep(20 * time.Second)
		r.wantRuns(t, "first")
	})
}

func TestRetentionKeepsParkedFirstEventCancelled(t *testing.T) {
	testkit.Slow(t)
	for _, halts := range []bool{false, true} {
		t.Run(fmt.Sprint("halts=", halts), func(t *testing.T) {
			harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
				ctx, f, opts := t.Context(), harness.Open(t, eng), []fleet.Option{fleet.WithRetention(time.Second, time.Second)}
				if halts {
					opts = append(opts, fleet.WithHalt())
				}
				var calls atomic.Int64
				fleet.On(fleet.Define[none](f, "order", opts...), "charge", func(context.Context, *fleet.Step[none], none) error {
					calls.Add(1)
					return fleet.Permanent(errors.New("declined"))
				})
				harness.Run(t, f)
				_, err := f.Send(ctx, "order", "1", "charge", nil).Await(ctx)
				must(t, err)
				untilNone(t, f, "quorate_inbox WHERE parked=0")
				_, err = f.Cancel(ctx, "order", "1").Await(ctx)
				must(t, err)
				time.Sleep(90 * time.Second)
				wantList(t, f, store.ListQuery{Status: anyStatus}, "1 cancelled")
				parked, err := f.Parked(ctx, 0, 0)
				must(t, err)
				if err := f.Replay(ctx, parked[0].Seq); !errors.Is(err, store.ErrConflict) {
					t.Errorf("the retry of a cancelled execution's event: got %v, want a refusal", err)
				}
				if untilNone(t, f, "quorate_inbox WHERE parked=0"); calls.Load() != 1 {
					t.Fatalf("the handler was called %d times", calls.Load())
				}
			})
		})
	}
}

func TestActionsSkipWhatHasEndedSinceTheList(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		r := defineReports(f)
		r.send(t, "1", "old")
		found := find(t, f, onlyQueued)
		stop := harness.Run(t, f)
		untilNone(t, f, "quorate_inbox")
		stop()
		for _, a := range []fleet.Action{fleet.ActionCancel, fleet.ActionTerminate, fleet.ActionSuspend, fleet.ActionResume} {
			wantChanged(t, f, a, found, 0)
		}
		r.send(t, "1", "new")
		wantChanged(t, f, fleet.ActionDelete, found, 0)
		harness.Run(t, f)
		untilNone(t, f, "quorate_inbox")
		r.wantRuns(t, "new", "old")
	})
}

func TestDeleteInterruptsRunningJob(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f, operator := t.Context(), harness.Open(t, eng), harness.Open(t, eng)
		var running atomic.Bool
		job := fleet.Job(f, "slow", func(ctx context.Context, _ none) (none, error) {
			running.Store(true)
			defer running.Store(false)
			<-ctx.Done()
			return none{}, ctx.Err()
		})
		harness.Run(t, f)
		_, err := job.Send(ctx, "1", none{}).Await(ctx)
		must(t, err)
		harness.Until(t, "it runs", running.Load)
		must(t, operator.Resume(ctx, "1")) // wakes the worker too
		if time.Sleep(5 * time.Second); !running.Load() {
			t.Fatal("it was interrupted without a cause")
		}
		wantChanged(t, operator, fleet.ActionDelete, find(t, operator, onlyQueued), 1)
		harness.Until(t, "it is interrupted", func() bool { return !running.Load() })
	})
}

func TestTwoOperatorsDeleteOneJob(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		late := &wire.Wire{Engine: eng}
		f, slow := harness.Open(t, eng), harness.Open(t, late)
		defineReports(f).send(t, "1", "")
		found := find(t, f, onlyQueued)
		late.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			late.OnWrite(nil)
			wantChanged(t, f, fleet.ActionDelete, found, 1)
			return send()
		})
		wantChanged(t, slow, fleet.ActionDelete, found, 0)
	})
}

// Until a worker has seen the end, nothing that is stored tells that the id can be reused.
func TestJobSentAfterTerminateIsQueued(t *testing.T) {
	testkit.Slow(t)
	for _, a := range []fleet.Action{fleet.ActionCancel, fleet.ActionTerminate, fleet.ActionDelete, "by id"} {
		t.Run(string(a), func(t *testing.T) {
			harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
				ctx, f, operator := t.Context(), harness.Open(t, eng), harness.Open(t, eng)
				r := defineReports(f)
				wantStatus := func(want store.Status) {
					t.Helper()
					_, x, err := fleet.NewMethod[string, string](operator, "report", fleet.Start).Load(ctx, "1")
					if must(t, err); x.Status != want {
						t.Errorf("it is %s, want %s", x.Status, want)
					}
				}
				r.send(t, "1", "wrong")
				must(t, operator.Terminate(ctx, "1"))
				wantStatus(store.StatusCancelled)
				r.send(t, "1", "wrong too")
				wantStatus(fleet.StatusQueued)
				if a == "by id" {
					must(t, f.Terminate(ctx, "1"))
				} else {
					wantChanged(t, operator, a, find(t, operator, onlyQueued), 1)
				}
				r.send(t, "1", "right")
				harness.Run(t, f)
				untilNone(t, f, "quorate_inbox")
				r.wantRuns(t, "right")
			})
		})
	}
}

func TestStrayDoesNotTakeBackTerminate(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f, operator := t.Context(), harness.Open(t, eng), harness.Open(t, eng)
		fleet.On(fleet.Define[none](f, "order", fleet.WithStraysDropped()), "placed", func(context.Context, *fleet.Step[none], none) error {
			t.Error("the handler runs")
			return nil
		})
		place := func() {
			_, err := f.Send(ctx, "order", "1", "placed", nil).Await(ctx)
			must(t, err)
		}
		place()
		must(t, operator.Terminate(ctx, "1"))
		place()
		wantList(t, f, store.ListQuery{Status: anyStatus}, "1 cancelled")
		found := find(t, operator, onlyQueued)
		wantChanged(t, operator, fleet.ActionSuspend, found, 0)
		wantChanged(t, operator, fleet.ActionTerminate, found, 1)
		place()
		harness.Run(t, f)
		untilNone(t, f, "quorate_inbox")
		wantList(t, operator, store.ListQuery{Status: anyStatus}, "1 cancelled")
	})
}
