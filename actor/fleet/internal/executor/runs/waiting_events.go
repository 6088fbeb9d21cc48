package runs

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/bell"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// A turn may last long, and its function may wait for messages while steps run. This file lets a turn read and remove
// the events that wait behind its own event.

const (
	// eventsPerRead is how many events are read with one request.
	eventsPerRead = 100
	// pollInterval is how often a turn polls the database if the scheduler does not watch the run's events, because
	// they go to another process's mailbox.
	pollInterval = time.Second
)

// These are the values for the argument wantParked of readUnseen.
const (
	parkedEvents   = true
	unparkedEvents = false
)

// listener is a turn's state for reading the events behind its own.
type listener struct {
	bell     chan struct{}  // signalled by the scheduler when an event arrives
	nextPoll time.Time      // when to look again even without a signal, or zero
	lastPoll time.Time      // when the database was last polled
	seen     map[int64]bool // the sequence numbers of the events that this turn has read
}

// Arrived implements [turn.Inbox].
func (t *runTurn) Arrived() (<-chan struct{}, time.Time) { return t.bell, t.nextPoll }

// Later implements [turn.Inbox]. It reads groups of waiting events until one has an event for the run's function, or
// none is left. isComplete is true if a query of the database has shown that no further event is waiting.
func (t *runTurn) Later(look turn.Look) (events []turn.Event, isComplete bool, err error) {
	t.stopTimeout() // The store has a time limit of its own for the reads.
	defer t.restartTimeout()
	for more := true; more && len(events) == 0; {
		var seqs []int64
		var rows []store.InboxEntry
		seqs, isComplete, err = t.findLater(look)
		if err == nil {
			rows, more, err = t.readUnseen(seqs, unparkedEvents)
		}
		if err != nil {
			return nil, false, t.handleFailedRead(look, err)
		}
		inboxrow.Sort(rows, time.Now(), record.RowOf)
		events = t.eventsForFunction(rows)
		isComplete = isComplete && !more
	}
	return events, isComplete, nil
}

// handleFailedRead decides what Later returns after a read has failed with err. Only a search must succeed, so only
// then is the result an error. Any other read is optional: the failure is logged, another read is scheduled, and the
// result is nil, so that the run's steps continue.
func (t *runTurn) handleFailedRead(look turn.Look, err error) error {
	if look == turn.Search {
		return fault.Unreachable(err)
	}
	t.executor.host.LogUnreachable(err)
	t.nextPoll = time.Now().Add(pollInterval)
	return nil
}

// findLater returns the sequence numbers of the run's due events, possibly with duplicates: those that the scheduler
// knows, and those from the database if the [turn.Look] or the poll interval calls for a query. isComplete is true if
// that query has shown that there are no others.
//
// It also sets up what Arrived returns: it asks the scheduler to ring t.bell for the next event, and sets t.nextPoll.
func (t *runTurn) findLater(look turn.Look) (seqs []int64, isComplete bool, err error) {
	if t.bell == nil { // this is the first read
		t.bell = make(chan struct{}, 1)
		t.lastPoll = time.Now()
	}
	known := t.executor.host.Watch(func() { bell.Ring(t.bell) })
	// A glance relies on the scheduler. It reads the database only if the scheduler does not get the run's events, and
	// then at most once per pollInterval.
	callerWantsQuery := look != turn.Glance
	reliesOnPolling := !known.Watched
	if callerWantsQuery || (reliesOnPolling && t.isPollDue()) {
		t.lastPoll = time.Now()
		searchesBacklog := look == turn.Search
		seqs, isComplete, err = t.executor.inbox.Later(t.executor.ctx, known.UpTo, searchesBacklog)
	}
	t.nextPoll = known.Next
	if reliesOnPolling {
		t.nextPoll = t.lastPoll.Add(pollInterval)
	}
	return append(known.Due, seqs...), isComplete, err
}

func (l *listener) isPollDue() bool { return time.Since(l.lastPoll) >= pollInterval }

