package handlers

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/store"
)

// Removing an event is not fenced as a commit is: no version or token tells who has done it. So it takes the place of a
// commit only where that would store nothing but the job's success, and the reply, which depends on the event's row.

// needsNoRecord reports whether the batch is such a job.
func (ex *Executor) needsNoRecord() bool {
	x := ex.batch.commit.Execution
	if !ex.def.Unrecorded || ex.Stored.Version != 0 {
		return false
	}
	isPlainSuccess := x.Status == store.StatusDone && x.ParentID == "" && !record.WithdrawnUpTo.In(x)
	hasEffects := ex.batch.hasSQL || len(ex.batch.commit.Sends) > 0 || len(ex.batch.commit.Labels) > 0
	return isPlainSuccess && !hasEffects && ex.host.Entitled()
}

// dropUnrecorded removes the batch's events, and the one that a unique job stands for.
func (ex *Executor) dropUnrecorded() error {
	events, d := ex.batch.events, ex.batch.duplicate
	takesDuplicate := d != nil && slices.Contains(ex.batch.commit.Takes, d.Seq)
	if takesDuplicate {
		events = append(slices.Clip(events), d)
	}
	// The success counts before the removal, whose outcome may stay unknown. A job that runs again counts again.
	ex.process.Successes.Add(ex.def.Name, clock.Now(ex.store.Sync().Engine()))
	if err := ex.Persist(func() error { return ex.process.Drop(ex.ctx, events, ex.batch.commit.Replies) }); err != nil {
		return err
	}
	if takesDuplicate {
		ex.host.Taken([]int64{d.Seq})
	}
	return nil
}
