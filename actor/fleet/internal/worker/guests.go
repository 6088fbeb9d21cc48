package worker

import (
	"errors"
	"slices"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/source"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// A guest is a task for an execution that another process owns. Wake events and requests to cancel are delivered to the
// owner, so a guest must check every second whether its handler has to stop. With the shared queue most handlers run as
// guests, and separate checks would make up most of a fleet's requests. The guests of a process therefore first read
// their executions and urgent rows together. Only a guest whose execution has changed, or has an urgent row, then does
// the full check, which is the side action CancelIfEnded.

// versionWatch tracks the version of a guest's execution, to decide whether the guest needs a full check.
type versionWatch struct {
	version int64 // as of the latest load; 0 if the execution did not exist
	// checksLeft is how many full checks are still due after the latest change. A change causes two, because at the
	// first the handler may not have got far enough to be cancelled.
	checksLeft int
}

// checksPerChange is the value of versionWatch.checksLeft after a change.
const checksPerChange = 2

// urgentPageSize is the page size for reading the guests' urgent rows.
const urgentPageSize = 1000

// checkGuests starts the shared reads for several guests: it loads their executions, and reads their urgent rows. It
// then runs finishGuestCheck for each guest in a new goroutine. The caller has added one to each guest's sideActions,
// which finishGuestCheck marks as done.
func (w *worker) checkGuests(guests []*task) {
	ids := make([]string, len(guests))
	loads := make([]*actor.Future[*store.Execution], len(guests))
	for i, t := range guests {
		ids[i] = t.invoker.ID
		loads[i] = w.process.Store.Load(w.ctx, ids[i])
	}
	// Urgent and delegated rows have the two earliest due times, so a read up to DelegatedAt selects only those.
	inbox := source.New(w.ctx, w.process.Store).Inbox
	rows, inboxErr := feed.ReadTimed(inbox, ids, inboxrow.DelegatedAt, urgentPageSize)
	givenUp := givenUpIn(rows)
	for i, t := range guests {
		mayHaveUrgentEvent := inboxErr != nil || hasUrgentEvent(rows, ids[i])
		go t.finishGuestCheck(loads[i], mayHaveUrgentEvent, givenUp)
	}
}

// hasUrgentEvent reports whether rows has a wake event, a request to cancel or a replayed event for the execution id.
func hasUrgentEvent(rows []store.InboxEntry, id string) bool {
	return slices.ContainsFunc(rows, func(e store.InboxEntry) bool {
		return e.ExecutionID == id && record.RowOf(&e).Class <= inboxrow.Urgent
	})
}

// finishGuestCheck waits for the load of a guest's execution, does the full check if the execution has changed recently
// or may have an urgent event, and reports the result to the core. givenUp holds the sequence numbers of the events
// whose hung handlers an operator wants abandoned. It covers all guests, and the core ignores the events of other
// tasks.
func (t *task) finishGuestCheck(load *actor.Future[*store.Execution], mayHaveUrgentEvent bool, givenUp []int64) {
	defer t.sideActions.Done()
	t.versionWatch.update(load.Await(t.w.ctx))
	hasChanged := t.versionWatch.checksLeft > 0
	succeeded := true
	if hasChanged || mayHaveUrgentEvent {
		succeeded = t.attempt.DoSideAction(sched.CancelIfEnded)
	}
	if hasChanged && succeeded {
		t.versionWatch.checksLeft--
	}
	t.w.withCore(func(c *sched.Core) {
		for _, seq := range givenUp {
			c.AbandonIfStuck(t.invoker.Scheduled, seq)
		}
		c.SideActionDone(t.invoker.Scheduled, sched.CancelIfEnded, succeeded)
	})
}

// givenUpIn returns the GivenUp field of each wake event in rows. An operator sets that field to an event's sequence
// number, to have the event's hung handler abandoned. In other wake events the field is 0, which matches no event.
func givenUpIn(rows []store.InboxEntry) (seqs []int64) {
	for i := range rows {
		if e := &rows[i]; record.RowOf(e).Class == inboxrow.Wake {
			seqs = append(seqs, record.WakeIn(e).GivenUp)
		}
	}
	return seqs
}

// update records the result of loading the execution. A new version or a failed load makes two full checks due.
func (v *versionWatch) update(x *store.Execution, err error) {
	var version int64 // stays 0 if the execution does not exist
	if err == nil {
		version = x.Version
	}
	hasFailed := err != nil && !errors.Is(err, store.ErrNotFound)
	if hasFailed || version != v.version {
		*v = versionWatch{version: version, checksLeft: checksPerChange}
	}
}
