package handlers

import (
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/actor/fleet/internal/lifecycle"
	"github.com/quorate/quorate/internal/hidden"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// This file keeps the runs of one id apart, and clears away an execution that never began. Package lifecycle has the
// rules, in reuse.go and unbegun.go.

// markReusable marks the execution in the batch's commit, if it needs that.
func (t *Executor) markReusable() {
	if !t.Def.NeedsReuseMark(t.Next.Execution, t.ran) {
		return
	}
	// Clone the stored state before changing it. Any other state is a copy that the batch has made.
	if t.Next.Execution == t.State {
		t.Next.Execution = t.State.Clone()
	}
	record.MarkReusable(t.Next.Execution)
	t.ran = true
}

// leaveEarlierRun keeps the timers of an earlier run, and its parked requests to cancel, from acting on the run that a step begins.
func (t *Executor) leaveEarlierRun(s *effects.Step) error {
	if !t.Def.MayHaveLeftovers(t.State) {
		return nil
	}
	var requests []*store.InboxEntry
	_, err := t.Events().FindLasting(t.Ctx, func(e *store.InboxEntry) bool {
		if e.Name != "" {
			s.Stop(e.Name)
		} else if e.Parked && e.Event.Kind == record.CancelKind {
			requests = append(requests, e)
		}
		return false
	})
	if err != nil {
		return fault.Unreachable(err)
	}
	for _, request := range requests {
		if err := t.dropIfItCancelsNothing(request); err != nil {
			return fault.Unreachable(err)
		}
	}
	return nil
}

func (t *Executor) dropIfItCancelsNothing(request *store.InboxEntry) error {
	cancelsNothing, err := t.Control.CancelsNothing(t.Ctx, t.State, request)
	if !cancelsNothing {
		return err
	}
	t.Drops.Add(t.Log, request, true)
	return t.dropWaiting([]*store.InboxEntry{request}, nil)
}

// clearPlaceholder deals with an execution that was stored only to be suspended. It comes before the batch's own
// write, so that a crash in between repeats it.
func (t *Executor) clearPlaceholder() error {
	p := lifecycle.Placeholder{Stored: t.State, Execution: t.Next.Execution}
	decision, lack := t.Def.DecidePlaceholder(&p)
	if lack == lifecycle.LacksCreator {
		creator, err := t.Events().Find(t.Ctx, func(e *store.InboxEntry) bool { return t.Def.MayCreate(e) && !t.hasTaken(e.Seq) })
		if err != nil {
			return err
		}
		p.Creator = lifecycle.Known(creator)
		decision, _ = t.Def.DecidePlaceholder(&p)
	}
	switch decision {
	case lifecycle.EndPlaceholder:
		t.endPlaceholder()
	case lifecycle.RemovePlaceholder:
		return t.removePlaceholder()
	}
	return nil
}

func (t *Executor) endPlaceholder() {
	s := effects.New(t.Ctx, t.Store.Sync(), t.Next.Execution.Clone())
	record.Begin(s.Commit.Execution)
	s.Abort(record.Discarded, true)
	t.Next.Execution = s.Commit.Execution
	t.ran = true
}

func (t *Executor) removePlaceholder() error {
	removed, err := hidden.Of(t.Store.Sync()).Uncreate(t.Ctx, t.State)
	if err != nil {
		return err
	}
	if !removed {
		return store.ErrConflict
	}
	t.State = record.New(t.Def.Name, t.ID)
	t.ran = false
	return nil
}
