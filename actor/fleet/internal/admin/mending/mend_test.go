//go:build extra

package mending_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"sync"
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

func sameJSON(a, b []byte) bool {
	decode := func(text []byte) (v any) {
		d := json.NewDecoder(strings.NewReader(string(text)))
		d.UseNumber()
		if d.Decode(&v) != nil {
			return "bad " + string(text)
		}
		return v
	}
	return reflect.DeepEqual(decode(a), decode(b))
}

func TestOddInputsSurviveAMend(t *testing.T) {
	testkit.Slow(t)
	inputs := []string{`null`, `{}`, `[]`, `""`, `0`, `false`, `"a\u0000b"`, `{"a\u0000":1}`, `{"$value":4}`, `{"$value":null}`, `{"$value":{"$value":1}}`,
		`{"parent":"x"}`, `{"quorate_reusable":true}`, `{"quorate_job":{"attempts":9}}`, `{"quorate_told_of":true}`, `12345678901234567890123`, `1.10`, `"<&>\u2028"`}
	for _, n := range []int{30, 61, 62, 63, 64, 97, 98, 99, 100, 126, 127, 254, 255, 500, 510, 511, 990, 996, 997, 1000} {
		inputs = append(inputs, strings.Repeat(`{"a":`, n)+"1"+strings.Repeat("}", n))
	}
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), harness.Open(t, eng)
		var fixed atomic.Bool
		job := fleet.Job(f, "j", func(_ context.Context, in json.RawMessage) (string, error) {
			if !fixed.Load() {
				return "", fleet.Permanent(errDown)
			}
			return string(in), nil
		})
		fleet.OnJobFailure(job, func(context.Context, json.RawMessage, fleet.Failure) error { return nil })
		sent := map[string]string{}
		for i, in := range inputs {
			id := fmt.Sprintf("%d/%d", i, strings.Count(in, "{"))
			if _, err := job.Send(ctx, id, json.RawMessage(in)).Await(ctx); err == nil {
				sent[id] = in
			} else {
				t.Logf("%s is refused: %.100v", id, err)
			}
		}
		harness.Run(t, f)
		settle()
		fixed.Store(true)
		for id, in := range sent {
			if info, err := job.Info(ctx, id); err != nil || info.State != fleet.JobFailed || !sameJSON(info.Input, []byte(in)) {
				t.Errorf("%s %.30s: is %s with %.30s, %.100s, %v", id, in, info.State, info.Input, info.Error, err)
			}
			if err := f.Do(ctx, fleet.ActionMend, store.Summary{DefinitionID: "j", ID: id}); err != nil {
				t.Errorf("%s: %v", id, err)
				delete(sent, id)
			}
		}
		settle()
		for id, in := range sent {
			if got, _, err := job.Load(ctx, id); err != nil || !sameJSON([]byte(got), []byte(in)) {
				t.Errorf("%s %.30s: ran with %.30s, %v", id, in, got, err)
			}
		}
	})
}

func TestOddResults(t *testing.T) {
	try(t, func(w *world) {
		echo := fleet.Job(w.f, "echo", func(_ context.Context, in json.RawMessage) (json.RawMessage, error) { return in, nil })
		w.run()
		for i, in := range []string{`null`, `{}`, `[]`, `{"$value":4}`, `{"parent":"x"}`, `{"quorate_reusable":false}`, `"\u0000"`} {
			id := fmt.Sprint(i)
			for range 2 {
				_, err := echo.Call(w.ctx, id, json.RawMessage(in)).Await(w.ctx)
				w.ok(err)
			}
			if info, err := echo.Info(w.ctx, id); err != nil || !sameJSON(info.Result, []byte(in)) || !sameJSON(info.Input, []byte(in)) {
				w.Errorf("%s: %s gives %s, %v", in, info.Input, info.Result, err)
			}
		}
	})
}

func TestLargeInputOfAFailedJobIsMended(t *testing.T) {
	testkit.Slow(t)
	try(t, func(w *world) {
		w.run()
		for _, size := range []int{300 << 10, 600 << 10, 1000 << 10} {
			id := fmt.Sprint(size >> 10)
			if _, err := w.job.Send(w.ctx, id, "fail"+strings.Repeat("x", size)).Await(w.ctx); err != nil {
				continue
			}
			settle()
			if err := w.mend(id); err != nil {
				w.Errorf("%s KiB: %v", id, err)
			}
		}
	})
}

