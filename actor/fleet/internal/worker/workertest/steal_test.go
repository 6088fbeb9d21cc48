//go:build extra

package workertest_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestIdleWorkersStealSlowEvents(t *testing.T) {
	testkit.SlowConcurrent(t)
	const processes, executions, each, takes = 3, 6, 2, 5 * time.Second
	for name, limit := range map[string]fleet.Option{"plain": nil, "limited": fleet.WithLimit(fleet.Limit{Running: 100})} {
		t.Run(name, func(t *testing.T) {
			everywhere(t, func(t *testing.T, eng engine.Engine) {
				var calls [processes]atomic.Int64
				var f *fleet.Fleet
				var d *fleet.Definition[harness.Diary]
				for i := range processes {
					f = open(t, eng, fleet.WithConcurrency(1))
					d = fleet.Define[harness.Diary](f, "d", limit)
					fleet.On(d, fleet.AnyKind, func(_ context.Context, s *harness.DiaryStep, _ none) error {
						calls[i].Add(1)
						time.Sleep(takes)
						s.State.Lines = append(s.State.Lines, s.Kind)
						return nil
					})
					run(t, f)
				}
				time.Sleep(4 * time.Second)
				ids := ofOneSlot("d", executions)
				for n := range each {
					for _, id := range ids {
						_, err := f.Send(t.Context(), "d", id, fmt.Sprint(n), nil).Await(t.Context())
						must(t, err)
					}
				}
				until(t, "all is handled", func() bool { return count(t, f, "quorate_inbox") == 0 })
				got := []int64{calls[0].Load(), calls[1].Load(), calls[2].Load()}
				if got[0]+got[1]+got[2] != executions*each || slices.Min(got) < 2 {
					t.Errorf("calls by process: %v", got)
				}
				for _, id := range ids {
					if state, _, err := d.Load(t.Context(), id); err != nil || !slices.Equal(state.Lines, []string{"0", "1"}) {
						t.Errorf("%s has %q: %v", id, state.Lines, err)
					}
				}
			})
		})
	}
}

// Each run's timeout is due a second before its message, and both wait for a worker.
func TestOverloadKeepsDueTimes(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		const timeout, note = 20 * time.Second, flow.Message[string]("note")
		ctx := t.Context()
		var f *fleet.Fleet
		var w *fleet.Method[none, bool]
		for range 2 {
			f = open(t, eng, fleet.WithConcurrency(1))
			w = flow.Define(f, "w", func(r *flow.Run, _ none) (bool, error) {
				_, err := flow.Receive(r, note, timeout)
				return flow.Do(r, "slow", func(context.Context, string) (bool, error) {
					time.Sleep(3 * time.Second)
					return errors.Is(err, flow.ErrTimeout), nil
				})
			})
			run(t, f)
		}
		time.Sleep(4 * time.Second)
		ids, due := ofOneSlot("w", 6), time.Now().Add(timeout)
		for _, id := range ids {
			_, err := w.Send(ctx, id, none{}).Await(ctx)
			must(t, err)
			_, err = flow.Send(ctx, w, id, note, "late", fleet.At(due.Add(time.Second))).Await(ctx)
			must(t, err)
		}
		time.Sleep(time.Until(due) + 700*time.Millisecond)
		status, err := f.Status(ctx)
		if must(t, err); status[0].Late() == 0 || status[0].Late() > time.Second {
			t.Errorf("timers that fell due %v ago are %v late", time.Since(due), status[0].Late())
		}
		for _, id := range ids {
			if timedOut, err := flow.Result(ctx, w, id); !timedOut {
				t.Errorf("%s did not time out: %v", id, err)
			}
		}
	})
}

// Each offered event costs writes.
func TestFewEventsAreOfferedInVain(t *testing.T) {
	testkit.Slow(t)
	for name, c := range map[string]struct {
		processes int
		takes     time.Duration
		most      int
	}{"alone": {1, time.Second, 0}, "fast handlers": {2, 50 * time.Millisecond, 0}, "all busy": {2, 500 * time.Millisecond, 2 * store.Slots}} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				const events = 400
				var calls atomic.Int64
				var f *fleet.Fleet
				for range c.processes {
					f = open(t, eng, fleet.WithConcurrency(8))
					fleet.On(fleet.Define[none](f, "job"), "go", harness.Taking(c.takes, &calls))
					run(t, f)
				}
				time.Sleep(4 * time.Second)
				for _, sql := range []string{
					`CREATE TABLE offered(seq INTEGER)`,
					`CREATE TRIGGER offers AFTER UPDATE ON quorate_inbox WHEN old.due<>2 AND new.due=2 BEGIN INSERT INTO offered VALUES(new.seq); END`,
				} {
					_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: sql}})
					must(t, err)
				}
				harness.Flood(t, f, "job", "job/%d", "go", events, nil)
				until(t, "all is handled", func() bool { return count(t, f, "quorate_inbox") == 0 })
				if offered := count(t, f, "offered"); calls.Load() != events || offered > c.most {
					t.Errorf("%d calls and %d offers for %d events", calls.Load(), offered, events)
				}
			})
		})
	}
}

type slowReads struct{ engine.Engine }

func (s slowReads) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	time.Sleep(20 * time.Millisecond)
	return s.Engine.Query(ctx, level, stmts)
}

func TestPermitsDoNotWaitForLoads(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var calls atomic.Int64
		f := open(t, slowReads{eng})
		fleet.On(fleet.Define[none](f, "job", fleet.WithLimit(fleet.Limit{Running: 10})), "go", harness.Taking(100*time.Millisecond, &calls))
		harness.Flood(t, f, "job", "job/%d", "go", 300, nil)
		run(t, f)
		until(t, "it is under way", func() bool { return calls.Load() > 30 })
		calls.Store(0)
		time.Sleep(2 * time.Second)
		if n := calls.Load(); n < 190 || n > 210 {
			t.Errorf("%d calls where 200 are allowed", n)
		}
	})
}
