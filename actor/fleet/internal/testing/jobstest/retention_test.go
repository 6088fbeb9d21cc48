//go:build extra

package jobstest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

var forAMinute = fleet.WithRetention(time.Minute, time.Minute)

// beforeRemoval returns an engine that calls do before it first removes an execution.
func beforeRemoval(eng engine.Engine, do func()) engine.Engine {
	do = sync.OnceFunc(do)
	link := &wire.Wire{Engine: eng}
	link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		if slices.ContainsFunc(stmts, func(st engine.Statement) bool { return strings.Contains(st.SQL, "DELETE FROM executions") }) {
			do()
		}
		return send()
	})
	return link
}

// finishedLongAgo stores n executions of a definition that are done.
func finishedLongAgo(t *testing.T, eng engine.Engine, definition string, n int) {
	_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: fmt.Sprintf(`WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<%d)`+
		` INSERT INTO executions(id,definition_id,version,quorate_listed,quorate_list,quorate_moved,data) SELECT 'old'||i,'%s',1,1,'DONE',%d,'{"context":{},"created_at":1}' FROM g`,
		n, definition, time.Now().Add(-48*time.Hour).UnixMicro())}})
	must(t, err)
}

func findings(t *testing.T, f *fleet.Fleet) []oncall.Finding {
	t.Helper()
	var all []fleet.Status
	surely(t, func() (err error) { all, err = f.Status(t.Context()); return err })
	return oncall.Cleanup(all)
}

func TestJobRunsOnceBesideALongPassOfRetention(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, first := t.Context(), open(t, eng)
		nap, stop := harness.DefineNap(first, new(atomic.Int64)), run(t, first)
		harness.WantReply(t, nap.Call(ctx, "a", 0), 0)
		stop()
		finishedLongAgo(t, eng, "nap", 600)
		time.Sleep(time.Hour)

		var runs atomic.Int64
		second := open(t, beforeRemoval(eng, func() {
			if _, err := nap.Send(ctx, "a", 0).Await(ctx); err != nil {
				t.Error(err)
			}
			time.Sleep(5 * time.Second)
		}))
		fleet.Job(second, "nap", func(context.Context, int) (int, error) { runs.Add(1); time.Sleep(20 * time.Second); return 0, nil }, forAMinute)
		run(t, second)
		time.Sleep(time.Minute)
		if n, old := runs.Load(), count(t, first, "executions WHERE id<>'a'"); n != 1 || old > 0 {
			t.Errorf("the job ran %d times, and %d old ones are left", n, old)
		}
	})
}

func TestRetentionKeepsALaterStartOfWhatFinishedBeforeReuse(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, before, after := t.Context(), open(t, eng), open(t, eng)
		var runs atomic.Int64
		define := func(f *fleet.Fleet, opts ...fleet.Option) *fleet.Method[int, int] {
			return fleet.OnCall(fleet.Define[struct{}](f, "report", opts...), "make", func(_ context.Context, s *fleet.Step[struct{}], _ int) (int, error) {
				s.Finish("made")
				return int(runs.Add(1)), nil
			})
		}
		report, stop := define(before), run(t, before)
		harness.WantReply(t, report.Call(ctx, "a", 0), 1)
		stop()
		report = define(after, fleet.WithReuse(), forAMinute)
		run(t, after)
		_, err := report.Send(ctx, "a", 0, fleet.At(time.Now().Add(2*time.Minute))).Await(ctx)
		must(t, err)
		if time.Sleep(2*time.Minute + 5*time.Second); runs.Load() != 2 {
			t.Error("the event for later is lost")
		}
	})
}

func TestRetentionOfOddNames(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		job := fleet.Job(f.Fleet, "failed/x:1_.-", func(ctx context.Context, n int) (int, error) {
			return fleet.Memo(ctx, "m", func(context.Context, string) (int, error) { return n, nil })
		}, forAMinute, fleet.WithTrace())
		f.Wait()
		ids := []string{"a", "A", "a ", "007", "7", "1e3", "x'ab&", `%_\"'`, "\U0010FFFF", "1:", "?1", "NULL"}
		for i, id := range ids {
			harness.WantReply(t, job.Call(ctx, id, i, fleet.Once("k")), i)
		}
		_, err := job.Send(ctx, "7", 1, fleet.At(time.Now().Add(24*time.Hour))).Await(ctx)
		must(t, err)
		f.Advance(2 * time.Minute)
		until(t, "retention", func() bool { return count(t, f.Fleet, "executions WHERE id<>'7'") == 0 })
		_, err = job.Send(ctx, "a", 0, fleet.Once("k")).Await(ctx) // its key has outlived it
		must(t, err)
		f.Advance(time.Second)
		for table, want := range map[string]int{"executions": 1, "quorate_inbox": 1, "quorate_checkpoints": 0, "trace WHERE execution_id<>'7'": 0} {
			until(t, table, func() bool { return count(t, f.Fleet, table) == want })
		}
	})
}