// The job that Info shows as failed is the one that the user wants to run again.
func TestMendOfAFailedJobBesideAnOlderParkedOne(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "park old")
		w.send("a", "fail new")
		w.wantInput(w.want("a", fleet.JobFailed), "fail new")
		w.fixed.Store(true)
		w.ok(w.mend("a"))
		err := w.mend("a")
		if strings.Count(strings.Join(w.ran(), ","), "fail new") != 2 {
			info, _ := w.job.Info(w.ctx, "a")
			w.Errorf("ran %q; it is %s with %s; a second mend: %v", w.ran(), info.State, info.Input, err)
		}
	})
}

func TestMendOfAFailedJobWithOneScheduledBehind(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "next month", after(720*time.Hour))
		w.send("a", "fail")
		w.fixed.Store(true)
		w.ok(w.mend("a"))
		w.wantRuns("fail", "fail")
	})
}

func TestMendByAStaleListing(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "fail")
		found, _, err := w.op.Find(w.ctx, store.ListQuery{Status: []store.Status{store.StatusFailed}}, 10)
		w.ok(err)
		w.send("a", "ok")
		if n, err := w.op.DoAll(w.ctx, fleet.ActionMend, found); n != 0 || err != nil {
			w.Errorf("%d, %v", n, err)
		}
		settle()
		w.wantRuns("fail", "ok")
	})
}

func TestManyOperatorsMendOnce(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "fail", fleet.Once("k"))
		w.fixed.Store(true)
		var g sync.WaitGroup
		for range 8 {
			g.Go(func() { _ = w.op.Do(w.ctx, fleet.ActionMend, store.Summary{DefinitionID: "j", ID: "a"}) })
		}
		g.Wait()
		settle()
		w.send("a", "fail", fleet.Once("k"))
		w.wantRuns("fail", "fail")
	})
}

func TestMendAfterAnEarlierCancel(t *testing.T) {
	testkit.Slow(t)
	for name, before := range map[string]func(w *world){
		"of an earlier job": func(w *world) { w.send("a", "x", after(time.Hour)); w.cancel("a"); w.send("a", "fail") },
		"after the failure": func(w *world) { w.send("a", "fail"); w.cancel("a") },
		"during OnJobFailure": func(w *world) {
			w.onFailure = func(context.Context, string) error { time.Sleep(5 * sec); return nil }
			w.send("a", "fail")
			w.cancel("a")
			time.Sleep(10 * sec)
		},
		"with a time": func(w *world) { w.send("a", "fail", after(sec), fleet.Unique(), fleet.Once("k")) },
	} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				before(w)
				w.want("a", fleet.JobFailed)
				w.fixed.Store(true)
				w.ok(w.mend("a"))
				w.want("a", fleet.JobDone)
			})
		})
	}
}

// A cancelled job that waits for its time must not come back by the mend of another.
func TestMendDoesNotReviveACancelledJob(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "cancelled", after(30*sec))
		w.send("a", "park")
		w.cancel("a")
		w.send("a", "fail")
		w.fixed.Store(true)
		w.ok(w.mend("a"))
		time.Sleep(30 * sec)
		w.wantRuns("park", "fail", "fail")
	})
}

func TestActionsOnAMendedJobThatWaits(t *testing.T) {
	testkit.Slow(t)
	for name, act := range map[string]func(w *world){
		"cancel":    func(w *world) { w.cancel("a") },
		"terminate": func(w *world) { w.ok(w.op.Terminate(w.ctx, "a")) },
		"discard":   func(w *world) { w.discardAll("a") },
		"erase":     func(w *world) { _, err := w.op.Erase(w.ctx, "a"); w.ok(err) },
		"delete": func(w *world) {
			w.ok(w.op.Do(w.ctx, fleet.ActionDelete, store.Summary{DefinitionID: "j", ID: "a", Status: fleet.StatusQueued}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				w.send("a", "fail")
				w.stop()
				w.ok(w.mend("a"))
				act(w)
				w.restart()
				time.Sleep(time.Minute)
				w.wantRuns("fail")
				info, err := w.job.Info(w.ctx, "a")
				if !errors.Is(err, store.ErrNotFound) && info.State != fleet.JobCancelled && info.State != fleet.JobFailed {
					w.Errorf("it is %s with %q and %d events; mend: %v", info.State, info.Input, harness.Count(w.T, w.op, "quorate_inbox"), w.mend("a"))
				}
				w.send("a", "next")
				w.wantInput(w.want("a", fleet.JobDone), "next")
			})
		})
	}
}

