package handlers

import (
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/store"
)

// ticksToLose returns the ticks that are parked or overdue, and that the batch's commit removes with their schedule. It
// reads only if the batch ends or replaces one.
func (t *Executor) ticksToLose() (lost []store.InboxEntry, err error) {
	hasSchedule := func(timer string) bool {
		_, found, _ := record.ScheduleOf(t.State, timer)
		return found
	}
	if !slices.ContainsFunc(t.batch.commit.Stops, hasSchedule) {
		return nil, nil
	}
	_, err = t.inbox.FindLasting(t.ctx, func(e *store.InboxEntry) bool {
		stopped := record.IsTick(&e.Event) && slices.Contains(t.batch.commit.Stops, strings.TrimPrefix(e.Event.Kind, record.TimerPrefix))
		owed := e.Parked || record.TickOf(&e.Event).Before(time.Now())
		if stopped && owed && !t.batch.hasTaken(e.Seq) {
			lost = append(lost, *e)
		}
		return false
	})
	return lost, fault.Unreachable(err)
}

// reportLostTicks names work that will never be done.
func (t *Executor) reportLostTicks(lost []store.InboxEntry) {
	for _, e := range lost {
		t.log.Warn("fleet: a tick that was not handled is removed with its schedule", "definition", t.def.Name, "execution", t.id,
			"timer", strings.TrimPrefix(e.Event.Kind, record.TimerPrefix), "tick", record.TickOf(&e.Event), "parked", e.Parked, "error", e.Error)
	}
}

// reportSkippedTicks names the ticks that fell due while the previous one was overdue. next may be nil.
func (t *Executor) reportSkippedTicks(next *effects.Successor) {
	const text = "fleet: ticks were skipped, because an earlier tick ran late"
	if next == nil {
		return
	}
	first, hasSkipped := next.FirstSkipped()
	if !hasSkipped {
		return
	}
	// A handler may have a timer in each of a million executions, so only the first of them is reported.
	isPeriodic := t.id == record.PeriodicID(t.def.Name)
	if isPeriodic || t.process.IsNewMistake(t.def.Name, text) {
		t.log.Warn(text, "definition", t.def.Name, "execution", t.id, "late_tick", next.Last, "first_skipped", first, "next_tick", next.Tick)
	}
}
