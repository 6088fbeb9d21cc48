//go:build extra

package tables_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestAPauseChangesNoState(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		all := w.sendOneOfEach()
		w.cancel("j", "running")
		w.pause()
		w.send("queued", "ok")
		all["running"] = "cancelled"
		all["queued"] = "queued"
		w.want(all)
	})
}

func TestTerminatedJobsAreCancelledEverywhere(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		all := w.sendOneOfEach()
		for _, id := range []string{"scheduled", "running", "retrying", "parked"} {
			w.ok(w.op.Terminate(w.ctx, id))
			all[id] = "cancelled"
		}
		settle()
		w.want(all)
	})
}

func TestCancellingAnIDLeavesNoneOfItsJobsWaiting(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "retry")
		w.send("a", "ok")
		w.send("a", "ok", after(24*time.Hour))
		w.want(jobs{"a": "retrying queued scheduled"})
		w.cancel("j", "a")
		w.want(jobs{"a": "cancelled"})
	})
}

func TestARequestToCancelIsNoJob(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.stop()
		w.send("a", "ok")
		w.cancel("j", "a")
		w.cancel("j", "nothing")
		w.want(jobs{"a": "queued", "nothing": ""})
	})
}

func TestSuspendedJobsHaveOneStateEverywhere(t *testing.T) {
	testkit.Slow(t)
	for _, id := range []string{"scheduled", "parked"} {
		t.Run(id, func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				all := w.sendOneOfEach()
				w.ok(w.op.Suspend(w.ctx, id))
				settle()
				all[id] = string(w.info(id).State)
				w.want(all)
			})
		})
	}
}

func TestMendedJobsWaitAndThenAreDone(t *testing.T) {
	testkit.Slow(t)
	try(t, func(w *world) {
		w.run()
		w.send("failed", "fail")
		w.send("parked", "park")
		w.send("retrying", "retry")
		w.pause()
		for _, id := range []string{"failed", "parked", "retrying"} {
			w.mend(id)
		}
		w.want(jobs{"failed": "queued", "parked": "queued", "retrying": string(w.info("retrying").State)})
		w.fixed.Store(true)
		w.ok(w.op.Unpause(w.ctx, "j"))
		time.Sleep(12 * time.Second)
		w.want(jobs{"failed": "done", "parked": "done", "retrying": "done"})
	})
}

func TestAChangeByStateTouchesOnlyThatState(t *testing.T) {
	testkit.Slow(t)
	for _, c := range []struct {
		action        jobaction.Verb
		state, result string
	}{
		{jobaction.Retry, "parked", "done"},
		{jobaction.Retry, "failed", "done"},
		{jobaction.Retry, "retrying", "done"},
		{jobaction.Cancel, "scheduled", "cancelled"},
		{jobaction.Cancel, "running", "cancelled"},
		{jobaction.Delete, "parked", ""},
	} {
		t.Run(fmt.Sprint(c.action, "/", c.state), func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				all := w.sendOneOfEach()
				w.fixed.Store(true)
				if n := w.changeJobs(c.action, c.state); n != 1 {
					w.Errorf("%d were changed, want 1", n)
				}
				all[c.state] = c.result
				w.want(all)
			})
		})
	}
}

func TestDeletingDoneJobsSparesTheNextJobOfTheirID(t *testing.T) {
	for _, next := range []string{"again", "park"} {
		t.Run(next, func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				w.send("a", "ok")
				w.send("a", next)
				before := w.info("a").State
				w.change(fleet.ActionDelete, inState("done", store.ListQuery{}))
				w.wantInfo(jobs{"a": string(before)})
			})
		})
	}
}

func TestDeletingDoneJobsSparesAnEarlierParkedJob(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "park")
		w.send("a", "ok")
		w.change(fleet.ActionDelete, inState("done", store.ListQuery{}))
		if got := w.status().Jobs.Parked.N; got != 1 {
			w.Errorf("%d jobs are parked, want 1", got)
		}
	})
}

func TestDeletingParkedJobsSparesALaterResult(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "park")
		w.send("a", "ok")
		w.changeJobs(jobaction.Delete, "parked")
		if got := w.status().Jobs.Done.N; got != 1 {
			w.Errorf("%d jobs are done, want 1", got)
		}
	})
}

func TestErasedJobsAreNowhere(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		all := w.sendOneOfEach()
		for id := range all {
			_, err := w.op.Erase(w.ctx, id)
			w.ok(err)
			all[id] = ""
		}
		settle()
		w.want(all)
	})
}

func TestAStateCombinesWithOtherFilters(t *testing.T) {
	testkit.Slow(t)
	try(t, func(w *world) {
		w.run()
		w.sendOneOfEach()
		for _, state := range []string{"retrying", "parked", "failed"} {
			for _, filter := range []string{"prefix=" + state[:3], "q=dow", "since=1h"} {
				if got, _ := w.rows("?view=list&state=" + state + "&" + filter); !slices.Equal(got, []string{state}) {
					w.Errorf("%s with %s lists %q", state, filter, got)
				}
			}
		}
	})
}

func TestTheNewestJobOfAStateComesFirst(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		for _, id := range []string{"b", "c", "a"} {
			w.send(id, "park")
		}
		if got, _ := w.rows("?view=list&state=parked"); !slices.Equal(got, []string{"a", "c", "b"}) {
			w.Errorf("the newest first are %q, want a, c and b", got)
		}
	})
}

func TestTheRowsOfAListDoNotDependOnItsPages(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.stop()
		for i := range 20 {
			w.store(fmt.Sprint("id/", i%10), "ok")
		}
		listed := w.list("queued", joblist.Query{})
		shown, _ := w.rows("?view=list&state=queued")
		if len(listed) != len(shown) {
			w.Errorf("two jobs at each of 10 ids take %d rows in pages of 7, and %d on one page", len(listed), len(shown))
		}
	})
}

func TestLongListsHaveEachJobOnce(t *testing.T) {
	testkit.Slow(t)
	try(t, func(w *world) {
		w.run()
		w.stop()
		all := jobs{}
		for i := range 130 {
			id := fmt.Sprint("id/", i)
			w.store(id, "ok", after(time.Duration(1+i%3)*time.Hour))
			all[id] = "scheduled"
		}
		w.wantLists(all)
	})
}