func TestMendedJobIsSuspendedPausedAndOutlastsRetention(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "fail")
		w.pause("j")
		settle()
		w.fixed.Store(true)
		w.ok(w.mend("a"))
		w.want("a", fleet.JobQueued)
		w.ok(w.op.Suspend(w.ctx, "a"))
		w.unpause("j")
		time.Sleep(2 * time.Minute)
		w.wantRuns("fail")
		w.ok(w.op.Resume(w.ctx, "a"))
		settle()
		if info := w.want("a", fleet.JobDone); time.Since(info.FinishedAt) > 5*sec {
			w.Errorf("finished at %v", info.FinishedAt)
		}
		time.Sleep(3 * time.Minute)
		if _, err := w.job.Info(w.ctx, "a"); !errors.Is(err, store.ErrNotFound) {
			w.Errorf("after its retention: %v", err)
		}
	}, fleet.WithRetention(30*sec, 30*sec))
}

// OnJobFailure may have undone what the job had done, so a mend must not skip that.
func TestMendOfAFailedJobBeginsWithoutCheckpoints(t *testing.T) {
	try(t, func(w *world) {
		w.body = func(ctx context.Context, _ string) (string, error) {
			_, err := fleet.Memo(ctx, "charge", func(context.Context, string) (int, error) { w.note("charge"); return 1, nil })
			if err == nil && !w.fixed.Load() {
				err = fleet.Permanent(errDown)
			}
			return "", err
		}
		w.run()
		w.send("a", "x")
		w.fixed.Store(true)
		w.ok(w.mend("a"))
		w.wantRuns("x", "charge", "x", "charge")
	})
}

func TestWhatBothTriesSendArrives(t *testing.T) {
	try(t, func(w *world) {
		tell := fleet.Job(w.f, "tell", func(_ context.Context, in string) (int, error) { w.note(in); return 0, nil })
		w.onFailure = func(ctx context.Context, _ string) error { return fleet.SendTo(ctx, tell, "t", "sorry") }
		w.body = func(ctx context.Context, _ string) (string, error) {
			if !w.fixed.Load() {
				return "", fleet.Permanent(errDown)
			}
			return "", fleet.SendTo(ctx, tell, "t", "done")
		}
		w.run()
		w.send("a", "x")
		w.ok(w.mend("a"))
		w.fixed.Store(true)
		w.ok(w.mend("a"))
		w.wantRuns("x", "sorry", "x", "sorry", "x", "done")
	})
}

func TestStreamAcrossAMend(t *testing.T) {
	try(t, func(w *world) {
		w.body = func(ctx context.Context, _ string) (string, error) {
			n, _, err := fleet.Recall[int](ctx, "n")
			for ; err == nil && n < 3; n++ {
				if n == 2 && !w.fixed.Load() {
					return "", fleet.Permanent(errDown)
				}
				if err = fleet.Emit(ctx, n); err == nil {
					err = fleet.Progress(ctx, "n", n+1)
				}
			}
			return "", err
		}
		w.run()
		w.send("a", "x")
		w.stop()
		w.fixed.Store(true)
		w.ok(w.mend("a"))
		w.define()
		time.AfterFunc(2*sec, func() { harness.Run(w.T, w.f) })
		ctx, cancel := context.WithTimeout(w.ctx, 30*sec)
		defer cancel()
		var kept []fleet.Entry[int]
		for e, err := range fleet.Follow[int](ctx, w.op, "a", "") {
			w.ok(err)
			var next []fleet.Entry[int]
			for _, k := range kept {
				if k.Key != e.Key || k.Attempt == e.Attempt {
					next = append(next, k)
				}
			}
			kept = append(next, e)
		}
		var got []int
		for _, e := range kept {
			got = append(got, e.Data)
		}
		if fmt.Sprint(got) != "[0 1 2]" {
			w.Errorf("a follower is left with %v", got)
		}
	})
}

