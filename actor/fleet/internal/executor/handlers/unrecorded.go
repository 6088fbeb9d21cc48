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
	// A version above 0 means that the execution is stored, and only a commit can update that row.
	if !ex.def.Unrecorded || ex.Stored.Version != 0 {
		return false
	}
	isPlainSuccess := x.Status == store.StatusDone && x.ParentID == "" && !record.WithdrawnUpTo.In(x)
	hasEffects := ex.batch.hasSQL || len(ex.batch.commit.Sends) > 0 || len(ex.batch.commit.Labels) > 0
	return isPlainSuccess && !hasEffects && ex.host.IsSoleHandler()
}

// dropUnrecorded removes the batch's events, and the duplicate of a unique job if there is one. It stores the replies
// in the same write.
func (ex *Executor) dropUnrecorded() error {
	events, d := ex.batch.events, ex.batch.duplicate
	takesDuplicate := d != nil && slices.Contains(ex.batch.commit.Takes, d.Seq)
	if takesDuplicate {
		events = append(slices.Clip(events), d)
	}
	// Count the success first, because the outcome of the removal may stay unknown. A job that runs again is counted
	// again.
	ex.process.Successes.Add(ex.def.Name, clock.Now(ex.store.Sync().Engine()))
	if err := ex.Persist(func() error { return ex.process.Drop(ex.ctx, events, ex.batch.commit.Replies) }); err != nil {
		return err
	}
	if takesDuplicate {
		ex.host.EventsConsumed([]int64{d.Seq})
	}
	return nil
}
