package handlers

import (
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// TakesDirectly reports whether a call may be handled before it is stored. A slow handler would gain
// little, and hold up the sends behind its call.
func (d *Definition) TakesDirectly(kind string) bool {
	if !d.HasDirect {
		return false
	}
	h := d.handlerForKind(kind)
	return h != nil && h.Direct.Load() && time.Duration(h.lastRunTime.Load()) < maxBatchDelay
}

// commitBatch waits for the batch's commit. That of a direct call is sent only here, in place of its event.
func (ex *Executor) awaitCommit() (store.Committed, error) {
	call := ex.task.Scheduled.Direct
	if call == nil {
		return ex.task.AwaitHandled(&ex.batch.commit)
	}
	c := ex.batch.commit
	c.Takes, c.Replies = nil, nil // the call has no row, and only this process can ask for its reply
	hidden.Of(&c).GoAhead(call.DeliveredUpTo, call.Entry.Event.CreatedTime)
	ex.task.ChooseTransaction(&c)
	return call.Send.Commit(ex.ctx, ex.Stored, &c)
}