// readUnseen reads up to eventsPerRead of the events in seqs, and marks them as seen. It skips the turn's own event and
// those seen before, and reports whether more are left. wantParked says whether the events are parked ones. readUnseen
// overwrites seqs.
func (t *runTurn) readUnseen(seqs []int64, wantParked bool) (rows []store.InboxEntry, more bool, err error) {
	seqs = slices.DeleteFunc(seqs, func(seq int64) bool { return t.seen[seq] || seq == t.call.Event.Seq })
	if len(seqs) == 0 {
		return nil, false, nil
	}
	group := seqs[:min(len(seqs), eventsPerRead)]
	distinct := slices.Compact(slices.Sorted(slices.Values(group)))
	rows, err = t.executor.process.Entries(t.executor.ctx, distinct, wantParked)
	if err != nil {
		return nil, false, err
	}
	if t.seen == nil {
		t.seen = make(map[int64]bool)
	}
	for _, seq := range group {
		t.seen[seq] = true
	}
	return rows, len(seqs) > eventsPerRead, nil
}

// isAwaitedCause reports whether c is the cause of an event that a workflow's function can wait for: a message, a
// question, a reply or the end of a child.
func isAwaitedCause(c turn.Cause) bool {
	return c == turn.Messaged || c == turn.ChildEnded || c == turn.Asked || c == turn.Replied
}

// eventsForFunction returns those of rows that the running turn may pass to the workflow's function. The other events
// stay in the inbox, and get turns of their own.
func (t *runTurn) eventsForFunction(rows []store.InboxEntry) (events []turn.Event) {
	ex, x := t.executor, t.pending.Commit.Execution
	for i := range rows {
		e := &rows[i]
		cause := ex.causeOf(e)
		isAwaited := ex.isForThisRun(e) && isAwaitedCause(cause)
		isForOthers := ex.isForNewerCode(e) || ex.def.IsForNextRun(x, e)
		if !isAwaited || isForOthers {
			continue
		}
		// The verdict is Early for a new run until its first commit. Its first turn is running, so it can take the
		// event.
		switch ex.verdictOn(x, e) {
		case lifecycle.Handle, lifecycle.Collect, lifecycle.Early:
			events = append(events, turn.Event{Cause: cause, InboxEntry: e})
		}
	}
	return events
}

// isForThisRun reports whether e is addressed to the run's definition and id.
func (ex *executor) isForThisRun(e *store.InboxEntry) bool {
	return e.DefinitionID == ex.def.Name && e.ExecutionID == ex.id
}

// Take implements [turn.Inbox]. If e is a message that was sent as a call, the same commit tells its caller that it was
// handled.
func (t *runTurn) Take(e turn.Event) {
	c := &t.pending.Commit
	c.Take(e.InboxEntry)
	if record.IsCall(&e.Event) && e.Cause != turn.Asked {
		// From now on, an execution that this process cancels may have callers that wait for a reply.
		t.executor.process.MayHaveCallers.Store(true)
		replies.Add(c, &e.Event, replies.CallHandled.To(&e.Event))
	}
}

// EndedChild implements [turn.Children]. It marks the child whose end e reports as finished in the next commit, and
// returns that end. It returns nothing if the next commit already changes the child, or if the child is not running.
func (t *runTurn) EndedChild(e turn.Event) ([]turn.ChildEnd, error) {
	s := t.pending
	id := record.EndedChild(&e.Event)
	isAlreadyNoted := slices.ContainsFunc(s.Changed, func(row store.ChildRow) bool { return row.ID == id })
	if isAlreadyNoted {
		return nil, nil
	}
	wasRunning, err := s.ChildEnded(&e.Event)
	if !wasRunning {
		return nil, err
	}
	last := len(s.Changed) - 1
	// ChildEnded has appended the child's row. Move it to the front, where takeChildEnd expects it. It must not stay
	// last, because effects.Step.Spawned takes the number of children from the last row.
	s.Changed = slices.Insert(s.Changed[:last], 0, s.Changed[last])
	return t.takeChildEnd(&e.Event)
}
