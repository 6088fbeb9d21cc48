//go:build extra

package workertest_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// The wake event of a retry passes the backlog, so a new worker finds it several pages before the job.
func TestRetryWhileNoWorkerRunsReachesAJobDeepInTheBacklog(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		const fillers, jobs = 23, 25
		var attempts atomic.Int64
		define := func(f *fleet.Fleet) *fleet.Method[string, none] {
			return fleet.Job(f, "mail", func(context.Context, string) (none, error) {
				if attempts.Add(1) <= jobs {
					return none{}, errors.New("the server is down")
				}
				return none{}, nil
			}, fleet.WithRetryPause(time.Hour))
		}
		first := open(t, eng)
		mail := define(first)
		enqueue := func(text string, opts ...fleet.SendOption) string {
			receipt, err := mail.Enqueue(t.Context(), text, opts...).Await(t.Context())
			must(t, err)
			return receipt.ID
		}
		for range fillers {
			enqueue(strings.Repeat("x", 900_000))
		}
		retried := []string{enqueue("plain"), enqueue("scheduled", fleet.At(time.Now().Add(time.Second)))}
		stop := run(t, first)
		until(t, "all jobs are in backoff", func() bool { return count(t, first, "quorate_inbox WHERE attempts=1") == jobs })
		stop()

		second := open(t, eng)
		define(second)
		for _, id := range retried {
			_, err := second.RetryJobs(t.Context(), fleet.JobQuery{ID: id})
			must(t, err)
		}
		run(t, second)
		until(t, "both retries have run", func() bool { return attempts.Load() == jobs+2 })
	})
}
