package flow_test

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

var flowSeeds = flag.Int("flow.seeds", 0, "how many workflows to generate, and to run on all engines")

// mortalEngine is the database of a process that dies at a point: 1 is before its first write of a
// journal, 2 after it, and so on.
type mortalEngine struct {
	engine.Engine
	point         int32
	passed, reads atomic.Int32
}

var errProcessDied = &engine.Error{Op: "request", Outcome: engine.NotApplied, Reason: engine.ErrClosed}

func (e *mortalEngine) dead() bool { return e.point > 0 && e.passed.Load() >= e.point }

// usesJournal looks for the table, and for the buffer in an execution.
func usesJournal(stmts []engine.Statement) bool {
	return slices.ContainsFunc(stmts, func(s engine.Statement) bool {
		return strings.Contains(s.SQL, " quorate_journal") || slices.ContainsFunc(s.Args, func(v engine.Value) bool {
			text, _ := v.Bytes()
			return strings.Contains(text, "quorate_journal")
		})
	})
}

func (e *mortalEngine) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	survives := func() bool {
		if usesJournal(stmts) {
			e.passed.Add(1)
		}
		return !e.dead()
	}
	if survives() {
		if results, err := e.Engine.Exec(ctx, stmts); survives() {
			return results, err
		}
	}
	return nil, errProcessDied
}

func (e *mortalEngine) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if e.dead() {
		return nil, errProcessDied
	}
	if usesJournal(stmts) {
		e.reads.Add(1)
	}
	return e.Engine.Query(ctx, level, stmts)
}

// generatedFlow is a workflow that follows from a seed. By turns it fails, is cancelled, or succeeds.
type generatedFlow struct {
	t       *testing.T
	seed    uint64
	outside *fleet.Fleet
	service
}

func (g *generatedFlow) define(f *fleet.Fleet) {
	w := fleet.NewMethod[string, string](g.outside, "w", fleet.Start)
	flow.Define(f, "w", func(r *flow.Run, role string) (string, error) {
		do := func(ctx context.Context, key string) (string, error) {
			if e := journalOfRun(g.t, g.outside, r.ID())[key[33:]]; e == nil || !e.Open() {
				g.t.Errorf("%s runs, and the journal has %+v", key, e)
			}
			return g.do(ctx, key)
		}
		if role == "child" {
			return flow.Do(r, "inner", do)
		}
		var story []any
		tell := func(v any, err error) { story = append(story, v, err) }
		random := rand.New(rand.NewPCG(g.seed, 0))
		for i, kind := range random.Perm(7) {
			name := string(rune('a' + random.IntN(3)))
			if i%3 == 0 {
				r.Undo(fmt.Sprint(i), func(ctx context.Context, key string) error { _, err := do(ctx, key); return err })
			}
			switch kind {
			case 0:
				tell(r.Changed(name), flow.Sleep(r, name, 50*time.Millisecond))
			case 1:
				tell(flow.Do(r, name, func(ctx context.Context, key string) (int, error) { _, _ = do(ctx, key); return 0, errSoldOut }, fleet.WithMaxAttempts(2)))
			case 2:
				tell(flow.All(flow.Go(r, name, do), flow.Go(r, name, do)))
			case 3:
				tell(flow.All(flow.Spawn(r, name, w, "child"), flow.Go(r, name, do)))
			case 4:
				tell(flow.Receive(r, note, time.Hour)) // which came early
				tell(flow.Do(r, name, func(ctx context.Context, key string) (bool, error) {
					_, err := flow.Send(ctx, w, r.ID(), note, "awaited", fleet.Once(key)).Await(ctx)
					return true, err
				}))
				tell(flow.Receive(r, note, time.Hour))
				tell(flow.Do(r, name, do))
				tell(flow.Receive(r, note, 50*time.Millisecond)) // there is no third
			case 5:
				loser := flow.After(r, name, 90*time.Millisecond)
				tell(flow.First(r, name, loser, flow.Expect[int](r, "never"), flow.After(r, name, 50*time.Millisecond)))
				tell(loser.Await())
			case 6:
				tell(flow.Spawn(r, name, w, "child").Await())
				tell(flow.Do(r, name, do))
			}
		}
		switch g.seed % 3 {
		case 0:
			return "", errors.New(fmt.Sprint(story))
		case 1:
			return flow.Do(r, "cancel", func(ctx context.Context, _ string) (string, error) {
				g.outside.Cancel(ctx, "w", r.ID())
				<-ctx.Done()
				return "", ctx.Err()
			})
		}
		return fmt.Sprint(story), nil
	})
}

