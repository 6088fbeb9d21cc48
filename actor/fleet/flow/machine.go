package flow

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/store"
)

// The path of one step:
//
//  1. Do declares the step, queues it, and pauses the function (step.go, run.go).
//  2. drive calls launch, which commits the step's start and executes the step in a goroutine (execute.go).
//  3. collect records the outcome in the journal, and advance lets the function continue.
//  4. The next commit stores the outcome: before the next step, before a wait for other steps, or at the end of the
//     turn. Package runs makes these commits (turn.go).
//
// The function is a coroutine: it declares operations and pauses, and the machine executes them, decides and stores.
// The function sees only entries that have ended, and those do not change. So whatever depends on timing must be an
// entry: the winner of First, a timeout, and each step that a cancellation has ended.
//
// A timeout is an event. A deadline that competes with a message expires when the run's timer is handled, not when the
// clock passes it. The inbox orders that timer after earlier messages, so a message that was sent in time wins even if
// it is handled late.
//
// Times of type int64 are Unix microseconds, and 0 means none.
//
// Each further mechanism has its own file. "runs" and "mending" are internal packages of the fleet.
//
//	build.go                          distinguishing a deployment from a function that is not deterministic
//	version.go, strict.go             protecting a run from code that does not match its journal
//	guess.go                          how a lenient run handles changed code
//	foresee.go                        what Check finds beyond a run's wait
//	wait_end.go, pending_set.go       deciding when a wait is over, and which future wins
//	listen.go, runs/waiting_events.go taking messages and children's ends while steps execute
//	withdraw.go, runs/withdraw.go     compensating only after calls, which are withdrawn or awaited
//	effect.go, runs/omit_effects.go   cancelling a run whose SQL the database refuses
//	void.go                           voiding the stream entries of a step that ends without a result
//	clock.go, logger.go               a time and a log that replays do not disturb
//	warm.go                           keeping long runs in memory
//	call.go, answer.go                a run's own calls, and the calls that it answers
//	waiting.go, runs/held.go          calls that wait for a busy run, or for code that has their question
//	runs/steps.go, runs/rescue.go     storing the outcomes of steps when their commit is refused or conflicts
//	runs/next_run.go                  starts that wait for the end of a cancelled run
//	runs/finished.go                  what a failed run stores for a retry or restart
//	mending/leftovers.go              what a restart deletes

// machine drives one run. The handler's goroutine owns it, and lends it to the workflow function's goroutine while the
// function executes.
type machine struct {
	*workflow
	id, keyPrefix string
	header        runlog.Header
	log           *journal
	run           *Run        // nil until the function is replayed
	misused       atomic.Bool // a goroutine other than the function's has used the Run
	unverified    int         // how often the function has paused since the last verify
	skipReported  bool        // see reportSkip
	isChecked     bool        // the machine belongs to Check

	executing map[*runlog.Entry]runningAttempt // the steps and compensations that are executing
	outcomes  chan outcome                     // receives their outcomes and cursors
	turnState
}

// turnState is the part of a machine that is reset for each turn.
type turnState struct {
	turn        turn.Turn
	ctx         context.Context
	eventID     string          // the id of the turn's event
	accepted    record.Accepted // what operators have accepted by retrying that event
	eventDue    time.Time       // when that event fell due, if it was delayed
	began       time.Time       // when the turn began
	firstStepAt time.Time       // when the turn's first step started, or zero
	// deliveredUpTo is the time up to which all events of the run are known to have been delivered, or 0.
	deliveredUpTo      int64
	unsaved            bool            // an attempt's outcome, a child's start, a cancellation or a taken event is not stored yet
	commitBy           int64           // when a postponed commit is due, or 0: see postponeCommit
	refusedForRoom     map[string]bool // the names of messages that the turn has refused for lack of room
	hasReturnedMessage bool            // a message was put back into the inbox, and must be parked before the run ends
	parkErr            error           // why the run will be parked once its executing steps have ended, or nil
	alarm              *time.Timer     // shared by all waits of the turn, or nil

	wasParked  bool  // the run was parked when this turn's request to cancel arrived
	saveErr    error // the error of a commit made on the function's goroutine; it ends the turn
	spareScope scope // an unused scope for the next attempt, or zero; it ends with ctx
	questions
}

