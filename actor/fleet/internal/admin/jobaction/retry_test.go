//go:build extra

package jobaction_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestFailuresOfAnIDRunInTheirOrder(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		sent := make(map[string][]string)
		for i := range 12 {
			id := fmt.Sprint("id", i%3)
			sent[id] = append(sent[id], fmt.Sprint("fail ", id, " ", i))
			r.send(r.hook, id, sent[id][i/3])
		}
		r.run()
		r.retry(in(fleet.JobFailed), 12)
		if n := len(r.tried.All()); n != 24 {
			t.Errorf("jobs that fail again have had %d attempts, want 24", n)
		}
		r.isMended.Store(true)
		r.retry(in(fleet.JobFailed), 12)
		for id, want := range sent {
			got := slices.DeleteFunc(r.done.All(), func(in string) bool { return !strings.Contains(in, id) })
			if !slices.Equal(got, want) {
				t.Errorf("they ran as %q, want %q", got, want)
			}
		}
		r.retry(fleet.JobQuery{Prefix: "id"}, 0, "it is done 12")
	})
}

func TestRetryDisturbsNoOtherJob(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		r.send(r.hook, "busy", "fail first")
		r.send(r.hook, "busy", "fail second")
		r.send(r.hook, "busy", "block")
		r.send(r.mail, "held", "fail held")
		r.run()
		harness.Must(t, r.operator.Suspend(t.Context(), "held"))
		r.retry(in(fleet.JobFailed, fleet.JobParked), 1, "a later job runs", "suspended")
		r.wantJobs(fleet.JobQuery{}, "busy failed", "busy queued", "busy running", "held parked")
	})
}

func TestScheduledJobsRunNowOnlyIfNamed(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		r.send(r.mail, "a/late", "late", tomorrow())
		r.send(r.mail, "a/again", "again")
		r.run()
		r.send(r.mail, "a/soon", "soon", fleet.At(time.Now().Add(3*time.Second)))
		harness.ByHand(t, r.operator, `INSERT INTO quorate_inbox(definition_id,execution_id,due,event)`+
			` VALUES('mail','a/foreign',200000000000000,'{"id":"e1","kind":"start","data":{"$value":"foreign"}}')`)
		r.isMended.Store(true)
		r.retry(fleet.JobQuery{ID: "a/soon"}, 1)
		r.retry(fleet.JobQuery{Prefix: "a/"}, 0, "it has not failed", "it is done")
		r.done.Take(t, "soon")
		r.retry(in(fleet.JobScheduled), 3)
		r.wantJobs(fleet.JobQuery{}, "a/again done", "a/foreign done", "a/late done", "a/soon done")
		r.wantRows("quorate_inbox", 0)
	})
}

func TestSinceIsAboutTheLastAttempt(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		r.send(r.mail, "old/parked", "fail")
		r.send(r.mail, "old/retrying", "retry")
		r.send(r.hook, "old/failed", "fail")
		later := fleet.At(time.Now().Add(20 * time.Second))
		r.send(r.mail, "parked", "fail", later)
		r.send(r.mail, "retrying", "retry", later)
		r.send(r.hook, "failed", "fail", later)
		r.run()
		since := time.Now()
		time.Sleep(20 * time.Second)
		r.wantJobs(fleet.JobQuery{Since: since}, "failed failed", "parked parked", "retrying retrying")
	})
}

func TestBadQueriesChangeNothing(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		r.send(r.mail, "m", "fail")
		r.run()
		for _, q := range []fleet.JobQuery{{}, {Text: " "}, {NewestFirst: true}, {ID: "m", Limit: 5}, in(""), in("dead"), {ID: "\x00"}} {
			_, err := r.operator.RetryJobs(t.Context(), q)
			testkit.WantErr(t, err, store.ErrInvalid)
			_, err = r.operator.CancelJobs(t.Context(), q)
			testkit.WantErr(t, err, store.ErrInvalid)
		}
		_, err := r.operator.CancelJobs(t.Context(), fleet.JobQuery{Prefix: "m"})
		testkit.WantErr(t, err, store.ErrInvalid)
		r.wantJobs(fleet.JobQuery{}, "m parked")
		r.wantRows("trace WHERE execution_id='quorate/fleet'", 0)
	})
}

func TestRateHoldsWithinAnIDAndAnInterruptionIsRecorded(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		var sent []string
		for i := range 10 {
			sent = append(sent, fmt.Sprint("fail secret ", i))
			r.send(r.hook, "h", sent[i])
		}
		r.run()
		r.isMended.Store(true)
		action := r.action(jobaction.Retry, jobrows.Failed)
		action.Rate, action.Query.Search = 1, "secret"
		ctx, stop := context.WithTimeout(t.Context(), 3500*time.Millisecond)
		defer stop()
		outcome, unrecorded, err := action.DoAndRecord(ctx, "ann", "test")
		if outcome.Changed != 4 || unrecorded != nil || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("it has changed %d with %v and %v, want 4 until its deadline", outcome.Changed, err, unrecorded)
		}
		r.retry(in(fleet.JobFailed), 6)
		r.done.Want(t, sent...)
		r.wantRows(`trace WHERE entry LIKE '%"ann"%"changed":4,%deadline%' AND entry NOT LIKE '%secret%'`, 1)
		r.wantRows(`trace WHERE entry LIKE '%"program"%"changed":6%'`, 1)
	})
}

// The jobs of this id take several reads, and are too many for the shortcut to a state's few rows.
func TestCrowdedIDIsListedAndChangedWhole(t *testing.T) {
	const crowd = 1100
	onEachEngine(t, func(t *testing.T, r *rig) {
		var sends []*actor.DoneFuture
		for i := range crowd {
			sends = append(sends, r.mail.Send(t.Context(), "m", fmt.Sprint(i), tomorrow()))
		}
		_, err := actor.AwaitAll(t.Context(), sends...)
		harness.Must(t, err)
		r.send(r.mail, "a", "a", tomorrow())
		r.send(r.mail, "z", "z", tomorrow())
		r.retry(in(fleet.JobScheduled), crowd+2)

		jobs := r.list(fleet.JobQuery{States: []fleet.JobState{fleet.JobQueued}, Limit: 700})
		if len(jobs) != crowd+2 {
			t.Fatalf("%d jobs are queued, want %d", len(jobs), crowd+2)
		}
		for i := range crowd {
			if got, want := string(jobs[crowd-i].Input), fmt.Sprintf(`"%d"`, i); got != want {
				t.Fatalf("job %d has the input %s, want %s", i, got, want)
			}
		}
	})
}
