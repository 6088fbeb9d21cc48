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

// findLostTicks returns the parked or overdue ticks that the batch's commit will remove unhandled, because it stops or
// replaces their schedule. It reads the inbox only if the commit does that to some schedule.
func (ex *Executor) findLostTicks() (lost []store.InboxEntry, err error) {
	hasSchedule := func(timer string) bool {
		_, found, _ := record.ScheduleOf(ex.Stored, timer)
		return found
	}
	// Stops lists the timers that the commit stops or sets again.
	if !slices.ContainsFunc(ex.batch.commit.Stops, hasSchedule) {
		return nil, nil
	}
	_, err = ex.inbox.FindLasting(ex.ctx, func(e *store.InboxEntry) (stop bool) {
		isStoppedTick := record.IsTick(&e.Event) && slices.Contains(ex.batch.commit.Stops, timerOfTick(e))
		isParkedOrOverdue := e.Parked || record.TickOf(&e.Event).Before(time.Now())
		if isStoppedTick && isParkedOrOverdue && !ex.batch.hasTaken(e.Seq) {
			lost = append(lost, *e)
		}
		return false
	})
	return lost, fault.Unreachable(err)
}

// timerOfTick returns the name of the timer that has sent the tick e.
func timerOfTick(e *store.InboxEntry) string {
	return strings.TrimPrefix(e.Event.Kind, record.TimerPrefix)
}

// holdsPeriodicSchedule reports whether the execution has the id at which a periodic job keeps its schedule.
func (ex *Executor) holdsPeriodicSchedule() bool { return ex.id == record.PeriodicID(ex.def.Name) }

// reportLostTicks logs each tick that a commit has removed unhandled, because that tick's work will never be done.
func (ex *Executor) reportLostTicks(lost []store.InboxEntry) {
	for _, e := range lost {
		ex.log.Warn("fleet: a tick that was not handled is removed with its schedule", "definition", ex.def.Name, "execution", ex.id,
			"timer", timerOfTick(&e), "tick", record.TickOf(&e.Event), "parked", e.Parked, "error", e.Error)
	}
}

// reportSkippedTicks warns if a schedule skips ticks, because they fell due while the tick that was just handled was
// overdue. successor describes the schedule's next tick, and is nil if the handled event was not a tick.
func (ex *Executor) reportSkippedTicks(successor *effects.Successor) {
	const text = "fleet: ticks were skipped, because an earlier tick ran late"
	if successor == nil {
		return
	}
	firstSkipped, hasSkipped := successor.FirstSkipped()
	if !hasSkipped {
		return
	}
	// A definition may have a timer in each of a million executions, so a process warns only once for each definition.
	// A periodic job has a single schedule, so it is reported every time.
	if ex.holdsPeriodicSchedule() || ex.process.IsNewMistake(ex.def.Name, text) {
		ex.log.Warn(text, "definition", ex.def.Name, "execution", ex.id, "late_tick", successor.Last, "first_skipped", firstSkipped, "next_tick", successor.Tick)
	}
}
