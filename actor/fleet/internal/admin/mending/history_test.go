//go:build extra

package mending_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// tryEverywhere is try on each engine.
func tryEverywhere(t *testing.T, test func(w *world), opts ...fleet.Option) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		w := &world{T: t, ctx: t.Context(), eng: eng, op: harness.Open(t, eng), opts: opts}
		w.define()
		test(w)
	})
}

// wantHistory checks the states and inputs, such as "failed a", and that the view agrees.
func (w *world) wantHistory(id string, want ...string) []fleet.JobInfo {
	w.Helper()
	jobs, err := fleet.NewMethod[string, string](w.op, "j", fleet.Start).History(w.ctx, id)
	w.ok(err)
	var got, details, viewed []string
	for _, job := range jobs {
		got = append(got, fmt.Sprint(job.State, " ", strings.Trim(string(job.Input), `"`)))
		details = append(details, fmt.Sprintf("%s|%s|%s|%s|%d|%s|%s", job.State, string(job.Input), string(job.Result), job.Error, job.Attempts, job.Process, job.Key))
	}
	if !slices.Equal(got, want) {
		w.Errorf("the history of %s is %q, want %q", id, got, want)
	}
	const view = `SELECT state AS state,CAST(input AS TEXT) AS input,CAST(result AS TEXT) AS result,error AS error,attempts AS attempts,process AS process,job_key AS job_key` +
		` FROM quorate_job_history WHERE id=? ORDER BY finished_at DESC,place DESC`
	rows, err := query.Rows(w.ctx, w.op.Store().Sync(), "view", view, engine.Text(id))
	w.ok(err)
	for _, r := range rows {
		viewed = append(viewed, fmt.Sprintf("%s|%s|%s|%s|%d|%s|%s", r.Text(0), r.Text(1), r.Text(2), r.Text(3), r.Int(4), r.Text(5), r.Text(6)))
	}
	if !slices.Equal(viewed, details) {
		w.Errorf("the view has %q, and History %q", viewed, details)
	}
	return jobs
}

func (w *world) sendAll(id string, inputs ...string) {
	w.Helper()
	for _, in := range inputs {
		_, err := w.job.Send(w.ctx, id, in).Await(w.ctx)
		w.ok(err)
	}
	settle()
}

func (w *world) wantEarlierJobs(want int) {
	w.Helper()
	if n := harness.Count(w.T, w.op, "quorate_history"); n != want {
		w.Errorf("%d earlier jobs are stored, want %d", n, want)
	}
}

func TestFailedJobOutlivesTheNext(t *testing.T) {
	tryEverywhere(t, func(w *world) {
		w.run()
		w.wantHistory("a")
		w.sendAll("a", "one", "fail invoice", "two", "receipt")
		w.wantEarlierJobs(1)
		key := w.wantHistory("a", "done receipt", "failed fail invoice")[1].Key
		if err := w.mend("a"); !errors.Is(err, store.ErrConflict) {
			w.Errorf("a mend by id alone: %v", err)
		}
		if err := w.op.MendJob(w.ctx, "b", key); !errors.Is(err, store.ErrNotFound) {
			w.Errorf("a mend at another id: %v", err)
		}

		// Of several operators one succeeds, and the job that runs meanwhile is not disturbed.
		w.fixed.Store(true)
		w.send("a", "slow")
		var mends atomic.Int32
		var operators sync.WaitGroup
		for range 4 {
			operators.Go(func() {
				if err := w.op.MendJob(w.ctx, "a", key); err == nil {
					mends.Add(1)
				} else if !errors.Is(err, store.ErrNotFound) {
					w.Error(err)
				}
			})
		}
		operators.Wait()
		time.Sleep(30 * sec)
		w.wantRuns("one", "fail invoice", "two", "receipt", "slow", "fail invoice")
		if job := w.wantHistory("a", "done fail invoice")[0]; job.Error != errDown.Error() || job.Key != "" || mends.Load() != 1 {
			w.Errorf("after %d mends it is %+v", mends.Load(), job)
		}
		w.wantEarlierJobs(0)
	})
}

func TestMendJobFindsTheLastOne(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.sendAll("a", "fail 1", "fail 2")
		w.fixed.Store(true)
		w.ok(w.op.MendJob(w.ctx, "a", w.want("a", fleet.JobFailed).Key))
		settle()
		w.wantHistory("a", "done fail 2", "failed fail 1")
	})
}

