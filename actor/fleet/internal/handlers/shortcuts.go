package handlers

import (
	"slices"
	"time"

	"github.com/quorate/quorate/internal/clock"
	"github.com/quorate/quorate/internal/hidden"
	"github.com/quorate/quorate/internal/record"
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

// Removing an event is not fenced as a commit is: no version or token tells who has done it. So it takes the place of a
// commit only where that would store nothing but the job's success, and the reply, which depends on the event's row.

// needsNoRecord reports whether the fold is such a job.
func (t *Executor) needsNoRecord() bool {
	x := t.Next.Execution
	return t.Def.Unrecorded && t.State.Version == 0 && x.Status == store.StatusDone && x.ParentID == "" && !record.WithdrawnUpTo.In(x) &&
		!t.hasSQL && len(t.Next.Sends)+len(t.Next.Labels) == 0 && t.Host.Entitled()
}

// dropUnrecorded removes the fold's events, and the one that a unique job stands for.
func (t *Executor) dropUnrecorded() error {
	events, d := t.events, t.duplicate
	takesDuplicate := d != nil && slices.Contains(t.Next.Takes, d.Seq)
	if takesDuplicate {
		events = append(slices.Clip(events), d)
	}
	if err := t.Drop(t.Ctx, events, t.Next.Replies); err != nil {
		return err
	}
	if takesDuplicate {
		t.Host.Taken([]int64{d.Seq})
	}
	t.Successes.Add(t.Def.Name, clock.Now(t.Store.Sync().Engine()))
	return nil
}
