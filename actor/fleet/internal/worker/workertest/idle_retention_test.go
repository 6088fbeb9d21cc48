//go:build extra

package workertest_test

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// retentionReads counts the requests with which retention looks for expired rows.
type retentionReads struct {
	engine.Engine
	n atomic.Int64
}

func (r *retentionReads) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if slices.Contains([]string{"finished executions", "expired executions", "expired earlier jobs"}, stmts[0].Name) {
		r.n.Add(1)
	}
	return r.Engine.Query(ctx, level, stmts)
}

func TestIdleRetentionSleepsButRemovesOnTime(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		reads := &retentionReads{Engine: eng}
		f := open(t, reads)
		job := harness.PlainJob(f, "job", func(context.Context, string) error { return nil },
			fleet.WithRetention(130*time.Second, 0), fleet.WithHistory(2))
		run(t, f)
		began := time.Now()
		sleepUntil := func(second time.Duration) { time.Sleep(second*time.Second - time.Since(began)) }
		// The second job moves the first to the history. They expire in different minutes, at 135 s and 195 s.
		for _, second := range []time.Duration{5, 65} {
			sleepUntil(second)
			harness.SendJob(t, job, "a", "")
		}
		sleepUntil(115)
		if n := reads.n.Load(); n != 2 {
			t.Errorf("retention has sent %d requests in two idle minutes, want 2", n)
		}
		wantExpiry := func(table string, second time.Duration) {
			sleepUntil(second - 1)
			before := count(t, f, table)
			sleepUntil(second + 11)
			if after := count(t, f, table); before != 1 || after != 0 {
				t.Errorf("%s has %d rows before the expiry and %d after it, want 1 and 0", table, before, after)
			}
		}
		wantExpiry("quorate_history", 135)
		wantExpiry("executions", 195)
	})
}

func TestShortRetentionDoesNotSleep(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		job := harness.PlainJob(f, "job", func(context.Context, string) error { return nil }, fleet.WithRetention(10*time.Second, 0))
		run(t, f)
		time.Sleep(time.Second)
		harness.SendJob(t, job, "a", "")
		for _, want := range []int{1, 0} {
			time.Sleep(10 * time.Second)
			if n := count(t, f, "executions"); n != want {
				t.Errorf("%d jobs are stored, want %d", n, want)
			}
		}
	})
}