func TestMendJobTakesTheLastOneWhileLaterJobsRest(t *testing.T) {
	tryEverywhere(t, func(w *world) {
		w.run()
		w.sendAll("backoff", "fail 1", "retry 2", "3")
		w.sendAll("paused", "fail 4", "fail 5")
		w.fixed.Store(true)
		w.ok(w.op.MendJob(w.ctx, "backoff", w.wantHistory("backoff", "failed fail 1")[0].Key))
		w.want("backoff", fleet.JobRetrying)

		w.pause("j")
		for _, job := range slices.Backward(w.wantHistory("paused", "failed fail 5", "failed fail 4")) {
			w.ok(w.op.MendJob(w.ctx, "paused", job.Key))
		}
		w.unpause("j")
		time.Sleep(time.Minute)
		w.wantRuns("fail 1", "retry 2", "fail 4", "fail 5", "fail 4", "fail 5", "retry 2", "3", "fail 1")
		w.wantHistory("backoff", "done fail 1", "done 3", "done retry 2")
		w.wantHistory("paused", "done fail 5", "done fail 4")
	}, fleet.WithHistory(5), pause(time.Minute))
}

func TestMendJobLetsNoLaterJobRunTwice(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "fail 1")
		key := w.want("a", fleet.JobFailed).Key
		w.fixed.Store(true)
		wantRefusal := func(when string) {
			if err := w.op.MendJob(w.ctx, "a", key); !errors.Is(err, store.ErrConflict) {
				w.Errorf("a mend %s returns %v", when, err)
			}
		}
		_, err := w.job.Send(w.ctx, "a", "slow 2").Await(w.ctx)
		w.ok(err)
		time.Sleep(sec / 2)
		wantRefusal("in the first second of a later job")
		settle()
		w.ok(w.op.Pause(w.ctx, "j"))
		wantRefusal("at the beginning of a pause")
		w.unpause("j")
		time.Sleep(time.Minute)
		w.ok(w.op.MendJob(w.ctx, "a", key))
		settle()
		w.wantHistory("a", "done fail 1")
	})
}

func TestHistoryKeepsTheLatest(t *testing.T) {
	tryEverywhere(t, func(w *world) {
		w.run()
		w.sendAll("fresh", "1")
		w.wantEarlierJobs(0)
		w.sendAll("a", "1", "fail 2", "3", "4", "5", "6")
		jobs := w.wantHistory("a", "done 6", "done 5", "done 4", "failed fail 2")
		if string(jobs[1].Result) != `"did 5"` || jobs[1].SentAt.IsZero() || jobs[1].FinishedAt.Before(jobs[1].SentAt) {
			w.Errorf("an earlier job is %+v", jobs[1])
		}

		// Many ids at once share their transactions.
		w.pause("j")
		var sends []*actor.DoneFuture
		for n := range 5 * 40 {
			sends = append(sends, w.job.Send(w.ctx, fmt.Sprint("many/", n%40), fmt.Sprint(n/40)))
		}
		_, err := actor.AwaitAll(w.ctx, sends...)
		w.ok(err)
		w.unpause("j")
		w.wantHistory("many/7", "done 4", "done 3", "done 2")
		w.wantEarlierJobs(3 + 40*2)
	}, fleet.WithHistory(3))
}

func TestEarlierJobsExpireByTheirOwnEnds(t *testing.T) {
	tryEverywhere(t, func(w *world) {
		w.run()
		w.sendAll("quiet", "fail 1", "2", "3")
		w.sendAll("busy", "fail 1", "2")
		keepBusy := func(inputs ...string) {
			for _, in := range inputs {
				time.Sleep(37 * sec)
				w.send("busy", in)
			}
		}
		keepBusy("3", "4")
		w.wantHistory("busy", "done 4", "done 3", "failed fail 1")
		w.wantHistory("quiet", "failed fail 1")
		if _, err := w.job.Info(w.ctx, "quiet"); !errors.Is(err, store.ErrNotFound) {
			w.Errorf("the success has stayed with the failure: %v", err)
		}
		w.send("quiet", "4")
		w.wantHistory("quiet", "done 4", "failed fail 1")
		keepBusy("5", "6")
		w.wantHistory("busy", "done 6", "done 5")
		w.wantHistory("quiet")
		w.wantEarlierJobs(1)
	}, fleet.WithHistory(10), fleet.WithRetention(time.Minute, 2*time.Minute))
}