// takeTurn handles one event of a run.
func (w *workflow) takeTurn(ctx context.Context, t turn.Turn, e turn.Event) error {
	m := warmRunsOf(t.Worker.Life()).take(runKey{w, e.ExecutionID}, e.Header.Stamp)
	if m == nil {
		var err error
		if m, err = w.load(t, e); err != nil {
			return err
		}
	}
	m.header.Stamp, m.header.Awaits, m.turnState = "", nil, turnState{turn: t, ctx: ctx, eventID: e.Event.ID, accepted: record.AcceptedFor(e.InboxEntry), eventDue: e.At, began: time.Now()}
	kept := false
	defer func() {
		if !kept {
			m.abandonSteps()
			m.run.unwind()
		}
	}()
	if err := m.deliver(e); err != nil {
		return err
	}
	if err := m.drive(); err != nil {
		if errors.Is(err, store.ErrConflict) || len(m.executing) > 0 && !fault.IsUnreachable(err) {
			m.saveOutcomesAfterFailedCommit(err)
		}
		return err
	}
	m.turnState = turnState{}
	kept = warmRunsOf(t.Worker.Life()).keep(t.Worker.Life(), m)
	return nil
}

// load builds a machine from the run's stored journal. For a new run, it begins the journal with the input in e.
func (w *workflow) load(t turn.Turn, e turn.Event) (*machine, error) {
	if e.Header.Entries == 0 {
		w.setVersion(&e.Header)
	}
	if err := w.checkVersion(e.Header.Version); err != nil {
		return nil, err
	}
	entries, err := t.Journal.Read(e.Header.Entries)
	if err != nil {
		return nil, err
	}
	m := &machine{workflow: w, id: e.ExecutionID, header: e.Header, log: newJournal(entries), executing: make(map[*runlog.Entry]runningAttempt), outcomes: make(chan outcome)}
	if len(entries) == 0 {
		input, err := w.inputOf(e)
		if err != nil {
			return nil, err
		}
		m.header.Start = e.Event.ID
		m.log.begin(input, "")
	}
	m.claimForThisBuild()
	m.keyPrefix = runlog.KeyPrefix(e.DefinitionID, m.id, m.header.Start)
	for _, entry := range entries {
		// A parked run gets a turn only after an operator's action. So this turn means that the step must be tried
		// again.
		if entry.State == runlog.Parked {
			m.log.resetAttempts(entry)
		}
	}
	return m, nil
}

// inputOf returns the input in a start event. Its error either leaves the run to other code, or refuses the start.
func (w *workflow) inputOf(start turn.Event) (turn.Input, error) {
	if err := checkNames(start, w.inputType); err != nil {
		return turn.Input{}, fault.Mismatch(err)
	}
	payload := record.PayloadOf(&start.Event)
	input := turn.Input{JSON: json.RawMessage(record.Unpack(payload.Data)), Shape: payload.Shape}
	if err := cmp.Or(checkSize(len(input.JSON)), w.accepts(input)); err != nil {
		return turn.Input{}, refuse(err)
	}
	return input, nil
}

// checkNames returns an error if the type t must not be used for the data of an event.
func checkNames(e turn.Event, t reflect.Type) error {
	payload := record.PayloadOf(&e.Event)
	payload.Accepted = record.AcceptedFor(e.InboxEntry)
	return payload.CheckNames(t)
}

func refuse(why error) error { return fleet.Permanent(fmt.Errorf("%w: %w", record.ErrRefused, why)) }

