//go:build extra

package datatest

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

// distant counts the reads of replies and of the inbox. Each request takes a moment.
type distant struct {
	engine.Notifier
	replies, polls atomic.Int64
}

const moment = 50 * time.Microsecond

func (e *distant) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	time.Sleep(moment)
	return e.Notifier.Exec(ctx, stmts)
}

func (e *distant) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if wire.Has(stmts, "replies") {
		e.replies.Add(1)
	} else if wire.Has(stmts, "inbox") {
		e.polls.Add(1)
	}
	time.Sleep(moment)
	return e.Notifier.Query(ctx, level, stmts)
}

func TestOnlyLoneCallsHaveShortPauses(t *testing.T) {
	testkit.Slow(t)
	inMemory(t, func(t *testing.T, inner engine.Engine) {
		ctx, eng := t.Context(), &distant{Notifier: inner.(engine.Notifier)}
		worker := open(t, eng)
		fleet.OnCall(fleet.Define[harness.Till](worker, "till"), "wait", func(_ context.Context, _ *fleet.Step[harness.Till], d time.Duration) (bool, error) {
			time.Sleep(d)
			return true, nil
		})
		run(t, worker)
		time.Sleep(2 * time.Second)
		wait := fleet.NewMethod[time.Duration, bool](open(t, eng), "till", "wait")
		// rounds returns the time and the reads of one round of calls, after the first two.
		rounds := func(calls int, d time.Duration) (took time.Duration, replies, polls int64) {
			const n = 10
			var began time.Time
			for i := -2; i < n; i++ {
				if i == 0 {
					began, replies, polls = time.Now(), eng.replies.Load(), eng.polls.Load()
				}
				var all []*fleet.CallFuture[bool]
				for range calls {
					all = append(all, wait.Call(ctx, "till/1", d))
					time.Sleep(2 * moment)
				}
				_, err := actor.AwaitAll(ctx, all...)
				must(t, err)
			}
			return time.Since(began) / n, (eng.replies.Load() - replies) / n, (eng.polls.Load() - polls) / n
		}
		if took, _, _ := rounds(1, 0); took > 10*moment {
			t.Errorf("a lone call takes %v", took)
		}
		if _, replies, polls := rounds(40, 3*moment); replies > 15 || polls > 10 {
			t.Errorf("40 calls take %d reads of replies and %d of the inbox", replies, polls)
		}
		if _, replies, _ := rounds(1, 10*time.Millisecond); replies > 7 {
			t.Errorf("a slow call takes %d reads", replies)
		}
	})
}
