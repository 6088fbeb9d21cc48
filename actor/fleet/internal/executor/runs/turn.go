package runs

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

// runTurn is one turn of a run. It implements all interfaces of [turn.Turn], which document what package flow may
// expect.
//
// A turn has two kinds of commit. Save commits at once, and leaves the turn's event in the inbox. Suspend and Finish
// only prepare the last commit, which is sent after the turn has returned, and which removes the event.
type runTurn struct {
	executor      *executor
	call          *invoke.Call
	pending       *effects.Step // collects what the next commit will store
	version       int64         // the execution's version before the turn
	begun         bool          // the run's header is stored
	storedEntries int           // how many entries the stored header counts
	hadTimer      bool          // the stored header had a timer when the turn began
	timerDue      int64         // when the run's timer is due, if the timer is surely still set; otherwise 0
	parent        record.Parent // the run's parent, which may cancel it
	// finalReplies are replies to the turn's own event. They wait for the commit that makes the answer final, because
	// another attempt might answer differently.
	finalReplies []store.Reply

	// hasSQLOfStep is true if the next commit has statements that must not share it with those of another step.
	hasSQLOfStep bool

	// executor.CancelIfEnded uses the next five fields on another goroutine.
	interrupted     chan struct{} // closed when a request to cancel waits, or the suspended run was resumed
	interruptOnce   sync.Once
	cancelRequested atomic.Bool // a request to cancel waits
	maybeSuspended  atomic.Bool // a commit has conflicted, so the run may be suspended
	hungSteps       hungSteps
	listener
}

// asTurn returns t in the form that package flow uses.
func (t *runTurn) asTurn() turn.Turn {
	return turn.Turn{Journal: t, Steps: t, Questions: t, Calls: t, Children: t, Inbox: t, Worker: t}
}

// Read implements [turn.Journal]. An unreadable journal parks the event, and any other error makes it wait.
func (t *runTurn) Read(n int) ([]*runlog.Entry, error) {
	entries, err := runlog.Read(t.executor.ctx, t.executor.store.Sync(), t.pending.Commit.Execution, n)
	if err != nil && !errors.Is(err, store.ErrInvalidData) {
		return nil, fault.Unreachable(err)
	}
	return entries, fault.Permanent(err)
}

// Save implements [turn.Journal]. It commits what the turn has collected so far, waits for that commit, and begins an
// empty one.
func (t *runTurn) Save(h runlog.Header, changed []*runlog.Entry) error {
	s, ex := t.pending, t.executor
	// A run's first commit has no version to compare, so it depends on the event still being in the inbox.
	var requiredEvent *store.InboxEntry
	if !t.begun {
		requiredEvent = t.call.Event
	}
	s.Check(t.writeJournal(h, changed, requiredEvent))
	if s.Err != nil {
		return s.Err
	}
	// Once the header records the question, no other attempt will answer it, so its reply is final.
	if h.Holding == t.call.Event.Event.ID {
		for _, r := range t.finalReplies {
			replies.Add(&s.Commit, &t.call.Event.Event, r)
		}
		t.finalReplies = nil
	}
	s.Family.Apply(s.Changed)
	ex.handlers.SaveFamily(&s.Commit)
	// Stop the handler's timeout, by moving it to the last possible time, because the store has a time limit of its own
	// for the commit. Extend restarts it.
	t.call.ExpireAfter(time.Until(record.LastDue))
	committed, err := ex.task.Commit(&s.Commit)
	t.Extend(time.Now())
	// Forget the changes to children. They must not get into a later commit that only parks the run or stores outcomes.
	if err != nil {
		*s.Family = effects.NewFamily(ex.ctx, ex.store.Sync(), ex.handlers.Stored)
	}
	if attempt.Refused(err) {
		return err
	} else if err != nil {
		return fault.Unreachable(err) // This includes a conflict. The next attempt loads the run again.
	}
	t.afterSave(committed.Execution(), h, changed)
	return nil
}

