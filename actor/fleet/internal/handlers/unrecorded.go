package handlers

import (
	"slices"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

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
	d := t.duplicate
	if d == nil || !slices.Contains(t.Next.Takes, d.Seq) {
		return t.Drop(t.Ctx, t.events, t.Next.Replies)
	}
	err := t.Drop(t.Ctx, append(slices.Clip(t.events), d), t.Next.Replies)
	if err == nil {
		t.Host.Taken([]int64{d.Seq})
	}
	return err
}
