package flow

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"runtime"
	"sync/atomic"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/names"
)

// Run is the handle through which a workflow's function executes steps and waits. Only the function's own goroutine
// may use it. Using it in a step or another goroutine parks the run. The exceptions are [Run.ID], [Run.Version] and
// [Run.Logger], which may be called anywhere.
type Run struct {
	m *machine

	// The function has its own goroutine, so that runtime.Goexit can unwind it, which recover cannot stop. The function
	// and the machine never execute at the same time: each hands over control through a channel.
	resume    chan struct{}
	paused    chan struct{}
	executing atomic.Bool
	unwinding bool

	uses         map[string]int        // how often the function has used each name
	declared     map[string]*operation // the operations that the function has reached, by numbered name
	reservedKeys map[string]string     // the key suffixes that NextKey has returned, by the step's unnumbered name
	queue        []*operation          // steps and children to start or finish
	undos        []*operation          // in the order in which the function has registered them
	sawCancel    bool                  // a wait has returned ErrCancelled to the function
	cancelErrors int                   // how often the function has received ErrCancelled
	path
	strictPath
	display
	clock   clock
	logging logging

	// These fields say why the function has paused. If awaited is set, it is waiting. If fault is set, it cannot
	// continue, and the run is parked or left to other code. Otherwise it has returned result, next or failure.
	awaited    *operation
	fault      error
	result     json.RawMessage
	next       *turn.Input // the next input, if the run continues as new
	failure    *runlog.Error
	failedStep string // the step whose error the function has returned, or else the last whose failure it saw

	returned any // a pointer to what result encodes, or nil

	concluded   bool // the entries that were open at the function's return have been ended
	compensates bool // the function has reached an Undo or Finally
	lacksEffect bool // the cancelled run has left out an Exec or Publish, so it must not succeed

	dry     bool // this is a dry run, which must not change the journal
	unknown int  // how many operations of a dry run the journal lacks
	search  *undoSearch
	scout   *scout
}

// operation is a journal entry together with what one call of the function has declared for it.
type operation struct {
	*runlog.Entry
	run        *Run
	isDetached bool // the entry is not in the journal, and never runs
	raced      bool // the operation was passed to First
	isAwaited  bool // the function of a dry run has waited for it
	isReceived bool // the function has received its outcome
	seenAt     int  // len(Run.declared) when the function first received its error, or 0
	position

	do     func(ctx context.Context, key string) (json.RawMessage, error) // the code of a step or compensation
	policy attempt.Policy

	message string                      // the name of the message that a receive waits for
	accepts func(json.RawMessage) error // returns why the receive cannot decode a value, or nil

	to     effects.Address // the target of a child or call; an answer sets only Kind, to its question
	input  turn.Input
	digest string // the digest of the input in this replay
	mayAsk bool   // a workflow callee must treat the call as a question, not as a message

	decide func(call turn.Event) (reply turn.Input, err error) // the callback of an Answer

	candidates []*operation // the futures passed to First
	pending    *pendingSet  // replaces candidates in a round of AsTheyEnd that had to wait

	soleChoice [1]*operation // backs the result of choices, which is called about ten times per step
}

// ID returns the id of the run's execution.
func (r *Run) ID() string { return r.m.id }

// NextKey returns the idempotency key that the next step with this name will get. The key has three parts: 32
// hexadecimal digits that identify the run, a slash, and the step's name. A repeated name is numbered, as in
// "poll#2". Call NextKey before [Run.Undo], not inside the compensation.
func (r *Run) NextKey(step string) string {
	if !r.enter() {
		return ""
	}
	base := runlog.Name(runlog.Step, step, 1)
	last := r.declared[runlog.Name(runlog.Step, step, r.uses[base])]
	// A key stays reserved until its step is declared. But if release 0.3 has added the last use of the name, the key
	// is computed again, so that a replay gets the key that release 0.3 returned.
	if r.reservedKeys[base] == "" || last != nil && !r.m.knowsOrder(last.Entry) {
		r.reservedKeys[base] = runlog.Name(runlog.Step, step, r.uses[base]+1)
	}
	for nth := r.uses[base] + 1; ; nth++ { // waits and children share the numbering
		switch e := r.m.log.named[runlog.Name(runlog.Step, step, nth)]; {
		case e == nil:
			return r.m.keyPrefix + r.reservedKeys[base]
		case e.Kind == runlog.Step:
			return r.m.keyPrefix + e.KeySuffix()
		}
	}
}

