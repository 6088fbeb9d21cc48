//go:build extra

package mending_test

import (
	"context"
	"fmt"
	"math"
	"path"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func (w *world) fill(group string, n int) {
	w.Helper()
	for i := range n {
		_, err := w.job.Send(w.ctx, fmt.Sprint(group, "/", i, fleet.NewID()), group).Await(w.ctx)
		w.ok(err)
	}
}

func (w *world) wantStarts(d time.Duration, least, most int) {
	w.Helper()
	before := len(w.ran())
	time.Sleep(d)
	if n := len(w.ran()) - before; n < least || n > most {
		w.Errorf("%d started in %v, want %d to %d", n, d, least, most)
	}
}

func (w *world) set(group string, l fleet.Limit) {
	w.Helper()
	w.ok(w.op.SetLimit(w.ctx, "api", group, l))
}

func api(l fleet.Limit) fleet.Option { l.Name, l.By = "api", path.Dir; return fleet.WithLimit(l) }

func TestRaisedRateTakesEffectSoon(t *testing.T) {
	for _, burst := range []int{0, 5} {
		t.Run(fmt.Sprint(burst), func(t *testing.T) {
			try(t, func(w *world) {
				w.fill("g", 50)
				w.run()
				w.set("g", fleet.Limit{Rate: 2, Per: sec})
				time.Sleep(5 * sec)
				w.wantStarts(10*sec, 18, 22)
				w.ok(w.op.ResetLimit(w.ctx, "api", "g"))
				time.Sleep(5 * sec)
				w.wantStarts(20*sec, 0, burst)
			}, api(fleet.Limit{Rate: 1, Per: 24 * time.Hour, Burst: burst}))
		})
	}
}

func TestLoweredRateOfAnIdleGroup(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.fill("g", 3)
		w.set("", fleet.Limit{Rate: 1, Per: time.Minute})
		time.Sleep(5 * sec)
		before := len(w.ran())
		w.fill("g", 20)
		time.Sleep(20 * sec)
		if n := len(w.ran()) - before; n > 1 {
			w.Errorf("%d started", n)
		}
	}, api(fleet.Limit{Rate: 100, Burst: 100}))
}

func TestChangingARateGivesNoNewBurst(t *testing.T) {
	try(t, func(w *world) {
		w.fill("g", 60)
		w.run()
		for i := range 8 {
			w.set("g", fleet.Limit{Rate: 10 + i%2, Per: time.Hour, Burst: 10})
			time.Sleep(4 * sec)
		}
		if n := len(w.ran()); n > 11 {
			w.Errorf("%d started in 35 s", n)
		}
	}, api(fleet.Limit{Rate: 10, Per: time.Hour, Burst: 10}))
}

func TestLoweredBurstDoesNotStopAGroup(t *testing.T) {
	try(t, func(w *world) {
		w.fill("g", 100)
		w.run()
		w.set("g", fleet.Limit{Rate: 2}) // a faster plan, without a Burst
		time.Sleep(5 * sec)
		w.wantStarts(10*sec, 15, 25)
	}, api(fleet.Limit{Rate: 1, Burst: 60}))
}

func TestLoweredRateAfterABurstStillRuns(t *testing.T) {
	try(t, func(w *world) {
		w.fill("g", 80)
		w.run()
		w.set("g", fleet.Limit{Rate: 6, Per: time.Minute})
		time.Sleep(5 * sec)
		w.wantStarts(time.Minute, 4, 7)
	}, api(fleet.Limit{Rate: 1, Burst: 60}))
}

func TestOddGroups(t *testing.T) {
	testkit.Slow(t)
	for name, group := range map[string]string{"nul": "a\x00b", "long": strings.Repeat("x", 3000), "utf8": "\xff", "quote": `a'"%`, "empty": ""} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				w.fill("g", 25)
				w.run()
				w.set(group, fleet.Limit{Rate: 1, Per: sec})
				time.Sleep(5 * sec)
				w.wantStarts(10*sec, 9, 11)
			}, fleet.WithLimit(fleet.Limit{Name: "api", Rate: 1, Per: time.Hour, By: func(string) string { return group }}))
		})
	}
}

func TestSettingOutlastsWeeksAndErasure(t *testing.T) {
	try(t, func(w *world) {
		w.ok(w.f.SetLimit(w.ctx, "api", "g", fleet.Limit{Rate: 1}))
		w.run()
		_, err := w.op.ErasePrefix(w.ctx, "g/")
		w.ok(err)
		w.stop()
		w.ok(w.f.Close(w.ctx))
		time.Sleep(8 * 24 * time.Hour)
		w.define()
		w.run()
		time.Sleep(2 * time.Minute)
		w.fill("g", 20)
		w.wantStarts(10*sec, 9, 12)
	}, api(fleet.Limit{Rate: 100}))
}