func TestEarlierJobsGoWithTheirID(t *testing.T) {
	tryEverywhere(t, func(w *world) {
		w.run()
		for _, id := range []string{"deleted", "by hand", "erased", "expired/1", "expired/2", "mended"} {
			w.sendAll(id, "fail 1", "2")
		}
		w.wantEarlierJobs(6)
		in, err := w.op.Inspect(w.ctx, "deleted")
		w.ok(err)
		w.ok(w.op.Do(w.ctx, fleet.ActionDelete, store.Summary{ID: "deleted", DefinitionID: "j", Version: in.Execution.Version}))
		_, err = w.eng.Exec(w.ctx, []engine.Statement{{SQL: `DELETE FROM executions WHERE id='by hand'`}}) // as an earlier release does
		w.ok(err)
		_, err = w.op.Erase(w.ctx, "erased")
		w.ok(err)
		w.wantEarlierJobs(3)

		time.Sleep(80 * sec)
		key := w.wantHistory("mended", "failed fail 1")[0].Key
		_, err = w.op.Erase(w.ctx, "expired/1")
		w.ok(err)
		w.wantEarlierJobs(2)
		_, err = w.op.ErasePrefix(w.ctx, "expired/")
		w.ok(err)
		w.fixed.Store(true)
		w.ok(w.op.MendJob(w.ctx, "mended", key))
		settle()
		w.wantHistory("mended", "done fail 1")
		w.wantEarlierJobs(0)
	}, fleet.WithRetention(time.Minute, 0))
}

func TestDeletionFindsJobsThatHaveOutlivedTheLastOne(t *testing.T) {
	tryEverywhere(t, func(w *world) {
		w.run()
		for _, id := range []string{"named", "listed", "in bulk", "used again", "other"} {
			w.sendAll(id, "fail 1", "fail 2", "3")
		}
		listed := func(id string) store.Summary {
			found, _, err := w.op.Find(w.ctx, store.ListQuery{IDPrefix: id}, 1)
			w.ok(err)
			return found[0]
		}
		one, inBulk := listed("listed"), listed("in bulk")
		time.Sleep(80 * sec)
		w.send("used again", "4")
		w.wantEarlierJobs(10)

		w.ok(w.op.Do(w.ctx, fleet.ActionDelete, store.Summary{ID: "named", DefinitionID: "j"}))
		w.ok(w.op.Do(w.ctx, fleet.ActionDelete, one))
		if n, err := w.op.DoAll(w.ctx, fleet.ActionDelete, []store.Summary{inBulk}); n != 1 || err != nil {
			w.Errorf("%d were deleted: %v", n, err)
		}
		if err := w.op.Do(w.ctx, fleet.ActionDelete, store.Summary{ID: "used again", DefinitionID: "j"}); err == nil {
			w.Error("a job was deleted that nobody has seen")
		}
		w.wantHistory("used again", "done 4", "failed fail 2", "failed fail 1")
		w.wantHistory("other", "failed fail 2", "failed fail 1")
		w.wantEarlierJobs(4)
	}, fleet.WithRetention(time.Minute, 0))
}

func TestErasureTellsWhoseAnEarlierJobIs(t *testing.T) {
	tryEverywhere(t, func(w *world) {
		parent := flow.Define(w.f, "parent", func(r *flow.Run, id string) (string, error) {
			return flow.SpawnAs(r, "child", w.job, id, "of "+r.ID()).Await()
		})
		w.run()
		spawn := func(by, at string) {
			_, err := parent.Call(w.ctx, by, at).Await(w.ctx)
			w.ok(err)
		}
		spawn("ann", "first")
		w.sendAll("first", "other")
		w.sendAll("last", "fail other")
		spawn("bob", "last")
		for _, id := range []string{"ann", "bob"} {
			_, err := w.op.Erase(w.ctx, id)
			w.ok(err)
		}
		w.wantHistory("first", "done other")
		w.wantHistory("last", "failed fail other")
		w.sendAll("last", "next")
		w.wantHistory("last", "done next", "failed fail other")
	}, fleet.WithHistory(5))
}

