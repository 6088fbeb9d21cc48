package sched

import "time"

// A handler that crashes its process cannot record its own failure, so its event would crash one owner after another.
// The scheduler finds such an event by its crash score, which is stored in the event's row:
//
//  1. After taking over a dead process's slot, the owner raises the score of each inherited event before it calls the
//     handler, and clears the score if the handler returns. It does so until Config.StartsToRecord handlers of that
//     slot have returned. A healthy fleet records only the starts of delegated events.
//  2. A crash also raises the scores of innocent events that ran at the same time. An event whose score has reached
//     IsolateAtScore is therefore only a suspect. A process runs one suspect at a time, alongside its ordinary events,
//     so that the next crash points to that suspect. This is called an isolated run.
//  3. At FailAtScore the event fails permanently, so it is parked or goes to OnFailure. A replay resets the score.
//
// Package attempt writes the scores. This file decides which suspect runs. A panic on the handler's own goroutine is no
// crash: the executor recovers it, and it counts as a failed attempt.

const (
	// IsolateAtScore is the crash score from which an event is a suspect, and runs only in isolation.
	IsolateAtScore = 2
	// IsolatedCrashScore is added to the score if the process crashes in the first second of an isolated run. A later
	// crash adds only 1, because the longer a handler runs, the more likely its process is killed for another reason.
	IsolatedCrashScore = 3
	// FailAtScore is the crash score at which an event fails permanently. The quickest way to reach it is two recorded
	// ordinary crashes, and then three early crashes in isolated runs.
	FailAtScore = IsolateAtScore + IsolatedCrashScore*(len(survivalTimes)+1)

	// isolationPause is how long suspects wait after the process has taken over a dead process's slot. That slot's
	// events may crash this process before they are suspects themselves, and an isolated suspect would get the blame.
	isolationPause = 2 * time.Second
)

// survivalTimes keeps a slow suspect from holding up the others. If other suspects are waiting, a suspect's first and
// second isolated runs end after these times: the handler continues, and its start no longer counts. The last isolated
// run lasts as long as the handler.
var survivalTimes = [...]time.Duration{2 * time.Second, 30 * time.Second}

// isolation is the Core's state for isolated runs.
type isolation struct {
	isolated             *mailbox  // the one suspect that may run, or nil
	isolationQueue       list      // the mailboxes in the state awaitingIsolation
	isolationPausedUntil time.Time // no suspect starts before this time, because a slot was just taken over
}

// crashScore returns the crash score of the first event, or 0 if there is none.
func (m *mailbox) crashScore() uint8 {
	if firstEvent := m.events.Head(); firstEvent != nil {
		return firstEvent.Value.crashScore
	}
	return 0
}

// isSuspect reports whether the event may have crashed a process, and therefore runs only in isolation.
func (info *eventInfo) isSuspect() bool { return info.crashScore >= IsolateAtScore }

// pauseIsolation keeps suspects from starting for isolationPause. It is called when the process takes over a slot whose
// events may crash it, so a crash would no longer point to the isolated suspect. If that suspect has a task,
// ResetCrashScore is therefore requested, which undoes its recorded start.
func (c *Core) pauseIsolation() {
	c.isolationPausedUntil = c.now.Add(isolationPause)
	if m := c.isolated; m != nil && m.task != nil {
		m.task.resetScoreAt = c.now
		c.supervise(m.task)
	}
}

// advanceIsolation isolates the next suspect if none is isolated. While further suspects wait, it limits how long the
// isolated one may keep them waiting.
func (c *Core) advanceIsolation() {
	// The loop repeats if updateState finds that the chosen suspect cannot run now, which ends its isolation.
	for c.isolationQueue.len > 0 && c.isolated == nil {
		next := c.strongestSuspect()
		c.isolated = next
		c.updateState(next)
	}
	// If suspects are still waiting, the loop has ended because c.isolated is set.
	othersAreWaiting := c.isolationQueue.len > 0
	if othersAreWaiting && c.isolated.state == running {
		c.planEndOfIsolation(c.isolated.task)
	}
}

// strongestSuspect returns the waiting suspect with the highest crash score. Among equals, it returns the one that has
// waited longest. At least one must be waiting.
func (c *Core) strongestSuspect() *mailbox {
	strongest := c.isolationQueue.first
	for m := strongest.next; m != nil; m = m.next {
		if m.crashScore() > strongest.crashScore() {
			strongest = m
		}
	}
	return strongest
}

// planEndOfIsolation plans ResetCrashScore for the isolated task t, at the time when its handler will have survived for
// long enough (survivalTimes). Once that action has succeeded, SideActionDone lets the next suspect run. Nothing is
// planned for a suspect's last isolated run, which lasts as long as its handler.
func (c *Core) planEndOfIsolation(t *Task) {
	// Each early crash in an isolated run has added IsolatedCrashScore, so the score shows how many such runs there
	// were.
	earlierRuns := max(0, int(t.crashScore)-IsolateAtScore) / IsolatedCrashScore
	isLastRun := earlierRuns >= len(survivalTimes)
	// A side action in progress may be the reset itself, whose planned time was cleared when it started.
	if isLastRun || t.isPlanned(ResetCrashScore) || t.inSideAction {
		return
	}
	t.resetScoreAt = t.began.Add(survivalTimes[earlierRuns])
	c.supervise(t)
}
