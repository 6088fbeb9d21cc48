package invoke

import (
	"context"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// A job replaces itself by cancelling its own id and then enqueuing. Its own request must not cover that successor, but
// anybody else's must, whether it is stored before or after the job's.

// CancelOwnJob sends a request to cancel the running job of c.
func (c *Call) CancelOwnJob(ctx context.Context) *actor.DoneFuture {
	definition, id := c.Execution()
	sent := c.task.Process.SendUrgent(ctx, definition, id, record.CancelKind, record.OwnCancel{Job: c.Event.Seq})
	c.ownCancel.Store(sent)
	return sent
}

// ReplacedAt returns the number of the latest request by which the job of c has cancelled itself. It returns 0 if there is
// none, or if somebody else has cancelled the job too.
func (c *Call) ReplacedAt() (request int64, _ error) {
	sent := c.ownCancel.Load()
	if sent == nil {
		return 0, nil
	}
	<-sent.Done() // within the store's time limit
	var ofOthers *store.InboxEntry
	err := c.retryRequest(func() (err error) {
		ofOthers, err = c.task.WaitingEvents().FindLasting(c.task.Ctx, func(e *store.InboxEntry) bool {
			if lifecycle.CancelsJob(e, c.Event) {
				request = max(request, e.Seq)
			}
			return lifecycle.InterruptsJob(e, c.Event)
		})
		return err
	})
	if err != nil || ofOthers != nil {
		return 0, err
	}
	return request, nil
}
