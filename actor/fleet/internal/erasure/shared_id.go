package erasure

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

// Other work may use the id that a parent has chosen for its child: before the child, after it, or while it waits.
// Starts, messages, children, earlier jobs and the rows of streams record whom they belong to. All other data at the id
// is attributed to the execution that is stored there.

// origin is what an execution or an event records about the work that it belongs to.
type origin struct {
	parent     string // the parent of a child, or of a child's start
	onBehalfOf string // the parent that has chosen the id of that parent, or the id of a message's publisher
}

// ownsAllChildrenOf reports whether everything that names parent as its parent must be erased.
func (s *scan) ownsAllChildrenOf(parent string) bool {
	return s.Target.covers(parent) || s.covers(parent) && !s.byID[parent].chosen
}

// owns reports whether an execution or an event at id comes from the work that is being erased.
func (s *scan) owns(id string, o origin) bool {
	switch {
	case s.ownsAllChildrenOf(o.parent):
		return true
	case o.onBehalfOf != "":
		return s.covers(o.onBehalfOf)
	case !s.covers(o.parent):
		return false
	}
	// onBehalfOf is empty, so the parent was not a child itself, or was run by an earlier release.
	return s.namedBy[id] == o.parent || s.noted[id] != nil
}

// reportIfUnknown is called for a child or a start that is not erased. It reports the parent's id if the child may
// belong to the erased work after all.
func (s *scan) reportIfUnknown(o origin) {
	if o.onBehalfOf == "" && s.covers(o.parent) {
		s.reportLeft(o.parent)
	}
}

// reportLeft warns, once per id, that erased work may have left data at a shared id.
func (e *Erasure) reportLeft(id string) {
	if e.left[id] {
		return
	}
	e.left[id] = true
	e.Log.Warn("fleet: other work may have shared the id of an erased child, so labels, timeline, journal, messages or children of that child may stay there; "+
		"erase that id to remove all of its data", "execution", id)
	if e.Left != nil {
		e.Left(id)
	}
}

// excludeOtherWork marks the chosen ids that other work shares, and removes the events of that work from their
// candidates.
func (s *scan) excludeOtherWork(ctx context.Context, some []*candidate) error {
	some = slices.DeleteFunc(slices.Clone(some), func(v *candidate) bool { return !v.chosen || s.Target.covers(v.id) })
	for some := range slices.Chunk(some, 32) { // streams may be long
		rows, err := s.tables().Writers(ctx, idsOf(some))
		if err != nil {
			return err
		}
		for _, row := range rows {
			v, parent := s.byID[row.Child], row.Parent
			if s.covers(parent) {
				v.writers = append(v.writers, parent)
			} else {
				v.shared = true
			}
		}
	}
	if err := s.findOtherCallers(ctx, some); err != nil {
		return err
	}
	if err := s.findOtherJobs(ctx, some); err != nil {
		return err
	}
	var unknown []event
	for _, v := range some {
		for _, e := range v.events {
			switch {
			case e.wake || s.owns(v.id, e.origin):
			case !e.isMessage():
				unknown = append(unknown, e)
			case e.onBehalfOf == "": // published by an execution that is not a child, or by an earlier release
				v.shared = true
				s.reportLeft(v.id)
			default:
				v.shared = true
			}
		}
	}
	forRow := make(map[int64]bool) // the events addressed to whichever execution is stored
	err := s.visitEntries(ctx, unknown, func(e *store.InboxEntry) {
		if e.Event.Kind == record.StartKind {
			s.byID[e.ExecutionID].shared = true
		} else if e.Event.Kind != record.CancelKind {
			forRow[e.Seq] = true
		}
	})
	for _, v := range some {
		v.occupied = v.row != nil && s.owns(v.id, v.row.origin)
		if v.shared = v.shared || v.row != nil && !v.occupied; v.shared {
			v.events = slices.DeleteFunc(v.events, func(e event) bool { return !s.owns(v.id, e.origin) && !(v.occupied && forRow[e.Seq]) })
		}
	}
	return err
}

// findOtherCallers marks the id of a child job as shared if replies or Once keys are stored under it. A job's only
// event is its start, and a child's start produces neither a reply nor a key. Any that exist must therefore belong to
// another job with the same id.
func (s *scan) findOtherCallers(ctx context.Context, some []*candidate) error {
	var jobs []string
	for _, v := range some {
		if v.row != nil && s.mayBeJob(v.row) {
			jobs = append(jobs, v.id)
		}
	}
	shared, err := cleanup.WithKeys(ctx, s.db, jobs)
	if err != nil {
		return err
	}
	repliedTo, err := s.tables().WithReplies(ctx, jobs)
	if err != nil {
		return err
	}
	for _, id := range append(shared, repliedTo...) {
		s.byID[id].shared = true
	}
	return nil
}

// findOtherJobs marks an id as shared if its history has jobs that belong to other work.
func (s *scan) findOtherJobs(ctx context.Context, some []*candidate) error {
	jobs, err := s.tables().EarlierJobsAt(ctx, idsOf(some))
	for _, job := range jobs {
		if !s.owns(job.ID, origin{job.Parent, job.OnBehalfOf}) {
			s.byID[job.ID].shared = true
		}
	}
	return err
}

// mayBeJob reports whether r may be a job. It uses the definition if this process has it, because the row alone does
// not distinguish a job from a handler with WithReuse.
func (s *scan) mayBeJob(r *row) bool {
	if rules := s.Rules(r.definition); rules != nil {
		return rules.Job
	}
	return r.isReusable && !r.isRun
}

// warnOfReused reports the ids at which another execution has replaced a child, since nothing shows which data the
// child has left there.
func (s *scan) warnOfReused(ctx context.Context) error {
	for some := range slices.Chunk(s.named, idsAtOnce) {
		rows, err := s.readRows(ctx, some)
		if err != nil {
			return err
		}
		for id, row := range rows {
			if !s.owns(id, row.origin) {
				s.reportLeft(id)
			}
		}
	}
	return nil
}

// emptySharedChild removes the data of the child that is stored at a shared id, but leaves its row. Deleting the row
// would also delete the stream entries of other work, and revive that work's cancelled jobs.
func (s *scan) emptySharedChild(ctx context.Context, v *candidate) error {
	var starts int
	empty := func(c *store.Commit) error {
		if c.Execution.ParentID != v.row.parent {
			return store.ErrSkip
		}
		c.Execution, starts = record.Requeued(c.Execution), 0
		record.End(c.Execution, store.StatusCancelled, record.Deleted, "")
		tables.Empty(c, v.id)
		for _, e := range v.events {
			if e.parent != "" { // this start would begin the child again
				tables.RemoveEvent(c, v.id, e.Seq)
				starts++
			}
		}
		return nil
	}
	committed, err := overtime.SubmitAlone(ctx, func(ctx context.Context) *actor.UpdateFuture {
		return s.Store.Update(ctx, v.id, func(c *store.Commit) error { return cmp.Or(overtime.Refusal(ctx), empty(c)) })
	})
	switch {
	case errors.Is(err, store.ErrInvalidData): // only a deletion can remove an unreadable row's text
		v.shared = false
	case err != nil && !errors.Is(err, store.ErrNotFound):
		return err
	case committed.Version > 0:
		s.removed.Executions, s.removed.Events = s.removed.Executions+1, s.removed.Events+starts
	}
	return nil
}
