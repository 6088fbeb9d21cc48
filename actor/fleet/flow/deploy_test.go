package flow_test

import (
	"context"
	"fmt"
	"runtime/pprof"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// deploy runs a process with one version of a workflow.
func deploy(t *testing.T, eng engine.Engine, code func(*flow.Run, string) (string, error)) (f *fleet.Fleet, w *textFlow, stop func()) {
	f = open(t, eng)
	w = flow.Define(f, "w", code)
	return f, w, run(t, f)
}

// deployLenient is deploy for a process whose new runs are lenient.
func deployLenient(t *testing.T, eng engine.Engine, code textCode) (f *fleet.Fleet, w *textFlow, stop func()) {
	f = open(t, eng, lenient)
	w = flow.Define(f, "w", code)
	return f, w, run(t, f)
}

func TestFlowSurvivesARollingDeployment(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var s service
		version := func(steps ...string) func(*flow.Run, string) (string, error) {
			return func(r *flow.Run, _ string) (string, error) {
				for _, name := range steps {
					got, err := flow.Do(r, name, func(ctx context.Context, key string) (string, error) {
						time.Sleep(time.Second)
						return s.do(ctx, key)
					})
					if err != nil || got != name || flow.Sleep(r, "after "+name, time.Second) != nil {
						t.Errorf("step %s: %q, %v", name, got, err)
					}
				}
				_, err := flow.Expect(r, note).Await()
				return strings.Join(steps, " "), err
			}
		}
		_, w, stopOld := deployLenient(t, eng, version("a", "removed", "b", "c"))
		const runs = 10
		for i := range runs {
			startRun(t, w, fmt.Sprint(i), "")
			if time.Sleep(900 * time.Millisecond); i == 6 {
				deployLenient(t, eng, version("added", "c", "a", "b"))
			}
		}
		stopOld()
		for i := range runs {
			sendNote(t, w, fmt.Sprint(i), "")
		}
		for i := range runs {
			wantResult(t, w, fmt.Sprint(i), "added c a b")
		}
		calls := make(map[string]int)
		for _, name := range s.calls() {
			calls[name]++
		}
		if calls["added"] != runs || calls["a"] != runs || calls["b"] != runs || calls["c"] != runs || calls["removed"] == 0 || calls["removed"] >= runs {
			t.Errorf("calls: %v", calls)
		}
	})
}

func TestFlowMarkerSurvivesARollback(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		version := func(choose func(*flow.Run) bool) func(*flow.Run, string) (string, error) {
			return func(r *flow.Run, _ string) (string, error) {
				_, _ = flow.Expect(r, note).Await()
				paid, _ := flow.Do(r, map[bool]string{false: "card", true: "invoice"}[choose(r)], s.do)
				_, err := flow.Expect(r, note).Await()
				return paid, err
			}
		}
		old, marked := version(func(*flow.Run) bool { return false }), version(func(r *flow.Run) bool { return r.Changed("invoices") })
		f := open(t, eng, lenient)
		w := fleet.NewMethod[string, string](f, "w", fleet.Start)
		phase := func(code func(*flow.Run, string) (string, error), ids ...string) {
			_, _, stop := deployLenient(t, eng, code)
			for _, id := range ids {
				sendNote(t, w, id, "")
			}
			time.Sleep(5 * time.Second)
			stop()
		}
		startRun(t, w, "past", "")
		startRun(t, w, "before", "")
		phase(old, "past")
		phase(marked, "past", "before")
		wantResult(t, w, "past", "card")
		phase(old, "before")
		if count(t, f, `quorate_inbox WHERE parked=0 AND error LIKE '%invoices#change%'`) != 1 {
			t.Error("the old code has not left the run to others")
		}
		phase(version(func(*flow.Run) bool { return true })) // the marker is retired
		wantResult(t, w, "before", "invoice")
		s.want(t, "card invoice")
	})
}

func TestFlowIsCompensatedAfterAStepWasAdded(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		old := func(r *flow.Run, _ string) (string, error) {
			r.Undo("a", s.undo)
			return flow.Expect(r, note).Await()
		}
		f, w, stop := deployLenient(t, eng, old)
		startRun(t, w, "x", "")
		until(t, "the start", func() bool { return journalOfRun(t, f, "x") != nil })
		stop()
		cancelRun(t, f, "x")
		deployLenient(t, eng, func(r *flow.Run, in string) (string, error) {
			if _, err := flow.Do(r, "added", s.do); err != nil {
				return "", err
			}
			return old(r, in)
		})
		wantRunError(t, w, "x", flow.ErrCancelled, "")
		s.want(t, "added a#undo")
	})
}

