//go:build extra

package tables_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// The record of the failed job is still stored, so it counts. Whoever asks for the id gets the job that waits.
func TestAReusedIDHasTheStateOfItsLatestJob(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "fail")
		w.send("a", "retry")
		w.wantInfo(jobs{"a": "retrying"})
		w.wantView(jobs{"a": "retrying"})
		w.wantCounts(jobs{"a": "retrying failed"})
		w.wantLists(jobs{"a": "retrying failed"})
	})
}

func TestTheIDOfACancelledScheduledJobCanBeScheduledAgain(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "ok", after(time.Hour))
		w.cancel("j", "a")
		w.send("a", "ok", after(2*time.Hour))
		w.wantInfo(jobs{"a": "scheduled"})
		w.wantView(jobs{"a": "scheduled"})
		w.change(fleet.ActionDelete, inState("cancelled", store.ListQuery{}))
		w.wantInfo(jobs{"a": "scheduled"})
		if got := w.status().Jobs.Scheduled.N; got != 1 {
			w.Errorf("%d jobs are scheduled, want 1", got)
		}
	})
}

func TestAParkedJobAndItsSuccessorAreBothShown(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "park")
		w.send("a", "ok")
		w.wantView(jobs{"a": "done parked"})
		w.wantCounts(jobs{"a": "done parked"})
		w.wantLists(jobs{"a": "done parked"})
	})
}

// The last duplicate stays until the job has succeeded, since it has to run otherwise.
func TestOneUniqueDuplicateIsQueuedWhileItsJobRuns(t *testing.T) {
	try(t, func(w *world) {
		for range 3 {
			w.store("a", "slow", fleet.Unique())
		}
		w.run()
		w.want(jobs{"a": "running queued"})
	})
}

func TestRetentionRemovesNoJobThatHasNotEnded(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		all := w.sendOneOfEach()
		time.Sleep(3 * time.Minute)
		all["done"] = ""
		all["failed"] = ""
		all["cancelled"] = ""
		w.want(all)
	}, fleet.WithRetention(time.Second, time.Second))
}

func TestWithoutRecordOnlySuccessesVanish(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		all := w.sendOneOfEach()
		all["done"] = ""
		w.want(all)
	}, fleet.WithoutRecord())
}

func TestWithoutRecordAMendedJobIsNoLongerFailed(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "fail")
		w.fixed.Store(true)
		w.mend("a")
		state := w.info("a").State
		if state == fleet.JobFailed {
			w.Error("it is still failed")
		}
		w.want(jobs{"a": string(state)})
	}, fleet.WithoutRecord())
}

func TestAHaltedJobIsParkedAndTheNextIsQueued(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "park")
		w.send("a", "ok")
		w.want(jobs{"a": "parked queued"})
		w.fixed.Store(true)
		w.changeJobs(jobaction.Retry, "parked")
		w.want(jobs{"a": "done"})
	}, fleet.WithHalt())
}

func TestAJobWhoseFailureHandlerFailsHasOneStateEverywhere(t *testing.T) {
	try(t, func(w *world) {
		w.onFailure = func(context.Context) error { return errors.New("no support") }
		w.run()
		w.send("a", "fail")
		info := w.info("a")
		w.want(jobs{"a": string(info.State)})
		want := fmt.Sprint(info.Attempts, " ", info.AttemptsLeft, " ", info.Error)
		got := w.column(`SELECT attempts||' '||coalesce(attempts_left,0)||' '||error AS x FROM quorate_jobs`)
		if !slices.Equal(got, []string{want}) {
			w.Errorf("the view has %q, and Info %q", got, want)
		}
	})
}

func TestJobsBehindALimitAreQueued(t *testing.T) {
	testkit.Slow(t)
	for name, limit := range map[string]fleet.Limit{"running": {Running: 1}, "rate": {Rate: 1, Per: time.Hour}} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				w.send("a", "slow")
				w.send("b", "slow")
				w.send("c", "ok", after(time.Second))
				w.want(jobs{"a": "running", "b": "queued", "c": "queued"})
			}, fleet.WithLimit(limit))
		})
	}
}

func TestAJobIsRunningForAsLongAsItsFunction(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "slow")
		w.send("a", "ok")
		time.Sleep(200 * time.Second)
		w.want(jobs{"a": "running queued"})
	})
}

// A severed engine stands for a process that has died, since it writes nothing any more.
type severed struct {
	engine.Engine
	dead atomic.Bool
}

func (s *severed) Exec(ctx context.Context, statements []engine.Statement) ([]engine.Result, error) {
	if s.dead.Load() {
		return nil, engine.ErrUnavailable
	}
	return s.Engine.Exec(ctx, statements)
}

func TestAJobOfADeadProcessDoesNotStayRunning(t *testing.T) {
	try(t, func(w *world) {
		eng := &severed{Engine: w.eng}
		w.define(harness.Open(w.T, eng, fleet.WithGrace(time.Millisecond)))
		w.run()
		w.send("a", "slow")
		eng.dead.Store(true)
		defer eng.dead.Store(false)
		time.Sleep(150 * time.Second)
		w.want(jobs{"a": "queued"})
		if got := w.column(`SELECT error AS error FROM quorate_jobs`); !slices.Equal(got, []string{""}) {
			w.Errorf("the view has the errors %q", got)
		}
	})
}

func (w *world) wantLateAtMost(d time.Duration) {
	w.Helper()
	if late := w.status().Late(); late > d {
		w.Errorf("the definition is %v late, want at most %v", late, d)
	}
}

func TestWaitingBehindAnEndpointThatTimesOutIsNotLate(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.store("a", "slow")
		w.store("a", "ok")
		time.Sleep(100 * time.Second)
		w.wantInfo(jobs{"a": "retrying"})
		w.wantLateAtMost(0)
		time.Sleep(time.Minute)
		w.wantInfo(jobs{"a": "running"})
		w.wantLateAtMost(30 * time.Second)
	}, fleet.WithTimeout(30*time.Second), backoff(2*time.Minute))
}

func TestAMendedJobIsLateOnlySinceItsMend(t *testing.T) {
	for _, in := range []string{"park", "fail", "retry"} {
		t.Run(in, func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				w.send("a", in)
				w.stop()
				time.Sleep(30 * time.Minute)
				w.mend("a")
				w.wantLateAtMost(10 * time.Second)
			})
		})
	}
}

func TestJobsThatCannotRunYetAreNotLate(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("again", "again")
		w.send("again", "ok")
		w.send("halted", "park")
		w.send("halted", "ok")
		w.send("later", "ok", after(time.Hour))
		time.Sleep(time.Minute)
		w.wantLateAtMost(0)
	}, fleet.WithHalt())
}

func TestADeadEndpointDoesNotHideALateJob(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "retry")
		w.send("a", "ok")
		w.stop()
		w.store("b", "ok")
		time.Sleep(10 * time.Minute)
		if late := w.status().Late(); late.Round(time.Minute) != 10*time.Minute {
			w.Errorf("the definition is %v late, want 10m", late)
		}
	})
}
