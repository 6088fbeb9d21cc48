package worker

import (
	"context"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/hidden"
	"github.com/quorate/quorate/store"
)

// CallDirectly lets a call be handled before it is stored, or else sends it. The future is that of a send: it succeeds
// once the step or the event is stored. It is nil if the caller has to send the event itself.
func (d *Definition) CallDirectly(ctx context.Context, e store.Send) *actor.DoneFuture {
	w := d.servedBy.Load()
	if w == nil || !e.At.IsZero() {
		return nil
	}
	held := hidden.Of(w.Store).Hold(ctx, e)
	if held == nil {
		return nil
	}
	call, started := &sched.Direct{Entry: store.InboxEntry{Send: e}, Send: held}, false
	if w.input(func(c *sched.Core) { started = c.StartDirect(call) }); !started {
		held.Release()
	}
	return held.Future()
}

// answer follows the end of a task, so that a caller who goes on at once finds the mailbox free.
func (t *task) answer() {
	if len(t.Undelivered) > 0 {
		t.Replies.Deliver(t.Undelivered)
	}
	if call := t.Scheduled.Direct; call != nil {
		call.Send.Release()
	}
}
