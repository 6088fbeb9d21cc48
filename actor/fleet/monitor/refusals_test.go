//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func wantsNoButton(t *testing.T, page string, buttons ...string) {
	t.Helper()
	for _, do := range buttons {
		if strings.Contains(page, `name="do" value="`+do+`"`) {
			t.Errorf("the page offers %q", do)
		}
	}
}

// refused presses a button that must change nothing, and returns the page that says why.
func (v *visitor) refused(fields string) string {
	v.t.Helper()
	return v.ask(form(v.at, fields), http.StatusConflict).Body.String()
}

// asked presses a button, and returns its question.
func (v *visitor) asked(fields string) string {
	v.t.Helper()
	return v.ask(form(v.at, fields), http.StatusOK).Body.String()
}

func TestAnEventOfAFinishedExecutionIsNotRetried(t *testing.T) {
	for name, opts := range map[string][]fleet.Option{"for good": {fleet.WithStraysDropped()}, "reusable": {fleet.WithReuse()}} {
		t.Run(name, func(t *testing.T) {
			on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
				till := fleet.Define[struct{}](f.Fleet, "till", opts...)
				fleet.On(till, "open", func(context.Context, *fleet.Step[struct{}], struct{}) error { return nil })
				fleet.On(till, "pay", func(context.Context, *fleet.Step[struct{}], struct{}) error {
					return fleet.Permanent(errors.New("broken"))
				})
				f.Send("till", "t", "open", nil)
				f.Send("till", "t", "pay", nil)
				harness.Must(t, f.Terminate(t.Context(), "t"))
				f.Advance(time.Minute)
				parked, err := f.Parked(t.Context(), 0, 10)
				harness.Must(t, err)

				wants(t, v.refused(fmt.Sprint("do=replay&id=t&seq=", parked[0].Seq)), "cannot be retried", "discard it")
				for _, filter := range []string{"definition=till", "execution=t"} {
					wants(t, v.asked("do=replay&state=parked&"+filter), "Left out, since no handler would get them: 1 event.")
				}
				f.Advance(time.Minute)
				if n := harness.Count(t, f.Fleet, "quorate_inbox WHERE parked=1"); n != 1 {
					t.Errorf("%d events are parked, want 1", n)
				}
				harness.Must(t, f.Discard(t.Context(), parked[0].Seq))
			})
		})
	}
}

func TestDeleteAnnouncesTheOtherJobsOfItsID(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		job := fleet.Job(f.Fleet, "sync", func(context.Context, int) (int, error) { return 0, fleet.Permanent(errors.New("broken")) }, fleet.WithoutParking())
		for n := range 3 {
			harness.SendJob(t, job, "s", n)
			f.Advance(time.Second)
		}
		wants(t, v.asked("do=delete&definition=sync&status=failed"), "This also deletes 2 other jobs")
		question := v.asked("do=delete&id=s")
		wants(t, question, "Yes, delete sync s, and 2 other jobs with the same id")
		wants(t, v.get(v.post(fieldsOf(question))), "Deleted: 1 execution.")
	})
}

func TestARecordHasNoButtonsThatNeedAWorker(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		_, err := actor.RecordsOf[struct{ Cents int }](f.Store(), "invoice").Upsert(t.Context(), "i", func(*struct{ Cents int }, *store.Commit) error { return nil }).Await(t.Context())
		harness.Must(t, err)

		wantsNoButton(t, v.get("?id=i"), "suspend", "cancel", "terminate", "send")
		wants(t, v.get("?id=i"), "a record that no worker handles")
		for _, list := range []string{"", "&definition=invoice", "&prefix=i"} {
			page := v.get("?view=executions" + list)
			wantsNoButton(t, page, "mend", "restart", "suspend", "resume", "cancel", "terminate", "send")
			wants(t, page, "No worker handles these records")
		}
		for _, do := range []string{"suspend", "cancel"} {
			wants(t, v.refused("id=i&do="+do), "needs a worker")
			wants(t, v.asked("definition=invoice&do="+do), "Left out, since this action needs a worker, and none handles them: 1 record.")
		}
		wants(t, v.refused("id=i&do=delete"), "quorate erase")

		f.Send("order", "open", "placed", nil)
		wants(t, v.get("?view=executions"), `value="cancel"`, `value="suspend"`)
		wantsNoButton(t, v.get("?view=executions&definition=invoice"), "cancel", "suspend")
	})
}

// duringAStep runs a test while the run "a" is in its fifth second of a step that takes ten minutes.
func duringAStep(t *testing.T, test func(t *testing.T, v *visitor)) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		order := flow.Define(f, "order", func(r *flow.Run, _ int) (int, error) {
			return flow.Do(r, "charge", func(ctx context.Context, _ string) (int, error) {
				<-ctx.Done()
				return 0, ctx.Err()
			}, fleet.WithTimeout(10*time.Minute))
		})
		harness.Run(t, f)
		harness.SendJob(t, order, "a", 1)
		time.Sleep(5 * time.Second)
		page, err := monitor.New(f, monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Change }))
		harness.Must(t, err)
		defer page.Close()
		test(t, &visitor{t, page, "/"})
	})
}

func TestTheEventOfARunningStepCannotBeDiscarded(t *testing.T) {
	duringAStep(t, func(t *testing.T, v *visitor) {
		wantsNoButton(t, v.get("?id=a"), "discard")
		wants(t, v.refused("do=discard&id=a&seq=1&sure=yes"), "cancel the run instead")
	})
}

func TestWorkersShowsWhatAPausedDefinitionFinishes(t *testing.T) {
	duringAStep(t, func(t *testing.T, v *visitor) {
		wants(t, v.get(v.post("do=pause&definition=order&sure=yes")), "Within 5 seconds no new work starts, and running attempts finish.")
		time.Sleep(time.Minute)
		wants(t, v.get("?view=workers"), `<b>order</b> <span class="id">a</span>`, "paused")
	})
}
