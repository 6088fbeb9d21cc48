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

// Wake events and requests to cancel go to the owner, so a guest has to check each second whether it must stop. In the
// line most handlers run as guests, and their checks would be most of a fleet's requests. So the guests of a process
// first look together whether anything has happened, and only those check whose execution has news.

// sighting is what the last look has shown of a guest's execution.
type versionWatch struct {
	version int64 // 0 if it was not stored
	// checks is how many are still to follow its last change. The second one is for a handler that had not come far
	// enough to be told at the first.
	checksLeft int
}

const urgentPageSize = 1000

// checkGuests does the chore Check for tasks.
func (w *worker) checkGuests(guests []*task) {
	ids := make([]string, len(guests))
	loads := make([]*actor.Future[*store.Execution], len(guests))
	for i, t := range guests {
		ids[i] = t.invoker.ID
		loads[i] = w.process.Store.Load(w.ctx, ids[i])
	}
	rows, inboxErr := feed.ReadTimed(source.New(w.ctx, w.process.Store).Inbox, ids, inboxrow.DelegatedAt, urgentPageSize)
	givenUp := givenUpIn(rows)
	for i, t := range guests {
		isUrgentForGuest := func(e store.InboxEntry) bool {
			return e.ExecutionID == ids[i] && feed.RowOf(&e).Class <= inboxrow.Urgent
		}
		mayHaveUrgentEvent := inboxErr != nil || slices.ContainsFunc(rows, isUrgentForGuest)
		go func() {
			defer t.sideActions.Done()
			t.versionWatch.update(loads[i].Await(w.ctx))
			ok := true
			if mayHaveUrgentEvent || t.versionWatch.checksLeft > 0 {
				ok = t.attempt.DoSideAction(sched.CancelIfEnded)
			}
			if ok {
				t.versionWatch.checksLeft = max(0, t.versionWatch.checksLeft-1)
			}
			w.withCore(func(c *sched.Core) {
				for _, seq := range givenUp {
					c.AbandonIfStuck(t.invoker.Scheduled, seq)
				}
				c.SideActionDone(t.invoker.Scheduled, sched.CancelIfEnded, ok)
			})
		}()
	}
}

// givenUpIn returns the events whose hung handlers an operator has asked to call again.
func givenUpIn(rows []store.InboxEntry) (seqs []int64) {
	for i := range rows {
		if e := &rows[i]; feed.RowOf(e).Class == inboxrow.Wake {
			seqs = append(seqs, record.WakeIn(e).GivenUp)
		}
	}
	return seqs
}

// note takes the result of a load.
func (s *versionWatch) update(x *store.Execution, err error) {
	var version int64
	if err == nil {
		version = x.Version
	}
	hasFailed := err != nil && !errors.Is(err, store.ErrNotFound)
	if hasFailed || version != s.version {
		*s = versionWatch{version: version, checksLeft: 2}
	}
}