func TestTwoProcessesWithDifferentNumbers(t *testing.T) {
	testkit.Slow(t)
	t.Run("rate", func(t *testing.T) {
		try(t, func(w *world) {
			w.fill("g", 160)
			w.run()
			w.opts = []fleet.Option{api(fleet.Limit{Rate: 3, Burst: 3})}
			w.define()
			w.run()
			time.Sleep(10 * sec)
			w.wantStarts(15*sec, 14, 50)
			w.set("", fleet.Limit{Rate: 2})
			time.Sleep(5 * sec)
			w.wantStarts(15*sec, 27, 33)
		}, api(fleet.Limit{Rate: 1}))
	})
	t.Run("slow and fast", func(t *testing.T) {
		try(t, func(w *world) {
			w.fill("g", 100)
			w.run()
			old := w.stop
			w.opts = []fleet.Option{api(fleet.Limit{Rate: 2})}
			w.define()
			w.run()
			time.Sleep(10 * sec)
			old()
			time.Sleep(10 * sec)
			w.wantStarts(10*sec, 18, 22)
		}, api(fleet.Limit{Rate: 1, Per: time.Hour}))
	})
	t.Run("running", func(t *testing.T) {
		try(t, func(w *world) {
			var now, most atomic.Int64
			w.body = func(context.Context, string) (string, error) {
				if n := now.Add(1); n > most.Load() {
					most.Store(n)
				}
				time.Sleep(2 * sec)
				now.Add(-1)
				return "", nil
			}
			w.fill("g", 100)
			w.run()
			w.opts = []fleet.Option{api(fleet.Limit{Running: 5})}
			w.define()
			w.run()
			time.Sleep(10 * sec)
			w.pause("j")
			w.set("g", fleet.Limit{Running: 1})
			settle()
			w.unpause("j")
			most.Store(0)
			w.wantStarts(20*sec, 6, 11)
			if most.Load() != 1 {
				w.Errorf("%d ran at once", most.Load())
			}
		}, api(fleet.Limit{Running: 2}))
	})
}

func TestRaisedRunningWhileAllPermitsAreHeld(t *testing.T) {
	try(t, func(w *world) {
		w.fill("slow", 10)
		w.run()
		w.set("slow", fleet.Limit{Running: 4})
		w.wantStarts(6*sec, 3, 3)
	}, api(fleet.Limit{Running: 1}))
}

// Each start of a program sets the plans, also for a limit that has both bounds.
func TestOneBoundOfAGroupAndTheOtherOfAll(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.set("", fleet.Limit{Rate: 1})
		w.set("g", fleet.Limit{Running: 7})
		w.fill("g", 20)
		w.wantStarts(10*sec, 9, 12)
	}, api(fleet.Limit{Running: 1, Rate: 100}))
}

func TestSetLimitAfterADeploymentAddsABound(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		w.opts = []fleet.Option{api(fleet.Limit{Rate: 5})}
		w.restart()
		w.set("g", fleet.Limit{Rate: 1})
		if err := w.op.SetLimit(w.ctx, "api", "g", fleet.Limit{Running: 3}); err == nil {
			w.Error("a bound that the program has lost was set")
		}
		for _, l := range []fleet.Limit{{}, {Rate: -1}, {Burst: 3}, {Rate: 1, Per: -sec}, {Rate: math.MaxInt}, {Rate: 1, Per: time.Hour, Burst: math.MaxInt}} {
			if err := w.op.SetLimit(w.ctx, "api", "g", l); err == nil {
				w.Errorf("%+v was accepted", l)
			}
		}
	}, api(fleet.Limit{Running: 1}))
}

func TestHugeSettings(t *testing.T) {
	testkit.Slow(t)
	for name, l := range map[string]fleet.Limit{"running": {Running: math.MaxInt, Rate: 1000, Per: sec}, "rate": {Running: 100, Rate: 1e9, Per: sec}, "burst": {Running: 100, Rate: 1, Per: sec, Burst: 3e8}} {
		t.Run(name, func(t *testing.T) {
			try(t, func(w *world) {
				w.fill("slow", 10)
				w.run()
				w.set("slow", l)
				w.wantStarts(12*sec, 9, 9)
			}, api(fleet.Limit{Running: 1, Rate: 1, Per: time.Hour}))
		})
	}
}

func TestMendedJobsObeyTheLimit(t *testing.T) {
	try(t, func(w *world) {
		w.run()
		for i := range 4 {
			w.send(fmt.Sprint("g/", i), "fail")
		}
		w.set("g", fleet.Limit{Rate: 1, Per: time.Hour})
		w.fixed.Store(true)
		settle()
		for i := range 4 {
			w.ok(w.mend(fmt.Sprint("g/", i)))
		}
		if n := len(w.ran()); n > 5 {
			w.Errorf("%d runs", n)
		}
		w.want("g/3", fleet.JobQueued)
	}, api(fleet.Limit{Rate: 10}))
}
