//go:build extra

package jobaction_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// node is a run in a tree, or a job if it has no children. Its path begins with its parent's.
type node struct {
	Path     string
	Children []node
	// ID, if set, is the id that its parent chooses. IsCalled makes the parent call it instead of spawning it.
	ID       string
	IsCalled bool
	// Fate is the first word of a job's input: see rig.work.
	Fate string
	// IsBusy lets a run execute a step while it waits for its children.
	HasUndo, HasFallback, IsBusy bool
}

// forest runs trees, and records the paths of the runs that have taken a fallback or have compensated.
type forest struct {
	*rig
	tree               *fleet.Method[node, string]
	fallbacks, refunds harness.Lines
	nodes              []node
}

func newForest(r *rig) *forest {
	f := &forest{rig: r}
	leaf := fleet.Job(r.worker, "leaf", func(ctx context.Context, n node) (string, error) {
		return r.work(ctx, n.Fate+" "+n.Path)
	}, fleet.WithoutParking(), fleet.WithRetryPause(day), fleet.WithTimeout(day))
	f.tree = flow.Define(r.worker, "tree", func(run *flow.Run, n node) (string, error) {
		if n.HasUndo {
			run.Undo("refund", func(context.Context, string) error { f.refunds.Add(n.Path); return nil })
		}
		var children []*flow.Future[string]
		for _, child := range n.Children {
			method := leaf
			if child.Children != nil {
				method = f.tree
			}
			switch {
			case child.IsCalled:
				children = append(children, flow.Call(run, "call", method, child.ID, child))
			case child.ID != "":
				children = append(children, flow.SpawnAs(run, "child", method, child.ID, child))
			default:
				children = append(children, flow.Spawn(run, "child", method, child))
			}
		}
		if n.IsBusy {
			flow.Go(run, "busy", func(ctx context.Context, _ string) (string, error) { return r.work(ctx, "block") })
		}
		var failure error
		for _, child := range children {
			_, err := child.Await()
			if err != nil && n.HasFallback {
				_, err = flow.Do(run, "invoice", func(context.Context, string) (int, error) { return f.fallbacks.Tally(n.Path), nil })
			}
			if err != nil {
				failure = err
			}
		}
		return "", failure
	}, flow.WithVersion(1), fleet.WithTimeout(day))
	return f
}

// grow returns a random tree with some levels below its root. vary has the last word on each node.
func (f *forest) grow(random *rand.Rand, path string, levels int, vary func(*node)) node {
	n := node{Path: path, HasUndo: random.IntN(3) == 0, HasFallback: random.IntN(2) == 0}
	if random.IntN(2) == 0 {
		n.ID = fmt.Sprintf("acme/%x", random.Uint64())
	}
	for i := range min(levels, 1) * (1 + random.IntN(2)) {
		n.Children = append(n.Children, f.grow(random, fmt.Sprint(path, i, "."), levels-1, vary))
	}
	vary(&n)
	f.nodes = append(f.nodes, n)
	return n
}

func (f *forest) plant(root node) (id string) {
	receipt, err := f.tree.Enqueue(f.t.Context(), root, fleet.Under("acme/")).Await(f.t.Context())
	harness.Must(f.t, err)
	return receipt.ID
}

// interrupt begins an action in small rounds, and stops it after some changes.
func (r *rig) interrupt(action jobaction.Action, after int) {
	r.t.Helper()
	ctx, stop := context.WithCancel(r.t.Context())
	defer stop()
	action.Rate = 8
	action.Progress = func(changed int) {
		if changed >= after {
			stop()
		}
	}
	_, err := action.Do(ctx)
	testkit.WantErr(r.t, err, context.Canceled)
}

func (f *forest) wantAllCancelled(want int) {
	f.t.Helper()
	settle()
	f.fallbacks.Want(f.t)
	f.done.Want(f.t)
	f.wantJobs(in(fleet.JobScheduled, fleet.JobQueued, fleet.JobRunning, fleet.JobRetrying, fleet.JobParked, fleet.JobFailed, fleet.JobDone))
	if got := len(f.list(in(fleet.JobCancelled))); got < want {
		f.t.Errorf("%d jobs and runs are cancelled, want at least %d", got, want)
	}
}

func forEachSeed(t *testing.T, test func(t *testing.T, f *forest, seed uint64, random *rand.Rand)) {
	testkit.Slow(t)
	for seed := range uint64(testkit.Size(4, 24)) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			onEachEngine(t, func(t *testing.T, r *rig) { test(t, newForest(r), seed, rand.New(rand.NewPCG(seed, 1))) })
		})
	}
}

