//go:build extra

package jobaction_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func (r *rig) rerunAll() jobaction.Action {
	return r.on(jobaction.Rerun, joblist.Query{Prefix: "acme/"})
}

func TestRerunKeepsInputTenantAndCarriedValues(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		var keys harness.Lines
		job := fleet.Job(r.worker, "job", func(ctx context.Context, in string) (string, error) {
			if keys.Tally(fleet.Current(ctx).Key) > 1 {
				t.Errorf("the rerun of %q has the key of its original", in)
			}
			if _, err := fleet.EnqueueTo(ctx, r.mail, "next", tomorrow()); err != nil {
				return "", err
			}
			return r.work(ctx, in+" "+fleet.Carried(ctx, "user"))
		}, fleet.WithoutParking(), fleet.WithRetryPause(day), fleet.WithTimeout(day))
		for _, in := range []string{"ok", "fail", "retry", "block"} {
			_, err := job.Enqueue(fleet.Carry(t.Context(), "user", "ann"), in, fleet.Under("acme/")).Await(t.Context())
			harness.Must(t, err)
		}
		r.run()
		r.done.Take(t, "ok ann")
		r.cancel(fleet.JobQuery{Definition: "job"}, 2, "it has ended")
		settle()
		r.isMended.Store(true)
		r.wantOutcome(r.on(jobaction.Rerun, joblist.Query{Definition: "job"}), 4)
		wantInAnyOrder(t, r.done.All(), "ok ann", "fail ann", "retry ann", "block ann")
		for definition, want := range map[string]int{"job": 8, "mail": 5} {
			if got := len(r.list(fleet.JobQuery{Definition: definition, Prefix: "acme/"})); got != want {
				t.Errorf("the tenant has %d of %s, want %d", got, definition, want)
			}
		}
	})
}

func TestRerunKeepsTheDueTimeHoweverAJobWasCancelled(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		byWorker, terminated := r.enqueue(r.mail, "a", tomorrow()), r.enqueue(r.mail, "b", tomorrow())
		r.enqueue(r.mail, "c", tomorrow(), fleet.Priority(2))
		r.enqueue(r.mail, "again")
		r.send(r.hook, "acme/own", "same", tomorrow())
		r.send(r.hook, "acme/own", "same", tomorrow())
		r.run()
		dueTimes := func() (all []string) {
			for _, job := range r.list(fleet.JobQuery{Prefix: "acme/", States: []fleet.JobState{fleet.JobScheduled}}) {
				all = append(all, fmt.Sprint(string(job.Input), job.NextAttempt.UnixMilli()))
			}
			return all
		}
		want := dueTimes()
		_, err := r.operator.Cancel(t.Context(), "mail", byWorker).Await(t.Context())
		harness.Must(t, err)
		harness.Must(t, r.operator.Terminate(t.Context(), terminated))
		settle()
		r.cancel(in(fleet.JobScheduled), 4)
		r.wantOutcome(r.rerunAll(), 6)
		wantInAnyOrder(t, dueTimes(), want...)

		r.cancel(in(fleet.JobScheduled), 6) // The same mistake can be undone twice.
		r.wantOutcome(r.rerunAll(), 6, "run again already 6")
		wantInAnyOrder(t, dueTimes(), want...)
		r.wantRows("quorate_inbox WHERE event LIKE '%priority%'", 1)
	})
}

func TestRerunSaysWhatItLeavesOut(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		r.enqueue(flow.Define(r.worker, "order", func(run *flow.Run, in string) (string, error) {
			_, _ = flow.Call(run, "call", r.hook, "acme/called", in).Await()
			return flow.Spawn(run, "child", r.hook, in).Await()
		}), "ok")
		r.enqueue(r.mail, "fail")
		r.enqueue(r.mail, strings.Repeat("large", 20_000))
		r.run()
		r.wantOutcome(r.rerunAll(), 0, "has not finished", "is a child", "run of a workflow", "a run has called it", "input was not kept")
	})
}