// deliver applies the turn's event to the journal. After a crash the same event is delivered again, and must then
// change nothing.
func (m *machine) deliver(e turn.Event) error {
	if err := m.continueAfterReopen(); err != nil {
		return err
	}
	ends, err := m.turn.Children.EndedChildren(len(m.log.children))
	if err != nil {
		return err
	}
	m.endChildren(ends, e)
	switch e.Cause {
	case turn.Started:
		if e.Preceded {
			return m.takeEarly()
		}
	case turn.Messaged:
		if err := m.takeMessage(e); err != nil {
			return err
		}
		m.header.EventInProgress = cmp.Or(m.header.EventInProgress, m.eventID)
	case turn.Asked:
		if !m.isAlreadyTaken(e) && !m.takeCall(e) {
			m.header.EventInProgress = cmp.Or(m.header.EventInProgress, m.eventID)
		}
	case turn.Replied:
		m.takeReply(e)
	case turn.Woken:
		m.deliveredUpTo = e.At.UnixMicro()
		return m.pollReplies(false)
	case turn.Cancelled:
		m.wasParked = e.Parked
		m.header.CancelledTwice = m.header.CancelledTwice || e.Parked && m.header.Cancelled
		return m.cancel()
	case turn.Resumed:
		for _, entry := range m.log.entries {
			if runsCode(entry) && entry.Open() && entry.Due != 0 {
				entry.Due = 0
				m.log.set(entry, runlog.Waiting)
			}
		}
		return m.pollReplies(true)
	case turn.Retried:
		if step := m.log.named[m.header.RetryFrom]; step != nil {
			if err := m.retry(step); err != nil {
				return err
			}
		}
		return m.takeMissed()
	}
	return nil
}

// isAlreadyTaken reports whether an interrupted turn has already taken e, although the journal does not show that, for
// example because the run has continued as new.
func (m *machine) isAlreadyTaken(e turn.Event) bool {
	return e.Event.ID == m.header.EventInProgress && m.log.arrived[[2]string{e.Event.Kind, e.Event.ID}] == nil
}

func (m *machine) takeMessage(e turn.Event) error {
	if m.isAlreadyTaken(e) {
		return nil
	}
	return m.addMessage(e)
}

// runsCode reports whether an entry calls a function of the application: a step or a compensation. It is false for the
// kind [runlog.Call], for which see isRequest.
func runsCode(e *runlog.Entry) bool { return e.Kind == runlog.Step || e.Kind == runlog.Undo }

// arrival returns when an event was sent or fell due, which may be long before its turn.
func arrival(e turn.Event) int64 {
	now := time.Now().UnixMicro()
	if e.Event.CreatedTime.IsZero() {
		return now
	}
	return min(now, max(e.Event.CreatedTime.UnixMicro(), e.At.UnixMicro()))
}

// drive takes the run as far as it can go without another event.
func (m *machine) drive() error {
	for {
		if m.ctx.Err() != nil {
			if err := m.stopSteps(nil); err != nil {
				return err
			}
			return cmp.Or(m.saveOutcomes(), context.Cause(m.ctx))
		}
		if m.parkErr == nil {
			if err := m.advance(); err != nil {
				return err
			}
		}
		if progressed, err := m.takeEventsAndCalls(); err != nil {
			return err
		} else if progressed {
			continue
		}
		answered := m.answering
		if m.parkErr == nil && m.run.awaited == nil {
			if finished, err := m.conclude(); err != nil {
				return err
			} else if finished {
				return m.finishTurn()
			} else if m.run == nil {
				continue
			}
		}
		if m.parkErr == nil {
			if err := m.launch(); err != nil {
				return err
			}
		}
		switch {
		case len(m.executing) > 0:
			if m.mustSave() {
				if err := m.save(); err != nil {
					return err
				}
			}
			if answered || m.hasCallsToDecide() {
				continue
			}
			if err := m.wait(); err != nil {
				return err
			}
		case m.parkErr != nil:
			return cmp.Or(m.saveOutcomes(), m.parkErr)
		default:
			return m.endTurnWaiting()
		}
	}
}

// endTurnWaiting ends the turn of a run that has to wait. It sets the run's timer, and defers an undecided call.
func (m *machine) endTurnWaiting() error {
	wake := m.nextWake()
	until := m.deferQuestionsUntil(wake)
	if until != m.header.DeferredUntil { // all deferred questions must be due at the same time, which preserves their order
		if err := m.recallDeferredQuestions(); err != nil {
			return err
		}
	}
	if m.isOwnCallWaiting() {
		m.header.DeferredUntil = until
	}
	m.header.Wake, m.header.Awaits = wake, m.awaitedChildren()
	m.header.Stamp = m.stampIfWorthKeeping()
	if err := m.turn.Journal.Suspend(m.lastHeader(), m.takeChanged()); err != nil {
		return err
	}
	m.deferOwnCall(until) // after Suspend, so that the call is ordered behind the timer
	return nil
}