func TestCancellingTreesTriggersNoFallback(t *testing.T) {
	forEachSeed(t, func(t *testing.T, f *forest, seed uint64, random *rand.Rand) {
		const trees = 8
		for i := range trees {
			f.plant(f.grow(random, fmt.Sprint(i, "."), 2, func(n *node) {
				n.Fate = []string{"retry", "again", "block"}[random.IntN(3)]
				n.IsCalled = n.ID != "" && random.IntN(3) == 0
				n.IsBusy = random.IntN(4) == 0
			}))
		}
		stop := f.run()
		action := f.on(jobaction.Cancel, joblist.Query{States: []jobrows.State{jobrows.Running, jobrows.Retrying, jobrows.Scheduled, jobrows.Queued}})
		switch seed % 4 {
		case 0:
			f.wantOutcome(action, len(f.nodes))
		case 1: // A rate splits the trees over many batches.
			action.Rate = 12
			f.wantOutcome(action, len(f.nodes))
		case 2:
			f.interrupt(action, 1+random.IntN(3))
			f.interrupt(action, 1)
			_, err := action.Do(t.Context())
			harness.Must(t, err)
		case 3:
			stop()
			action.Rate = 12
			f.wantOutcome(action, len(f.nodes))
			f.run()
		}
		f.wantAllCancelled(trees)
		var want []string
		for _, n := range f.nodes {
			if n.HasUndo && n.Children != nil {
				want = append(want, n.Path)
			}
		}
		wantInAnyOrder(t, f.refunds.All(), want...)
	})
}

func wantInAnyOrder(t *testing.T, got []string, want ...string) {
	t.Helper()
	slices.Sort(got)
	slices.Sort(want)
	if len(want) == 0 || !slices.Equal(got, want) {
		t.Errorf("got %q, want %q, which must not be empty", got, want)
	}
}

func TestRetryingTreesRepeatsNoCompensatedWork(t *testing.T) {
	forEachSeed(t, func(t *testing.T, f *forest, seed uint64, random *rand.Rand) {
		for i := range 16 {
			f.plant(f.grow(random, fmt.Sprint(i, "."), 2, func(n *node) { n.Fate = "fail" }))
		}
		f.run()
		refunds := f.refunds.All()
		settled := slices.Concat(refunds, f.fallbacks.All())
		f.isMended.Store(true)
		action := f.action(jobaction.Retry, jobrows.Parked, jobrows.Failed)
		if seed%2 == 1 {
			f.interrupt(action, 1+random.IntN(5))
		}
		_, err := action.Do(t.Context())
		harness.Must(t, err)
		settle()
		var want []string
		for _, n := range f.nodes {
			isSettled := slices.ContainsFunc(settled, func(path string) bool { return strings.HasPrefix(n.Path, path) })
			if n.Children == nil && !isSettled {
				want = append(want, "fail "+n.Path)
			}
		}
		wantInAnyOrder(t, f.done.All(), want...)
		wantInAnyOrder(t, f.refunds.All(), refunds...)
	})
}

// chain returns runs that each wait for the next, and have a fallback. The last waits for a job in backoff.
func chain(runs int) node {
	if runs == 0 {
		return node{Fate: "retry"}
	}
	return node{Path: fmt.Sprint(runs), HasFallback: true, Children: []node{chain(runs - 1)}}
}

func TestCancelOfATenantCountsTheChildren(t *testing.T) {
	testkit.Slow(t)
	onEachEngine(t, func(t *testing.T, r *rig) {
		f := newForest(r)
		for range 20 {
			f.plant(chain(1))
		}
		f.plant(chain(7))
		for i := range 300 {
			r.send(r.mail, fmt.Sprintf("acme/%x", i), "ok")
		}
		f.run()
		f.cancel(fleet.JobQuery{Prefix: "acme/"}, 48, "it has ended 300")
		settle()
		f.fallbacks.Want(t)
		f.wantRows("executions WHERE quorate_list LIKE 'CANCELLED%'", 48)
	})
}

func TestCancelWaitsForAnUnselectedRunBetweenTwoSelected(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		f := newForest(r)
		tree := chain(2)
		tree.Children[0].Children[0].ID = "acme/leaf" // The walk comes to this id first.
		root := f.plant(tree)
		f.run()
		action := f.on(jobaction.Cancel, joblist.Query{IDs: []string{root, "acme/leaf"}})
		action.Rate = 0.5
		f.wantOutcome(action, 2)
		f.wantAllCancelled(3)
	})
}

