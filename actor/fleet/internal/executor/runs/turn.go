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
	"github.com/quorate/quorate/actor/fleet/internal/tables"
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
	// finalReplies are rejections of the turn's own event. They wait for the commit that makes the answer final,
	// because another attempt might answer differently.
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
	entries, err := tables.ReadJournal(t.executor.ctx, t.executor.store.Sync(), t.pending.Commit.Execution, n)
	switch {
	case err == nil:
		return entries, nil
	case errors.Is(err, store.ErrInvalidData):
		return entries, fault.Permanent(err)
	default:
		return nil, fault.Unreachable(err)
	}
}

// Save implements [turn.Journal]. It commits what the turn has collected so far, waits for that commit, and begins an
// empty one. A refusal is returned as it is. Any other error of the commit makes the event wait, and does not count as
// a failed attempt.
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
	// If the turn's event is a question and the header records it as taken, no later attempt will answer it again. Its
	// rejection is then final, and can be stored.
	question := &t.call.Event.Event
	if h.EventInProgress == question.ID {
		for _, r := range t.finalReplies {
			replies.Add(&s.Commit, question, r)
		}
		t.finalReplies = nil
	}
	// Add the rows of the children that have changed. Package handlers does that only for the turn's last commit.
	s.Family.Apply(s.Changed)
	ex.handlers.SaveFamily(&s.Commit)
	t.stopTimeout() // The store has a time limit of its own for the commit.
	committed, err := ex.task.Commit(&s.Commit)
	t.restartTimeout()
	if err != nil {
		// Forget the changes to children. Otherwise they would get into a later commit that only parks the run or
		// stores the outcomes of steps.
		*s.Family = effects.NewFamily(ex.ctx, ex.store.Sync(), ex.handlers.Stored)
		if attempt.Refused(err) {
			return err
		}
		return fault.Unreachable(err) // This includes a conflict. The next attempt loads the run again.
	}
	t.afterSave(committed.Execution(), h, changed)
	return nil
}

// afterSave brings the turn up to date after Save has committed the header h and the entries in changed. It tells the
// scheduler which events are gone, and delivers the replies to the callers in this process. It then begins an empty
// commit based on stored, which is the run as it is now in the database.
func (t *runTurn) afterSave(stored *store.Execution, h runlog.Header, changed []*runlog.Entry) {
	s, ex := t.pending, t.executor
	if len(s.Commit.Takes) > 0 {
		ex.host.EventsConsumed(s.Commit.Takes)
	}
	if len(s.Commit.Replies) > 0 {
		ex.process.Replies.Deliver(s.Commit.Replies)
	}
	// The commit is stored, so drop what was kept to recover from its failure.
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
	*x = *stored.Clone() // Overwrite it in place, because package handlers holds the same pointer.
	s.Commit = store.Commit{Execution: x}
	s.Changed = nil
	*s.Family = effects.NewFamily(ex.ctx, ex.store.Sync(), stored)
}

// Suspend implements [turn.Journal]. It prepares the turn's last commit, and sets or stops the run's timer to match
// h.Wake.
func (t *runTurn) Suspend(h runlog.Header, changed []*runlog.Entry) error {
	s := t.pending
	// executor.Handle passes this on to the scheduler.
	t.executor.cleanupPending = isClosing(h) && !s.Commit.Execution.Status.Finished()
	needsTimer := h.Wake != 0
	isTimerUpToDate := h.Wake == t.timerDue
	switch {
	case t.hadTimer && !needsTimer:
		s.Stop(record.RunTimer)
	case needsTimer && !isTimerUpToDate:
		s.At(record.RunTimer, time.UnixMicro(h.Wake))
	}
	return t.writeJournal(h, changed, noRequiredEvent)
}

// noRequiredEvent is the argument for a write to the journal that does not depend on any event being in the inbox.
var noRequiredEvent *store.InboxEntry

// writeJournal adds the header and the changed entries to the next commit, without sending it. If requiredEvent is not
// nil, the commit fails unless that event is still in the inbox.
func (t *runTurn) writeJournal(h runlog.Header, changed []*runlog.Entry, requiredEvent *store.InboxEntry) error {
	// Remember what is needed to recover if this commit fails.
	ex := t.executor
	ex.runStartID = h.Start
	ex.unsavedEntries = t.alreadyInJournal(changed)
	ex.omittable = omission{effects: h.OmitsIfRefused, eventSeq: t.call.Event.Seq}
	return fault.Permanent(runlog.Write(ex.store.Sync(), &t.pending.Commit, h, changed, requiredEvent))
}

// alreadyInJournal returns the entries in changed that the stored journal already has a place for. Only those can be
// stored separately after a failed commit. That leaves out steps that began without a commit. changed must be in the
// journal's order.
func (t *runTurn) alreadyInJournal(changed []*runlog.Entry) []*runlog.Entry {
	comparePlace := func(e *runlog.Entry, place int) int { return e.Index - place }
	firstNew, _ := slices.BinarySearchFunc(changed, t.storedEntries, comparePlace)
	return slices.Clip(changed[:firstNew])
}

// failureMember is the JSON member in which the result of a failed child holds its error for the parent.
const failureMember = "$error"

