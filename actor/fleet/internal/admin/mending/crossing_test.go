//go:build extra

package mending_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestKeyStaysHoweverTheJobWasSent(t *testing.T) {
	testkit.Slow(t)
	insert := func(event string) func(w *world) {
		return func(w *world) {
			_, err := w.eng.Exec(w.ctx, []engine.Statement{{SQL: `INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('j','c','` + event + `')`}})
			w.ok(err)
		}
	}
	for name, send := range map[string]func(w *world){
		"sql":    insert(`{"id":"e1","kind":"start","data":{"$value":"x"}}`),
		"call":   func(w *world) { _, _ = w.job.Call(w.ctx, "c", "x").Await(w.ctx) },
		"once":   func(w *world) { w.send("c", "x", fleet.Once("k")) },
		"unique": func(w *world) { w.send("c", "x", fleet.Unique()) },
		"statements": func(w *world) {
			stmts, err := w.job.SendStatements(w.ctx, "c", "x", fleet.Once("k"))
			w.ok(err)
			_, err = w.eng.Exec(w.ctx, stmts)
			w.ok(err)
		},
	} {
		for i, opts := range [][]fleet.Option{nil, {fleet.WithoutRecord()}} {
			t.Run(fmt.Sprint(name, i), func(t *testing.T) {
				try(t, func(w *world) {
					var keys []string
					w.body = func(ctx context.Context, _ string) (string, error) {
						key, _ := fleet.Memo(ctx, "m", func(_ context.Context, key string) (string, error) { return key, nil })
						keys = append(keys, fleet.Current(ctx).Key+" "+key)
						return "", fleet.Permanent(errDown)
					}
					w.run()
					send(w)
					settle()
					w.want("c", fleet.JobFailed)
					w.ok(w.mend("c"))
					w.want("c", fleet.JobFailed)
					if len(keys) != 2 || keys[0] != keys[1] {
						w.Errorf("keys %q", keys)
					}
				}, opts...)
			})
		}
	}
}

func TestDiscardOfAMendedJobWhileAWorkerRuns(t *testing.T) {
	for name, err := range map[string]error{"backoff": errDown, "parked": fleet.Permanent(errDown)} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				w.send("a", "fail")
				w.body = func(context.Context, string) (string, error) { return "", err }
				w.onFailure = func(context.Context, string) error { return errDown }
				w.ok(w.mend("a"))
				w.discardAll("a")
				time.Sleep(time.Minute)
				if info, err := w.job.Info(w.ctx, "a"); err == nil && info.State == fleet.JobQueued {
					w.Errorf("it is queued, with %d events", harness.Count(w.T, w.op, "quorate_inbox"))
				}
			}, pause(time.Hour))
		})
	}
}

func TestMendOfAllFailedJobsRunsTheFailedOne(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.send("a", "park old")
		w.send("a", "fail new")
		failed, _, err := w.op.Find(w.ctx, store.ListQuery{Status: []store.Status{store.StatusFailed}}, 10)
		w.ok(err)
		w.fixed.Store(true)
		n, err := w.op.DoAll(w.ctx, fleet.ActionMend, failed)
		w.ok(err)
		settle()
		if ran := w.ran(); n != 1 || len(ran) != 4 || !slices.Contains(ran[2:], "fail new") {
			w.Errorf("the mend of all failed jobs reports %d, and ran %q", n, ran)
		}
	})
}

func TestMendedChildOfAHandlerWhoseParentIsErasedLater(t *testing.T) {
	try(t, func(w *world) {
		spawn, _ := w.parents()
		w.run()
		spawn("p1", "fail")
		w.onFailure = func(context.Context, string) error { return errDown }
		w.ok(w.mend("c"))
		_, err := w.op.Erase(w.ctx, "p1")
		w.ok(err)
		if _, err := w.job.Info(w.ctx, "c"); !errors.Is(err, store.ErrNotFound) || harness.Count(w.T, w.op, "quorate_inbox WHERE execution_id='c'") > 0 {
			w.Errorf("the child's input outlasts the erasure: %v", err)
		}
	})
}