type seconds struct{ N int }

// family has parents that end on "end", and children that end after some seconds, with that number.
func family(f *fleet.Fleet) (heard *[]string) {
	heard = new([]string)
	type step = fleet.Step[struct{}]
	child := fleet.Define[seconds](f, "child", forAMinute)
	fleet.On(child, fleet.Start, func(_ context.Context, s *fleet.Step[seconds], n seconds) error {
		s.State = n
		s.After("end", time.Duration(n.N)*time.Second)
		return nil
	})
	fleet.OnTimer(child, "end", func(_ context.Context, s *fleet.Step[seconds]) error { s.Finish(fmt.Sprint(s.State.N)); return nil })
	parent := fleet.Define[struct{}](f, "parent", forAMinute)
	fleet.On(parent, "spawn", func(_ context.Context, s *step, n seconds) error { s.Spawn("child", n); return nil })
	fleet.On(parent, "end", func(_ context.Context, s *step, _ struct{}) error { s.Finish(""); return nil })
	fleet.OnChild(parent, "child", func(_ context.Context, _ *step, c fleet.Child) error { *heard = append(*heard, c.Outcome); return nil })
	return heard
}

func TestParentHearsOfAChildThatRetentionHasRemoved(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		heard := family(f.Fleet)
		f.Send("parent", "p", "spawn", seconds{5})
		f.Wait()
		must(t, f.Suspend(t.Context(), "p"))
		f.Advance(2 * time.Minute)
		until(t, "retention", func() bool { return count(t, f.Fleet, "executions WHERE definition_id='child'") == 0 })
		must(t, f.Resume(t.Context(), "p"))
		if f.Advance(5 * time.Second); !slices.Equal(*heard, []string{"5"}) {
			t.Errorf("the parent heard %q", *heard)
		}
	})
}

func TestChildOfARemovedParentIsNotThatOfTheNext(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		heard := family(f.Fleet)
		for _, id := range []string{"p", "q"} {
			f.Send("parent", id, "spawn", seconds{300})
			f.Send("parent", id, "end", nil)
		}
		f.Advance(2 * time.Minute)
		until(t, "retention", func() bool { return count(t, f.Fleet, "executions WHERE definition_id='parent'") == 0 })
		f.Send("parent", "p", "spawn", seconds{400})
		f.Advance(10 * time.Minute)
		if !slices.Equal(*heard, []string{"400"}) || count(t, f.Fleet, "executions WHERE id='q'")+count(t, f.Fleet, "quorate_inbox") > 0 {
			t.Errorf("the next parent heard %q, or something is left of the other", *heard)
		}
	})
}

func TestRetentionOfAPausedDefinition(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		nap := harness.DefineNap(f, new(atomic.Int64), forAMinute)
		run(t, f)
		harness.WantReply(t, nap.Call(ctx, "a", 0), 0)
		must(t, f.Pause(ctx, "nap"))
		time.Sleep(12 * time.Minute)
		if found := findings(t, f); count(t, f, "executions WHERE id='a'") != 1 || len(found) != 1 || !strings.Contains(found[0].Advice, "paused") {
			t.Errorf("while paused: %+v", found)
		}
		must(t, f.Unpause(ctx, "nap"))
		until(t, "retention", func() bool { return count(t, f, "executions WHERE id='a'") == 0 && len(findings(t, f)) == 0 })
	})
}

// An execution that has to stay is not late, also when the worker is gone.
func TestNoAlarmForAJobThatWaitsForItsNextRun(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		nap, stop := harness.DefineNap(f, new(atomic.Int64), forAMinute), run(t, f)
		harness.WantReply(t, nap.Call(ctx, "a", 0), 0)
		_, err := nap.Send(ctx, "a", 0, fleet.At(time.Now().AddDate(1, 0, 0))).Await(ctx)
		must(t, err)
		time.Sleep(3 * time.Minute)
		stop()
		if time.Sleep(48 * time.Hour); len(findings(t, f)) > 0 {
			t.Error(findings(t, f))
		}
	})
}

func TestStatusSaysThatItCannotSeeRetention(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		nap, stop := harness.DefineNap(f, new(atomic.Int64), forAMinute), run(t, f)
		harness.WantReply(t, nap.Call(ctx, "a", 0), 0)
		stop()
		time.Sleep(time.Hour)
		refusal := &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrUnauthorized, Err: &engine.StatementError{Message: "permission denied"}}
		link := &wire.Wire{Engine: eng}
		link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if slices.ContainsFunc(stmts, func(s engine.Statement) bool { return strings.Contains(s.SQL, "FROM quorate_cache") }) {
				return nil, refusal
			}
			return send()
		})
		found := findings(t, open(t, link))
		if len(found) != 1 || !strings.Contains(found[0].Advice, "permission denied") {
			t.Errorf("%+v", found)
		}
	})
}
