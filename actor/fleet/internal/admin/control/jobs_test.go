//go:build extra

package control_test

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// noting defines a job that notes its payload, and is parked if that is "bad".
func noting(f *fleettest.Fleet, opts ...fleet.Option) (*fleet.Method[string, string], *notes) {
	ran := new(notes)
	return fleet.Job(f.Fleet, "job", func(_ context.Context, s string) (string, error) {
		if ran.add(s); s == "bad" {
			return "", errBroken
		}
		return s, nil
	}, opts...), ran
}

func TestDeletedDelayedJobFreesItsKey(t *testing.T) {
	eachStop(t, []string{"delete", "erase"}, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
		job, ran := noting(f)
		send(t, f, job, "a", "old", in(time.Hour), fleet.Once("key"), fleet.Unique())
		stop("job", "a")
		send(t, f, job, "a", "new", in(time.Hour), fleet.Once("key"), fleet.Unique())
		f.Advance(2 * time.Hour)
		ran.want(t, "new")
	})
}

func TestStoppedUniqueJobStandsForNoLaterOne(t *testing.T) {
	testkit.Slow(t)
	for _, delay := range []time.Duration{time.Minute, 2 * time.Hour} {
		t.Run(delay.String(), func(t *testing.T) {
			eachStop(t, anyWay, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
				job, ran := noting(f)
				send(t, f, job, "a", "old", in(time.Hour), fleet.Unique())
				send(t, f, job, "a", "old", in(time.Hour), fleet.Unique())
				stop("job", "a")
				send(t, f, job, "a", "new", in(delay), fleet.Unique())
				f.Advance(3 * time.Hour)
				ran.want(t, "new")
			})
		})
	}
}

func TestDiscardingAParkedUniqueJobLeavesTheNextOnes(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		job, ran := noting(f)
		send(t, f, job, "a", "bad", fleet.Unique())
		send(t, f, job, "a", "next", in(time.Hour), fleet.Unique())
		must(t, f.Discard(t.Context(), parked(t, f, 1)...))
		send(t, f, job, "a", "duplicate", in(time.Hour), fleet.Unique())
		f.Advance(2 * time.Hour)
		ran.want(t, "bad", "next")
	})
}

func TestMendingAllTriesEachOnce(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		const jobs = 40
		var calls atomic.Int32
		job := fleet.Job(f.Fleet, "job", func(context.Context, none) (none, error) { calls.Add(1); return none{}, errBroken })
		for i := range jobs {
			job.Send(t.Context(), fmt.Sprint(i), none{})
		}
		f.Advance(5 * time.Second)
		n, err := f.DoAll(t.Context(), fleet.ActionMend, queued(t, f, "job"))
		must(t, err)
		f.Advance(time.Minute)
		seqs := parked(t, f, jobs)
		var operators sync.WaitGroup
		for range 2 {
			operators.Go(func() {
				if err := f.Replay(t.Context(), seqs...); err != nil {
					t.Error(err)
				}
			})
		}
		operators.Wait()
		f.Advance(time.Minute)
		if n != jobs || calls.Load() != 3*jobs {
			t.Errorf("%d were mended, with %d calls in all", n, calls.Load())
		}
		must(t, f.Discard(t.Context(), parked(t, f, jobs)...))
	})
}

func TestStoppedJobGivesUpItsPermit(t *testing.T) {
	eachStop(t, anyWay, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
		var ran notes
		job := fleet.Job(f.Fleet, "job", func(ctx context.Context, s string) (none, error) {
			if ran.add(s); s == "slow" {
				<-ctx.Done()
			}
			return none{}, ctx.Err()
		}, fleet.WithLimit(fleet.Limit{Running: 1}))
		f.Wait()
		for _, id := range []string{"slow", "next"} {
			job.Send(t.Context(), id, id)
			time.Sleep(5 * time.Second)
		}
		ran.want(t, "slow")
		began := time.Now()
		stop("job", "slow")
		if ran.want(t, "slow", "next"); time.Since(began) > time.Minute {
			t.Errorf("that took %v", time.Since(began))
		}
	})
}