// A stranger's job must not become the child of the parent of a mended job that is out of the way.
func TestStrangerAfterAMendedChildIsNoChild(t *testing.T) {
	for _, discard := range []bool{false, true} {
		t.Run(fmt.Sprint("discard=", discard), func(t *testing.T) {
			try(t, func(w *world) {
				spawn, _ := w.parents()
				w.run()
				spawn("p1", "fail")
				w.onFailure = func(context.Context, string) error { return errDown }
				w.ok(w.mend("c"))
				if discard {
					w.discardAll("c")
				}
				w.send("c", "stranger")
				if _, x, err := w.job.Load(w.ctx, "c"); err != nil || x.ParentID != "" {
					w.Errorf("its parent is %q, %v", x.ParentID, err)
				}
			})
		})
	}
}

func TestCallOfAWorkflowAtTheIDOfAMendedJob(t *testing.T) {
	try(t, func(w *world) {
		wf := flow.Define(w.f, "wf", func(r *flow.Run, in string) (string, error) { return flow.Call(r, "c", w.job, "c", in).Await() })
		w.run()
		w.send("c", "fail slow")
		time.Sleep(20 * sec)
		w.ok(w.mend("c"))
		if got, err := wf.Call(w.ctx, "run", "mine").Await(w.ctx); got != "did mine" {
			w.Errorf("%q, %v", got, err)
		}
	})
}

func TestSlowSettingHoldsAcrossAnIdleTime(t *testing.T) {
	for _, setFirst := range []bool{true, false} {
		t.Run(fmt.Sprint("set first=", setFirst), func(t *testing.T) {
			try(t, func(w *world) {
				w.run()
				if setFirst {
					w.set("g", fleet.Limit{Rate: 1, Per: 24 * time.Hour})
				}
				w.fill("g", 1)
				settle()
				w.set("g", fleet.Limit{Rate: 1, Per: 24 * time.Hour})
				w.fill("g", 1)
				settle()
				w.stop()
				w.ok(w.f.Close(w.ctx))
				time.Sleep(5 * time.Hour)
				w.define()
				w.pause("j")
				w.run()
				time.Sleep(3 * time.Minute)
				w.unpause("j")
				if n := len(w.ran()); n > 1 && setFirst || n > 2 {
					w.Errorf("%d started in 5 hours", n)
				}
			}, api(fleet.Limit{Rate: 10}))
		})
	}
}

// A customer is throttled for a minute. Going back must not hand out a full burst, or many.
func TestThrottleAndResetKeepTheRate(t *testing.T) {
	try(t, func(w *world) {
		w.fill("g", 120)
		w.run()
		for range 5 {
			w.set("g", fleet.Limit{Rate: 1, Per: time.Hour})
			time.Sleep(5 * sec)
			w.ok(w.op.ResetLimit(w.ctx, "api", "g"))
			time.Sleep(5 * sec)
		}
		if n := len(w.ran()); n > 20+55 {
			w.Errorf("%d started in 53 s", n)
		}
	}, api(fleet.Limit{Rate: 1, Burst: 20}))
}

func TestTwoProcessesWithDifferentRatesStayBelowTheFaster(t *testing.T) {
	testkit.Slow(t)
	try(t, func(w *world) {
		w.fill("g", 200)
		w.run()
		w.opts = []fleet.Option{api(fleet.Limit{Rate: 1, Per: 10 * sec, Burst: 30})}
		w.define()
		w.run()
		time.Sleep(15 * sec)
		w.wantStarts(time.Minute, 5, 66)
	}, api(fleet.Limit{Rate: 1}))
}

func TestNamedLimitWithAndWithoutBy(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.set("", fleet.Limit{Rate: 1})
		w.opts = []fleet.Option{fleet.WithLimit(fleet.Limit{Name: "api", Rate: 100})}
		w.restart()
		w.fill("g", 20)
		w.wantStarts(10*sec, 9, 12)
	}, api(fleet.Limit{Rate: 100}))
}

func TestJobFromSQLWithNullDataIsFound(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		_, err := w.eng.Exec(w.ctx, []engine.Statement{{SQL: `INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('j','c','{"id":"e1","kind":"start","data":null}')`}})
		w.ok(err)
		settle()
		parked, err := w.op.Parked(w.ctx, 0, 10)
		w.ok(err)
		if _, err := w.job.Info(w.ctx, "c"); err != nil && len(parked) == 1 {
			w.Errorf("Info: %v, though its event is parked with %q", err, parked[0].Error)
		} else if err != nil {
			w.Errorf("Info: %v, and nothing is parked", err)
		}
	})
}