func TestCancelTakesAnIndependentJobAtTheIDOfAChild(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		f := newForest(r)
		f.plant(node{HasFallback: true, Children: []node{{ID: "acme/shared", Fate: "retry"}}})
		harness.Send(t, t.Context(), fleet.NewMethod[node, string](r.operator, "leaf", fleet.Start), "acme/shared", node{}, tomorrow())
		f.run()
		action := f.on(jobaction.Cancel, joblist.Query{Prefix: "acme/"})
		action.Rate = 0.5
		f.wantOutcome(action, 3)
		f.wantAllCancelled(2)
	})
}

func TestDoAllCancelsAncestorsFirst(t *testing.T) {
	testkit.Slow(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f, slow := newForest(newRig(t, eng)), &wire.Wire{Engine: eng}
		operator := harness.Open(t, slow)
		root := f.plant(node{HasFallback: true, Children: []node{{ID: "child", Fate: "retry"}}})
		list := []store.Summary{{ID: "child", DefinitionID: "leaf", Status: fleet.StatusQueued}}
		for i := range 300 { // These keep the child and its run from sharing a request.
			f.send(f.mail, fmt.Sprint(i), "ok", tomorrow())
			list = append(list, store.Summary{ID: fmt.Sprint(i), DefinitionID: "mail"})
		}
		list = append(list, store.Summary{ID: root, DefinitionID: "tree"})
		f.run()
		slow.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			time.Sleep(3 * time.Second)
			return send()
		})
		if n, err := operator.DoAll(t.Context(), fleet.ActionCancel, list); n != len(list) || err != nil {
			t.Errorf("%d were cancelled, want %d: %v", n, len(list), err)
		}
		f.wantAllCancelled(len(list))
	})
}

func TestDeletionSparesTheChildrenOfRunsThatItSpares(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		f := newForest(r)
		root := f.plant(chain(1))
		f.run()
		f.wantOutcome(f.on(jobaction.Delete, joblist.Query{Prefix: "acme/"}), 0, "it is under way", "its run is under way")
		f.fallbacks.Want(t)
		f.wantOutcome(f.on(jobaction.Delete, joblist.Query{Parent: root}), 1)
	})
}

func TestRetryLeavesOutAbandonedChildren(t *testing.T) {
	testkit.Slow(t)
	onEachEngine(t, func(t *testing.T, r *rig) {
		order := flow.Define(r.worker, "order", func(run *flow.Run, rest string) (string, error) {
			run.Undo("refund", func(context.Context, string) error { return nil })
			ship := flow.Spawn(run, "ship", r.hook, "fail "+run.ID())
			if rest != "" {
				if err := flow.Sleep(run, "rest", time.Hour); err != nil {
					return "", err
				}
			}
			return ship.Await()
		})
		for id, rest := range map[string]string{"refunded": "", "restarted": "", "cancelled": "yes", "undecided": "yes"} {
			r.send(order, id, rest)
		}
		r.run()
		r.isMended.Store(true)
		r.cancel(fleet.JobQuery{ID: "cancelled"}, 1)
		found, _, err := r.operator.Find(t.Context(), store.ListQuery{IDPrefix: "restarted"}, 1)
		harness.Must(t, err)
		harness.Must(t, r.operator.Do(t.Context(), fleet.ActionRestart, found[0]))
		settle()
		r.done.Take(t, "fail restarted")

		r.retry(in(fleet.JobParked, fleet.JobFailed), 0,
			"it was compensated", "its run has compensated", "its run was cancelled", "may still compensate", "started anew")
		r.done.Want(t)
		r.retry(fleet.JobQuery{Parent: "refunded"}, 1)
		r.retry(fleet.JobQuery{ID: r.list(fleet.JobQuery{Parent: "cancelled"})[0].ID}, 1)
		r.done.Want(t, "fail refunded", "fail cancelled")
	})
}

func TestParkedCompensationOfACancelledChildIsRetried(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		child := flow.Define(r.worker, "child", func(run *flow.Run, _ string) (string, error) {
			run.Undo("refund", func(ctx context.Context, _ string) error {
				_, err := r.work(ctx, "fail refund")
				return err
			})
			return "", flow.Sleep(run, "rest", day)
		})
		r.send(r.defineParent("parent", ",", child), "p", "@c")
		r.run()
		r.cancel(in(fleet.JobRunning), 2)
		settle()
		r.isMended.Store(true)
		r.retry(in(fleet.JobParked), 1)
		r.wantJobs(fleet.JobQuery{}, "c cancelled", "p cancelled")
	})
}
