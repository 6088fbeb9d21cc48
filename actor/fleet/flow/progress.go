package flow

import (
	"context"
	"encoding/json"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
)

// A step stores the cursors of [fleet.Progress] in its journal entry. It cannot use checkpoints, because they last only
// as long as the event of one turn.

// stepContext is the context of one attempt, and its [invoke.StepEntry].
type stepContext struct {
	context.Context
	step     *operation
	outcomes chan<- outcome
	over     chan struct{} // closed when the machine accepts no more cursors from this attempt
	ended    atomic.Bool

	mu       sync.Mutex
	cursors  map[string]json.RawMessage // the stored cursors; the map is replaced, never changed
	deadline time.Time                  // zero while the step waits for the CPU
}

// startTimeout gives the context its deadline. Call it before the step's code gets the context.
func (c *stepContext) startTimeout() (stop context.CancelFunc) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.deadline = time.Now().Add(c.step.policy.Timeout)
	c.Context, stop = context.WithDeadlineCause(c.Context, c.deadline, fleet.ErrTimeout)
	return stop
}

// earliestDeadline returns the step's deadline, or the one that a step which still waits for the CPU would get now.
func (c *stepContext) earliestDeadline() (deadline time.Time, hasStarted bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.deadline.IsZero() {
		return time.Now().Add(c.step.policy.Timeout), false
	}
	return c.deadline, true
}

// report asks the machine to store a cursor.
type report struct {
	from       *stepContext
	name, text string
	kept       json.RawMessage
	stored     chan error
}

func (c *stepContext) Value(key any) any {
	if key == (invoke.StepEntryKey{}) {
		return c
	}
	return c.Context.Value(key)
}

// end sends the attempt's outcome to the machine. Only the first call counts, which comes either from the step, or from
// an operator who abandons a hung step.
func (c *stepContext) end(o outcome) {
	if !c.ended.Swap(true) {
		c.outcomes <- o
	}
}

func (c *stepContext) Cursor(name string) (string, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	text, found := c.cursors[name]
	return string(text), found
}

func (c *stepContext) Kept() json.RawMessage {
	text, _ := c.Cursor(record.SavedRequestsCursor)
	return json.RawMessage(text)
}

func (c *stepContext) SaveCursor(name, text string, kept json.RawMessage) error {
	r := &report{c, name, text, kept, make(chan error, 1)}
	select {
	case c.outcomes <- outcome{step: c.step, report: r}:
		return <-r.stored
	case <-c.over:
		return fleet.ErrStopped
	}
}

// saveCursor commits the run with a step's cursor.
func (m *machine) saveCursor(r *report) error {
	e := r.from.step.Entry
	if m.executing[e].ctx != r.from {
		m.refuseCursor(r)
		return nil
	}
	next := map[string]json.RawMessage{}
	maps.Copy(next, e.Cursors)
	next[r.name] = json.RawMessage(r.text)
	next[record.SavedRequestsCursor] = r.kept
	if err := checkSize(sizeOfCursors(next)); err != nil {
		r.stored <- fleet.Permanent(err)
		return nil
	}
	e.Cursors = next
	m.log.touch(e)
	if err := m.save(); err != nil {
		m.refuseCursor(r)
		return err
	}
	r.from.mu.Lock()
	defer r.from.mu.Unlock()
	r.from.cursors = next
	r.stored <- nil
	return nil
}

// refuseCursor interrupts a step whose cursor cannot be stored, so that its attempt does not count.
func (m *machine) refuseCursor(r *report) {
	if x := m.executing[r.from.step.Entry]; x.ctx == r.from {
		x.cancel(nil)
	}
	r.stored <- fleet.ErrStopped
}

func sizeOfCursors(cursors map[string]json.RawMessage) (size int) {
	for name, text := range cursors {
		if name != record.SavedRequestsCursor { // that cursor has its own limit
			size += len(name) + len(text)
		}
	}
	return size
}
