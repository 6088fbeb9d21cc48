package jobaction

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// planCancellations adds the steps of a cancellation to plans. A job that may be running gets a request to cancel, so
// that it counts as done if it still succeeds. So does a run, which may have to compensate. Any other job is ended at
// once, which needs no worker and affects no other job of its id.

func (w *work) planCancellations(ctx context.Context, plans []*plan) error {
	known := make(definitions)
	for _, p := range plans {
		w.leaveOut(p, p.refusalIfJustCancelled)
		// No handler would ever get these.
		w.discardCancelled(p, filterJobs(p.Selected, p.isForeign))
		p.Selected = slices.DeleteFunc(p.Selected, p.isForeign)
		if len(p.Selected) == 0 {
			continue
		}
		d, err := known.read(ctx, w.Mender.Operator, p.Selected[0].Definition)
		if err != nil {
			return err
		}
		w.planCancellation(p, d)
		w.noteRerunnable(p, d)
	}
	return nil
}

// discardCancelled cancels jobs without a record, so a rerun cannot bring them back.
func (w *work) discardCancelled(p *plan, jobs []joblist.Row) {
	w.addOnStarts(p, discard, jobs)
	w.noteIrreversible(p, len(jobs))
}

func (w *work) noteIrreversible(p *plan, jobs int) {
	p.irreversible += jobs
	w.outcome.HasIrreversible = w.outcome.HasIrreversible || jobs > 0
}

// definitions caches the definitions of one batch by name.
type definitions map[string]control.Definition

func (known definitions) read(ctx context.Context, o control.Operator, name string) (control.Definition, error) {
	if d, isKnown := known[name]; isKnown {
		return d, nil
	}
	d, err := o.DefinitionOf(ctx, name)
	if err == nil {
		known[name] = d
	}
	return d, err
}

func (w *work) noteRerunnable(p *plan, d control.Definition) {
	n := p.countRerunnable(d)
	w.noteIrreversible(p, len(p.Selected)-n)
	if n > 0 {
		w.outcome.Rerunnable = addID(w.outcome.Rerunnable, p.ID, mostIDs)
	}
}

// countRerunnable returns how many of the selected jobs a rerun can bring back after their cancellation, at most.
func (p *plan) countRerunnable(d control.Definition) int {
	if !d.IsJob || d.Unrecorded {
		return 0
	}
	recordsPerID := max(1, d.History)
	isRerunnable := func(job joblist.Row) bool { return isIndependent(job) && !job.HasLargeInput }
	return min(len(filterJobs(p.Selected, isRerunnable)), recordsPerID)
}

const isEnding = "it is ending already"

func (w *work) refusalOfCancellation(job joblist.Row) string {
	if job.IsEnding && job.State != jobrows.Parked {
		return isEnding
	}
	return w.refusalOfUncounted(job)
}

// refusalIfJustCancelled leaves out a run that has handled a request to cancel since its row was read.
func (p *plan) refusalIfJustCancelled(job joblist.Row) string {
	if !job.IsRun || job.IsEnding {
		return ""
	}
	if h, _, _ := runlog.HeaderOf(p.stored); h.Cancelled {
		return hasChanged
	}
	return ""
}

