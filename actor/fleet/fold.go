package fleet

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/store"
)

// maxWait is for how long what a handler made may wait for later ones to share its commit.
const maxWait = 100 * time.Millisecond

// unreachable is a failure of the database during a fold. The event waits, and no attempt is counted.
type unreachable struct{ error }

func (u unreachable) Unwrap() error { return u.error }

// load returns the execution as it is stored, or a new one.
func (l *line) load() (*store.Execution, error) {
	x, err := l.r.store.Load(l.r.ctx, l.id).Await(l.r.ctx)
	if errors.Is(err, store.ErrNotFound) {
		x = store.NewExecution(l.q.name)
		x.ID, x.Status, x.Priority, x.CreatedAt = l.id, store.StatusRunning, l.q.priority, time.Now()
		return x, nil
	}
	return x, err
}

// isStray reports whether an event is for nobody if there is no execution.
func (l *line) isStray(f *fold, kind string) bool {
	if kind == cancelKind {
		return !f.awaited
	}
	return !l.mayCreate(kind)
}

// mayCreate reports whether an event may create its execution. One whose kind is not known here may do so
// in a newer program.
func (l *line) mayCreate(kind string) bool {
	return l.q.creates(kind) || !isOwnKind(kind) && l.q.handler(kind) == nil
}

// fold is events that one commit handles.
type fold struct {
	events []*store.InboxEntry
	commit store.Commit
	ran    bool // a handler has; otherwise there is nothing to store

	family  *family // the execution's children, if they were needed
	awaited bool    // see isAwaited

	failed *store.InboxEntry // the next event, if it failed
	err    error
	halted bool // the next events wait, since the execution is suspended
}

// fold lets handlers run, each on the state that the one before it has left.
func (l *line) fold(events []*store.InboxEntry) *fold {
	f := &fold{events: events[:0:0], commit: store.Commit{Execution: l.state}}
	if cancel := lastCancel(events); cancel != nil && l.state.Version == 0 {
		var err error
		if f.awaited, err = l.isAwaited(cancel); err != nil {
			f.failed, f.err = events[0], unreachable{err}
			return f
		}
	}
	began := time.Now()
	for i, e := range events {
		x, kind := f.commit.Execution, e.Event.Kind
		if h := l.q.handler(kind); i > 0 && (time.Since(began) > maxWait || h != nil && !h.isQuick() || !l.isOwned()) {
			break // the others wait for the next commit
		}
		switch {
		case e.Err != nil:
			f.failed, f.err = e, Permanent(e.Err)
		case kind == wakeKind, e.Name != "" && slices.Contains(f.commit.Stops, e.Name):
			// It has done its work, or is a timer that was stopped.
		case x.DefinitionID != l.q.name:
			f.failed, f.err = e, Permanent(fmt.Errorf("the execution is of another definition, %q", x.DefinitionID))
		case x.Status == store.StatusSuspended && !e.At.Equal(atOnce) && !isHaltedBy(x, e):
			f.halted = true
		case x.Status.Finished() && !isBirth(x, &e.Event), x.Version == 0 && !f.ran && l.isStray(f, kind):
			if l.q.parkStrays && !isOwnKind(kind) {
				f.failed, f.err = e, Permanent(ErrStray)
			} else if !isOwnKind(kind) && l.r.isNews("strays/"+l.q.name) {
				l.r.log.Warn("fleet: events are dropped whose executions have finished or were never there; WithStraysParked keeps them", "definition", l.q.name, "kind", kind, "execution", l.id)
			}
		default:
			if f.err = l.step(f, e); f.err != nil {
				f.failed = e
			}
		}
		if f.failed != nil || f.halted {
			break
		}
		f.events = append(f.events, e)
		f.commit.Takes = append(f.commit.Takes, e.Seq)
	}
	f.family.store(f.commit.Execution)
	return f
}

var errUnhandled = errors.New("no process that runs its definition knows this kind of event")

// step lets the handler of an event run and adds what it made.
func (l *line) step(f *fold, e *store.InboxEntry) error {
	s := &step{id: l.id, attempt: e.Attempts + 1, event: e.Event, commit: store.Commit{Execution: f.commit.Execution.Clone()}, own: &l.own, family: f.family, definition: l.q.definition}
	x := s.commit.Execution
	if isBirth(x, &e.Event) {
		if err := isChild(x, &e.Event); err != nil {
			return err
		}
	}
	childEnds := strings.HasPrefix(e.Event.Kind, childKind)
	if childEnds {
		known, err := s.childEnded()
		if err != nil {
			return err
		}
		if !known {
			f.ran = true // so a commit finds out whether this state is the newest
			return nil
		}
	}
	h := l.q.handler(e.Event.Kind)
	switch {
	case x.Status.Finished(): // it was cancelled before it began, and its parent has not heard of that
	case h != nil:
		if err := l.run(h, s, e); err != nil {
			return err
		}
	case e.Event.Kind == cancelKind:
		s.end(store.StatusCancelled, "cancelled", "")
	case !childEnds || !isUnheard(e) && x.History.Has(awaits+strings.TrimPrefix(e.Event.Kind, childKind)):
		return errUnhandled
	}
	if isHaltedBy(x, e) {
		goOn(x) // somebody has mended what it needed
	}
	if x.Status.Finished() {
		s.ended()
	}
	if s.err != nil {
		return s.err
	}
	if len(s.children) > 0 {
		f.family = s.relatives()
		for _, c := range s.children {
			f.family.set(c)
		}
	}
	f.ran = true
	f.commit.Join(&s.commit)
	return nil
}

// lastCancel returns the latest request to cancel among events, or nil.
func lastCancel(events []*store.InboxEntry) (cancel *store.InboxEntry) {
	for _, e := range events {
		if e.Event.Kind == cancelKind && (cancel == nil || e.Seq > cancel.Seq) {
			cancel = e
		}
	}
	return cancel
}

// isAwaited reports whether an event that was sent before a request to cancel, and is not handled yet,
// creates the execution.
func (l *line) isAwaited(cancel *store.InboxEntry) (bool, error) {
	creates := func(e store.InboxEntry) bool {
		return e.Seq < cancel.Seq && e.DefinitionID == l.q.name && e.ExecutionID == l.id && l.mayCreate(e.Event.Kind)
	}
	events, err := l.r.store.Sync().Waiting(l.r.ctx, l.id, l.q.name)
	// Waiting does not look through all of a long backlog.
	q := store.InboxQuery{Slots: []int64{store.Slot(l.q.name, l.id), -1}}
	for err == nil && !slices.ContainsFunc(events, creates) {
		if q.After >= cancel.Seq {
			return false, nil
		}
		if events, err = l.r.store.Inbox(l.r.ctx, q).Await(l.r.ctx); len(events) == 0 {
			return false, err
		}
		q.After = events[len(events)-1].Seq
	}
	return err == nil, err
}