func TestRetentionRemovesACancelledDelayedJobAndItNeverRuns(t *testing.T) {
	eachStop(t, ends, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
		job, ran := noting(f, fleet.WithRetention(time.Minute, time.Minute))
		send(t, f, job, "a", "late", in(8*time.Minute))
		stop("job", "a")
		awaitRemoval(t, f, "a")
		f.Advance(time.Hour)
		ran.want(t)
	})
}

func TestCancelledParkedJobStaysSoThroughALaterJobAndRetention(t *testing.T) {
	eachStop(t, ends, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
		job, ran := noting(f, fleet.WithRetention(time.Minute, time.Minute))
		send(t, f, job, "a", "bad")
		stop("job", "a")
		send(t, f, job, "a", "good")
		time.Sleep(10 * time.Minute)
		if found := queued(t, f, "job"); len(found) > 0 {
			t.Errorf("the cancelled job is listed as queued again")
		}
		replayAll(t, f)
		f.Waiting("a")
		ran.want(t, "bad", "good")
	})
}

func TestCancelledJobBesideUnrecordedOnesStaysSo(t *testing.T) {
	eachStop(t, ends, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
		job, ran := noting(f, fleet.WithoutRecord())
		send(t, f, job, "a", "bad")
		send(t, f, job, "a", "late", in(time.Hour))
		stop("job", "a")
		send(t, f, job, "a", "good")
		replayAll(t, f)
		f.Advance(2 * time.Hour)
		ran.want(t, "bad", "good")
		if result, x, err := job.Load(t.Context(), "a"); err == nil && x.Status == store.StatusCancelled {
			t.Errorf("the last job has succeeded, but Load says %s with %q", x.Status, result)
		}
	})
}

func TestDeletingAListedParkedJobSparesOneSentSince(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		job, ran := noting(f)
		send(t, f, job, "a", "bad")
		listed := queued(t, f, "job")
		must(t, f.Discard(t.Context(), parked(t, f, 1)...))
		send(t, f, job, "a", "corrected", in(time.Minute))
		_, err := f.DoAll(t.Context(), fleet.ActionDelete, listed)
		must(t, err)
		f.Advance(time.Hour)
		ran.want(t, "bad", "corrected")
	})
}

func TestJobInBackoffIsNotTriedAfterItIsStopped(t *testing.T) {
	eachStop(t, anyWay, func(t *testing.T, f *fleettest.Fleet, stop func(string, string)) {
		var ran notes
		job := fleet.Job(f.Fleet, "job", func(context.Context, none) (none, error) { ran.add("tried"); return none{}, fleet.Again(time.Hour) })
		send(t, f, job, "a", none{})
		listed := queued(t, f, "job")
		stop("job", "a")
		for _, a := range []fleet.Action{fleet.ActionResume, fleet.ActionMend} {
			if n, err := f.DoAll(t.Context(), a, listed); n != 0 || err != nil {
				t.Errorf("%s: %d, %v", a, n, err)
			}
		}
		f.Advance(3 * time.Hour)
		ran.want(t, "tried")
	})
}

func TestPeriodicJobGoesOnAfterItsParkedTickIsDiscarded(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var ran notes
		fleet.Periodic(f.Fleet, "hourly", "0 * * * *", func(_ context.Context, tick time.Time) error {
			if ran.add(tick.Format("15")); tick.Hour() == 1 {
				return errBroken
			}
			return nil
		})
		f.Advance(90 * time.Minute)
		waiting, err := f.Store().Sync().Inbox(t.Context(), store.InboxQuery{})
		must(t, err)
		must(t, f.Discard(t.Context(), append(parked(t, f, 1), waiting[0].Seq)...))
		f.Advance(3 * time.Hour)
		ran.want(t, "01", "03", "04")
	})
}