func (w *work) planCancellation(p *plan, d control.Definition) {
	mayRun := func(job joblist.Row) bool {
		return job.State == jobrows.Running || d.HasWorkers && !d.IsPaused && isDue(job)
	}
	isHalted := p.stored != nil && record.PhaseOf(p.stored) == record.Halted
	holdsUpOthers := func(job joblist.Row) bool {
		return job.State == jobrows.Running || job.State == jobrows.Retrying || isHalted && job.State == jobrows.Parked
	}
	hasAll := !slices.ContainsFunc(p.Others, isStart)
	// The end of a job is stored in its id's execution. That would make a job which runs there lose its own end, and lift a suspension.
	othersMayRun := slices.ContainsFunc(p.Others, mayRun) && !isHalted && !slices.ContainsFunc(p.Selected, holdsUpOthers)
	othersAreHeld := !hasAll && p.stored != nil && record.PhaseOf(p.stored) == record.Suspended
	isUnstarted := p.stored == nil || record.PhaseOf(p.stored) == record.Reusable
	switch {
	case hasAll && !d.IsJob && !d.HasWorkers && isUnstarted: // no worker would handle a request
		p.add(func(ctx context.Context) error { return w.terminateUnstarted(ctx, p) }, p.Selected...)
	case hasAll && (!d.IsJob || slices.ContainsFunc(p.Selected, mayRun)):
		p.add(func(ctx context.Context) error { return w.askToEnd(ctx, d, p) }, p.Selected...)
	case d.IsJob && !othersMayRun && !othersAreHeld:
		// The job that blocks the others is ended last, or the others would begin meanwhile.
		rest := slices.DeleteFunc(slices.Clone(p.Selected), holdsUpOthers)
		for _, job := range append(rest, filterJobs(p.Selected, holdsUpOthers)...) {
			p.add(func(ctx context.Context) error { return w.endAtOnce(ctx, d, job) }, job)
		}
	case d.IsJob && d.History <= 1: // the other job would replace their records anyway
		w.discardCancelled(p, p.Selected)
		p.Selected = nil
	default:
		w.leaveOut(p, func(joblist.Row) string {
			return "this would also reach another job at its id; select that too, or delete this one"
		})
	}
}

// isDue reports whether a worker may be running a job by the time that the plan is carried out.
func isDue(job joblist.Row) bool {
	const soon = 5 * time.Second
	return isStart(job) && job.State != jobrows.Parked && time.Until(job.NextAttempt) < soon
}

// askToEnd cancels all that waits or runs at an id.
func (w *work) askToEnd(ctx context.Context, d control.Definition, p *plan) error {
	jobs := p.Selected
	first := jobs[max(0, slices.IndexFunc(jobs, isDue))]
	start := &store.InboxEntry{Seq: first.Seq, Send: store.Send{DefinitionID: first.Definition, ExecutionID: first.ID}}
	operator := w.Mender.Operator
	operator.FollowsAncestors = w.families.hasAskedRuns
	err := operator.CancelQueued(ctx, &queued.Execution{First: start})
	isCountedRepeat := w.CountsRepeats && errors.Is(err, control.ErrUnchanged)
	if err != nil && !isCountedRepeat {
		return err
	}
	if !d.IsJob {
		return w.discardHaltingStart(ctx, p.stored)
	}
	if d.History > 1 { // The worker records the parked jobs before it removes them.
		return nil
	}
	return w.Mender.Discard(ctx, seqsOf(startsIn(jobs, jobrows.Parked))...)
}

// discardHaltingStart discards the start of a run that was parked in its first turn, and has now been asked to cancel.
// The start would otherwise outlast the run, and keep the alarm for parked events on. x may be nil.
func (w *work) discardHaltingStart(ctx context.Context, x *store.Execution) error {
	if x == nil || record.PhaseOf(x) != record.Halted {
		return nil
	}
	if h, _, err := runlog.HeaderOf(x); err != nil || h.Failure != nil {
		return nil // a run that is unreadable, or compensates for a failure, stays parked
	}
	seqs, err := w.Mender.EventsOf(x.DefinitionID, x.ID).Lasting(ctx, func(e *store.InboxEntry) bool {
		// A discard would answer a caller or a parent before the run has compensated.
		isAwaited := record.IsCall(&e.Event) || record.StartsChild(e)
		return e.Parked && e.Event.Kind == record.StartKind && record.IsHaltedBy(x, e) && !isAwaited
	})
	if err != nil {
		return err
	}
	return w.Mender.Discard(ctx, seqs...)
}

func (w *work) endAtOnce(ctx context.Context, d control.Definition, job joblist.Row) error {
	start, err := w.readStart(ctx, job)
	if err != nil {
		return err
	}
	return w.Mender.CancelJob(ctx, d, start, job.Labels)
}

func (w *work) terminateUnstarted(ctx context.Context, p *plan) error {
	start, err := w.readStart(ctx, p.Selected[0])
	if err != nil {
		return err
	}
	return w.Mender.TerminateUnstarted(ctx, p.stored, start)
}
