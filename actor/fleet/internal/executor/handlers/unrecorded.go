package handlers

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/store"
)

// A job with WithoutRecord can end by just removing its event, without a commit. Unlike a commit, a removal is not
// fenced: no version or token shows which process did it. It therefore replaces the commit only if that would store
// nothing but the job's success and its reply. The reply is safe, because it is stored only if the event's row still
// exists.

// needsNoRecord reports whether the batch is a successful job with WithoutRecord whose commit can be replaced by the
// removal of its event.
func (ex *Executor) needsNoRecord() bool {
	x := ex.batch.commit.Execution
	// Only a commit can update the row of a stored execution.
	if !ex.def.Unrecorded || isStored(ex.Stored) {
		return false
	}
	// The execution must not have to tell a parent of its end, or to remember which waiting events are cancelled.
	hasParent := x.ParentID != ""
	isPlainSuccess := x.Status == store.StatusDone && !hasParent && !record.CancelledEventsUpTo.In(x)
	hasEffects := ex.batch.hasSQL || len(ex.batch.commit.Sends) > 0 || len(ex.batch.commit.Labels) > 0
	// A removal is not fenced, so it is used only while no other process can be running the job.
	return isPlainSuccess && !hasEffects && ex.host.IsSoleHandler()
}

// dropUnrecorded ends a job that needs no record. It removes the batch's events, and the duplicate of a unique job if
// there is one. A call is removed together with storing its reply.
func (ex *Executor) dropUnrecorded() error {
	events := ex.batch.events
	duplicate := ex.batch.duplicate
	takesDuplicate := duplicate != nil && slices.Contains(ex.batch.commit.Takes, duplicate.Seq)
	if takesDuplicate {
		events = append(slices.Clip(events), duplicate)
	}
	// The job leaves no row, so its success is counted here for the job's failure rate. That happens before the
	// removal, whose outcome may stay unknown. A job that runs again is counted again.
	ex.process.Successes.Add(ex.def.Name, clock.Now(ex.store.Sync().Engine()))
	drop := func() error { return ex.process.Drop(ex.ctx, events, ex.batch.commit.Replies) }
	if err := ex.Persist(drop); err != nil {
		return err
	}
	// The duplicate is not one of the task's events, so the scheduler has to be told separately that it is gone.
	if takesDuplicate {
		ex.host.EventsConsumed([]int64{duplicate.Seq})
	}
	return nil
}
