package handlers

import (
	"time"

	"github.com/quorate/quorate/internal/hidden"
	"github.com/quorate/quorate/store"
)

// TakesDirectly reports whether a call may be handled before it is stored. A slow handler would gain
// little, and hold up the sends behind its call.
func (d *Definition) TakesDirectly(kind string) bool {
	if !d.HasDirect {
		return false
	}
	h := d.handler(kind)
	return h != nil && h.Direct.Load() && time.Duration(h.took.Load()) < maxWait
}

// store commits what the fold has made.
func (t *Executor) store() (store.Committed, error) {
	call := t.Scheduled.Direct
	if call == nil {
		return t.CommitHandled(&t.Next)
	}
	c := t.Next
	c.Takes, c.Replies = nil, nil // the call has no row, and only this process can ask for its reply
	hidden.Of(&c).GoAhead(call.Known, call.Entry.Event.CreatedTime)
	return call.Send.Commit(t.Ctx, t.State, &c)
}
