package runs

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/base/bell"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// This file lets a turn take events besides its own.

const (
	// chunk is how many are read at a time.
	eventsPerRead = 100
	// pollInterval is how often a turn asks for events that go to another process's mailbox.
	pollInterval = time.Second
)

// listener is what a turn knows of those events.
type listener struct {
	bell     chan struct{}
	nextPoll time.Time      // when to look again although the bell is silent, or zero
	lastPoll time.Time      // the database, last
	seen     map[int64]bool // were read by this turn
}

func (t *runTurn) Arrived() (<-chan struct{}, time.Time) { return t.bell, t.nextPoll }

func (t *runTurn) Later(look turn.Look) (events []turn.Event, all bool, err error) {
	t.call.ExpireAfter(time.Until(record.LastDue)) // the store has a time limit of its own
	defer func() { t.Extend(time.Now()) }()
	for more := true; more && len(events) == 0; {
		var seqs []int64
		var rows []store.InboxEntry
		if seqs, all, err = t.findLater(look); err == nil {
			rows, more, err = t.readUnseen(seqs, false)
		}
		if err != nil && look == turn.Search {
			return nil, false, fault.Unreachable(err)
		} else if err != nil { // no reason to interrupt steps
			t.executor.host.Unreachable(err)
			t.nextPoll = time.Now().Add(pollInterval)
			return nil, false, nil
		}
		inboxrow.Sort(rows, time.Now(), feed.RowOf)
		events, all = t.eventsForFunction(rows), all && !more
	}
	return events, all, nil
}

// findLater returns the numbers of due events, and whether it has made sure that there are no others.
func (t *runTurn) findLater(look turn.Look) (seqs []int64, all bool, err error) {
	if t.bell == nil {
		t.bell, t.lastPoll = make(chan struct{}, 1), time.Now()
	}
	outlook := t.executor.host.Watch(func() { bell.Ring(t.bell) })
	if look != turn.Glance || !outlook.Watched && time.Since(t.lastPoll) >= pollInterval {
		t.lastPoll = time.Now()
		seqs, all, err = t.executor.inbox.Later(t.executor.ctx, outlook.UpTo, look == turn.Search)
	}
	t.nextPoll = outlook.Next
	if !outlook.Watched {
		t.nextPoll = t.lastPoll.Add(pollInterval)
	}
	return append(outlook.Due, seqs...), all, err
}

// readUnseen reads the first rows that the turn has not read yet, and reports whether there are more.
func (t *runTurn) readUnseen(seqs []int64, parked bool) (rows []store.InboxEntry, more bool, err error) {
	seqs = slices.DeleteFunc(seqs, func(seq int64) bool { return t.seen[seq] || seq == t.call.Event.Seq })
	if len(seqs) == 0 {
		return nil, false, nil
	}
	first := seqs[:min(len(seqs), eventsPerRead)]
	if rows, err = t.executor.process.Entries(t.executor.ctx, slices.Compact(slices.Sorted(slices.Values(first))), parked); err != nil {
		return nil, false, err
	}
	if t.seen == nil {
		t.seen = make(map[int64]bool)
	}
	for _, seq := range first {
		t.seen[seq] = true
	}
	return rows, len(seqs) > eventsPerRead, nil
}

// isNews reports whether the events of a cause are those that a function waits for.
func isAwaitedCause(c turn.Cause) bool {
	return c == turn.Messaged || c == turn.ChildEnded || c == turn.Asked || c == turn.Replied
}

// forRun returns such events among rows. The other events keep their own turns.
func (t *runTurn) eventsForFunction(rows []store.InboxEntry) (events []turn.Event) {
	ex := t.executor
	for i := range rows {
		e := &rows[i]
		isOurs := e.DefinitionID == ex.def.Name && e.ExecutionID == ex.id
		cause := ex.causeOf(e)
		isForOthers := ex.isForNewerCode(e) || ex.def.IsForNextRun(t.step.Commit.Execution, e)
		if isOurs && isAwaitedCause(cause) && !isForOthers {
			switch ex.def.Decide(t.step.Commit.Execution, false, nil, e) {
			case lifecycle.Handle, lifecycle.Collect, lifecycle.Early: // early only until the turn's first commit
				events = append(events, turn.Event{Cause: cause, InboxEntry: e})
			}
		}
	}
	return events
}

func (t *runTurn) Take(e turn.Event) {
	c := &t.step.Commit
	c.Take(e.InboxEntry)
	if record.IsCall(&e.Event) && e.Cause != turn.Asked {
		t.executor.process.Answers.Store(true)
		replies.Add(c, &e.Event, replies.CallHandled.To(&e.Event))
	}
}

func (t *runTurn) EndedChild(e turn.Event) ([]turn.ChildEnd, error) {
	s := t.step
	if id := record.EndedChild(&e.Event); slices.ContainsFunc(s.Changed, func(row store.ChildRow) bool { return row.ID == id }) {
		return nil, nil
	}
	if known, err := s.ChildEnded(&e.Event); !known {
		return nil, err
	}
	last := len(s.Changed) - 1
	s.Changed = slices.Insert(s.Changed[:last], 0, s.Changed[last]) // the last one tells how many were spawned
	return t.endOfFirstChanged(&e.Event)
}
