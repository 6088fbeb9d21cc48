package flow_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

type textStep = func(ctx context.Context, key string) (string, error)

// cheap runs steps that share a commit, one for each letter, and joins their results.
func cheap(r *flow.Run, letters string, do textStep) (all string, err error) {
	for _, name := range strings.Split(letters, "") {
		result, err := flow.Do(r, name, do, flow.WithSharedCommit())
		if all += result; err != nil {
			return all, err
		}
	}
	return all, nil
}

// commitsOf returns how often a run was stored.
func commitsOf(t *testing.T, f *fleet.Fleet, id string) int64 {
	x, err := f.Store().Load(t.Context(), id).Await(t.Context())
	if errors.Is(err, store.ErrNotFound) {
		return 0
	} else if err != nil {
		t.Error(err)
		return -1
	}
	return x.Version
}

func TestCheapStepsShareACommit(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var seen []string
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, in string) (string, error) {
			do := func(ctx context.Context, key string) (string, error) {
				seen = append(seen, fmt.Sprint(key[33:], commitsOf(t, f.Fleet, r.ID())))
				return s.do(ctx, key)
			}
			first, err := cheap(r, "ab", do)
			switch in {
			case "step":
				_, err = flow.Do(r, "X", do)
			case "write":
				_, err = cheap(r, "X", func(ctx context.Context, _ string) (string, error) { return "", fleet.Exec(ctx, insert, "x") })
			case "undo":
				r.Undo("X", s.undo)
			case "exec":
				r.Exec("X", insert, "x")
			case "sleep":
				err = flow.Sleep(r, "X", 0)
			}
			second, failure := cheap(r, "cd", do)
			return first + second, errors.Join(err, failure)
		})
		createLedger(t, f.Fleet, "")
		// Each step with the number of commits before it.
		for in, steps := range map[string]string{
			"nothing": "a0 b0 c0 d0", "step": "a0 b0 X1 c2 d2", "write": "a0 b0 c2 d2", "undo": "a0 b0 c1 d1", "exec": "a0 b0 c1 d1", "sleep": "a0 b0 c1 d1",
		} {
			seen = nil
			startRun(t, w, in, in)
			f.Wait()
			wantResult(t, w, in, "abcd")
			want(t, in, strings.Join(seen, " "), steps)
			want(t, "the last step", journalOfRun(t, f.Fleet, in)["d"].State, runlog.Done)
		}
		want(t, "commits", commitsOf(t, f.Fleet, "nothing"), 1)
	})
}

// Each process has other results, and X must have seen those that the run keeps.
func TestCheapStepsAreRepeatedTogetherAfterACrash(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		for point, calls := range map[int32]string{1: "a b a b X c d", 2: "a b X c d", 5: "a b X c d c d", 6: "a b X c d"} {
			var s service
			var w *textFlow
			id := fmt.Sprint("run", point)
			for nth, mortal := range []*mortalEngine{{Engine: eng, point: point}, {Engine: eng}} {
				f := open(t, mortal, fleet.WithLease(3*time.Second), fleet.WithGrace(time.Millisecond))
				do := func(ctx context.Context, key string) (string, error) {
					name, err := s.do(ctx, key)
					return fmt.Sprint(name, nth+1), err
				}
				flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
					first, err := cheap(r, "ab", do)
					kept, failure := flow.Do(r, "X", func(ctx context.Context, key string) (string, error) { return first, s.undo(ctx, key) })
					_, last := cheap(r, "cd", do)
					return fmt.Sprint(first == kept), errors.Join(err, failure, last)
				})
				if w = fleet.NewMethod[string, string](open(t, eng), "w", fleet.Start); nth == 0 {
					startRun(t, w, id, "")
				}
				go func() { _ = f.Run(t.Context()) }() // it fails when its process dies
				if nth == 0 {
					until(t, "its death", mortal.dead)
				} else {
					wantResult(t, w, id, "true")
				}
				must(t, f.Close(t.Context()))
			}
			s.want(t, calls)
		}
	})
}

func TestASlowStepDoesNotPutOffItsCommit(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			_, _ = cheap(r, "ab", s.do)
			return cheap(r, "c", func(context.Context, string) (string, error) {
				time.Sleep(101 * time.Millisecond)
				journal := journalOfRun(t, f.Fleet, r.ID())
				return fmt.Sprint(journal["b"].State == runlog.Done, journal["c"].State == runlog.Running), nil
			})
		})
		startRun(t, w, "1", "")
		f.Advance(time.Second)
		wantResult(t, w, "1", "true true")
	})
}

func TestACheapStepIsRetriedAlone(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			_, _ = cheap(r, "ab", s.do)
			return flow.Do(r, "c", s.fail, flow.WithSharedCommit(), fleet.WithMaxAttempts(3))
		})
		startRun(t, w, "1", "")
		f.Advance(time.Minute)
		wantRunError(t, w, "1", errSoldOut, "")
		s.want(t, "a b c c c")
	})
}

func TestCheapStepsAreCancelledAndCompensated(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			_, _ = cheap(r, "a", s.do)
			r.Undo("a", s.undo)
			_, _ = cheap(r, "b", s.do)
			return cheap(r, "cd", func(ctx context.Context, key string) (string, error) {
				f.Cancel(context.WithoutCancel(t.Context()), "w", r.ID())
				return s.hang(ctx, key)
			})
		})
		startRun(t, w, "1", "")
		f.Advance(10 * time.Second)
		wantRunError(t, w, "1", flow.ErrCancelled, "")
		s.want(t, "a b c a#undo")
	})
}

