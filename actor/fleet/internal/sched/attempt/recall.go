package attempt

import "github.com/quorate/quorate/actor/fleet/internal/sched"

// recall ends the delegation of the task's event, without handling the event. It holds the execution's lock meanwhile,
// which proves that no other process is running the event. An event with a crash score stays delegated.
func (a *Attempt) recall() {
	if !a.tryLock() {
		return
	}
	events, _ := a.fetchEvents(a.Task.Events, a.eventBuffer[:0])
	if len(events) == 0 { // The event is gone or the read has failed, and the result says which.
		return
	}
	if !a.Host.Begin() {
		a.result.Hold = sched.Locked // the process is about to give up the slot
		return
	}
	defer a.Host.Returned()
	e := events[0]
	a.reportChanged(e) // The result points to e, so it also shows the change below.
	isDelegated := e.Passed
	hasCrashScore := e.Crashes > 0
	if !isDelegated || hasCrashScore {
		return
	}
	if err := a.Host.Recall(*e); err != nil {
		a.holdAfterRequestError(err)
		return
	}
	e.Passed = false
}
