package runs

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/store"
)

// A cancelled run may take several turns to end, and a start that comes meanwhile is for the next run of its id. If that
// start waited in the inbox, it would hold up the events that the run needs. So it is sent again for later, and so are the
// messages behind it. The commit that ends the run gives them their places back.

// putOffFor is when such an event comes back by itself, since an operator or release 0.4 may end the run without that commit.
const nextRunDelay = time.Minute

// putOff sets an event aside for the next run.
func (ex *executor) postponeForNextRun(e *store.InboxEntry) error {
	s := ex.handlers.NewStep(e)
	x := s.Commit.Execution
	record.KeepAsItIs(x)
	record.MarkNextRunWaits(x)
	s.Commit.Sends = append(s.Commit.Sends, record.PutOff(*e, time.Now().Add(nextRunDelay)))
	return ex.handlers.AddStep(s)
}

// releaseNextRun lets the commit that ends a run give the events that were put off their places back.
func (t *runTurn) releaseNextRun() error {
	c := &t.step.Commit
	if !record.NextRunWaits(c.Execution) {
		return nil
	}
	var events []store.InboxEntry
	_, err := t.executor.inbox.FindLasting(t.executor.ctx, func(e *store.InboxEntry) bool {
		if !e.Parked && record.IsPutOff(&e.Event) {
			events = append(events, *e)
		}
		return false
	})
	if err != nil {
		return fault.Unreachable(err)
	}
	// The clocks of the senders may differ, so the numbers tell the order, and all events get the time of the first.
	slices.SortFunc(events, func(a, b store.InboxEntry) int { return cmp.Compare(record.SeqOf(&a), record.SeqOf(&b)) })
	for _, e := range events {
		c.Take(&e)
		c.Sends = append(c.Sends, record.Release(e, record.FirstDue(&events[0])))
	}
	return nil
}