func TestControlDefeatsStepsThatAreNotStored(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var s service
		var act atomic.Pointer[func(context.Context, string) error]
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			_, _ = cheap(r, "a", func(ctx context.Context, key string) (string, error) {
				if act := act.Swap(nil); act != nil {
					return key, errors.Join((*act)(t.Context(), r.ID()), s.undo(ctx, key))
				}
				return s.do(ctx, key)
			})
			return flow.Do(r, "X", s.do)
		})
		act.Store(new(f.Terminate))
		startRun(t, w, "1", "")
		f.Advance(time.Second)
		wantRunError(t, w, "1", flow.ErrCancelled, "terminated")
		act.Store(new(f.Suspend))
		startRun(t, w, "2", "")
		f.Advance(time.Second)
		s.want(t, "a a")
		must(t, f.Resume(t.Context(), "2"))
		f.Advance(time.Second)
		wantResult(t, w, "2", "X")
		s.want(t, "a a a X")
	})
}

// The statement of c is always refused, and so is the one of the run beside that of b.
func TestWhatACheapStepWritesTakesEffectOnce(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		createLedger(t, f.Fleet, "NOT NULL")
		var s service
		var mended atomic.Bool
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			_, _ = cheap(r, "a", s.do)
			_, _ = cheap(r, "b", func(ctx context.Context, key string) (string, error) {
				return key, errors.Join(s.undo(ctx, key), fleet.Exec(ctx, insert, "b"))
			})
			if !mended.Load() { //quoratevet:ignore stands for a deployment that mends the code
				r.Exec("bad", insert, nil)
			}
			_, err := flow.Do(r, "c", func(ctx context.Context, key string) (string, error) {
				return key, errors.Join(s.undo(ctx, key), fleet.Exec(ctx, insert, nil))
			}, flow.WithSharedCommit(), fleet.WithMaxAttempts(2))
			return fmt.Sprint(err != nil), nil
		})
		startRun(t, w, "1", "")
		f.Advance(time.Second)
		mended.Store(true)
		f.Advance(time.Minute)
		wantResult(t, w, "1", "true")
		want(t, "the ledger", ledger(t, f.Fleet), "b")
		s.want(t, "a b c c")
	})
}

func TestARefusedCommitKeepsNoStepThatBeganWithoutOne(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		f := open(t, eng)
		w := flow.Define(f, "w", func(r *flow.Run, in string) (string, error) {
			_, _ = cheap(r, "a", func(ctx context.Context, key string) (string, error) { return in, s.undo(ctx, key) })
			if in == "second" {
				r.Exec("bad", "INSERT INTO nowhere VALUES(1)")
			}
			return in, nil
		}, fleet.WithReuse())
		run(t, f)
		startRun(t, w, "1", "first")
		wantResult(t, w, "1", "first")
		startRun(t, w, "1", "second")
		until(t, "another attempt", func() bool { return len(s.calls()) > 2 })
		want(t, "the step of the finished run", string(journalOfRun(t, f, "1")["a"].Value), `"first"`)
	})
}

func TestCheapStepsOfAStalledWorkerAreNotKept(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		define := func(f *fleet.Fleet, do textStep) *textFlow {
			return flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
				result, _ := cheap(r, "a", do)
				return flow.Do(r, "X", func(ctx context.Context, key string) (string, error) { return result, s.undo(ctx, key) })
			})
		}
		link, thaw := &wire.Wire{Engine: eng}, make(chan struct{})
		stalled, other := open(t, link, fleet.WithLease(3*time.Second)), open(t, eng, fleet.WithLease(3*time.Second))
		define(stalled, func(ctx context.Context, key string) (string, error) {
			link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) { <-thaw; return send() })
			return "stalled", s.undo(ctx, key)
		})
		w := define(other, s.do)
		run(t, stalled)
		startRun(t, w, "1", "")
		until(t, "the first attempt", func() bool { return len(s.calls()) > 0 })
		run(t, other)
		wantResult(t, w, "1", "a")
		close(thaw)
		time.Sleep(5 * time.Second)
		wantResult(t, w, "1", "a")
		s.want(t, "a a X")
	})
}

func TestALostResponseRepeatsNoCheapStep(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		var lost atomic.Int32
		link := &wire.Wire{Engine: eng}
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			if wire.Has(stmts, "take") && lost.Add(1) == 1 {
				return nil, wire.ErrLost
			}
			return results, err
		})
		f := open(t, link)
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) { return cheap(r, "abc", s.do) })
		run(t, f)
		result, err := w.Call(t.Context(), "1", "").Await(t.Context())
		must(t, err)
		want(t, "the result", result, "abc")
		until(t, "the commit is sent again", func() bool { return lost.Load() > 1 })
		time.Sleep(2 * time.Second)
		s.want(t, "a b c")
	})
}

func TestSharedCommitIsOnlyForSteps(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		f := open(t, eng)
		undo := func(r *flow.Run, _ string) (string, error) {
			r.Undo("a", s.undo, flow.WithSharedCommit())
			return "", nil
		}
		func() {
			defer func() { want(t, "Define names it", strings.Contains(fmt.Sprint(recover()), "WithSharedCommit"), true) }()
			flow.Define(f, "all", undo, flow.WithSharedCommit())
		}()
		w := flow.Define(f, "w", undo)
		run(t, f)
		startRun(t, w, "1", "")
		wantRunError(t, w, "1", fleet.ErrParked, "not for compensations")
	})
}
