package fleet

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/lookup"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// WithReuse lets an event that could create an execution start a finished one afresh: with the zero
// state, and without the timers, children and parent of its last run. Labels, the trace and [Once] keys
// stay. Events that were sent before a [Fleet.Cancel] or [Fleet.Terminate] ended it start nothing.
// For [Define].
func WithReuse() Option {
	return func(o *options) { o.at(ofDefinition, "WithReuse", true); o.reuse = true }
}

// mayRestart reports whether an event is for the next run of a finished execution, as far as that can
// be told without the definition.
func mayRestart(x *store.Execution, e *store.InboxEntry) bool {
	return e.DefinitionID == x.DefinitionID && !record.IsOwn(e) && !record.IsWithdrawn(x, e) && !record.StartsChild(e) && !beganRun(x, e)
}

// restarts reports whether an event is handled as if its finished execution did not exist.
func (d *definition) restarts(x *store.Execution, e *store.InboxEntry) bool {
	if !d.reuse || !x.Status.Finished() || x.DefinitionID != d.name {
		return false
	}
	return e.Event.Kind == record.CancelKind || mayRestart(x, e) && d.mayCreate(e)
}

// restart lets a fold go on with the next run. Nothing of that is stored unless a step succeeds.
func (f *fold) restart() {
	x := record.Restarted(f.commit.Execution)
	f.commit.Execution, f.family = x, family{ctx: f.family.ctx, store: f.family.store, parent: x}
}

// markReusable marks the execution in the fold's commit. One that was terminated before its first step
// gets a commit for that.
func (t *task) markReusable(f *fold) {
	if x := f.commit.Execution; !record.IsReusable(x) && x.DefinitionID == t.q.name && (f.ran || x.Status.Finished()) {
		f.commit.Execution, f.ran = x.Clone(), true
		record.MarkReusable(f.commit.Execution)
	}
}

// Restarts reports whether the execution has finished, and an event for its next run waits, runs or is
// parked: see [WithReuse].
func (in *Inspection) Restarts() bool {
	x := in.Execution
	return x != nil && x.Status.Finished() && record.IsReusable(x) &&
		slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return mayRestart(x, &e) })
}

// stopOldTimers keeps the timers of an earlier run from firing in the one that a step begins.
func (t *task) stopOldTimers(s *step) error {
	if !t.q.reuse || t.q.job || t.state.Version == 0 {
		return nil
	}
	_, err := t.r.eventsOf(t.q.name, t.id).FindLasting(t.r.ctx, func(e *store.InboxEntry) bool {
		if e.Name != "" && !e.Parked {
			s.Stop(e.Name)
		}
		return false
	})
	if err != nil {
		return unreachable{err}
	}
	return nil
}

// nextRun returns the run that an event is about to begin under a finished id, or nil.
func (f *Fleet) nextRun(ctx context.Context, x *store.Execution) (*store.Execution, error) {
	if !record.IsReusable(x) {
		return nil, nil
	}
	e, err := f.eventsOf(x.DefinitionID, x.ID).Find(ctx, func(e *store.InboxEntry) bool { return mayRestart(x, e) })
	if e == nil {
		return nil, err
	}
	return record.Restarted(x), nil
}

// withdrawAll keeps the events that wait from restarting an execution that is terminated.
func (f *Fleet) withdrawAll(ctx context.Context, x *store.Execution) error {
	if record.HasStarted(x) && !record.IsReusable(x) { // before its first step, nothing tells
		return nil
	}
	last, err := lookup.LastSeq(ctx, f.store.Sync())
	record.Withdraw(x, last)
	return err
}

// interruptJob cancels a running job if a request to cancel was sent after it.
func (t *task) interruptJob() error {
	c := t.call.Load()
	cancel, err := t.r.eventsOf(t.q.name, t.id).FindLasting(t.r.ctx, func(e *store.InboxEntry) bool {
		return e.Event.Kind == record.CancelKind && !e.Parked && isUrgent(e) && (c == nil || e.Seq > c.event.Seq)
	})
	if cancel != nil {
		t.cancel()
	}
	return err
}
