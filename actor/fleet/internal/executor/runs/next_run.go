package runs

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/store"
)

// A cancelled run may take several turns to end, and a start that arrives meanwhile is meant for the next run of its
// id. If that start waited in the inbox, it would block the events that the cancelled run needs. It is therefore sent
// again with a later due time, and so are the messages behind it. The commit that ends the run makes them due again, in
// their original order.

// nextRunDelay is how far such an event is postponed. The delay must be finite, because an operator may
// end the run without making the event due again.
const nextRunDelay = time.Minute

// postponeForNextRun sends a copy of e that is due later, in the commit that removes e. It also marks the execution, so
// that the messages behind e are postponed too, and releaseNextRun knows that there are events to look for.
func (ex *executor) postponeForNextRun(e *store.InboxEntry) error {
	s := ex.handlers.NewStep(e)
	x := s.Commit.Execution
	record.PrepareUnrelatedCommit(x) // The run does not move, so its stored position must stay valid.
	record.MarkNextRunWaits(x)
	s.Commit.Sends = append(s.Commit.Sends, record.DeferToNextRun(*e, time.Now().Add(nextRunDelay)))
	return ex.handlers.AddStep(s)
}

// releaseNextRun makes the events that were postponed for the next run due again. It adds that to the commit that ends
// this run.
func (t *runTurn) releaseNextRun() error {
	c := &t.pending.Commit
	if !record.NextRunWaits(c.Execution) {
		return nil
	}
	var events []store.InboxEntry
	err := t.executor.visitLasting(func(e *store.InboxEntry) {
		if !e.Parked && record.IsDeferredToNextRun(&e.Event) {
			events = append(events, *e)
		}
	})
	if err != nil {
		return fault.Unreachable(err)
	}
	// Restore the original order. The events' own due times could change it, because the senders' clocks may differ. So
	// they are sent in the order of their original sequence numbers, and all get the due time of the first.
	slices.SortFunc(events, func(a, b store.InboxEntry) int { return cmp.Compare(record.SeqOf(&a), record.SeqOf(&b)) })
	for _, e := range events {
		c.Take(&e)
		c.Sends = append(c.Sends, record.EndDeferral(e, record.FirstDue(&events[0])))
	}
	return nil
}
