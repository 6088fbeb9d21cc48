//go:build extra

package fromriver_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/examples/fromriver"
	"github.com/quorate/quorate/store"
)

func alwaysDown(context.Context, string) (struct{}, error) { return struct{}{}, errDown }

func wantRetriesToLast(t *testing.T, info fleet.JobInfo, attempts int, least, most time.Duration) {
	t.Helper()
	if took := info.FinishedAt.Sub(info.SentAt); info.Attempts != attempts || took < least || took > most {
		t.Errorf("%d attempts took %v, want %d in %v to %v", info.Attempts, took, attempts, least, most)
	}
}

func TestRiverDefaultsRetryForThreeWeeksAndThenExpire(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		job := fleet.Job(f.Fleet, "upload", alwaysDown)
		id := enqueue(t, job, "report.pdf")
		f.Advance(23 * day)
		wantRetriesToLast(t, wantState(t, job, id, fleet.JobFailed), 25, 18*day, 23*day)
		f.Advance(8 * day)
		if _, err := job.Info(t.Context(), id); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("after the retention, Info returns %v, want ErrNotFound", err)
		}
	}, fromriver.RiverDefaults()...)
}

func TestFourAttemptsNeedALongerPause(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		patient := fromriver.DefineUpload(f.Fleet, alwaysDown)
		hasty := fleet.Job(f.Fleet, "hasty", alwaysDown, fleet.WithMaxAttempts(4))
		f.Wait()
		patientID, hastyID := enqueue(t, patient, "a.pdf"), enqueue(t, hasty, "b.pdf")
		f.Advance(3 * time.Minute)
		wantRetriesToLast(t, wantState(t, patient, patientID, fleet.JobFailed), 4, 70*time.Second, 141*time.Second)
		wantRetriesToLast(t, wantState(t, hasty, hastyID, fleet.JobFailed), 4, 0, time.Second)
	}, fleet.WithoutParking())
}

func TestDeadlineEndsRetriesAndKeepsTheirError(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		deadline := time.Now().Add(10 * time.Second)
		alert := fromriver.DefineAlert(f.Fleet, func(ctx context.Context, _ string) error {
			if got, _ := ctx.Deadline(); !got.Equal(deadline) || time.Now().After(deadline) {
				t.Errorf("an attempt at %v has the deadline %v, want %v", time.Now(), got, deadline)
			}
			return errDown
		})
		id := enqueue(t, alert, fromriver.Alert{Text: "boarding", Deadline: deadline})
		f.Advance(time.Minute)
		info := wantState(t, alert, id, fleet.JobFailed)
		if info.Error != "the deadline has passed" || !slices.Contains(info.EarlierErrors, errDown.Error()) {
			t.Errorf("the errors are %q and then %q", info.EarlierErrors, info.Error)
		}
	}, fleet.WithoutParking())
}
