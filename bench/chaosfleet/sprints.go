package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
)

// A sprint is a workflow whose steps share commits, and draw other numbers each time that they run. One of them writes
// their sum so far, and so does a step without the option. After a sleep, the run writes the sums that it has kept.
const (
	sprint      = "sprint"
	sprintsDone = "sprints"
)

func (w *worker) defineSprints() {
	flow.Define(w.f, sprint, func(r *flow.Run, _ int) (sum int, err error) {
		var sums []int
		for leg := 0; leg < 8 && err == nil; leg++ {
			writes, option := leg%4 == 2, flow.WithSharedCommit()
			if leg == 6 {
				option = nil
			}
			sum, err = flow.Do(r, "leg", func(ctx context.Context, _ string) (int, error) {
				if time.Sleep(rand.N(40 * time.Millisecond)); rand.N(20) == 0 {
					return 0, errChance
				}
				next := sum + 1 + rand.N(1000)
				if writes {
					return next, fleet.Exec(ctx, noteErrand, r.ID(), fmt.Sprint(next))
				}
				return next, nil
			}, option)
			if writes {
				sums = append(sums, sum)
			}
		}
		err = errors.Join(err, flow.Sleep(r, "replay", 10*time.Millisecond))
		for _, kept := range sums {
			r.Exec("kept", noteErrand, r.ID(), fmt.Sprint(kept))
		}
		return sum, err
	}, fleet.WithRetryPause(time.Millisecond), fleet.WithMaxAttempts(100))
}

func (w *worker) sendSprints(ctx context.Context) {
	sprints := fleet.NewMethod[int, int](w.f, sprint, fleet.Start)
	for n := 0; n == 0 || retry.Sleep(ctx, 200*time.Millisecond); n++ {
		sprints.Send(ctx, fmt.Sprint(sprint, ".", w.Name, ".", n), 0)
	}
}

func judgeSprints(rows []row, counts map[string]errandRows, report *trouble.Report) {
	for _, r := range rows {
		if r.definition != sprint {
			continue
		}
		if report.Count(sprintsDone, 1); r.status != "DONE" || counts[r.id] != (errandRows{all: 4, distinct: 2}) {
			report.Violated("%s is %s, and has written %+v", r.id, r.status, counts[r.id])
		}
	}
}