// afterSave follows a successful Save of h and changed. It tells the scheduler and the callers about the commit, and
// begins an empty commit on stored, the run as it is now in the database.
func (t *runTurn) afterSave(stored *store.Execution, h runlog.Header, changed []*runlog.Entry) {
	s, ex := t.pending, t.executor
	if len(s.Commit.Takes) > 0 {
		ex.host.EventsConsumed(s.Commit.Takes)
	}
	if len(s.Commit.Replies) > 0 {
		ex.process.Replies.Deliver(s.Commit.Replies)
	}
	for _, e := range changed {
		delete(ex.stepEffects, e)
	}
	ex.handlers.Stored = stored
	ex.unsavedEntries = nil
	ex.omittable = omission{}
	t.begun = true
	t.storedEntries = h.Entries
	t.hasSQLOfStep = false

	x := s.Commit.Execution
	*x = *stored.Clone() // Overwrite it in place, because the batch has the same pointer.
	s.Commit, s.Changed = store.Commit{Execution: x}, nil
	*s.Family = effects.NewFamily(ex.ctx, ex.store.Sync(), stored)
}

// Suspend implements [turn.Journal]. It prepares the turn's last commit, and sets or stops the run's timer to match
// h.Wake.
func (t *runTurn) Suspend(h runlog.Header, changed []*runlog.Entry) error {
	s := t.pending
	t.executor.cleanupPending = isClosing(h) && !s.Commit.Execution.Status.Finished()
	switch {
	// A Wake of 0 means that the run needs no timer. Any other time is set, unless the timer surely has it already.
	case h.Wake == 0 && t.hadTimer:
		s.Stop(record.RunTimer)
	case h.Wake != t.timerDue:
		s.At(record.RunTimer, time.UnixMicro(h.Wake))
	}
	return t.writeJournal(h, changed, nil)
}

// writeJournal adds the header and the changed entries to the next commit, without sending it. If requiredEvent is not
// nil, the commit fails unless that event is still in the inbox.
func (t *runTurn) writeJournal(h runlog.Header, changed []*runlog.Entry, requiredEvent *store.InboxEntry) error {
	// Remember which entries could be stored separately if this commit fails. Those are the entries that the stored
	// header counts, which leaves out steps that began without a commit. changed is in the journal's order, so they are
	// at its front, and known is their number.
	known, _ := slices.BinarySearchFunc(changed, t.storedEntries, func(e *runlog.Entry, place int) int { return e.Place - place })
	t.executor.runStartID, t.executor.unsavedEntries = h.Start, changed[:known:known]
	t.executor.omittable = omission{effects: h.Dispensable, eventSeq: t.call.Event.Seq}
	return fault.Permanent(runlog.Write(t.executor.store.Sync(), &t.pending.Commit, h, changed, requiredEvent))
}

// failureMember is the JSON member in which the result of a failed child holds its error for the parent.
const failureMember = "$error"

// Finish implements [turn.Journal]. It prepares the commit that ends the run as done, cancelled or failed.
func (t *runTurn) Finish(h runlog.Header, changed []*runlog.Entry, result json.RawMessage) (err error) {
	s, x := t.pending, t.pending.Commit.Execution
	switch {
	case h.Failure == nil:
		s.Check(fault.Permanent(record.KeepShown(x)))
		x.Context, err = record.Pack(result)
		if x.ParentID != "" {
			s.Result(x.Context)
		}
		s.End(store.StatusDone, record.Done, "")
	case h.Cancelled:
		s.End(store.StatusCancelled, record.Cancelled, "")
	default:
		s.End(store.StatusFailed, record.Failed, h.Failure.Error())
		if x.ParentID != "" {
			s.Result(map[string]*runlog.Error{failureMember: h.Failure})
			// The parent acts on the failure, so the child can be retried only together with it.
			h.RetryWithParent, h.RetryFrom = h.RetryFrom, ""
		}
	}
	// The id is reusable. Record how far the inbox has come, so that starts which are already stored join this run
	// instead of beginning another.
	if t.executor.def.LetsStartsJoin(h) && err == nil {
		last, snapshot, err := lookup.LastSeqAndSnapshot(t.executor.ctx, t.executor.store.Sync())
		if err != nil {
			return fault.Unreachable(err)
		}
		h.JoinedUpTo = last
		record.SetJoinedAt(x, last, snapshot)
	}
	s.Check(t.releaseNextRun())
	h.Wake = 0
	return cmp.Or(fault.Permanent(err), t.Suspend(h, changed))
}

