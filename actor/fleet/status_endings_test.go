package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestFailuresAtFewIDsCountAsThoseAtMany(t *testing.T) {
	const jobs = 60
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		cases := []struct {
			name      string
			failsEach int
			history   int
			alarm     bool
		}{
			{"all", 1, 0, true},
			{"one", jobs, 0, false},
			{"some", 10, 0, false},
			{"some with a history", 10, 5, false},
		}
		worker := harness.Open(t, eng)
		for _, c := range cases {
			job := fleet.Job(worker, c.name, func(_ context.Context, n int) (int, error) {
				if n%c.failsEach == 0 {
					return 0, fleet.Permanent(errors.New("refused"))
				}
				return n, nil
			}, fleet.WithoutParking(), fleet.WithHistory(c.history))
			for n := range jobs {
				_, err := job.Send(t.Context(), fmt.Sprint(c.name, n%3), n).Await(t.Context())
				harness.Must(t, err)
			}
		}
		harness.Run(t, worker)
		harness.Until(t, "all have ended", func() bool { return harness.Count(t, worker, "quorate_inbox") == 0 })
		time.Sleep(3 * time.Second)

		all, err := harness.Open(t, eng).Status(t.Context())
		harness.Must(t, err)
		for i, c := range cases {
			s, failed := all[i], jobs/c.failsEach
			if s.FailedLately != failed || s.EndedLately != jobs || s.OftenFails() != c.alarm {
				t.Errorf("%s: %d of %d have failed with the alarm %t, want %d of %d and %t",
					c.name, s.FailedLately, s.EndedLately, s.OftenFails(), failed, jobs, c.alarm)
			}
		}
	})
}