// parents defines "p", whose start spawns its input at the id "c", and which notes what it hears.
func (w *world) parents() (spawn func(id, in string), heard func() string) {
	var mu sync.Mutex
	var ends []string
	p := fleet.Define[struct{}](w.f, "p")
	m := fleet.OnCall(p, "go", func(_ context.Context, s *fleet.Step[struct{}], in string) (int, error) {
		fleet.SpawnAs(s, w.job, "c", in)
		return 0, nil
	})
	fleet.OnChild(p, "j", func(ctx context.Context, s *fleet.Step[struct{}], c fleet.Child) error {
		mu.Lock()
		defer mu.Unlock()
		ends = append(ends, fmt.Sprintf("%s:%s", fleet.Current(ctx).ID, c.Outcome))
		return nil
	})
	spawn = func(id, in string) {
		_, err := m.Send(w.ctx, id, in).Await(w.ctx)
		w.ok(err)
		settle()
	}
	return spawn, func() string { mu.Lock(); defer mu.Unlock(); return strings.Join(ends, " ") }
}

func TestMendedChild(t *testing.T) {
	testkit.Slow(t)
	type spawner = func(id, in string)
	for name, c := range map[string]struct {
		then func(w *world, spawn spawner)
		want string
	}{
		"fails twice": {func(w *world, _ spawner) {
			w.ok(w.mend("c"))
			w.fixed.Store(true)
			w.ok(w.mend("c"))
			w.want("c", fleet.JobDone)
		}, "p1:failed"},
		"then another parent": {func(w *world, spawn spawner) {
			w.fixed.Store(true)
			w.ok(w.mend("c"))
			time.Sleep(20 * sec)
			spawn("p2", "ok")
		}, "p1:failed p2:done"},
		"then the same parent": {func(w *world, spawn spawner) { w.ok(w.mend("c")); spawn("p1", "ok") }, "p1:failed p1:done"},
		"cancelled, then another parent": {func(w *world, spawn spawner) {
			w.pause("j")
			settle()
			w.ok(w.mend("c"))
			w.ok(w.op.Terminate(w.ctx, "c"))
			w.unpause("j")
			spawn("p2", "ok")
		}, "p1:failed p2:done"},
		"discarded, then another parent": {func(w *world, spawn spawner) {
			w.pause("j")
			settle()
			w.ok(w.mend("c"))
			w.discardAll("c")
			w.unpause("j")
			spawn("p2", "ok")
		}, "p1:failed p2:done"},
		"parked, then another parent": {func(w *world, spawn spawner) {
			w.onFailure = func(context.Context, string) error { return errDown }
			w.ok(w.mend("c"))
			spawn("p2", "ok")
		}, "p1:failed p2:done"},
		"waits while the same parent spawns again": {func(w *world, spawn spawner) {
			w.pause("j")
			settle()
			w.ok(w.mend("c"))
			spawn("p1", "ok")
			w.unpause("j")
		}, "p1:failed p1:done"},
		"is deleted while the same parent spawns again": {func(w *world, spawn spawner) {
			w.pause("j")
			settle()
			w.ok(w.mend("c"))
			spawn("p1", "ok")
			w.ok(w.op.Do(w.ctx, fleet.ActionDelete, store.Summary{DefinitionID: "j", ID: "c", Status: fleet.StatusQueued}))
			w.unpause("j")
		}, "p1:failed p1:deleted"},
		"of a terminated parent": {func(w *world, _ spawner) {
			w.ok(w.op.Terminate(w.ctx, "p1"))
			settle()
			w.fixed.Store(true)
			w.ok(w.mend("c"))
			w.want("c", fleet.JobDone)
		}, "p1:failed"},
		"of a deleted parent": {func(w *world, _ spawner) {
			found, _, err := w.op.Find(w.ctx, store.ListQuery{Status: []store.Status{store.StatusRunning}}, 1)
			w.ok(err)
			w.ok(w.op.Do(w.ctx, fleet.ActionDelete, found[0]))
			settle()
			w.fixed.Store(true)
			w.ok(w.mend("c"))
			w.want("c", fleet.JobDone)
		}, "p1:failed"},
		"is erased with its parent": {func(w *world, _ spawner) {
			w.pause("j")
			settle()
			w.ok(w.mend("c"))
			_, err := w.op.Erase(w.ctx, "p1")
			w.ok(err)
			w.unpause("j")
			settle()
			w.wantRuns("fail")
			if info, err := w.job.Info(w.ctx, "c"); err == nil {
				w.Errorf("it is %s with %s", info.State, info.Input)
			}
		}, "p1:failed"},
		"parked, and a stranger's job outlasts the parent's erasure": {func(w *world, _ spawner) {
			w.onFailure = func(context.Context, string) error { return errDown }
			w.ok(w.mend("c"))
			w.send("c", "stranger")
			_, err := w.op.Erase(w.ctx, "p1")
			w.ok(err)
			w.wantInput(w.want("c", fleet.JobDone), "stranger")
		}, "p1:failed"},
	} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				spawn, heard := w.parents()
				w.run()
				spawn("p1", "fail")
				c.then(w, spawn)
				time.Sleep(20 * sec)
				if heard() != c.want {
					w.Errorf("heard %q, want %q; ran %q", heard(), c.want, w.ran())
				}
			})
		})
	}
}