// play runs the workflow in a process that dies at a point, and then in another.
func (g *generatedFlow) play(eng engine.Engine, point int32) (outcome string, died bool) {
	t, id := g.t, fmt.Sprint("run/", point)
	g.keys = nil
	w := fleet.NewMethod[string, string](g.outside, "w", fleet.Start)
	call := w.Call(t.Context(), id, "parent")
	sendNote(t, w, id, "hello")
	for _, mortal := range []*mortalEngine{{Engine: eng, point: point}, {Engine: eng}} {
		f := open(t, mortal, fleet.WithLease(3*time.Second), fleet.WithGrace(time.Millisecond))
		g.define(f)
		go func() { _ = f.Run(t.Context()) }() // it fails when its process dies
		until(t, id, func() bool {
			select {
			case <-call.Done():
				return true
			case <-time.After(50 * time.Millisecond):
				return mortal.dead()
			}
		})
		if must(t, f.Close(t.Context())); !mortal.dead() {
			break
		}
		died = true
	}
	result, err := call.Await(t.Context())
	undone := slices.Compact(slices.DeleteFunc(g.calls(), func(name string) bool { return !strings.HasSuffix(name, "#undo") }))
	if want := map[bool]string{true: "6#undo 3#undo 0#undo"}[g.seed%3 < 2]; strings.Join(undone, " ") != want {
		t.Errorf("%s: compensations %v, want %q", id, undone, want)
	}
	keys := slices.Compact(slices.Sorted(slices.Values(g.keys)))
	return fmt.Sprintf("%q, %v, %d keys", result, errors.Unwrap(err), len(keys)), died
}

func TestFlowSurvivesACrashAtEveryWrite(t *testing.T) {
	seeds, stride, on := testkit.Size(1, 3), testkit.Size[int32](7, 1), inMemory
	if *flowSeeds > 0 {
		seeds, stride, on = *flowSeeds, 1, everywhere
	}
	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			on(t, func(t *testing.T, eng engine.Engine) {
				g := &generatedFlow{t: t, seed: seed, outside: open(t, eng)}
				want, _ := g.play(eng, 0)
				point := int32(0)
				for got, died := "", true; died; {
					point += stride
					if got, died = g.play(eng, point); got != want {
						t.Fatalf("after a crash at point %d: %s\nundisturbed: %s", point, got, want)
					}
				}
				if t.Logf("%d crashes: %s", point/stride-1, want); point < 12 {
					t.Error("too few writes")
				}
			})
		})
	}
}

// A worker that has missed what happened to its run stores nothing, and starts no further step.
func TestFlowFencesAStaleWorker(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var s service
		gate := make(chan struct{})
		f, w, stop := deploy(t, eng, func(r *flow.Run, _ string) (string, error) {
			_, _ = flow.Do(r, "a", func(ctx context.Context, key string) (string, error) {
				defer func() { <-gate }()
				return bulky, s.undo(ctx, key)
			})
			return flow.Do(r, "b", s.do)
		})
		startRun(t, w, "x", "")
		until(t, "the step", func() bool { return len(s.calls()) == 1 })
		x, err := f.Store().Sync().Load(t.Context(), "x")
		must(t, err)
		until(t, "the delete", func() bool { return f.Store().Sync().Delete(t.Context(), x) == nil })
		close(gate)
		time.Sleep(2 * time.Second)
		stop()
		if s.want(t, "a"); count(t, f, "quorate_journal") != 0 {
			t.Error("the deleted run has a journal")
		}
	})
}

func TestFirstCommitOfARunNeedsItsEvent(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f, ctx := open(t, eng), t.Context()
		s := f.Store().Sync()
		var slots []int64
		for _, id := range []string{"kept", "gone", "kept 2", "gone 2", "kept 3", "replaced"} {
			startRun(t, fleet.NewMethod[string, string](f, "w", fleet.Start), id, "")
			slots = append(slots, store.Slot("w", id))
		}
		events, err := s.Inbox(ctx, store.InboxQuery{Slots: slots, Limit: 10})
		if err != nil || len(events) != len(slots) {
			t.Fatal(events, err)
		}
		until(t, "the removal", func() bool {
			_, err := eng.Exec(ctx, []engine.Statement{
				{SQL: `DELETE FROM quorate_inbox WHERE execution_id LIKE 'gone%'`},
				{SQL: `UPDATE quorate_inbox SET event='{}' WHERE execution_id='replaced'`},
			})
			return err == nil
		})
		for _, batch := range [][]store.InboxEntry{events[:1], events[1:2], events[2:]} {
			var writes []*store.Write
			for _, e := range batch {
				c := &store.Commit{Execution: &store.Execution{ID: e.ExecutionID, DefinitionID: "w", Status: store.StatusRunning}}
				must(t, runlog.Write(s, c, runlog.Header{Entries: 1}, []*runlog.Entry{{Kind: runlog.Input, State: runlog.Done}}, &e))
				w, err := s.PrepareCommit(c)
				must(t, err)
				writes = append(writes, w)
			}
			s.Apply(ctx, writes, func(i int, err error) { t.Log(batch[i].ExecutionID, err) })
		}
		if all, kept := count(t, f, "executions"), count(t, f, "executions WHERE id LIKE 'kept%'"); all != 3 || kept != 3 {
			t.Errorf("%d runs began, %d of them with their event", all, kept)
		}
	})
}
