//go:build unix

package flow_test

import (
	"flag"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/engine"
)

var manyChildren = flag.Int("flow.children", 0, "compare the CPU of so many children with that of a tenth")

// It is no benchmark only because fake time needs a test.
func TestCPUOfChildrenThatEndAMinuteApart(t *testing.T) {
	if *manyChildren == 0 {
		t.Skip("a measurement: set -flow.children")
	}
	for name, wait := range map[string]waitForChildren{"All": waitForAll, "AsTheyEnd": waitForEach} {
		t.Run(name, func(t *testing.T) {
			few, many := cpuOfChildren(t, *manyChildren/10, wait), cpuOfChildren(t, *manyChildren, wait)
			t.Logf("ratio %.1f", float64(many)/float64(few))
			if many > 15*few {
				t.Error("ten times the children cost more than 15 times the CPU")
			}
		})
	}
}

type waitForChildren func(*flow.Run, []*flow.Future[int]) error

func waitForAll(_ *flow.Run, children []*flow.Future[int]) error {
	_, err := flow.All(children...)
	return err
}

func waitForEach(r *flow.Run, children []*flow.Future[int]) error {
	for _, child := range flow.AsTheyEnd(r, "next", children...) {
		if _, err := child.Await(); err != nil {
			return err
		}
	}
	return nil
}

func cpuOfChildren(t *testing.T, n int, wait waitForChildren) time.Duration {
	before := processCPU(t)
	var replays atomic.Int32
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng, fleet.WithLease(time.Hour)) // or renewals would be most of the cost
		child := flow.Define(f, "child", func(r *flow.Run, i int) (int, error) { return i, flow.Sleep(r, "nap", time.Duration(i)*time.Minute) })
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			replays.Add(1)
			var children []*flow.Future[int]
			for i := range n {
				children = append(children, flow.Spawn(r, "child", child, i))
			}
			return "done", wait(r, children)
		})
		run(t, f)
		startRun(t, w, "x", "")
		time.Sleep(time.Duration(n) * time.Minute)
		wantResult(t, w, "x", "done")
	})
	used := processCPU(t) - before
	t.Logf("%d children: %v of CPU, %d calls of the parent's function", n, used.Round(time.Millisecond), replays.Load())
	return used
}

func processCPU(t *testing.T) time.Duration {
	var u syscall.Rusage
	must(t, syscall.Getrusage(syscall.RUSAGE_SELF, &u))
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