// replay calls the function from its first line, until it pauses.
func (m *machine) replay() *Run { return m.start(new(Run)) }

// dryRun is a replay that changes nothing, and whose function is unwound at its first pause. search and scout may be
// nil.
func (m *machine) dryRun(search *undoSearch, scout *scout) *Run {
	r := m.start(&Run{dry: true, search: search, scout: scout})
	r.unwind()
	return r
}

// start calls the function in a new goroutine, and returns r once the function has paused or ended.
func (m *machine) start(r *Run) *Run {
	r.m, r.resume, r.paused = m, make(chan struct{}), make(chan struct{})
	r.uses, r.declared = make(map[string]int), make(map[string]*operation, len(m.log.named))
	r.reservedKeys, r.path = make(map[string]string), newPath(m.log)
	r.hadReturned = r.isStrict() && m.hasReturned()
	r.clock.advance(m.log.entries[0])
	r.muteReplay()
	go r.call()
	<-r.paused
	return r
}

// call is the function's goroutine. It must not be inlined, because enter searches the stack for it.
//
//go:noinline
func (r *Run) call() {
	// crashErr keeps this value only if runtime.Goexit ends the goroutine. Otherwise it becomes a panic's error, or
	// nil.
	crashErr := errors.New("the workflow has ended its goroutine")
	defer func() {
		if !r.unwinding {
			r.fault = fleet.Permanent(crashErr)
		}
		if r.isStrict() {
			r.fault = r.faultAtEnd()
		}
		r.noteLoggedAll()
		r.executing.Store(false)
		close(r.paused)
	}()
	r.executing.Store(true)
	crashErr = fault.Safely(func() (err error) {
		r.result, err = r.m.workflow.run(r, r.m.log.entries[0])
		if c, ok := errors.AsType[continuation](err); ok {
			r.next = &c.input
		} else if err != nil {
			r.failure = runlog.NewError(err)
			if step, ok := errors.AsType[*StepError](err); ok {
				r.failedStep = step.Step
			}
		}
		r.exitIfStopped()
		if !r.isStrict() {
			r.checkMarkers()
			r.checkEnd()
			r.reportSkip("its end")
		}
		return nil
	})
	if r.ignoresPanic(crashErr) {
		crashErr, r.failure = nil, runlog.NewError(ErrCancelled)
	}
}

// proceed lets the waiting function continue until it pauses again.
func (r *Run) proceed() {
	r.awaited = nil
	r.resume <- struct{}{}
	<-r.paused
}

// unwind ends the function's goroutine if it is waiting, which runs its deferred calls. r may be nil.
func (r *Run) unwind() {
	if r != nil && r.awaited != nil {
		r.unwinding = true
		r.muteDeferredCalls()
		r.proceed()
	}
}

// The methods below are for the function's goroutine.

// require parks the run if err is not nil. It then ends the function's goroutine, and does not return. It does return
// if the caller is a goroutine that the application has started: see enter.
func (r *Run) require(what, name string, err error) {
	if err != nil {
		r.abort(fleet.Permanent(fmt.Errorf("%s %.250q: %w", what, name, err)))
	}
}

// requireFit is [Run.require] for an entry or run that does not fit the code. [Check] reports it in advance.
func (r *Run) requireFit(kind runlog.Kind, name string, err error) {
	if err != nil && r.scout != nil {
		r.scout.misfit = fmt.Errorf("%s %.250q: %w", kind, name, err)
	}
	r.require(string(kind), name, err)
}

// abort ends the function's goroutine with a fault. Like require, it returns only on another goroutine.
func (r *Run) abort(fault error) {
	if r.enter() {
		r.fault, r.unwinding = fault, true
		runtime.Goexit()
	}
}

