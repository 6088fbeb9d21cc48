package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// ticking is the definition whose executions note the ticks of a repeating timer.
const (
	ticking      = "ticking"
	tickInterval = 100 * time.Millisecond
	tickRefusal  = "this tick waits for a later one"

	ticksInEffect = "ticks in effect"
)

var tickers = []string{"ticking/1", "ticking/2", "ticking/3"}

// defineTicking parks every fourth tick until a later one has taken effect.
func (w *worker) defineTicking() {
	d := fleet.Define[state](w.f, ticking)
	fleet.On(d, fleet.Start, func(_ context.Context, s *fleet.Step[state], _ struct{}) error {
		s.Cron("beat", fmt.Sprint("@every ", tickInterval), "")
		return nil
	})
	fleet.OnTimer(d, "beat", func(_ context.Context, s *fleet.Step[state]) error {
		n := int(s.Tick().Sub(w.Until.Truncate(tickInterval)) / tickInterval)
		if n%4 == 0 && !slices.ContainsFunc(s.State.Got, func(other int) bool { return other > n }) {
			return fleet.Permanent(errors.New(tickRefusal))
		}
		if s.State.Got = append(s.State.Got, n); n > 0 {
			s.Stop("beat")
			s.Finish("done")
		}
		return nil
	})
}

// tendTicks starts the schedules, and replays or discards their parked ticks. What fails here is a
// fault like any other.
func (w *worker) tendTicks(ctx context.Context) {
	for _, id := range tickers {
		w.f.Send(ctx, ticking, id, fleet.Start, nil, fleet.Once("start"))
	}
	for retry.Sleep(ctx, 5*tickInterval) {
		w.checkPendingTicks(ctx)
		parked, _ := w.f.Parked(ctx, 0, 1000)
		for _, e := range parked {
			switch {
			case e.DefinitionID != ticking:
			case e.Seq%3 == 0:
				_ = w.f.Discard(ctx, e.Seq)
			default:
				_ = w.f.Replay(ctx, e.Seq)
			}
		}
	}
}

// checkPendingTicks reports a schedule that has two ticks ahead.
func (w *worker) checkPendingTicks(ctx context.Context) {
	ticks, _ := w.f.Store().Inbox(ctx, store.InboxQuery{Delayed: true, Executions: tickers}).Await(ctx)
	ahead := make(map[string]int)
	for _, e := range ticks {
		if e.At.After(time.Now()) {
			if ahead[e.ExecutionID]++; ahead[e.ExecutionID] == 2 {
				w.tell(line{Kind: "wrong", Text: "the schedule of " + e.ExecutionID + " has doubled"})
			}
		}
	}
}

// judgeTicks finds schedules that have ended early. A tick that took effect twice is found by doubled.
func judgeTicks(rows []row, report *trouble.Report) {
	for _, r := range rows {
		if r.definition != ticking {
			continue
		}
		report.Count(ticksInEffect, len(r.state.Got))
		if r.status != "DONE" {
			report.Violated("the schedule of %s has ended by itself after %d ticks", r.id, len(r.state.Got))
		}
	}
	report.Require(1, ticksInEffect)
}