// Finish implements [turn.Journal]. It prepares the commit that ends the run as done, cancelled or failed. For a child,
// that commit also carries the result or the failure for the parent.
func (t *runTurn) Finish(h runlog.Header, changed []*runlog.Entry, result turn.Input) (err error) {
	s, x := t.pending, t.pending.Commit.Execution
	hasSucceeded := h.Failure == nil
	isChild := x.ParentID != ""
	switch {
	case hasSucceeded:
		// The result replaces the state from Show in x.Context, so that state is first copied to the history.
		s.Check(fault.Permanent(record.KeepShown(x)))
		record.ResultMark.Set(x, result.Shape)
		x.Context, err = record.Pack(result.JSON)
		if isChild {
			s.Result(x.Context)
		}
		s.End(store.StatusDone, record.Done, "")
	case h.Cancelled:
		s.End(store.StatusCancelled, record.Cancelled, "")
	default:
		s.End(store.StatusFailed, record.Failed, h.Failure.Error())
		if isChild {
			s.Result(map[string]*runlog.Error{failureMember: h.Failure})
			// The parent acts on the failure, so the child can be retried only together with it.
			h.RetryWithParent = h.RetryFrom
			h.RetryFrom = ""
		}
	}
	if t.executor.def.LetsStartsJoin(h) && err == nil {
		if err := t.joinWaitingStarts(&h); err != nil {
			return err
		}
	}
	s.Check(t.releaseNextRun())
	h.Wake = 0 // A finished run needs no timer.
	return cmp.Or(fault.Permanent(err), t.Suspend(h, changed))
}

// joinWaitingStarts makes the starts that are already in the inbox join the run that is ending, instead of beginning
// another run with its id. It records the inbox's last sequence number in the run's header h and in its execution.
func (t *runTurn) joinWaitingStarts(h *runlog.Header) error {
	lastSeq, snapshot, err := lookup.LastSeqAndSnapshot(t.executor.ctx, t.executor.store.Sync())
	if err != nil {
		return fault.Unreachable(err)
	}
	h.JoinedUpTo = lastSeq
	record.SetJoinedAt(t.pending.Commit.Execution, lastSeq, snapshot)
	return nil
}

// EndedChildren implements [turn.Children]. It returns the end that the turn's event reports, if any. If the journal
// still waits for more children than are running, it also reports all finished children with an error.
func (t *runTurn) EndedChildren(runningInJournal int) (ends []turn.ChildEnd, err error) {
	s := t.pending
	// If the turn's event is the end of a running child, package handlers has put that child's row into s.Changed.
	if len(s.Changed) > 0 {
		if ends, err = t.takeChildEnd(&s.Event); err != nil {
			return nil, err
		}
	}
	stillAwaited := runningInJournal - len(ends)
	if stillAwaited <= s.Running() {
		return ends, nil
	}
	// The event with a child's end must have been discarded. Without an error in its place, the run would wait forever.
	rows, err := s.Family.All(s.Changed)
	return appendDiscardedEnds(ends, rows), err
}

// appendDiscardedEnds appends an end to ends for each finished child in rows, with the error that its result was
// discarded.
func appendDiscardedEnds(ends []turn.ChildEnd, rows []store.ChildRow) []turn.ChildEnd {
	latest := make(map[string]int64, len(rows)) // Several children may have had the same id, and only the latest counts.
	for _, row := range rows {
		latest[row.ID] = row.Position
	}
	for _, row := range rows {
		if row.Child.Finished && row.Position == latest[row.ID] {
			discarded := &runlog.Error{Text: "the event with the child's result was discarded"}
			ends = append(ends, turn.ChildEnd{ID: row.ID, Error: discarded})
		}
	}
	return ends
}

// takeChildEnd returns the end of a child that the event e reports, and removes the result from that child's row. The
// row must be the first in t.pending.Changed.
func (t *runTurn) takeChildEnd(e *store.Event) ([]turn.ChildEnd, error) {
	var c record.Child
	if err := e.Data.Decode(&c); err != nil {
		return nil, fault.Permanent(err)
	}
	t.pending.Changed[0].Child.Result = store.Object{} // The journal stores the result, so the row need not.
	end := childEnd(c)
	end.Shape = record.PayloadOf(e).Shape
	return []turn.ChildEnd{end}, nil
}

// childEnd converts a finished child to the result or error that the workflow's function gets.
func childEnd(c record.Child) turn.ChildEnd {
	end := turn.ChildEnd{ID: c.ID}
	switch c.EndStatus() {
	case store.StatusFailed:
		// A child that is a run stores its error in its result: see Finish. Without that, only a text is known.
		_, err := c.Result.Get(failureMember, &end.Error)
		if err != nil || end.Error == nil {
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
	t.stopTimeout() // The wait does not count against the turn's timeout.
	defer t.restartTimeout()
	return t.executor.host.Resume()
}

// stopTimeout keeps the turn from timing out until restartTimeout, by moving its timeout to the last possible time.
func (t *runTurn) stopTimeout() { t.call.ExpireAfter(time.Until(record.LastDue)) }

// restartTimeout gives the turn its whole timeout again.
func (t *runTurn) restartTimeout() { t.Extend(time.Now()) }

func (t *runTurn) Warn(text string, err error) { t.executor.warn(text, err) }

func (t *runTurn) LeavesPath(skipped, next, cause string) {
	ex := t.executor
	ex.task.Env.Drops.Add(ex.log, t.call.Event, invoke.LeftPath, "skipped", skipped, "next", next, "cause", cause)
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
	const isParked = false
	t.executor.process.Observer.Failed(t.executor.task.Handling(&t.call.Event.Event, attempt, err), isParked)
}
