package flow

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/turn"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/store"
)

// execution is an attempt of a step that is under way.
type execution struct {
	cancel   context.CancelFunc
	deadline time.Time
	hung     bool         // it has ignored the deadline
	ended    *atomic.Bool // whoever sets it sends the outcome: the step, or an operator who gives it up
}

// outcome is how an attempt has ended.
type outcome struct {
	step        *operation
	value       json.RawMessage
	failure     attempt.Failure
	interrupted bool // its failure does not count
}

// longTurn is when a run makes way, between two steps, for its other events and for other runs.
const longTurn = 5 * time.Second

// mayStart reports whether this turn may start another step.
func (m *machine) mayStart() bool {
	return m.parking == nil && !m.turn.Leaving() && (len(m.executing) > 0 || m.since.IsZero() || time.Since(m.since) < longTurn)
}

// launch starts the children and steps that are due. A commit goes before each step. It stores what the
// step rests on, and proves that no other process has moved the run.
func (m *machine) launch() error {
	if err := m.spawnChildren(); err != nil || !m.mayStart() {
		return err
	}
	var due []*operation
	now := time.Now().UnixMicro()
	for _, o := range m.run.queue {
		if len(m.executing)+len(due) < maxParallel && !m.isExecuting(o) && o.Due <= now {
			if m.log.bytes >= m.MaxBytes && !m.isClosing() { // it was declared before the results of others came
				m.parking = fleet.Permanent(fmt.Errorf("step %q: %w", o.Name, m.log.errFull()))
				return nil
			}
			if o.Kind == runlog.Undo && o.Attempts == 0 && o.Due == 0 {
				o.Began = now // until here, when it was registered
			}
			o.Due, due = 0, append(due, o)
			m.log.set(o.Entry, runlog.Running)
		}
	}
	if len(due) == 0 {
		return nil
	}
	if err := m.save(); err != nil {
		return err
	}
	m.since = cmp.Or(m.since, time.Now())
	for _, o := range due {
		deadline := time.Now().Add(o.policy.Timeout)
		ctx, cancel := context.WithDeadlineCause(m.ctx, deadline, fleet.ErrTimeout)
		x := execution{cancel: cancel, deadline: deadline, ended: new(atomic.Bool)}
		m.executing[o.Entry] = x
		go execute(ctx, o, m.keyPrefix+o.KeySuffix(), x.ended, m.outcomes)
	}
	return nil
}

// spawnChildren leaves only open steps in the queue.
func (m *machine) spawnChildren() error {
	for _, o := range m.run.queue {
		if o.Kind == runlog.Child && o.State == runlog.Waiting {
			o.Child = m.turn.Spawn(m.keyPrefix+o.Name, o.definition, o.input)
			m.log.children[o.Child], m.unsaved = o.Entry, true
			m.log.set(o.Entry, runlog.Running)
			m.log.changedBytes, o.input = m.log.changedBytes+len(o.input), nil
			if err := m.saveIfLarge(); err != nil {
				return err
			}
		}
	}
	m.run.queue = slices.DeleteFunc(m.run.queue, func(o *operation) bool { return o.Kind == runlog.Child || !o.Open() })
	return nil
}

func (m *machine) isExecuting(o *operation) bool {
	_, found := m.executing[o.Entry]
	return found
}

var errExited = errors.New("the step has ended its goroutine")

//go:noinline
func execute(ctx context.Context, o *operation, key string, ended *atomic.Bool, outcomes chan<- outcome) {
	out := outcome{step: o, failure: attempt.Failure{Err: mistake{errExited}}}
	defer func() {
		if !ended.Swap(true) {
			outcomes <- out
		}
	}()
	out.failure = turn.Call(o.policy, func() (err error) {
		out.value, err = o.do(ctx, key)
		return err
	})
	if err := out.failure.Err; err != nil && errors.Is(context.Cause(ctx), fleet.ErrTimeout) {
		out.failure.Err = fmt.Errorf("%w: %w", fleet.ErrTimeout, err)
	} else {
		out.interrupted = ctx.Err() != nil
	}
}

