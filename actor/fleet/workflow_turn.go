package fleet

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/turn"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/store"
)

// runTurn implements [turn.Turn].
type runTurn struct {
	call     *call
	step     *step
	version  int64 // of the execution before the turn
	begun    bool  // the run's header is stored
	hadTimer bool
	timer    int64 // when it is due, if it is surely still set

	cancelled chan struct{}
	cancel    sync.Once
}

func (t *runTurn) Read(n int) ([]*runlog.Entry, error) {
	r := t.call.task.r
	entries, err := runlog.Read(r.ctx, r.store.Sync(), t.step.commit.Execution, n)
	if err != nil && !errors.Is(err, store.ErrInvalidData) {
		return nil, unreachable{err}
	}
	return entries, Permanent(err)
}

func (t *runTurn) Save(h runlog.Header, changed []*runlog.Entry) error {
	s, task := t.step, t.call.task
	r, x := task.r, s.commit.Execution
	var needs *store.InboxEntry
	if !t.begun {
		needs = t.call.event
	}
	if s.fail(t.write(h, changed, needs)); s.err != nil {
		return s.err
	}
	s.family.apply(s.children)
	s.family.save(&s.commit, func() bool { return r.isUpgraded(r.ctx, task.q.name) })
	t.call.expireAfter(time.Until(record.LastDue)) // the store has a time limit of its own
	committed, err := r.store.Commit(r.ctx, &s.commit).Await(r.ctx)
	t.Extend(time.Now())
	if attempt.Refused(err) {
		return err
	} else if err != nil {
		return unreachable{err} // also for a conflict: the next attempt reads again
	}
	t.begun, task.state, task.unsaved = true, committed.Execution(), nil
	*x = *task.state.Clone() // in place, since the fold holds it
	s.commit, s.children = store.Commit{Execution: x}, nil
	*s.family = family{ctx: r.ctx, store: r.store.Sync(), parent: task.state}
	return nil
}

func (t *runTurn) Suspend(h runlog.Header, changed []*runlog.Entry) error {
	switch s := t.step; {
	case h.Wake == 0 && t.hadTimer:
		s.Stop(record.RunTimer)
	case h.Wake != t.timer:
		s.At(record.RunTimer, time.UnixMicro(h.Wake))
	}
	return t.write(h, changed, nil)
}

func (t *runTurn) write(h runlog.Header, changed []*runlog.Entry, needs *store.InboxEntry) error {
	task := t.call.task
	task.unsaved = changed
	return Permanent(runlog.Write(task.r.store.Sync(), &t.step.commit, h, changed, needs))
}

// keepOutcomes stores only the outcomes of steps from a commit that cannot be stored, so that those steps
// do not run again. It returns the refusal, unless the database fails.
func (t *task) keepOutcomes(refusal error) error {
	outcomes := slices.DeleteFunc(t.unsaved, func(e *runlog.Entry) bool {
		return e.Kind != runlog.Step && e.Kind != runlog.Undo || e.State != runlog.Done && e.State != runlog.Failed
	})
	if t.unsaved = nil; len(outcomes) == 0 {
		return refusal
	}
	c := &store.Commit{Execution: t.state.Clone()}
	h, _, err := runlog.HeaderOf(t.state) // it counts them, since a commit goes before each step
	if err := cmp.Or(err, runlog.Write(t.r.store.Sync(), c, h, outcomes, nil)); err != nil {
		return errors.Join(refusal, err)
	}
	switch committed, err := t.r.store.Commit(t.r.ctx, c).Await(t.r.ctx); {
	case err == nil:
		t.state = committed.Execution()
	case !attempt.Refused(err):
		return unreachable{err}
	}
	return refusal
}

// failureMember is where the result of a failed run holds its error for the parent.
const failureMember = "$error"

func (t *runTurn) Finish(h runlog.Header, changed []*runlog.Entry, result json.RawMessage) (err error) {
	s, x := t.step, t.step.commit.Execution
	switch {
	case h.Failure == nil:
		if x.Context, err = record.Pack(result); x.ParentID != "" {
			s.Result(x.Context)
		}
		s.Finish(record.Done)
	case h.Cancelled:
		s.Cancel(record.Cancelled)
	default:
		if s.Fail(h.Failure); x.ParentID != "" {
			s.Result(map[string]*runlog.Error{failureMember: h.Failure})
			h.RetryFrom = "" // the parent acts on the failure
		}
	}
	h.Wake = 0
	return cmp.Or(Permanent(err), t.Suspend(h, changed))
}

