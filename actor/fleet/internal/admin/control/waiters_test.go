//go:build extra

package control_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestResultOfAStoppedDelayedRunComesAtOnce(t *testing.T) {
	testkit.Slow(t)
	for name, opts := range map[string][]fleet.Option{"single": nil, "reused": {fleet.WithReuse()}} {
		t.Run(name, func(t *testing.T) {
			eachStop(t, anyWay, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
				report := flow.Define(f.Fleet, "report", func(*flow.Run, none) (int, error) { return 1, nil }, opts...)
				send(t, f, report, "a", none{}, in(24*time.Hour))
				stop("report", "a")
				if _, err := flow.Result(within(t, time.Minute), report, "a"); !errors.Is(err, flow.ErrCancelled) && !errors.Is(err, store.ErrNotFound) {
					_, x, _ := report.Load(t.Context(), "a")
					t.Errorf("Load says %s, and Result: %v", x.Status, err)
				}
			})
		})
	}
}

func TestParentsHearOfParkedChildrenAtAStoppedID(t *testing.T) {
	testkit.Slow(t)
	for name, c := range map[string]struct {
		before  string
		parents int
	}{"alone": {"", 1}, "after a job that is done": {"good", 1}, "behind a parked job": {"bad", 1}, "two parents": {"", 2}} {
		t.Run(name, func(t *testing.T) {
			eachStop(t, anyWay, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
				job := fleet.Job(f.Fleet, "sync", func(_ context.Context, what string) (none, error) {
					if what == "bad" {
						return none{}, errBroken
					}
					return none{}, nil
				})
				harness.KeepParked(job)
				order := flow.Define(f.Fleet, "order", func(r *flow.Run, _ none) (none, error) {
					return flow.SpawnAs(r, "sync", job, "account", "bad").Await()
				})
				if c.before != "" {
					send(t, f, job, "account", c.before)
				}
				for i := range c.parents {
					send(t, f, order, fmt.Sprint("order/", i), none{})
				}
				stop("sync", "account")
				f.Advance(time.Minute)
				for i := range c.parents {
					if x := f.Execution(fmt.Sprint("order/", i)); !x.Status.Finished() {
						t.Errorf("%s is %s a minute after its child's id was %s; %d are queued, and this waits: %v",
							x.ID, x.Status, f.Execution("account").Outcome, len(queued(t, f, "sync")), f.Waiting("account"))
					}
				}
				f.Waiting("account")
			})
		})
	}
}

func TestParkedChildOfAStoppedParentIsNotReplayed(t *testing.T) {
	testkit.Slow(t)
	for _, chosen := range []bool{false, true} {
		t.Run(fmt.Sprint("chosen=", chosen), func(t *testing.T) {
			eachStop(t, []string{"cancel", "terminate", "erase"}, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
				var mended atomic.Bool
				var ran notes
				job := fleet.Job(f.Fleet, "ship", func(context.Context, none) (none, error) {
					if mended.Load() {
						ran.add("shipped")
					}
					return none{}, unless(&mended)()
				})
				harness.KeepParked(job)
				order := flow.Define(f.Fleet, "order", func(r *flow.Run, _ none) (none, error) {
					if chosen {
						return flow.SpawnAs(r, "ship", job, "parcel", none{}).Await()
					}
					return flow.Spawn(r, "ship", job, none{}).Await()
				})
				send(t, f, order, "a", none{})
				parked(t, f, 1)
				stop("order", "a")
				mended.Store(true)
				replayAll(t, f)
				ran.want(t)
			})
		})
	}
}

func TestCallerOfAStoppedJobBehindALimitHearsOfIt(t *testing.T) {
	testkit.Slow(t)
	eachStop(t, anyWay, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
		var ran notes
		job := fleet.Job(f.Fleet, "mail", func(_ context.Context, to string) (none, error) { ran.add(to); return none{}, nil },
			fleet.WithLimit(fleet.Limit{Rate: 1, Per: time.Hour}))
		order := flow.Define(f.Fleet, "order", func(r *flow.Run, _ none) (none, error) { return flow.Call(r, "mail", job, "c", "c").Await() })
		send(t, f, job, "a", "a")
		ctx := within(t, 5*time.Minute)
		call := job.Call(ctx, "b", "b")
		send(t, f, order, "order", none{})
		stop("mail", "b")
		stop("mail", "c")
		if _, err := call.Await(ctx); !errors.Is(err, fleet.ErrDiscarded) && !errors.Is(err, fleet.ErrNoReply) {
			t.Errorf("the caller gets %v", err)
		}
		if x := f.Execution("order"); x.Status != store.StatusFailed {
			t.Errorf("the calling run is %s", x.Status)
		}
		ran.want(t, "a")
	})
}

func TestRunHearsThatTheReceiverOfItsParkedCallHasEnded(t *testing.T) {
	eachStop(t, anyWay, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
		reserve := fleet.OnCall(fleet.Define[none](f.Fleet, "show"), "reserve", func(context.Context, *fleet.Step[none], int) (int, error) { return 0, errBroken })
		order := flow.Define(f.Fleet, "order", func(r *flow.Run, _ none) (int, error) { return flow.Call(r, "seat", reserve, "show", 1).Await() })
		send(t, f, order, "a", none{})
		stop("show", "show")
		must(t, f.Discard(t.Context(), parked(t, f, -1)...))
		f.Advance(time.Minute)
		if x := f.Execution("a"); x.Status != store.StatusFailed {
			t.Errorf("the run is %s", x.Status)
		}
	})
}

func TestResultOfARunIsNotHeldUpByACancelledDelayedStart(t *testing.T) {
	eachStop(t, ends, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
		report := flow.Define(f.Fleet, "report", func(_ *flow.Run, n int) (int, error) { return n, nil }, fleet.WithReuse())
		send(t, f, report, "a", 1, in(24*time.Hour))
		stop("report", "a")
		send(t, f, report, "a", 2)
		if n, err := flow.Result(within(t, time.Minute), report, "a"); n != 2 || err != nil {
			t.Errorf("the run is %s, and Result gives %d, %v", f.Execution("a").Status, n, err)
		}
	})
}

func TestResultNamesAParkedChildBehindAFinishedJob(t *testing.T) {
	harness.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		job := fleet.Job(f.Fleet, "sync", func(_ context.Context, what string) (none, error) {
			if what == "bad" {
				return none{}, errBroken
			}
			return none{}, nil
		})
		harness.KeepParked(job)
		order := flow.Define(f.Fleet, "order", func(r *flow.Run, _ none) (none, error) {
			return flow.SpawnAs(r, "sync", job, "account", "bad").Await()
		})
		send(t, f, job, "account", "good")
		send(t, f, order, "a", none{})
		if _, err := flow.Result(within(t, time.Minute), order, "a"); !errors.Is(err, fleet.ErrParked) {
			t.Errorf("Result gives %v", err)
		}
		f.Waiting("account")
	})
}
