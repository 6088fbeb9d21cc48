package attempt

import "github.com/quorate/quorate/actor/fleet/internal/sched"

// recall ends the delegation of the task's event, without handling the event. It first takes the execution's lock,
// which proves that no other process is running the event. Close releases that lock.
//
// An event with a crash score stays delegated. The score shows that a process has started the event and has recorded no
// outcome, so the event is not simply waiting for a retry.
func (a *Attempt) recall() {
	if !a.tryLock() {
		return
	}
	events, _ := a.fetchEvents(a.Task.Events, a.eventBuffer[:0])
	if len(events) == 0 { // The event is gone or the read has failed, and the result says which.
		return
	}
	// No handler runs, but Begin also checks that the process is not about to give up the slot.
	if !a.Host.Begin() {
		a.result.Hold = sched.Locked // The mailbox waits, as it would for a lock.
		return
	}
	defer a.Host.Returned()
	e := events[0]
	a.reportChanged(e) // The result keeps the pointer, so the scheduler also sees the change of e.Passed below.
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