// The operator's process lacks the definition.
func TestOperatorsKeepWhatAJobWas(t *testing.T) {
	tryEverywhere(t, func(w *world) {
		w.run()
		w.sendAll("terminated", "1", "retry 2", "3")
		w.ok(w.op.Terminate(w.ctx, "terminated"))
		w.sendAll("cancelled", "slow 1", "2", "3")
		w.cancel("cancelled")
		w.sendAll("suspended", "fail 1", "retry 2")
		w.ok(w.op.Suspend(w.ctx, "suspended"))
		settle()
		w.wantHistory("suspended", "failed fail 1")
		w.ok(w.op.Terminate(w.ctx, "suspended"))
		settle()
		w.wantHistory("suspended", "cancelled retry 2", "failed fail 1")
		w.wantHistory("cancelled", "cancelled 3", "cancelled 2", "cancelled slow 1")
		w.send("cancelled", "4")
		w.wantHistory("cancelled", "done 4", "cancelled 3", "cancelled 2", "cancelled slow 1")
		if job := w.wantHistory("terminated", "cancelled 3", "cancelled retry 2", "done 1")[1]; job.Error != errDown.Error() || job.Attempts != 1 {
			w.Errorf("the terminated job is %+v", job)
		}
	}, fleet.WithHistory(5), pause(time.Hour))
}

func TestMendedJobStaysIfItIsCancelledWhileItWaits(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.sendAll("a", "fail 1", "2", "slow 3", "4")
		w.ok(w.op.MendJob(w.ctx, "a", w.wantHistory("a", "done 2", "failed fail 1")[1].Key))
		w.cancel("a")
		settle()
		if jobs := w.wantHistory("a", "cancelled fail 1", "cancelled slow 3", "done 2"); len(jobs) == 3 && jobs[0].Error != errDown.Error() {
			w.Errorf("the mended job is %+v", jobs[0])
		}
	})
}

// The execution has not finished when the cancelled starts have their turn, so they could share a commit.
func TestEachMendedJobStaysIfSeveralAreCancelled(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.sendAll("a", "fail 1", "fail 2", "fail 3", "4")
		w.pause("j")
		for _, job := range slices.Backward(w.wantHistory("a", "done 4", "failed fail 3", "failed fail 2", "failed fail 1")[1:]) {
			w.ok(w.op.MendJob(w.ctx, "a", job.Key))
		}
		w.ok(w.op.Terminate(w.ctx, "a"))
		w.send("a", "5")
		w.ok(w.op.Suspend(w.ctx, "a"))
		w.ok(w.op.Resume(w.ctx, "a"))
		w.unpause("j")
		w.wantHistory("a", "done 5", "cancelled fail 3", "cancelled fail 2", "cancelled fail 1", "done 4")
	})
}

func TestTheInputOfATerminatedJobGoesByErasureAndRetention(t *testing.T) {
	tryEverywhere(t, func(w *world) {
		w.run()
		for _, id := range []string{"erased", "expired"} {
			w.sendAll(id, "retry secret", "next secret")
			w.ok(w.op.Terminate(w.ctx, id))
			settle()
			w.wantHistory(id, "cancelled next secret", "cancelled retry secret")
		}
		wantInputs := func(want int) {
			w.Helper()
			const hasInput = " WHERE CAST(data AS TEXT) LIKE '%secret%'"
			if n := harness.Count(w.T, w.op, "executions"+hasInput) + harness.Count(w.T, w.op, "quorate_history"+hasInput); n != want {
				w.Errorf("%d inputs are stored, want %d", n, want)
			}
		}
		wantInputs(4)
		_, err := w.op.Erase(w.ctx, "erased")
		w.ok(err)
		wantInputs(2)
		time.Sleep(2 * time.Minute)
		wantInputs(0)
	}, fleet.WithHistory(5), fleet.WithRetention(time.Minute, 0), pause(time.Hour))
}

func TestHaltKeepsTheFailedJobBefore(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.sendAll("a", "fail 1", "park 2")
		w.wantHistory("a", "failed fail 1")
		w.discardAll("a")
		w.ok(w.op.Resume(w.ctx, "a"))
		settle()
		w.wantHistory("a", "failed fail 1")
	}, fleet.WithHalt())
}

