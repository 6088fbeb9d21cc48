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

// stopTicks deals with the ticks of the schedules that the batch's commit stops or replaces. It reads the inbox only if the commit
// does that to some schedule. It returns the parked or overdue ticks that the commit will remove unhandled.
//
// The parked ticks of a schedule that only changes its expression are work that is still to be done. Stopping the timer would remove
// them, so the commit takes the timer's other events one by one instead.
func (ex *Executor) stopTicks() (lost []store.InboxEntry, err error) {
	c := &ex.batch.commit
	hadSchedule := func(timer string) bool { return hasSchedule(ex.Stored, timer) }
	// Stops lists the timers that the commit stops or sets again.
	if !slices.ContainsFunc(c.Stops, hadSchedule) {
		return nil, nil
	}
	var stopped []store.InboxEntry
	var spared []string
	_, err = ex.inbox.FindLasting(ex.ctx, func(e *store.InboxEntry) (stop bool) {
		if !slices.Contains(c.Stops, e.Name) || ex.batch.hasTaken(e.Seq) {
			return false
		}
		goesOn := !ex.batch.replacesFinished && hasSchedule(c.Execution, e.Name)
		if e.Parked && record.IsTick(&e.Event) && goesOn {
			spared = append(spared, e.Name)
		} else {
			stopped = append(stopped, *e)
		}
		return false
	})
	if err != nil {
		return nil, fault.Unreachable(err)
	}
	isSpared := func(timer string) bool { return slices.Contains(spared, timer) }
	c.Stops = slices.DeleteFunc(slices.Clone(c.Stops), isSpared)
	for _, e := range stopped {
		if isSpared(e.Name) {
			c.Take(&e)
		}
		if record.IsTick(&e.Event) && (e.Parked || record.TickOf(&e.Event).Before(time.Now())) {
			lost = append(lost, e)
		}
	}
	return lost, nil
}

func hasSchedule(x *store.Execution, timer string) bool {
	_, found, _ := record.ScheduleOf(x, timer)
	return found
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