// EndedChildren implements [turn.Children].
func (t *runTurn) EndedChildren(open int) (ends []turn.ChildEnd, err error) {
	s := t.pending
	if len(s.Changed) > 0 { // The turn's event is the end of a running child.
		if ends, err = t.takeChildEnd(&s.Event); err != nil {
			return nil, err
		}
	}
	if open-len(ends) <= s.Running() {
		return ends, nil
	}
	// The journal waits for more children than are running, so the event with a child's end must have been discarded.
	// Report every finished child with an error, so that the run does not wait forever.
	rows, err := s.Family.All(s.Changed)
	latest := make(map[string]int64, len(rows)) // Several children may have had the same id, and only the latest counts.
	for _, row := range rows {
		latest[row.ID] = row.Position
	}
	for _, row := range rows {
		if row.Child.Finished && row.Position == latest[row.ID] {
			ends = append(ends, turn.ChildEnd{ID: row.ID, Error: &runlog.Error{Text: "the event with the child's result was discarded"}})
		}
	}
	return ends, err
}

// takeChildEnd returns the end of a child that the event e reports. That child's row must be the first in
// t.pending.Changed.
func (t *runTurn) takeChildEnd(e *store.Event) ([]turn.ChildEnd, error) {
	var c record.Child
	if err := e.Data.Decode(&c); err != nil {
		return nil, fault.Permanent(err)
	}
	t.pending.Changed[0].Child.Result = store.Object{} // The journal stores the result, so the row need not.
	return []turn.ChildEnd{childEnd(c)}, nil
}

// childEnd converts a finished child to the result or error that the workflow's function gets.
func childEnd(c record.Child) turn.ChildEnd {
	end := turn.ChildEnd{ID: c.ID}
	switch c.EndStatus() {
	case store.StatusFailed:
		if _, err := c.Result.Get(failureMember, &end.Error); err != nil || end.Error == nil {
			end.Error = runlog.NewError(errors.New(cmp.Or(c.Error, c.Outcome)))
		}
	case store.StatusCancelled:
		end.Error = runlog.NewError(effects.CancelledAs(c.Outcome))
		end.IsCancelled = true
	default:
		end.Value = json.RawMessage(record.Unpack(c.Result))
	}
	return end
}

// The following short methods are documented in [turn.Inbox], [turn.Worker] and [turn.Steps].

func (t *runTurn) Cancelled() <-chan struct{} { return t.interrupted }
func (t *runTurn) HasCancelRequest() bool     { return t.cancelRequested.Load() }
func (t *runTurn) Life() context.Context      { return t.executor.task.Env.Stopping }
func (t *runTurn) Leaving() bool              { return t.Life().Err() != nil || !t.executor.host.MayStart() }
func (t *runTurn) Extend(from time.Time)      { t.call.ExpireAfter(time.Until(from.Add(t.call.Timeout))) }

func (t *runTurn) Yield(size int) { t.executor.host.Yield(size) }

func (t *runTurn) Fork(ctx context.Context) (join func(), ok bool) { return t.executor.host.Fork(ctx) }

// Resume implements [turn.Worker]. It waits for a worker after Yield.
func (t *runTurn) Resume() bool {
	t.call.ExpireAfter(time.Until(record.LastDue)) // The wait does not count against the turn's timeout.
	defer func() { t.Extend(time.Now()) }()
	return t.executor.host.Resume()
}

func (t *runTurn) Warn(text string, err error) { t.executor.warn(text, err) }

func (t *runTurn) LeavesPath(skipped, next, cause string) {
	t.executor.task.Env.Drops.Add(t.executor.log, t.call.Event, invoke.LeftPath, "skipped", skipped, "next", next, "cause", cause)
}

// warn logs a warning, unless the same text was logged recently for this workflow.
func (ex *executor) warn(text string, err error) {
	if ex.task.Env.News.IsNews(text + "/" + ex.def.Name) {
		ex.log.Warn("flow: "+text, "definition", ex.def.Name, "execution", ex.id, "error", err)
	}
}

// Retrying implements [turn.Steps]. It reports the failed attempt to the log and to the observer.
func (t *runTurn) Retrying(attempt int, err error) {
	t.Warn("a step has failed and will be retried", err)
	t.executor.process.Observer.Failed(t.executor.task.Handling(&t.call.Event.Event, attempt, err), false)
}