func TestFlowOnADatabaseOfSchema4(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		startRun(t, fleet.NewMethod[string, string](open(t, eng), "w", fleet.Start), "x", bulky)
		drop := `DROP TRIGGER IF EXISTS quorate_executions_deleted`
		if eng.Traits().Dialect == engine.PostgreSQL {
			drop = `DROP FUNCTION quorate_deleted CASCADE`
		}
		until(t, "schema 4", func() bool {
			return eng.Define(t.Context(), []string{drop, `DROP VIEW IF EXISTS quorate_jobs`, `DROP TABLE IF EXISTS quorate_journal`, `UPDATE quorate_schema SET version=4`}) == nil
		})
		f, w, _ := deploy(t, eng, func(_ *flow.Run, in string) (string, error) { return in, nil })
		wantResult(t, w, "x", bulky)
		if count(t, f, "quorate_schema WHERE version>4") != 1 {
			t.Error("the version is still 4")
		}
	})
}

func TestFlowCosts(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		var replays atomic.Int32
		counted := &mortalEngine{Engine: eng}
		f, w, _ := deploy(t, counted, func(r *flow.Run, _ string) (string, error) {
			replays.Add(1)
			for range 5 {
				_, _ = flow.Do(r, "a", s.do)
			}
			if r.ID() == "short" {
				return "", nil
			}
			for range 50 {
				_ = flow.Sleep(r, "nap", time.Millisecond)
			}
			return flow.Expect(r, note).Await()
		})
		startRun(t, w, "short", "")
		wantResult(t, w, "short", "")
		if writes := counted.passed.Load() / 2; writes != 6 || counted.reads.Load() != 0 || replays.Load() != 1 {
			t.Errorf("five steps took %d commits, %d reads of the journal and %d calls", writes, counted.reads.Load(), replays.Load())
		}
		startRun(t, w, "loop", "")
		until(t, "the loop's end", func() bool { return journalOfRun(t, f, "loop")["note"] != nil })
		if replays.Load() > 16 {
			t.Errorf("50 short sleeps took %d replays", replays.Load())
		}
		time.Sleep(6 * time.Second)
		var stacks strings.Builder
		if must(t, pprof.Lookup("goroutine").WriteTo(&stacks, 1)); strings.Contains(stacks.String(), "fleet/flow.") {
			t.Errorf("a waiting run holds a goroutine:\n%s", &stacks)
		}
		sendNote(t, w, "loop", "end")
		wantResult(t, w, "loop", "end")
	})
}

// The journal takes several pages to read, the children move to rows, and the replies need two commits.
func TestFlowLargeRun(t *testing.T) {
	testkit.LongOnly(t)
	on := inMemory
	if *flowSeeds > 0 {
		on = everywhere
	}
	on(t, func(t *testing.T, eng engine.Engine) {
		f, large := open(t, eng), strings.Repeat("x", 900_000)
		echo := fleet.Job(f, "echo", func(_ context.Context, in string) (string, error) { return in, nil })
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			var futures []*flow.Future[string]
			var want []string
			for i := range 120 {
				value := fmt.Sprint(i)
				futures, want = append(futures, flow.Spawn(r, "child", echo, value)), append(want, value)
				if i < 5 {
					value = large
				}
				futures, want = append(futures, flow.Go(r, "step", func(context.Context, string) (string, error) { return value, nil })), append(want, value)
			}
			if got, err := flow.All(futures...); err != nil || !slices.Equal(got, want) {
				t.Errorf("wrong results: %v", err)
			}
			return large, flow.Sleep(r, "nap", 10*time.Second)
		})
		run(t, f)
		var calls []*fleet.CallFuture[string]
		for range 11 {
			calls = append(calls, w.Call(t.Context(), "x", ""))
		}
		results, err := actor.AwaitAll(t.Context(), calls...)
		if err != nil || !slices.Equal(slices.Compact(results), []string{large}) {
			t.Errorf("wrong replies: %v", err)
		}
	})
}
