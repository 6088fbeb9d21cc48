//go:build extra

package fromriver_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/examples/fromriver"
	"github.com/quorate/quorate/store/sqlite"
)

const day = 24 * time.Hour

var errDown = errors.New("the service is down")

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func enqueue[In, Out any](t *testing.T, job *fleet.Method[In, Out], in In, opts ...fleet.SendOption) (id string) {
	t.Helper()
	receipt, err := job.Enqueue(t.Context(), in, opts...).Await(t.Context())
	must(t, err)
	return receipt.ID
}

func wantState[In any](t *testing.T, job *fleet.Method[In, struct{}], id string, want fleet.JobState) fleet.JobInfo {
	t.Helper()
	info, err := job.Info(t.Context(), id)
	must(t, err)
	if info.State != want {
		t.Fatalf("job %s is %+v, want the state %s", id, info, want)
	}
	return info
}

// counting registers a job that only counts how often it runs.
func counting(f *fleettest.Fleet, name string) (*fleet.Method[string, struct{}], *atomic.Int32) {
	runs := new(atomic.Int32)
	return fleet.Job(f.Fleet, name, func(context.Context, string) (struct{}, error) {
		runs.Add(1)
		return struct{}{}, nil
	}), runs
}

func TestSignupEnqueuesWelcome(t *testing.T) {
	ctx := t.Context()
	f, err := fleet.Open(ctx, sqlite.File(":memory:"), fleet.WithMaxAttempts(1))
	must(t, err)
	defer f.Close(context.Background())
	signup := fromriver.DefineSignup(f, func(context.Context, string) error { return nil })
	go f.Run(ctx)

	_, err = signup.Call(ctx, fleet.NewID(), fromriver.SignupArgs{Email: "ann@example.com"}).Await(ctx)
	must(t, err)

	page, err := f.Jobs(ctx, fleet.JobQuery{Definition: "welcome"})
	must(t, err)
	if len(page.Jobs) != 1 || string(page.Jobs[0].Input) != `{"email":"ann@example.com"}` {
		t.Errorf("enqueued %+v, want one mail to Ann", page.Jobs)
	}
}

func TestSignupIsRetriedAndWelcomesOnce(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, args := t.Context(), fromriver.SignupArgs{Email: "ann@example.com"}
		var mails atomic.Int32
		fleet.Job(f.Fleet, "welcome", func(context.Context, fromriver.SignupArgs) (int32, error) { return mails.Add(1), nil })
		signup := fromriver.DefineSignup(f.Fleet, func(ctx context.Context, _ string) error {
			if fleet.Current(ctx).Attempt == 1 {
				return errDown
			}
			return nil
		})
		receipt, err := signup.Enqueue(ctx, args).Await(ctx)
		must(t, err)
		f.Advance(time.Minute)
		if info := wantState(t, signup, receipt.ID, fleet.JobDone); info.Attempts != 2 || mails.Load() != 1 {
			t.Errorf("%d attempts sent %d mails, want 2 and 1", info.Attempts, mails.Load())
		}
	})
}

func TestOnlyEnqueueSurvivesAFailureOrSnooze(t *testing.T) {
	for name, result := range map[string]error{"failure": fleet.Permanent(errDown), "snooze": fleet.Again(day)} {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				direct, directRuns := counting(f, "direct")
				deferred, deferredRuns := counting(f, "deferred")
				parent := fleet.Job(f.Fleet, "parent", func(ctx context.Context, in string) (struct{}, error) {
					_, directErr := direct.Enqueue(ctx, in, fleet.For(in)).Await(ctx)
					_, deferredErr := fleet.EnqueueTo(ctx, deferred, in)
					if err := errors.Join(directErr, deferredErr); err != nil {
						t.Error(err)
					}
					return struct{}{}, result
				}, fleet.WithoutParking())
				enqueue(t, parent, "17")
				f.Advance(time.Minute)
				if directRuns.Load() != 1 || deferredRuns.Load() != 0 {
					t.Errorf("Enqueue started %d jobs and EnqueueTo %d, want 1 and 0", directRuns.Load(), deferredRuns.Load())
				}
			})
		})
	}
}
