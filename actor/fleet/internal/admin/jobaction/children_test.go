//go:build extra

package jobaction_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// defineParent defines a workflow with a child for each part of its input. It returns at the first error.
func (r *rig) defineParent(name, separator string, child *fleet.Method[string, string], opts ...fleet.Option) *fleet.Method[string, string] {
	return flow.Define(r.worker, name, func(run *flow.Run, in string) (all string, _ error) {
		var children []*flow.Future[string]
		for part := range strings.SplitSeq(in, separator) {
			if id, isChosen := strings.CutPrefix(part, "@"); isChosen {
				children = append(children, flow.SpawnAs(run, "part", child, id, id))
			} else {
				children = append(children, flow.Spawn(run, "part", child, part))
			}
		}
		if err := flow.Sleep(run, "rest", 2*time.Second); err != nil {
			return "", err
		}
		for _, c := range children {
			result, err := c.Await()
			if err != nil {
				run.Label("trouble", "yes")
				return "", err
			}
			all += result
		}
		return all, nil
	}, opts...)
}

func (r *rig) wantResult(workflow *fleet.Method[string, string], id, want string) {
	r.t.Helper()
	got, x, err := workflow.Load(r.t.Context(), id)
	if err != nil || got != want {
		r.t.Fatalf("%s has the result %q and %v, want %q: %+v\n%+v", id, got, err, want, x, r.list(fleet.JobQuery{}))
	}
	if done := slices.Sorted(slices.Values(r.done.All())); len(slices.Compact(done)) != len(done) {
		r.t.Errorf("some work has succeeded twice: %q", r.done.All())
	}
	r.wantRows("quorate_labels WHERE name='trouble' AND value<>''", 0)
}

func TestRunGoesOnWithItsFailedChildren(t *testing.T) {
	testkit.Slow(t)
	const input, result = "ok,fail a,@fail b,block c,@block d", "<ok><fail a><fail b><block c><block d>"
	for name, retry := range map[string]func(*rig){
		"alone":             func(r *rig) { r.retry(fleet.JobQuery{ID: "p"}, 1) },
		"with its children": func(r *rig) { r.retry(in(fleet.JobFailed), 3) },
		"after a mend of a child": func(r *rig) {
			harness.Must(r.t, r.operator.Do(r.t.Context(), fleet.ActionMend, store.Summary{ID: "fail b"}))
			settle()
			r.retry(fleet.JobQuery{ID: "p"}, 1)
		},
	} {
		t.Run(name, func(t *testing.T) {
			onEachEngine(t, func(t *testing.T, r *rig) {
				parent := r.defineParent("parent", ",", r.hook)
				r.send(parent, "p", input)
				r.run()
				if name == "alone" { // a second failure may cancel the children that the other cases need as failed
					r.retry(fleet.JobQuery{ID: "p"}, 1)
				}
				r.wantJobs(fleet.JobQuery{ID: "p"}, "p failed")
				testkit.WantErr(t, r.operator.Do(t.Context(), fleet.ActionMend, store.Summary{ID: "p"}), store.ErrConflict)
				r.isMended.Store(true)
				retry(r)
				r.wantResult(parent, "p", result)
			})
		})
	}
}

func TestRunGoesOnThroughGenerations(t *testing.T) {
	testkit.Slow(t)
	for want, q := range map[int]fleet.JobQuery{1: {ID: "top"}, 3: in(fleet.JobFailed)} {
		onEachEngine(t, func(t *testing.T, r *rig) {
			steps := flow.Define(r.worker, "steps", func(run *flow.Run, in string) (result string, err error) {
				for _, in := range []string{"before " + in, in} {
					result, err = flow.Do(run, "work", func(ctx context.Context, _ string) (string, error) { return r.work(ctx, in) })
				}
				return result, err
			})
			top := r.defineParent("top", ";", r.defineParent("middle", ",", steps, flow.WithVersion(1)))
			r.send(top, "top", "a;b,fail c")
			r.run()
			r.isMended.Store(true)
			r.retry(q, want)
			r.wantResult(top, "top", "<a><b><fail c>")
		})
	}
}

func TestRetriedChildrenKeepTheirTenant(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		child := fleet.Job(r.worker, "child", func(ctx context.Context, in string) (string, error) {
			if _, err := fleet.EnqueueTo(ctx, r.mail, "after "+in); err != nil {
				return "", err
			}
			return r.work(ctx, in)
		}, fleet.WithoutParking())
		_, err := r.defineParent("parent", ",", child).Enqueue(t.Context(), "fail,block", fleet.Under("acme/")).Await(t.Context())
		harness.Must(t, err)
		r.run()
		r.isMended.Store(true)
		r.retry(fleet.JobQuery{Definition: "parent"}, 1)
		if got := r.list(fleet.JobQuery{Definition: "mail", Prefix: "acme/"}); len(got) != 2 {
			t.Errorf("the tenant has %d mails, want 2", len(got))
		}
	})
}

func TestRunStaysFailedIfItHasActedOnTheFailure(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		parent := flow.Define(r.worker, "parent", func(run *flow.Run, in string) (string, error) {
			if in == "compensates" {
				run.Undo("reserve", func(context.Context, string) error { return nil })
			}
			_, failure := flow.Spawn(run, "child", r.hook, "fail").Await()
			if in == "apologizes" {
				_, _ = flow.Do(run, "apologize", func(context.Context, string) (int, error) { return 0, nil })
			}
			return "", failure
		})
		r.send(parent, "a", "compensates")
		r.send(parent, "b", "apologizes")
		r.run()
		r.isMended.Store(true)
		r.retry(fleet.JobQuery{Definition: "parent"}, 0, "was compensated", "cannot run again")
		r.done.Want(t)

		err := r.operator.Do(t.Context(), fleet.ActionRestart, store.Summary{ID: "a"})
		if !errors.Is(err, store.ErrConflict) || !strings.Contains(err.Error(), "Version") {
			t.Errorf("a restart by the id alone fails with %v, want an error that names Version", err)
		}
	})
}

// The children end while the run is still failed, and ignores that.
func TestRunHearsOfChildrenThatEndBeforeItIsReopened(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		r, slow := newRig(t, eng), &wire.Wire{Engine: eng}
		r.operator = harness.Open(t, slow)
		parent := r.defineParent("parent", ",", r.hook)
		r.send(parent, "p", "fail a,@fail b,block c")
		r.run()
		r.isMended.Store(true)
		slow.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			time.Sleep(3 * time.Second)
			return send()
		})
		r.retry(fleet.JobQuery{ID: "p"}, 1)
		r.wantResult(parent, "p", "<fail a><fail b><block c>")
	})
}