func TestMendsKeepErrors(t *testing.T) {
	tryEverywhere(t, func(w *world) {
		var tries sync.Map
		w.body = func(_ context.Context, in string) (string, error) {
			n, _ := tries.LoadOrStore(in, new(atomic.Int32))
			if w.fixed.Load() {
				return "", nil
			}
			return "", fmt.Errorf("error %d\ndetail", n.(*atomic.Int32).Add(1))
		}
		w.run()
		for _, id := range []string{"fail", "park"} {
			w.fixed.Store(false)
			w.send(id, id)
			w.ok(w.mend(id))
			info := w.want(id, fleet.JobFailed, fleet.JobParked)
			if info.Error != "error 4\ndetail" || !slices.Equal(info.EarlierErrors, []string{"error 1", "error 2", "error 3"}) {
				w.Errorf("%s has the errors %q and %q", id, info.EarlierErrors, info.Error)
			}
			w.ok(w.mend(id))
			w.fixed.Store(true)
			w.ok(w.mend(id))
			info = w.want(id, fleet.JobDone)
			if info.Error != "error 6" || !slices.Equal(info.EarlierErrors, []string{"error 1", "error 4", "error 5"}) {
				w.Errorf("in the end %s has the errors %q and %q", id, info.EarlierErrors, info.Error)
			}
		}
	}, fleet.WithMaxAttempts(2))
}

func TestJobTellsItsLastAttempt(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		host, _ := os.Hostname()
		for in, took := range map[string]time.Duration{"slow": 20 * sec, "fail slow": 20 * sec, "slow and cancelled": 3 * sec} {
			began := time.Now()
			w.send(in, in)
			if took < 20*sec {
				w.cancel(in)
			}
			time.Sleep(20 * sec)
			info := w.want(in, fleet.JobDone, fleet.JobFailed, fleet.JobCancelled)
			if info.BeganAt.Sub(began).Abs() > sec || (info.Took-took).Abs() > sec || info.Process != fmt.Sprint(host, ":", os.Getpid()) {
				w.Errorf("%s began at %v, and tells %v, %v, %q", in, began, info.BeganAt, info.Took, info.Process)
			}
		}
	})
}

func TestWithoutParking(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), harness.Open(t, eng, fleet.WithoutParking(), fleet.WithMaxAttempts(2))
		var fixed atomic.Bool
		work := func(_ context.Context, in string) (string, error) {
			switch {
			case fixed.Load():
				return in, nil
			case in == "panic":
				panic(errDown)
			}
			return "", errDown
		}
		job, halting := fleet.Job(f, "job", work), fleet.Job(f, "halting", work, fleet.WithHalt())
		undone := fleet.Job(f, "undone", work)
		fleet.OnJobFailure(undone, func(_ context.Context, in string, failure fleet.Failure) error {
			if in == "declines" {
				return failure
			}
			return errors.New("half done")
		})
		parent := flow.Define(f, "parent", func(r *flow.Run, in string) (string, error) {
			_, err := flow.SpawnAs(r, "child", job, "child", in).Await()
			return fmt.Sprint("went on: ", err), nil
		})
		harness.Run(t, f)
		if got, err := parent.Call(ctx, "p", "x").Await(ctx); err != nil || !strings.Contains(got, "down") {
			t.Errorf("the parent says %q, %v", got, err)
		}
		for id, c := range map[string]struct {
			job  *fleet.Method[string, string]
			want fleet.JobState
		}{"error": {job, fleet.JobFailed}, "panic": {job, fleet.JobFailed}, "halts": {halting, fleet.JobParked}, "declines": {undone, fleet.JobFailed}, "fails": {undone, fleet.JobParked}} {
			_, err := c.job.Send(ctx, id, id).Await(ctx)
			must(t, err)
			settle()
			if info, err := c.job.Info(ctx, id); err != nil || info.State != c.want || info.Attempts != 2 || !strings.Contains(info.Error, "down") {
				t.Errorf("%s is %+v, %v", id, info, err)
			}
		}
		fixed.Store(true)
		must(t, f.Do(ctx, fleet.ActionMend, store.Summary{ID: "child", DefinitionID: "job"}))
		settle()
		if got, _, err := job.Load(ctx, "child"); got != "x" {
			t.Errorf("the mended child has %q, %v", got, err)
		}
	})
}

