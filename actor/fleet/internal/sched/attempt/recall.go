package attempt

import "github.com/quorate/quorate/actor/fleet/internal/sched"

// recall ends the delegation of the task's event. The lock shows that no other process runs it.
func (a *Attempt) recall() {
	if !a.tryLock() {
		return
	}
	events, _ := a.fetchEvents(a.Task.Events, a.eventBuffer[:0])
	if len(events) == 0 {
		return
	}
	if !a.Host.Begin() {
		a.result.Hold = sched.Locked // the slot is about to go
		return
	}
	defer a.Host.Returned()
	e := events[0]
	a.result.Changed = append(a.result.Changed, e)
	if !e.Passed || e.Crashes > 0 {
		return
	}
	if err := a.Host.Recall(*e); err != nil {
		a.holdAfterRequestError(err)
		return
	}
	e.Passed = false
}
