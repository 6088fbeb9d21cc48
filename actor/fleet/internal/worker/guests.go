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

// Wake events and requests to cancel are delivered to an execution's owner, so a guest must check every second whether
// its handler has to stop. With the shared queue most handlers run as guests, and separate checks would make up most of
// a fleet's requests. The guests of a process therefore first read their executions and urgent rows together. Only a
// guest whose execution has changed, or has an urgent row, then does the full check.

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

// checkGuests performs the side action CancelIfEnded for several guests at once. It also passes on operators' requests
// to give up their hung handlers. The caller has added one to each guest's sideActions.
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
		return e.ExecutionID == id && feed.RowOf(&e).Class <= inboxrow.Urgent
	})
}

// finishGuestCheck waits for the load of a guest's execution, does the full check if the execution has changed or may
// have an urgent event, and reports the result to the core. givenUp lists the events whose handlers are to be abandoned
// if they hang.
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

// givenUpIn returns the sequence numbers of the events whose hung handlers the wake events in rows ask to give up. A
// wake event without such a request contributes 0, which matches no event.
func givenUpIn(rows []store.InboxEntry) (seqs []int64) {
	for i := range rows {
		if e := &rows[i]; feed.RowOf(e).Class == inboxrow.Wake {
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
