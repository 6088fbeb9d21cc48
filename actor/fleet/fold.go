package fleet

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/lookup"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// maxWait is for how long what a handler made may wait for later ones to share its commit.
const maxWait = 100 * time.Millisecond

// unreachable is a failure of the database during a fold. The event waits, and no attempt is counted.
type unreachable struct{ error }

func (u unreachable) Unwrap() error { return u.error }

func isUnreachable(err error) bool {
	_, ok := errors.AsType[unreachable](err)
	return ok
}

// load returns the execution as it is stored, or a new one.
func (t *task) load() (*store.Execution, error) {
	return t.loaded(t.r.store.Load(t.r.ctx, t.id).Await(t.r.ctx))
}

func (t *task) loaded(x *store.Execution, err error) (*store.Execution, error) {
	switch {
	case errors.Is(err, store.ErrNotFound):
		x = record.New(t.q.name, t.id)
		x.Priority = t.q.priority
		return x, nil
	case errors.Is(err, store.ErrInvalidData) && t.q.handler(record.CancelKind) == nil:
		return t.cancelUnreadable(err)
	}
	return x, err
}

// cancelUnreadable ends an execution that cannot be read if a request to cancel waits, since that
// needs no state. Otherwise it returns broken.
func (t *task) cancelUnreadable(broken error) (*store.Execution, error) {
	ctx := t.r.ctx
	cancel, err := t.r.eventsOf(t.q.name, t.id).FindLasting(ctx, func(e *store.InboxEntry) bool {
		return e.Event.Kind == record.CancelKind && !e.Parked && isUrgent(e)
	})
	if cancel == nil {
		return nil, cmp.Or(err, broken)
	}
	if row, err := lookup.Execution(ctx, t.r.store.Sync(), t.id); row.Definition != t.q.name {
		return nil, cmp.Or(err, broken)
	}
	if err := t.r.endUnreadable(ctx, t.id, record.Cancelled, cancel.Seq, broken); err != nil {
		return nil, err
	}
	return t.r.store.Load(ctx, t.id).Await(ctx)
}

// fold is events that one commit handles.
type fold struct {
	events []*store.InboxEntry
	commit store.Commit
	ran    bool // a handler has; otherwise there is nothing to store
	hasSQL bool // the next handler may want to read what it writes

	family family
	tracer *tracer

	failed *store.InboxEntry // the next event, if it failed
	err    error
	halted bool // the next events wait, since the execution is suspended
}

// maxFoldBytes ends a fold of large events, whose results would be too much for one commit.
const maxFoldBytes = 4 << 20