func TestDefaultsOfAFleet(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), harness.Open(t, eng, fleet.WithHistory(3), fleet.WithRetention(time.Minute, 0), fleet.WithoutParking())
		echo := func(_ context.Context, n int) (int, error) { return n, nil }
		jobs := map[string]*fleet.Method[int, int]{
			"usual":      fleet.Job(f, "usual", echo),
			"own":        fleet.Job(f, "own", echo, fleet.WithHistory(0), fleet.WithRetention(0, 0)),
			"unrecorded": fleet.Job(f, "unrecorded", echo, fleet.WithoutRecord()),
		}
		run := flow.Define(f, "run", func(_ *flow.Run, n int) (int, error) { return n, nil })
		fleet.Periodic(f, "tidy", "off", func(context.Context, time.Time) error { return nil })
		f.Publisher("bus", func(context.Context, []fleet.Message) error { return nil })
		harness.Run(t, f)
		_, err := run.Call(ctx, "run", 1).Await(ctx)
		must(t, err)
		for id, want := range map[string]int{"usual": 3, "own": 1, "unrecorded": 0} {
			for n := range 4 {
				_, err := jobs[id].Call(ctx, id, n).Await(ctx)
				must(t, err)
			}
			if kept, err := jobs[id].History(ctx, id); err != nil || len(kept) != want {
				t.Errorf("%s keeps %d jobs, want %d: %v", id, len(kept), want, err)
			}
		}
		if _, err := run.History(ctx, "run"); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("the history of a workflow: %v", err)
		}
		time.Sleep(2 * time.Minute)
		if stay, all := harness.Count(t, f, "executions WHERE id IN ('own','periodic/tidy')"), harness.Count(t, f, "executions"); stay != 2 || all != 2 {
			t.Errorf("%d executions are left, and %d of the two that are to stay", all, stay)
		}
	})
}

func TestRetentionOfAFleetSparesWhatHasNotFinished(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), harness.Open(t, eng, fleet.WithRetention(time.Minute, time.Minute))
		type entry struct{ IsLast bool }
		note := func(_ context.Context, s *fleet.Step[struct{}], e entry) error {
			if e.IsLast {
				s.Finish("closed")
			}
			return nil
		}
		fleet.On(fleet.Define[struct{}](f, "order"), "note", note)
		fleet.On(fleet.Define[struct{}](f, "ledger", fleet.WithRetention(0, 0)), "note", note)
		nap := flow.Define(f, "nap", func(r *flow.Run, long time.Duration) (int, error) { return 0, flow.Sleep(r, "nap", long) })
		harness.Run(t, f)
		_, err := actor.AwaitAll(ctx, f.Send(ctx, "order", "stays/open", "note", entry{}), f.Send(ctx, "order", "closed", "note", entry{true}),
			f.Send(ctx, "ledger", "stays/closed", "note", entry{true}), nap.Send(ctx, "stays/asleep", time.Hour), nap.Send(ctx, "awake", sec))
		must(t, err)
		time.Sleep(2 * time.Minute)
		if stay, all := harness.Count(t, f, "executions WHERE id LIKE 'stays/%'"), harness.Count(t, f, "executions"); stay != 3 || all != 3 {
			t.Errorf("%d executions are left, and %d of the three that are to stay", all, stay)
		}
	})
}

func TestBadOptionsForJobs(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		job := func(opts ...fleet.Option) {
			fleet.Job(f, "j", func(context.Context, int) (int, error) { return 0, nil }, opts...)
		}
		for i, define := range []func(){
			func() { job(fleet.WithHistory(-1)) },
			func() { job(fleet.WithHistory(10_001)) },
			func() { job(fleet.WithHistory(2), fleet.WithoutRecord()) },
			func() { job(fleet.WithHalt(), fleet.WithoutParking()) },
			func() { fleet.Define[int](f, "d", fleet.WithHistory(2)) },
			func() {
				flow.Define(f, "w", func(*flow.Run, int) (int, error) { return 0, nil }, fleet.WithoutParking())
			},
			func() {
				f.Publisher("p", func(context.Context, []fleet.Message) error { return nil }, fleet.WithoutParking())
			},
		} {
			func() {
				defer func() {
					if text := fmt.Sprint(recover()); !strings.Contains(text, "WithHistory") && !strings.Contains(text, "WithoutParking") {
						t.Errorf("definition %d: %s", i, text)
					}
				}()
				define()
			}()
		}
		if _, err := fleet.Open(t.Context(), harness.Borrowed(eng), fleet.WithRetention(-1, 0)); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("a negative retention: %v", err)
		}
	})
}
