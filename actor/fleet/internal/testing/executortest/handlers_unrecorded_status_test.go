//go:build extra

package executortest

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestStatusCountsTheSuccessesOfJobsWithoutRecord(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		worker, operator := open(t, eng), open(t, eng)
		var successes atomic.Int64 // over the number of jobs if a troubled database makes one run again
		job := harness.PlainJob(worker, "mail", func(_ context.Context, fails bool) error {
			if fails {
				return fleet.Permanent(errors.New("no such address"))
			}
			successes.Add(1)
			return nil
		}, fleet.WithoutRecord())
		fleet.OnJobFailure(job, func(context.Context, bool, fleet.Failure) error { return nil })
		stop := run(t, worker)
		jobs := 0
		work := func(n int, fails bool) {
			var sent []*actor.DoneFuture
			for range n {
				jobs++
				sent = append(sent, job.Send(t.Context(), fmt.Sprint("mail/", jobs), fails))
			}
			_, err := actor.AwaitAll(t.Context(), sent...)
			must(t, err)
			harness.AwaitEmptyInbox(t, worker)
			time.Sleep(5 * time.Second)
		}
		want := func(failed, ended int, alarm bool) {
			t.Helper()
			for _, f := range []*fleet.Fleet{worker, operator} {
				s := harness.StatusOf(t, f, "mail")
				mostEnded := min(200, failed+int(successes.Load()))
				hasEnded := ended <= s.EndedLately && s.EndedLately <= mostEnded
				if s.FailedLately != failed || !hasEnded || s.OftenFails() != alarm {
					t.Errorf("%d of %d have failed, want %d of %d; the alarm is %v", s.FailedLately, s.EndedLately, failed, ended, s.OftenFails())
				}
			}
		}

		work(50, false)
		work(5, true)
		want(5, 55, false)
		work(210, false)
		work(5, true)
		want(5, 200, false)
		work(60, true)
		want(65, 200, true)

		stop()
		want(65, 200, true)
	})
}