// fold lets handlers run, each on the state that the one before it has left.
func (t *task) fold(events []*store.InboxEntry) *fold {
	f := &fold{events: events[:0:0], commit: store.Commit{Execution: t.state}, family: family{ctx: t.r.ctx, store: t.r.store.Sync(), parent: t.state}}
	f.tracer = t.newTracer()
	if err := f.prefetchChildren(events); isUnreachable(err) { // any other error comes again with its event
		f.failed, f.err = events[0], err
		return f
	}
	began, bytes, started := time.Now(), 0, record.HasStarted(t.state)
	for i, e := range events {
		x, kind := f.commit.Execution, e.Event.Kind
		// Events are dropped only for an end that is stored.
		full := bytes > maxFoldBytes || f.tracer.isFull() || f.hasSQL || f.ran && x.Status.Finished()
		if h := t.q.handler(kind); i > 0 && (full || time.Since(began) > maxWait || h != nil && !h.isQuick() || !t.isOwned()) {
			break // the others wait for the next commit
		}
		bytes += len(e.Event.Data.Raw())
		if t.q.restarts(x, e) {
			f.restart()
			x, started = f.commit.Execution, false
		}
		f.tracer.begin(e)
		first := !started && (!f.ran || record.IsPlaceholder(x))
		replied, stepped := len(f.commit.Replies), false
		switch {
		case e.Err != nil:
			f.err = Permanent(e.Err)
		case t.q.workflow != nil && t.foldForRun(f, e):
		case kind == record.WakeKind && x.DefinitionID == t.q.name && x.Status.Finished():
			f.err = t.completeEnd(f, e)
		case kind == record.WakeKind, e.Name != "" && slices.Contains(f.commit.Stops, e.Name):
			// It has done its work, or is a timer that was stopped.
		case x.DefinitionID != t.q.name:
			f.err = Permanent(fmt.Errorf("the execution is of another definition, %q", x.DefinitionID))
		case x.Status == store.StatusSuspended && !isUrgent(e) && !record.IsHaltedBy(x, e):
			f.halted = true
		case x.Status.Finished() && record.StartsChild(e):
			if x.ParentID == "" { // it has ended before it knew its parent
				s := t.stepFor(f, e)
				s.tellParent()
				f.err = f.add(s)
			}
		case t.q.reuse && record.IsWithdrawn(x, e):
			// It was cancelled with an earlier run.
		case kind == record.CancelKind && !x.Status.Finished():
			f.err = t.cancelStep(f, e, first)
		case x.Status.Finished(), first && !t.q.mayCreate(e):
			f.err = t.stray(x, e)
		default:
			stepped = true
			s := t.stepFor(f, e)
			if f.err = t.step(s, e, first); f.err == nil {
				f.err = f.add(s)
			}
		}
		if record.IsCall(&e.Event) {
			f.tracer.answered(f.err)
			t.answer(f, e, replied, stepped)
		}
		if f.err != nil {
			f.failed = e
		}
		if f.failed != nil || f.halted {
			break
		}
		f.events = append(f.events, e)
		f.commit.Take(e)
		f.tracer.end()
	}
	if t.q.reuse {
		t.markReusable(f)
	}
	f.family.save(&f.commit, func() bool { return t.r.isUpgraded(t.r.ctx, t.q.name) })
	return f
}

// prefetchChildren looks up the children whose ends are among events.
func (f *fold) prefetchChildren(events []*store.InboxEntry) error {
	var ids []string
	for _, e := range events {
		if id := record.EndedChild(&e.Event); id != "" {
			ids = append(ids, id)
		}
	}
	if len(ids) == 0 || f.commit.Execution.Status != store.StatusRunning {
		return nil
	}
	return f.family.prefetch(ids...)
}

// add adds what a step has made, unless it has failed.
func (f *fold) add(s *step) error {
	if s.err != nil {
		return s.err
	}
	f.ran, f.hasSQL = true, s.hasSQL
	f.tracer.add(&s.commit)
	f.family.apply(s.children)
	f.commit.Join(&s.commit)
	return nil
}

var (
	errUnhandled   = errors.New("no process that runs its definition knows this kind of event")
	errFirstParked = errors.New("the event that creates the execution is parked: replay that one first, or both together")
)

// stray decides about an event whose execution has finished or is not there. It is dropped if the
// result is nil.
func (t *task) stray(x *store.Execution, e *store.InboxEntry) error {
	switch {
	case record.IsOwn(e):
		return nil
	case t.q.parkStrays:
		return Permanent(ErrStray)
	case !x.Status.Finished(), t.q.reuse:
		creator, err := t.r.eventsOf(t.q.name, t.id).FindLasting(t.r.ctx, func(other *store.InboxEntry) bool {
			return (other.Parked || isUrgent(other)) && t.q.mayCreate(other) && !record.IsWithdrawn(x, other) // parked, or just replayed
		})
		if err != nil {
			return unreachable{err}
		}
		if creator != nil {
			return Permanent(errFirstParked)
		}
	}
	t.r.drops.add(t.r.log, e)
	return nil
}

// changedOutside is what a wake event carries after another service has changed the status.
type changedOutside struct {
	Outside bool `json:"outside"`
}

// completeEnd handles a wake event for an execution that has finished: whoever ended it may not have
// told its parent, or not all of its children.
func (t *task) completeEnd(f *fold, e *store.InboxEntry) error {
	s := t.stepFor(f, e)
	var changed changedOutside
	if e.Event.Data.Decode(&changed) == nil && changed.Outside {
		s.ended()
	} else if hasChildrenToCancel(s.commit.Execution) {
		s.cancelChildren()
	} else {
		s.answerCallers()
	}
	if len(s.commit.Sends)+len(s.commit.Replies) == 0 {
		return s.err
	}
	return f.add(s)
}

