package handlers

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/hidden"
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

// commitBatch waits for the batch's commit. That of a direct call is sent only here, in place of its event.
func (t *Executor) commitBatch() (store.Committed, error) {
	call := t.task.Scheduled.Direct
	if call == nil {
		return t.task.AwaitHandled(&t.batch.commit)
	}
	c := t.batch.commit
	c.Takes, c.Replies = nil, nil // the call has no row, and only this process can ask for its reply
	hidden.Of(&c).GoAhead(call.DeliveredUpTo, call.Entry.Event.CreatedTime)
	t.task.ChooseTransaction(&c)
	return call.Send.Commit(t.ctx, t.State, &c)
}

// Persist makes the executor an [attempt.Persister].
func (t *Executor) Persist(write func() error) error { return t.task.Persist(write) }

// Removing an event is not fenced as a commit is: no version or token tells who has done it. So it takes the place of a
// commit only where that would store nothing but the job's success, and the reply, which depends on the event's row.

// needsNoRecord reports whether the batch is such a job.
func (t *Executor) needsNoRecord() bool {
	x := t.batch.commit.Execution
	if !t.def.Unrecorded || t.State.Version != 0 {
		return false
	}
	isPlainSuccess := x.Status == store.StatusDone && x.ParentID == "" && !record.WithdrawnUpTo.In(x)
	hasEffects := t.batch.hasSQL || len(t.batch.commit.Sends) > 0 || len(t.batch.commit.Labels) > 0
	return isPlainSuccess && !hasEffects && t.host.Entitled()
}

// dropUnrecorded removes the batch's events, and the one that a unique job stands for.
func (t *Executor) dropUnrecorded() error {
	events, d := t.batch.events, t.batch.duplicate
	takesDuplicate := d != nil && slices.Contains(t.batch.commit.Takes, d.Seq)
	if takesDuplicate {
		events = append(slices.Clip(events), d)
	}
	// The success counts before the removal, whose outcome may stay unknown. A job that runs again counts again.
	t.process.Successes.Add(t.def.Name, clock.Now(t.store.Sync().Engine()))
	if err := t.Persist(func() error { return t.process.Drop(t.ctx, events, t.batch.commit.Replies) }); err != nil {
		return err
	}
	if takesDuplicate {
		t.host.Taken([]int64{d.Seq})
	}
	return nil
}