func TestChildIsMendedBeforeItsParentHasHeard(t *testing.T) {
	try(t, func(w *world) {
		spawn, heard := w.parents()
		w.run()
		spawn("p1", "fail slow")
		w.pause("p")
		time.Sleep(20 * sec)
		w.fixed.Store(true)
		w.ok(w.mend("c"))
		w.unpause("p")
		time.Sleep(25 * sec)
		w.ok(w.op.Resume(w.ctx, "p1"))
		settle()
		if heard() != "p1:failed" {
			w.Errorf("heard %q", heard())
		}
		w.want("c", fleet.JobDone)
	})
}

func TestMendedChildOfAWorkflowThatIsRestarted(t *testing.T) {
	testkit.Slow(t)
	for _, wait := range []time.Duration{0, 30 * sec} {
		t.Run(wait.String(), func(t *testing.T) {
			try(t, func(w *world) {
				wf := flow.Define(w.f, "wf", func(r *flow.Run, in string) (string, error) {
					return flow.SpawnAs(r, "child", w.job, "c", in).Await()
				})
				w.run()
				_, err := wf.Send(w.ctx, "run", "fail slow").Await(w.ctx)
				w.ok(err)
				time.Sleep(25 * sec)
				w.fixed.Store(true)
				w.ok(w.mend("c"))
				time.Sleep(wait)
				found, _, err := w.op.Find(w.ctx, store.ListQuery{Status: []store.Status{store.StatusFailed}}, 10)
				w.ok(err)
				if err := w.op.Do(w.ctx, fleet.ActionRestart, found[0]); err != nil {
					w.Logf("refused: %v", err)
					return
				}
				time.Sleep(50 * sec)
				if got, x, err := wf.Load(w.ctx, "run"); got != "did fail slow" {
					w.Errorf("%q, %s %s, %v; ran %q", got, x.Status, x.Error, err, w.ran())
				}
			})
		})
	}
}

// The parent has heard of the failure, and does not count the child as running any more.
func TestMendedChildOutlastsTheCancelOfItsParent(t *testing.T) {
	try(t, func(w *world) {
		spawn, _ := w.parents()
		w.run()
		spawn("p1", "fail slow")
		time.Sleep(20 * sec)
		w.fixed.Store(true)
		w.ok(w.mend("c"))
		_, err := w.op.Cancel(w.ctx, "p", "p1").Await(w.ctx)
		w.ok(err)
		time.Sleep(25 * sec)
		w.want("c", fleet.JobDone)
	})
}

func TestRepeatedCallAfterItsMendedJobIsEnded(t *testing.T) {
	testkit.Slow(t)
	for name, act := range map[string]func(w *world){
		"cancel":    func(w *world) { w.cancel("a") },
		"terminate": func(w *world) { w.ok(w.op.Terminate(w.ctx, "a")) },
		"discard":   func(w *world) { w.discardAll("a") },
	} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				_, _ = w.job.Call(w.ctx, "a", "fail", fleet.Once("k")).Await(w.ctx)
				w.stop()
				w.ok(w.mend("a"))
				act(w)
				w.restart()
				ctx, cancel := context.WithTimeout(w.ctx, time.Minute)
				defer cancel()
				if _, err := w.job.Call(ctx, "a", "fail", fleet.Once("k")).Await(ctx); err == nil || errors.Is(err, context.DeadlineExceeded) {
					w.Errorf("the caller gets %v", err)
				}
			})
		})
	}
}
