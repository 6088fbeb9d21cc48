package handlers

import (
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// TakesDirectly reports whether a call of this kind may be a direct call. A direct call is handled before its event is
// stored, and the handler's commit is sent in place of the event, which saves a write. The handler must allow that, and
// its latest call must not have been slow. A slow handler would gain little, and would delay the sends that are queued
// behind the call.
func (d *Definition) TakesDirectly(kind string) bool {
	if !d.HasDirect {
		return false
	}
	h := d.handlerForKind(kind)
	if h == nil || !h.Direct.Load() {
		return false
	}
	isSlow := time.Duration(h.lastRunTime.Load()) >= maxBatchDelay
	return !isSlow
}

// awaitCommit waits for the batch's commit. The commit of a direct call has not been sent yet, so awaitCommit first
// sends it in place of the call's event.
func (ex *Executor) awaitCommit() (store.Committed, error) {
	if !ex.task.IsDirect() {
		return ex.task.AwaitHandled(&ex.batch.commit)
	}
	call := ex.task.Scheduled.Direct
	c := ex.batch.commit
	// The call has no row to remove. Its reply need not be stored, because only this process can ask for it.
	c.Takes, c.Replies = nil, nil
	// The call must not overtake an event that the feed has not delivered yet. GoAhead makes the commit fail if the
	// inbox has such an event for the execution, and that event was due when the call was made.
	hidden.Of(&c).GoAhead(call.DeliveredUpTo, call.Entry.Event.CreatedTime)
	ex.task.ChooseTransaction(&c)
	return call.Send.Commit(ex.ctx, ex.Stored, &c)
}