// extendTimeout leaves the handler's timeout for code that ignores the end of its context.
func (m *machine) extendTimeout() {
	last := time.Now()
	for _, x := range m.executing {
		if x.deadline.After(last) {
			last = x.deadline
		}
	}
	m.turn.Extend(last)
}

// collect records an outcome and all others that are ready, so that they share a commit.
func (m *machine) collect(o outcome) error {
	for {
		m.record(o)
		if err := m.saveIfLarge(); err != nil {
			return err
		}
		select {
		case o = <-m.outcomes:
		default:
			return nil
		}
	}
}

func (m *machine) record(o outcome) {
	e := o.step.Entry
	m.executing[e].cancel()
	delete(m.executing, e)
	m.unsaved, m.heard = true, min(m.heard, time.Now().UnixMicro()-1) // it may have sent a message this very moment
	switch {
	case o.failure.Err == nil:
		e.Attempts++
		m.log.succeed(e, o.value)
	case o.interrupted:
		m.log.set(e, runlog.Waiting)
	default:
		m.recordFailure(o.step, o.failure)
	}
}

func (m *machine) recordFailure(o *operation, f attempt.Failure) {
	_, mistaken := errors.AsType[mistake](f.Err)
	if panicked, ok := errors.AsType[*actor.PanicError](f.Err); ok {
		_, mistaken = panicked.Value.(mistake)
		m.turn.Warn("a step panics", fmt.Errorf("step %q: %w\n%s", o.Name, f.Err, panicked.Stack))
	}
	next := f.Next(store.InboxEntry{Attempts: o.Attempts - o.Forgiven}, time.Now(), rand.Float64())
	if o.Attempts = o.Forgiven + next.Attempts; f.Kind != attempt.Snooze {
		o.Error = runlog.NewError(f.Err)
	}
	switch last := next.Parked; {
	case mistaken, last && o.Kind == runlog.Undo, last && o.policy.Halt && f.Kind != attempt.Permanent:
		m.log.set(o.Entry, runlog.Parked)
		// Only the text, since the step's error says nothing about the turn's event.
		m.parking = cmp.Or(m.parking, fleet.Permanent(fmt.Errorf("step %q: %s", o.Name, f.Err.Error())))
	case last:
		m.log.end(o.Entry, runlog.Failed)
		m.turn.Warn("a step has failed for good", fmt.Errorf("step %q: %w", o.Name, f.Err))
	default:
		if f.Kind != attempt.Snooze {
			m.turn.Retrying(o.Attempts, fmt.Errorf("step %q: %w", o.Name, f.Err))
		}
		o.Due = next.RetryAt.UnixMicro()
		m.log.set(o.Entry, runlog.Waiting)
	}
}

// stopSteps cancels the executing steps and waits for them. One that succeeds all the same is done.
func (m *machine) stopSteps() error {
	for _, x := range m.executing {
		x.cancel()
	}
	for len(m.executing) > 0 {
		m.extendTimeout()
		if err := m.collect(<-m.outcomes); err != nil {
			return err
		}
	}
	return nil
}

// windDown keeps the outcomes of steps after somebody else has changed the run. While it is suspended, those
// that execute may finish.
func (m *machine) windDown() {
	suspended, cancelled := m.turn.Rescue(m.log.takeChanged()), m.turn.Cancelled()
	for len(m.executing) > 0 {
		if !suspended {
			for _, x := range m.executing {
				x.cancel()
			}
		}
		m.extendTimeout()
		select {
		case o := <-m.outcomes:
			m.record(o)
			suspended = m.turn.Rescue(m.log.takeChanged()) && suspended
		case <-cancelled:
			suspended, cancelled = false, nil
		}
	}
}

// abandonSteps is stopSteps for a turn that can store nothing more.
func (m *machine) abandonSteps() {
	for _, x := range m.executing {
		x.cancel()
	}
	for range m.executing {
		<-m.outcomes
	}
}