func TestRepeatedRerunStartsNoJobTwice(t *testing.T) {
	testkit.SlowConcurrent(t)
	onEachEngine(t, func(t *testing.T, r *rig) {
		for i := range 4 {
			r.enqueue(r.mail, fmt.Sprint("generated ", i))
			r.send(r.mail, fmt.Sprint("acme/own", i), fmt.Sprint("own ", i))
			r.send(r.hook, "acme/shared", fmt.Sprint("shared ", i))
		}
		r.run()
		once := r.done.All()
		for _, after := range []int{3, 2, 3} {
			r.interrupt(r.rerunAll(), after)
			settle()
		}
		var operators sync.WaitGroup
		for range 3 {
			operators.Go(func() {
				if _, err := r.rerunAll().Do(t.Context()); err != nil {
					t.Error(err)
				}
			})
		}
		operators.Wait()
		settle()
		r.wantOutcome(r.rerunAll(), 0, "run again already 8", "itself a rerun")
		wantInAnyOrder(t, r.done.All(), slices.Repeat(once, 2)...)

		r.wantOutcome(r.on(jobaction.Rerun, joblist.Query{IDs: []string{"acme/own0"}}), 1)
		if got := r.done.All(); len(got) != 25 {
			t.Errorf("a job that was selected alone has not run once more: %q", got)
		}
	})
}

func TestRerunKeepsAnOwnIDThatLooksGenerated(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		const md5 = "9e107d9d372bb6826bd81d3542a419d6"
		r.send(r.hook, md5, "ok")
		r.run()
		r.wantOutcome(r.action(jobaction.Rerun, jobrows.Done), 1)
		r.wantJobs(fleet.JobQuery{}, md5+" done", md5+" done")
	})
}

func TestRerunReportsDueTimesThatWereNotKept(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		r := newRig(t, eng)
		r.enqueue(r.mail, "ok", fleet.At(time.Now().Add(time.Hour)))
		r.run()
		r.cancel(in(fleet.JobScheduled), 1)
		harness.ByHand(t, r.operator, `UPDATE executions SET data=replace(data,'"due":','"unknown":')`)
		preview, err := r.rerunAll().Preview(t.Context(), 10)
		if remarks := fmt.Sprint(preview.Remarks()); err != nil || !strings.Contains(remarks, "did not keep the due time: 1 cancelled job") {
			t.Errorf("got %s and %v", remarks, err)
		}
	})
}

func TestRerunKeepsTheSubject(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		long := strings.Repeat("long", 100)
		for _, subject := range []string{"17", long, "busy", "replaced"} {
			r.enqueue(r.hook, "old", fleet.For(subject), tomorrow())
		}
		r.run()
		r.cancel(in(fleet.JobScheduled), 4)
		r.enqueue(r.hook, "new", fleet.For("busy"), tomorrow())
		replaced := r.enqueue(r.hook, "new", fleet.For("replaced"))
		settle()
		r.wantOutcome(r.action(jobaction.Rerun, jobrows.Cancelled), 2, "has an unfinished job", "has had a later job")
		r.wantOutcome(r.on(jobaction.Rerun, joblist.Query{IDs: []string{replaced}, Search: "old"}), 1)
		for _, subject := range []string{"17", long, "replaced"} {
			receipt, err := r.hook.Enqueue(t.Context(), "another", fleet.Under("acme/"), fleet.For(subject)).Await(t.Context())
			if err != nil || !receipt.Duplicate {
				t.Errorf("the rerun does not hold its subject: %+v, %v", receipt, err)
			}
		}
		r.wantRows("quorate_inbox WHERE event LIKE '%quorate_prefix%'", 4)
	})
}

func TestRerunMustStillNameTheScopeThatItsSenderGave(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		var refusals harness.Lines
		order := fleet.Job(r.worker, "order", func(ctx context.Context, in string) (string, error) {
			if _, err := r.mail.Enqueue(ctx, in, fleet.Once("order-7")).Await(ctx); errors.Is(err, store.ErrInvalid) {
				refusals.Add(in)
			}
			return "", nil
		}, fleet.WithHistory(20))
		outer := fleet.Job(r.worker, "outer", func(ctx context.Context, in string) (string, error) {
			return "", fleet.SendTo(ctx, order, "acme/order/7", in)
		})
		r.run()
		for _, in := range []string{"earlier", "latest"} {
			r.enqueue(outer, in)
			settle()
		}
		for _, in := range []string{"latest", "earlier"} {
			r.wantOutcome(r.on(jobaction.Rerun, joblist.Query{IDs: []string{"acme/order/7"}, Search: in}), 1)
		}
		refusals.Want(t, "earlier", "latest", "latest", "earlier")
	})
}
