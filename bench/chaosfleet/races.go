package main

import (
	"context"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
)

// relay is a workflow that races one step after another against a message. All processes share the host's
// time of day; only their engines' clocks jump.
const (
	relay = "relay"
	halt  = flow.Message[int]("halt")

	lastLap = "last lap" // when the last step that won has ended, in microseconds
)

func (w *worker) defineRelay() {
	flow.Define(w.f, relay, func(r *flow.Run, _ int) (state, error) {
		won, stop := state{Results: map[string]int{lastLap: 0}}, flow.Expect(r, halt)
		for range 100 {
			lap := flow.Go(r, "lap", func(ctx context.Context, _ string) (int, error) {
				retry.Sleep(ctx, rand.N(w.Lease/20))
				return int(time.Now().UnixMicro()), ctx.Err()
			})
			winner, err := flow.First(r, "race", lap, stop)
			if winner != 0 {
				return won, err
			}
			if won.Results[lastLap], err = lap.Await(); err != nil {
				return won, err
			}
		}
		_, err := stop.Await()
		return won, err
	})
}

// raceRelay starts a run, halts it after a while, and notes by when that message was stored.
func (r *run) raceRelay(ctx context.Context, f *fleet.Fleet, n int, delay time.Duration) error {
	id, relays := fmt.Sprint(relay, ".", n), fleet.NewMethod[int, state](f, relay, fleet.Start)
	if err := deliver(ctx, id, func(ctx context.Context) *actor.DoneFuture { return relays.Send(ctx, id, n, fleet.Once("start")) }); err != nil {
		return err
	}
	retry.Sleep(ctx, delay)
	err := deliver(ctx, id, func(ctx context.Context) *actor.DoneFuture {
		return flow.Send(ctx, relays, id, halt, n, fleet.Once("halt"))
	})
	r.halted.Store(id, time.Now())
	return err
}

func (r *run) judgeRelays(rows []row, report *trouble.Report) {
	for _, x := range rows {
		stored, found := r.halted.LoadAndDelete(x.id)
		if !found {
			continue
		}
		report.Count("workflow races", 1)
		if late := time.UnixMicro(int64(x.state.Results[lastLap])).Sub(stored.(time.Time)); x.status != "DONE" {
			report.Violated("%s is %s with the error %q", x.id, x.status, x.failure)
		} else if late > 0 {
			report.Violated("%s: a step has won that ended %s after the message was stored", x.id, late)
		}
	}
	for id := range r.halted.Range {
		report.Violated("%s was started, and is not there", id)
	}
}
