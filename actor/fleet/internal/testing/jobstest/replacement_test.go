//go:build extra

package jobstest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// In a script, the first job of a chain cancels itself (own), is cancelled from outside (other), lets its worker notice that
// (pause), enqueues its successor (next, or now without a delay), or returns an error (fail).
func TestJobReplacesItself(t *testing.T) {
	testkit.Slow(t)
	scripts := map[string]int64{
		"own next":             2,
		"own pause next":       2,
		"own own next":         2,
		"next own next":        2,
		"own next fail":        2,
		"own now":              2,
		"own now fail":         2,
		"own now other":        1,
		"next own":             1,
		"own fail":             1,
		"other own next":       1,
		"own other next":       1,
		"own next other":       1,
		"own next pause other": 1,
	}
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f, operator := t.Context(), open(t, eng), open(t, eng)
		var checks []func()
		for way, succeed := range waysToSucceed {
			for script, want := range scripts {
				isCommitted := way != "Enqueue with For"
				if isCommitted && strings.HasSuffix(script, "fail") {
					want = 1
				}
				name := fmt.Sprint(way, ": ", script)
				var charges atomic.Int64
				var bill billing
				bill = harness.PlainJob(f, name, func(own context.Context, month int) (err error) {
					// A successor that is due can start before its worker has heard of another process's request.
					if month > 1 && script == "own now other" && !retry.Sleep(own, 5*time.Second) {
						return own.Err()
					}
					charges.Add(1)
					if month > 1 {
						return nil
					}
					id := fleet.Current(own).ID
					for action := range strings.FieldsSeq(script) {
						switch action {
						case "own":
							err = errors.Join(err, errorOf(f.Cancel(context.WithoutCancel(own), name, id).Await(ctx)))
						case "other":
							err = errors.Join(err, errorOf(operator.Cancel(ctx, name, id).Await(ctx)))
						case "pause":
							time.Sleep(5 * time.Second)
							err = errors.Join(err, own.Err())
						case "next":
							err = errors.Join(err, succeed(own, bill, 2, fleet.At(time.Now().Add(10*time.Second))))
						case "now":
							err = errors.Join(err, succeed(own, bill, 2, fleet.At(time.Time{})))
						case "fail":
							err = harness.ErrOutage
						}
					}
					return err
				}, fleet.WithMaxAttempts(1))
				must(t, errorOf(bill.Enqueue(ctx, 1, fleet.For("ann")).Await(ctx)))
				checks = append(checks, func() {
					if n := charges.Load(); n != want {
						t.Errorf("%s: %d charges, want %d", name, n, want)
					}
				})
			}
		}
		run(t, f)
		time.Sleep(time.Minute)
		for _, check := range checks {
			check()
		}
		if n := count(t, f, "quorate_inbox"); n != 0 {
			t.Errorf("%d events are left", n)
		}
	})
}

func TestCancelInterruptsAJobThatHasCancelledItself(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		var isInterrupted atomic.Bool
		job := harness.PlainJob(f, "job", func(ctx context.Context, _ none) error {
			f.Cancel(ctx, "job", "1")
			<-ctx.Done()
			isInterrupted.Store(true)
			return ctx.Err()
		})
		run(t, f)
		harness.SendJob(t, job, "1", none{})
		time.Sleep(5 * time.Second)
		if isInterrupted.Load() {
			t.Error("its own request has interrupted the job")
		}
		must(t, errorOf(f.Cancel(ctx, "job", "1").Await(ctx)))
		time.Sleep(5 * time.Second)
		if !isInterrupted.Load() {
			t.Error("the job still runs")
		}
	})
}
