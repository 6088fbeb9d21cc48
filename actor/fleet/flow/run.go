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
	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/turn"
	"github.com/quorate/quorate/internal/names"
	"github.com/quorate/quorate/internal/runlog"
)

// Run is a workflow's run, as one call of its function sees it. Apart from ID, it is only for that
// function's goroutine.
type Run struct {
	m *machine

	// The function has a goroutine of its own, so that runtime.Goexit can unwind it, which recover cannot
	// stop. It and the machine take turns.
	resume    chan struct{}
	paused    chan struct{}
	executing atomic.Bool
	unwinding bool

	uses      map[string]int
	declared  map[string]*operation
	trail     []string     // their names in order, if the workflow is verified
	queue     []*operation // steps and children to start or finish
	undos     []*operation
	sawCancel bool

	// Why the function has paused: it waits, cannot go on, or else has returned.
	awaited *operation
	fault   error
	result  json.RawMessage
	failure *runlog.Error
	culprit string // the step whose error it returned, or else the last whose failure it saw

	concluded bool // what was open at its return has been ended

	dry     bool // it must not change the journal
	unknown int  // operations of a dry run that the journal lacks
	search  *undoSearch
}

// operation is an entry of the journal together with what the code says about it.
type operation struct {
	*runlog.Entry
	run        *Run
	isDetached bool
	raced      bool // it was given to First
	seenAt     int  // how many were declared when the function first got its error

	do     func(ctx context.Context, key string) (json.RawMessage, error) // of a step or compensation
	policy attempt.Policy

	message string // of a receive
	accepts func(json.RawMessage) error

	definition string // of a child
	input      json.RawMessage

	rivals []*operation // of First
}

// ID returns the id of the run's execution.
func (r *Run) ID() string { return r.m.id }

// NextKey returns the idempotency key that the next step with this name will get: 32 hexadecimal digits that
// identify the run, a slash and the step's name in the journal. Call it before [Run.Undo], not inside the
// compensation.
func (r *Run) NextKey(step string) string {
	if !r.enter() {
		return ""
	}
	return r.m.keyPrefix + runlog.Name(runlog.Step, step, r.uses[runlog.Name(runlog.Step, step, 1)]+1)
}

// replay calls the function from its first line, until it pauses.
func (m *machine) replay() *Run { return m.start(new(Run)) }

// dryRun is a replay that changes nothing, and does not go on. search may be nil.
func (m *machine) dryRun(search *undoSearch) *Run {
	r := m.start(&Run{dry: true, search: search})
	r.unwind()
	return r
}

func (m *machine) start(r *Run) *Run {
	r.m, r.resume, r.paused = m, make(chan struct{}), make(chan struct{})
	r.uses, r.declared = make(map[string]int), make(map[string]*operation, len(m.log.named))
	go r.call()
	<-r.paused
	return r
}

//go:noinline
func (r *Run) call() {
	fault := errors.New("the workflow has ended its goroutine")
	defer func() {
		if !r.unwinding {
			r.fault = fleet.Permanent(fault)
		}
		r.executing.Store(false)
		close(r.paused)
	}()
	r.executing.Store(true)
	fault = turn.Call(attempt.Policy{}, func() (err error) {
		if r.result, err = r.m.workflow.run(r, r.m.log.entries[0].Value); err != nil {
			r.failure = runlog.NewError(err)
			if step, ok := errors.AsType[*StepError](err); ok {
				r.culprit = step.Step
			}
		}
		r.exitIfStopped()
		r.checkMarkers()
		return nil
	}).Err
}

// proceed lets the waiting function go on until it pauses again.
func (r *Run) proceed() {
	r.awaited = nil
	r.resume <- struct{}{}
	<-r.paused
}

// unwind ends the function if it waits.
func (r *Run) unwind() {
	if r != nil && r.awaited != nil {
		r.unwinding = true
		r.proceed()
	}
}

// The methods below are for the function's goroutine.

// require parks the run if there is an error.
func (r *Run) require(what, name string, err error) {
	if err != nil {
		r.abort(fleet.Permanent(fmt.Errorf("%s %.250q: %w", what, name, err)))
	}
}

func (r *Run) abort(fault error) {
	if r.enter() {
		r.fault, r.unwinding = fault, true
		runtime.Goexit()
	}
}

// declare finds the entry for the next use of a name, or adds one.
func (r *Run) declare(kind runlog.Kind, name string) (o *operation, isNew bool) {
	if !r.enter() {
		return r.detached(kind, name), false
	}
	r.require(string(kind), name, names.Check("name", name, maxName))
	base := runlog.Name(kind, name, 1)
	if kind != runlog.Change {
		r.uses[base]++
	}
	name = runlog.Name(kind, name, r.uses[base])
	e, found := r.m.log.named[name]
	if !found && r.dry {
		if r.unknown++; r.unknown > closingSteps {
			r.abort(errors.New("the dry run has left the journal"))
		}
		return r.detached(kind, name), false
	} else if !found {
		e = r.add(kind, name)
	} else if e.Kind != kind {
		r.require(string(kind), name, fmt.Errorf("the journal has a %s of that name", e.Kind))
	}
	o = &operation{Entry: e, run: r}
	if r.declared[name] = o; r.m.Verify {
		r.trail = append(r.trail, name)
	}
	return o, !found
}

// closingSteps is how far a run may exceed its limit in order to end.
const closingSteps = 1000

func (r *Run) add(kind runlog.Kind, name string) *runlog.Entry {
	m := r.m
	if kind != runlog.Change {
		r.checkMarkers()
	}
	if over := len(m.log.named) - m.MaxSteps; over >= closingSteps || !m.isClosing() && (over >= 0 || m.log.bytes >= m.MaxBytes) {
		r.require(string(kind), name, m.log.errFull())
	}
	e := m.log.add(&runlog.Entry{Kind: kind, Name: name})
	// A step that a deployment has added must not cut off the way to the compensations.
	catchesUp := kind == runlog.Step && !r.sawCancel && len(r.undos) < m.log.undos
	if m.isClosing() && kind != runlog.Undo && kind != runlog.Change && !catchesUp {
		m.log.end(e, runlog.Cancelled)
	}
	return e
}

// checkMarkers stops code that is about to leave the journal at a marker which it does not have: it would
// take the other branch as well.
func (r *Run) checkMarkers() {
	for _, marker := range r.m.log.markers {
		if r.declared[marker.Name] != nil {
			continue
		}
		before, after := r.m.log.neighbour(marker, -1), r.m.log.neighbour(marker, 1)
		if after != nil && r.declared[after.Name] == nil && (before == nil || r.declared[before.Name] != nil) {
			r.abort(fmt.Errorf("%w: it has %q and then %q; a new step directly before that marker needs a marker of its own", turn.ErrOtherCode, marker.Name, after.Name))
		}
	}
}

// await pauses the function until an operation has ended, and returns its error.
func (r *Run) await(o *operation) error {
	if o.Open() {
		r.awaited = o
		r.executing.Store(false)
		r.paused <- struct{}{}
		<-r.resume
		r.executing.Store(true)
		r.exitIfStopped()
	}
	switch o.State {
	case runlog.Failed:
		r.culprit, o.seenAt = o.Name, cmp.Or(o.seenAt, len(r.declared))
		return &StepError{Step: o.Name, Attempts: o.Attempts, Err: o.Error}
	case runlog.Cancelled:
		r.sawCancel, o.seenAt = true, cmp.Or(o.seenAt, len(r.declared))
		return &StepError{Step: o.Name, Attempts: o.Attempts, Err: ErrCancelled}
	}
	return nil
}