func (t *runTurn) Spawn(key, definition string, input json.RawMessage) string {
	s := t.step
	data, err := record.Pack(input)
	s.fail(Permanent(err))
	// The same event may spawn other children when it is handled again after a Save.
	defer func(id string, events int) { s.event.ID, s.events = id, events }(s.event.ID, s.events)
	s.event.ID, s.events = key, 0
	return s.Spawn(definition, data)
}

func (t *runTurn) CancelChildren() {
	s := t.step
	if s.Running() == 0 {
		return
	}
	running, err := s.family.firstRunning(0, s.Running(), s.children)
	s.fail(err)
	for _, row := range running {
		s.send(atOnce, "", row.Child.RootPath, row.ID, record.CancelKind, nil)
	}
}

func (t *runTurn) EndedChildren(open int) (ends []turn.ChildEnd, err error) {
	s := t.step
	if len(s.children) > 0 { // the event is the end of a running child
		var c Child
		if err := s.event.Data.Decode(&c); err != nil {
			return nil, Permanent(err)
		}
		ends = append(ends, childEnd(c))
		s.children[0].Child.Result = store.Object{} // the journal has it
	}
	if open-len(ends) <= s.Running() {
		return ends, nil
	}
	rows, err := s.family.all(s.children)
	for _, row := range rows {
		if row.Child.Finished {
			ends = append(ends, turn.ChildEnd{ID: row.ID, Error: &runlog.Error{Text: "the event with the child's result was discarded"}})
		}
	}
	return ends, err
}

func childEnd(c Child) turn.ChildEnd {
	end := turn.ChildEnd{ID: c.ID}
	switch c.Outcome {
	case record.Failed:
		if _, err := c.Result.Get(failureMember, &end.Error); err != nil || end.Error == nil {
			end.Error = runlog.NewError(errors.New(cmp.Or(c.Error, c.Outcome)))
		}
	case record.Cancelled, record.Terminated, record.Discarded, record.Deleted:
		end.Error = runlog.NewError(cancelledAs(c.Outcome))
	default:
		end.Value = unpackJSON(c.Result)
	}
	return end
}

func cancelledAs(outcome string) error {
	if outcome == record.Cancelled {
		return runlog.ErrCancelled
	}
	return fmt.Errorf("%w: %s", runlog.ErrCancelled, outcome)
}

func (t *runTurn) Cancelled() <-chan struct{} { return t.cancelled }
func (t *runTurn) Life() context.Context      { return t.call.task.r.stopping }
func (t *runTurn) Leaving() bool              { return t.Life().Err() != nil || !t.call.task.isOwned() }
func (t *runTurn) Extend(from time.Time)      { t.call.expireAfter(time.Until(from.Add(t.call.timeout))) }

func (t *runTurn) Warn(text string, err error) {
	if task := t.call.task; task.r.isNews(text + "/" + task.q.name) {
		task.r.log.Warn("flow: "+text, "definition", task.q.name, "execution", task.id, "error", err)
	}
}

func (t *runTurn) Retrying(attempt int, err error) {
	t.Warn("a step has failed and will be retried", err)
	task, e := t.call.task, &t.call.event.Event
	task.r.observer.Failed(Handling{Definition: task.q.name, Execution: task.id, Kind: e.Kind, Key: e.ID, Attempt: attempt, Traceparent: record.TraceOf(e), Err: err}, false)
}

var errNoTurn = errors.New("the turn has not begun")

// interrupt tells a turn of a request to cancel, and stops it if its execution was terminated.
func (w *workflow) interrupt(task *task) error {
	found, _ := w.turns.Load(task)
	t, ok := found.(*runTurn)
	if !ok {
		return errNoTurn // the scheduler asks again
	}
	r := task.r
	x, err := r.store.Load(r.ctx, task.id).Await(r.ctx)
	if err == nil && x.Status.Finished() && x.Version != t.version {
		task.cancel()
		return nil
	} else if err != nil && !errors.Is(err, store.ErrNotFound) {
		return err
	}
	request, err := r.eventsOf(task.q.name, task.id).FindLasting(r.ctx, func(e *store.InboxEntry) bool {
		return e.Event.Kind == record.CancelKind && !e.Parked && isUrgent(e) && e.Seq > t.call.event.Seq
	})
	if request != nil {
		t.cancel.Do(func() { close(t.cancelled) })
	}
	return err
}
