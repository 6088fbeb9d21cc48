//go:build extra

package jobstest

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestLastFailureOfAJob(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		job := fleet.Job(f.Fleet, "job", func(_ context.Context, in string) (string, error) {
			if in != "good" {
				return "", errors.New("broken")
			}
			return in, nil
		}, fleet.WithMaxAttempts(2))
		var heard []string
		fleet.OnJobFailure(job, func(_ context.Context, in string, failure fleet.Failure) error {
			if heard = append(heard, fmt.Sprintf("%s %d", in, failure.Attempts)); in == "declined" {
				return failure
			}
			return nil
		})
		f.Wait()
		for range 2 { // under a new id and a used one
			harness.WantCallError(t, job.Call(ctx, "a", "bad"), fleet.ErrFailed, engine.Applied)
			if x := f.Execution("a"); x.Status != store.StatusFailed || x.Error != "broken" {
				t.Errorf("the job is %s with the error %q", x.Status, x.Error)
			}
			harness.WantReply(t, job.Call(ctx, "a", "good"), "good")
		}
		harness.WantCallError(t, job.Call(ctx, "b", "declined"), fleet.ErrParked, engine.Unknown)
		harness.WantCallError(t, fleet.NewMethod[int, string](f.Fleet, "job", fleet.Start).Call(ctx, "c", 1), fleet.ErrParked, engine.Unknown)
		if left := append(f.Waiting("b"), f.Waiting("c")...); len(left) != 2 {
			t.Errorf("parked: %v", left)
		}
		if !slices.Equal(heard, []string{"bad 2", "bad 2", "declined 2"}) {
			t.Errorf("the handler got %q", heard)
		}
	})
}

func TestDebounceLosesNoLastPayload(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var ran []int
		var edit *fleet.Method[int, struct{}]
		edit = fleet.Debounce(f.Fleet, "draft", time.Second, func(_ context.Context, n int) error {
			switch ran = append(ran, n); n {
			case 2: // a payload arrives during the run
				_, err := edit.Send(t.Context(), "a", 3).Await(t.Context())
				return err
			case 3:
				return fleet.Permanent(errors.New("broken"))
			}
			return nil
		})
		f.Wait()
		for _, burst := range [][]int{{1, 2}, {4, 5}} {
			for _, n := range burst {
				harness.WantReply(t, edit.Call(t.Context(), "a", n), struct{}{})
			}
			f.Advance(3 * time.Second)
		}
		if left := count(t, f.Fleet, "quorate_inbox"); !slices.Equal(ran, []int{2, 3, 5}) || left > 0 || f.Execution("a").Status != store.StatusDone {
			t.Errorf("ran with %v, left %d events, and is %s", ran, left, f.Execution("a").Status)
		}
	})
}

func TestMistakesInDefiningJobs(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		for want, define := range map[string]func(){
			"quiet":        func() { fleet.Debounce[int](f, "draft", 0, nil) },
			"not from Job": func() { fleet.OnJobFailure(fleet.NewMethod[int, int](f, "job", fleet.Start), nil) },
		} {
			func() {
				defer func() {
					if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
						t.Errorf("panic %q, want %q", got, want)
					}
				}()
				define()
			}()
		}
	})
}