// declare finds the entry for the next use of a name, or adds one. Where no entry may be added, as in a dry run, it
// returns a detached operation, which has the state Cancelled.
func (r *Run) declare(kind runlog.Kind, name string) (o *operation, isNew bool) {
	if !r.enter() {
		return r.detached(kind, name), false
	}
	invalid := names.Check("name", name, maxName)
	// In a cancelled run such an operation would only get ErrCancelled, so its name does not matter.
	endsWithCancel := !runsWhileClosing(kind) && kind != runlog.Change
	if invalid != nil && r.m.header.Cancelled && endsWithCancel {
		return r.detached(kind, name), false
	}
	r.require(string(kind), name, invalid)
	base := runlog.Name(kind, name, 1)
	if kind != runlog.Change {
		r.uses[base]++
	}
	u := use{kind, name, r.uses[base]}
	name = u.entryName()
	e, found := r.m.log.named[name]
	if found && e.Kind != kind {
		r.requireFit(kind, name, fmt.Errorf("the journal has a %s of that name", e.Kind))
	}
	var stack callStack
	if !found && !r.dry {
		r.abortIfUnwinding(&stack)
		if r.cancelsWithoutEntry(kind, name) {
			return r.detached(kind, name), false
		}
	}
	if !found && r.dry {
		if r.scout.foresees() {
			r.checkPosition(u, nil, &stack)
		}
		r.scout.noteNewStep(kind, name)
		r.unknown++
		if r.isStrict() || r.unknown > closingSteps { // a detached operation would have an invented outcome
			r.abort(errors.New("the dry run has left the journal"))
		}
		return r.detached(kind, name), false
	}
	isEffect := kind == runlog.Exec || kind == runlog.Publish
	if isEffect && !r.dry && (!found || e.Open()) {
		r.saveSQLOfStep()
	}
	o = &operation{Entry: e, run: r}
	switch {
	case !r.isStrict():
		o.position = r.checkPosition(u, e, &stack)
	case found:
		r.requirePlace(u, e)
	}
	if !found {
		o.Entry = r.add(kind, name)
	}
	if kind == runlog.Step {
		if key := r.reservedKeys[base]; !found && key != name {
			o.Key = key
		}
		delete(r.reservedKeys, base)
	}
	r.declared[name], r.trail = o, append(r.trail, o)
	r.scout.noteReached(r)
	r.unmuteAtStep(o)
	return o, !found
}

// closingSteps is by how many entries a closing run may exceed its journal's limit in order to end. It also bounds how
// far a dry run goes beyond the journal.
const closingSteps = 1000

// add appends an entry for a new operation. It stops the function instead if the journal is full, or does not match the
// code. In a closing run, most new entries are cancelled at once.
func (r *Run) add(kind runlog.Kind, name string) *runlog.Entry {
	m := r.m
	if r.isStrict() {
		r.requireAllReached("comes to", kind, name)
		r.requireOpenEnd(kind, name)
	} else if kind != runlog.Change {
		r.checkMarkers()
		r.noteMissedMarkers()
		r.reportSkip(name)
	}
	over := len(m.log.named) - m.MaxSteps
	isFull := over >= 0 || m.log.bytes >= m.MaxBytes
	if over >= closingSteps || isFull && !m.isClosing() {
		// The fix for a runaway loop leaves the loop's steps unreached. Clear the build, so that this is not mistaken
		// for a function that is not deterministic.
		m.header.Build = ""
		r.require(string(kind), name, m.log.errFull())
	}
	e := m.log.add(&runlog.Entry{Kind: kind, Name: name, LastUnreached: r.lastUnreached()})
	// A step that a deployment has added must not block the path to the compensations.
	catchesUp := kind == runlog.Step && !r.sawCancel && len(r.undos) < m.log.undos
	startsWhileClosing := runsWhileClosing(kind) || kind == runlog.Change || catchesUp
	if m.isClosing() && !startsWhileClosing {
		m.log.end(e, runlog.Cancelled)
	}
	return e
}

// waitFor pauses the function until an open operation has ended.
func (r *Run) waitFor(o *operation) {
	if r.isStrict() {
		r.requireAllReached("waits for", o.Kind, o.Name)
	} else {
		r.checkBranches()
	}
	r.noteLoggedUpTo(o)
	r.awaited = o
	r.executing.Store(false)
	r.paused <- struct{}{}
	<-r.resume
	r.executing.Store(true)
	r.exitIfStopped()
}

// await pauses the function until an operation has ended, and returns its error.
func (r *Run) await(o *operation) error {
	r.reopenLosers(o)
	if o.Open() {
		r.waitFor(o)
	}
	if !o.isReceived && !o.isDetached {
		o.isReceived = true
		r.clock.advance(o.Entry)
		r.unmuteAfterWait(o)
	}
	switch o.State {
	case runlog.Failed:
		r.failedStep, o.seenAt = o.Name, cmp.Or(o.seenAt, len(r.declared))
		return &StepError{Step: o.Name, Attempts: o.Attempts, Err: &storedError{o.Error, o}}
	case runlog.Cancelled:
		r.countCancelError()
		r.sawCancel, o.seenAt = true, cmp.Or(o.seenAt, len(r.declared))
		return &StepError{Step: o.Name, Attempts: o.Attempts, Err: ErrCancelled}
	}
	return nil
}
