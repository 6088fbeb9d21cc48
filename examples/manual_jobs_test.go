//go:build extra

package examples

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
)

// The code that the manual shows of jobs, with tests of what it says about their failures.

var errDown = errors.New("the receiver is down")

func TestManualRetriesForDays(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, test *fleettest.Fleet) {
		f := test.Fleet
		attempts := 0
		post := func(context.Context, string) (struct{}, error) {
			attempts++
			return struct{}{}, errDown
		}
		squares := func(attempt int, err error) time.Duration { return time.Duration(attempt*attempt) * time.Minute }
		notify := fleet.Job(f, "notify", post, fleet.WithBackoff(squares), fleet.WithMaxAttempts(25))
		notify.Send(t.Context(), "notify/1", "paid")

		test.Advance(72 * time.Hour)
		if waiting := test.Waiting("notify/1"); len(waiting) != 1 || waiting[0].Parked {
			t.Fatalf("after %d attempts: %v", attempts, waiting)
		}
		test.Advance(10 * time.Hour)
		if waiting := test.Waiting("notify/1"); len(waiting) != 1 || !waiting[0].Parked || attempts != 25 {
			t.Errorf("after %d attempts: %v", attempts, waiting)
		}
	})
}

func TestManualParkedJob(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		broken := true
		notify := fleet.Job(f.Fleet, "notify", func(_ context.Context, text string) (string, error) {
			if broken && text == "first" {
				return "", fleet.Permanent(errDown)
			}
			return text, nil
		})
		notify.Send(ctx, "notify/1", "first")
		f.Wait()
		_, x, err := notify.Load(ctx, "notify/1")
		must(t, err)
		if x.Status != fleet.StatusQueued {
			t.Errorf("the parked job is %s", x.Status)
		}
		if got, err := notify.Call(ctx, "notify/1", "second").Await(ctx); got != "second" {
			t.Errorf("the job behind the parked one: %q, %v", got, err)
		}

		broken = false
		job := store.Summary{ID: "notify/1", DefinitionID: "notify", Status: fleet.StatusQueued}
		must(t, f.Do(ctx, fleet.ActionMend, job))
		f.Wait()
		if got, _, err := notify.Load(ctx, "notify/1"); got != "first" {
			t.Errorf("the mended job: %q, %v", got, err)
		}
	})
}

func TestManualMendsAndDeletesFromGo(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		failure := fleet.Permanent(errDown)
		notify := fleet.Job(f.Fleet, "notify", func(_ context.Context, text string) (string, error) { return text, failure })
		for _, id := range []string{"notify/1", "notify/2", "notify/3"} {
			_, err := notify.Send(ctx, id, "paid").Await(ctx)
			must(t, err)
		}
		f.Wait()

		must(t, f.Do(ctx, fleet.ActionDelete, store.Summary{DefinitionID: "notify", ID: "notify/3", Status: fleet.StatusQueued}))
		failure = nil
		query := store.ListQuery{DefinitionID: "notify", Status: []store.Status{fleet.StatusQueued, store.StatusFailed}}
		found, more, err := f.Find(ctx, query, 10_000) // more tells that there are over 10,000
		must(t, err)
		mended, err := f.DoAll(ctx, fleet.ActionMend, found)
		if mended != 2 || more {
			t.Errorf("%d jobs were mended, and more is %v: %v", mended, more, err)
		}
		f.Wait()
		err = f.Do(ctx, fleet.ActionMend, store.Summary{DefinitionID: "notify", ID: "notify/1"})
		if !errors.Is(err, store.ErrConflict) {
			t.Errorf("a mend of a job that is done: %v", err)
		}
	})
}

func TestManualLastFailureOfAJob(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		notify := fleet.Job(f.Fleet, "notify", func(context.Context, string) (struct{}, error) {
			return struct{}{}, fleet.Permanent(errDown)
		})
		var told string
		tellSupport := func(_ context.Context, text, reason string) error {
			told = text + ": " + reason
			return nil
		}
		fleet.OnJobFailure(notify, func(ctx context.Context, text string, failure fleet.Failure) error {
			return tellSupport(ctx, text, failure.Reason)
		})
		notify.Send(ctx, "notify/1", "paid")
		f.Wait()

		x := f.Execution("notify/1")
		if x.Status != store.StatusFailed || told != "paid: the receiver is down" {
			t.Errorf("the job is %s, and support was told %q", x.Status, told)
		}
		job := store.Summary{ID: x.ID, DefinitionID: x.DefinitionID, Version: x.Version}
		told = ""
		must(t, f.Do(ctx, fleet.ActionMend, job))
		f.Wait()
		if told != "paid: the receiver is down" {
			t.Errorf("after the mend, support was told %q", told)
		}
	})
}