// cancelStep handles a request to cancel. Without an execution it does nothing, unless an event that
// was sent before it would create one.
func (t *task) cancelStep(f *fold, e *store.InboxEntry, first bool) error {
	s := t.stepFor(f, e)
	x := s.commit.Execution
	var creator *store.InboxEntry
	if first && (x.Version == 0 || t.state.Status.Finished()) {
		var err error
		creator, err = t.r.eventsOf(t.q.name, t.id).Find(t.r.ctx, func(other *store.InboxEntry) bool {
			return (other.Seq < e.Seq || isUrgent(other)) && t.q.mayCreate(other) && !record.IsWithdrawn(x, other) // a replay gives a new number
		})
		if err != nil {
			return unreachable{err}
		}
		if creator == nil {
			return nil
		}
		record.Adopt(x, creator)
	}
	if err := t.r.findParent(t.r.ctx, x); err != nil {
		return unreachable{err}
	}
	if err := t.step(s, e, first); err != nil {
		return err
	}
	if first && !x.Status.Finished() { // the first event must not run after the last cleanup
		if creator != nil && !creator.Parked && !creator.At.After(time.Now()) && e.At.Equal(atOnce) {
			return t.cancelLater(e)
		}
		s.end(store.StatusCancelled, record.Cancelled, "")
		record.CancelledUpTo.Set(x, s.spawned()) // children of the cleanup go on
		s.ended()
	}
	if t.q.reuse && x.Status.Finished() {
		record.Withdraw(x, e.Seq)
	}
	if x.Status.Finished() && (t.q.reuse || t.r.answers.Load()) {
		s.send(atOnce, "", t.q.name, t.id, record.WakeKind, nil) // an event in backoff would hold up callers and the next run
	}
	return f.add(s)
}

// cancelLater repeats a request to cancel behind the events that wait. It gets a new key, so that
// nobody takes the second cleanup for a repetition of the first.
func (t *task) cancelLater(e *store.InboxEntry) error {
	ctx := t.r.ctx
	if _, err := t.r.sendEvent(ctx, t.q.name, t.id, record.CancelKind, nil, Once(e.Event.ID)).Await(ctx); err != nil {
		return unreachable{err}
	}
	return nil
}

// stepFor begins the step for an event, on the state that the fold has reached.
func (t *task) stepFor(f *fold, e *store.InboxEntry) *step {
	x := f.commit.Execution.Clone()
	record.Adopt(x, e)
	return &step{id: t.id, attempt: e.Attempts + 1, event: e.Event, commit: store.Commit{Execution: x}, own: &t.own, family: &f.family, definition: t.q.definition}
}

// step lets the handler of an event run. first tells that the execution has handled no event yet.
func (t *task) step(s *step, e *store.InboxEntry, first bool) error {
	x, kind := s.commit.Execution, e.Event.Kind
	if s.first = first; first {
		x.Priority = t.q.priority
		record.Begin(x)
		if err := t.stopOldTimers(s); err != nil {
			return err
		}
	}
	childEnds := record.EndedChild(&e.Event) != ""
	if childEnds {
		// An unknown child changes nothing, but the commit finds out whether this state is the newest.
		if known, err := s.childEnded(&e.Event); err != nil || !known && t.q.workflow == nil { // a turn that was cut short may have noted it
			return err
		}
	}
	nextTick, err := successorOf(x, e)
	if err != nil {
		return err
	}
	switch h := t.q.handlerFor(e); {
	case h != nil:
		if err := t.run(h, s, e); isUnreachable(s.err) {
			return s.err
		} else if err != nil {
			return err
		}
	case kind == record.CancelKind:
		if first {
			record.MarkNoState(x)
		}
		s.end(store.StatusCancelled, record.Cancelled, "")
	case !childEnds || !isUnheard(e) && record.Awaits(x, strings.TrimPrefix(kind, record.ChildPrefix)):
		return errUnhandled
	}
	s.repeat(nextTick)
	if record.IsHaltedBy(x, e) {
		record.GoOn(x) // somebody has mended what it needed
	}
	if x.Status.Finished() {
		s.ended()
	}
	return s.err
}