// finishTurn ends the turn of a run that ends, or continues as new.
func (m *machine) finishTurn() error {
	if err := m.recallDeferredQuestions(); err != nil {
		return err
	}
	if err := m.finish(); err != nil {
		return err
	}
	m.deferOwnCall(0)
	return nil
}

// advance lets the function continue until it has returned, or waits for something that takes time.
func (m *machine) advance() error {
	for m.parkErr == nil {
		switch {
		case m.run == nil:
			m.run = m.replay()
		case m.run.awaited != nil && m.tryEndWait(m.run.awaited):
			m.run.proceed()
		default:
			if !m.run.isDisplayStaged {
				m.parkErr, m.run.isDisplayStaged = m.stageDisplay(), true
			}
			return nil
		}
		if m.saveErr != nil {
			return m.saveErr
		}
		m.run.isDisplayStaged = false
		if m.parkErr = m.run.fault; m.parkErr == nil && m.Verify && m.isVerificationDue() {
			m.parkErr = m.verify()
		}
		if m.parkErr == nil && slices.ContainsFunc(m.run.awaited.choices(), func(o *operation) bool { return o.Kind == runlog.Receive }) {
			if err := m.takeEarly(); err != nil {
				return err
			}
		}
		if err := m.saveIfLarge(); err != nil {
			return err
		}
	}
	return nil
}

// wait blocks, while steps execute, until there is something to do.
func (m *machine) wait() error {
	m.extendTimeout()
	at := earlier(earlier(m.nextAlarm(), m.nextHang()), m.commitBy)
	var arrived <-chan struct{}
	if m.parkErr == nil && m.run.awaited.awaitsEvents() {
		var next time.Time
		if arrived, next = m.turn.Inbox.Arrived(); !next.IsZero() {
			at = earlier(at, next.Add(time.Microsecond-1).UnixMicro()) // round up, because an early alarm would make the loop spin
		}
	}
	var alarm <-chan time.Time
	if at != 0 {
		if m.alarm == nil {
			m.alarm = time.NewTimer(time.Hour)
		}
		m.alarm.Reset(time.Until(time.UnixMicro(at)))
		alarm = m.alarm.C
	}
	var cancelled <-chan struct{}
	if !m.isClosing() {
		cancelled = m.turn.Inbox.Cancelled()
	}
	select {
	case o := <-m.outcomes:
		return m.collect(o)
	case <-cancelled:
		return m.cancel()
	case <-alarm:
		m.markHung()
	case <-arrived:
	case <-m.ctx.Done():
	}
	return nil
}

// currentHeader returns the header for the next commit.
func (m *machine) currentHeader() runlog.Header {
	m.header.Entries, m.header.Position = len(m.log.entries), m.currentPosition()
	h := m.header
	m.header.OmitsIfRefused = runlog.NoEffects // it applies to one commit only
	return h
}

// lastHeader returns the header for the turn's last commit, which removes the turn's event from the inbox.
func (m *machine) lastHeader() runlog.Header {
	if m.header.EventInProgress == m.eventID {
		m.header.EventInProgress = ""
	}
	return m.currentHeader()
}

// save commits the run. After an error the turn must end without another commit.
func (m *machine) save() error {
	if m.saveErr != nil {
		return m.saveErr
	}
	if m.mustStoreNothing() {
		return m.parkErr
	}
	if m.answering {
		if err := m.completeAnswer(); err != nil {
			return err
		}
	}
	m.unsaved, m.commitBy, m.answering = false, 0, false
	return m.turn.Journal.Save(m.currentHeader(), m.takeChanged())
}

// saveOutcomes commits the run if it has unsaved changes or a postponed commit.
func (m *machine) saveOutcomes() error {
	if !m.unsaved && m.commitBy == 0 {
		return nil
	}
	return m.save()
}

// saveIfLarge keeps commits well within the store's limit.
func (m *machine) saveIfLarge() error {
	if m.log.changedBytes < 4<<20 {
		return nil
	}
	return m.save()
}
