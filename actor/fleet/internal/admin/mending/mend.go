package mending

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// The values of [Plan.Condition] for an execution that can continue.
const (
	retrying = "retrying"
	parked   = "parked"
	failed   = "failed"
	hung     = "hung"
)

// Mend is the [Action] that retries whatever blocks an execution.
func Mend(m Mender, ctx context.Context, s *Subject) Plan {
	refuse := func(why string) Plan { return Plan{Err: refusal{s.ID, "mended", why}} }
	phase := record.Queued
	if s.x != nil {
		phase = record.PhaseOf(s.x)
	}
	stuck := slices.DeleteFunc(m.stuckEvents(s), s.isLeftBehind)
	switch phase {
	case record.Suspended: // a replayed event would not wait
		return refuse("an operator has suspended it; resume it instead")
	case record.Halted:
		return m.unhalt(s)
	case record.Running:
		if at := record.PositionIn(s.x); at.State == record.StepHung {
			return m.abandonHungSteps(s.x, at)
		}
	default:
		stuck = m.beginningEvents(s.x, stuck)
	}
	job, isFailedJob := s.failedJob()
	hasLaterStuckEvent := slices.ContainsFunc(stuck, func(e *store.InboxEntry) bool { return !lifecycle.IsSuperseded(s.x, e) })
	switch hangs := s.find(isHung); {
	case hangs != nil:
		return m.abandonHungHandler(hangs)
	case isFailedJob && !hasLaterStuckEvent:
		return m.runAgainAndReplay(s, job, stuck)
	case len(stuck) > 0:
		p := replay(stuck)
		if phase == record.Running && s.run != nil && s.run.NoRetry == "" {
			p.do = m.retry(s).do
		}
		return p
	case s.run != nil && s.run.NoRetry == "":
		return m.retry(s)
	case s.run != nil && phase != record.Running:
		return refuse(s.run.NoRetry)
	case s.x == nil && len(s.events) > 0:
		return refuse("its parked events have no execution to go to")
	case s.x != nil && s.x.Status.Finished():
		return refuse("it has ended")
	case s.run != nil:
		if p, isLost := m.restoreTimer(ctx, s); isLost {
			return p
		}
		if why := lookup.ParkedChild(ctx, m.Store.Sync(), s.x); why != "" {
			return refuse("mend its child instead: " + why)
		}
	}
	if e := s.find(s.isLeftBehind); e != nil {
		return refuse(fmt.Sprintf("event %d was parked for an earlier execution or for none; discard it, or replay it by its number", e.Seq))
	}
	return refuse("nothing of it is parked or waits for another attempt")
}

func (s *Subject) isLeftBehind(e *store.InboxEntry) bool { return lifecycle.IsLeftBehind(s.x, e) }

// abandonHungSteps returns the plan that makes a run's turn stop waiting for its hung steps, and try them again.
func (m Mender) abandonHungSteps(x *store.Execution, at record.Position) Plan {
	return Plan{Condition: hung, Cause: `step "` + at.Step + `": ` + at.Error, do: m.urgentSender(x.DefinitionID, x.ID, record.WakeKind, record.Wake{Hung: true})}
}

// urgentSender returns a function that sends an event. The event is urgent, like a replayed one, so that an index finds
// it.
func (m Mender) urgentSender(definition, id, kind string, data any) func(context.Context) error {
	return func(ctx context.Context) error {
		return overtime.Submit(ctx, func() *actor.DoneFuture { return m.SendUrgent(ctx, definition, id, kind, data) })
	}
}

func isHung(e *store.InboxEntry) bool {
	_, note := inboxrow.SplitNote(e.Error)
	return !e.Parked && inboxrow.IsHung(note)
}

// abandonHungHandler returns the plan that makes the owner stop waiting for the hung handler of e, and call it again.
func (m Mender) abandonHungHandler(e *store.InboxEntry) Plan {
	return Plan{Condition: hung, Cause: `the handler of "` + words.Kind(e) + `" goes on after its timeout`,
		do: m.urgentSender(e.DefinitionID, e.ExecutionID, record.WakeKind, record.Wake{GivenUp: e.Seq})}
}

// beginningEvents returns the events that begin an execution, the events that were parked behind them, and published
// messages. Any other event would be parked again, or dropped as a stray. x may be nil.
func (m Mender) beginningEvents(x *store.Execution, events []*store.InboxEntry) (kept []*store.InboxEntry) {
	for _, e := range events {
		reason := record.ReasonIn(e.Error)
		refused := e.Event.Kind != record.StartKind && reason.IsRefusal()
		isMessage := strings.HasPrefix(e.DefinitionID, record.PublisherPrefix)
		begins := m.Queued.Begins(x, e) && !refused
		follows := len(kept) > 0 && reason == record.FirstParked
		if isMessage || begins || follows {
			kept = append(kept, e)
		}
	}
	return kept
}

func replay(events []*store.InboxEntry) Plan {
	p := Plan{Condition: retrying, replay: process.Seqs(events)}
	p.Cause, _ = inboxrow.SplitNote(events[0].Error)
	if events[0].Parked {
		p.Condition = parked
	}
	return p
}

// RetryStep is the [Action] that continues a workflow run from the step that failed.
func RetryStep(m Mender, _ context.Context, s *Subject) Plan {
	switch {
	case s.x == nil && s.Status != record.StatusQueued:
		return Plan{Err: &store.NotFoundError{ID: s.ID}}
	case s.run == nil && s.x != nil && isHaltedRun(s.x): // The run was parked before its first step.
		return m.unhalt(s)
	case s.run == nil:
		return Plan{Err: refusal{s.ID, "retried", "it has no workflow steps; if one of its events has failed, mend it"}}
	case s.run.NoRetry != "":
		return Plan{Err: refusal{s.ID, "retried", s.run.NoRetry}}
	case record.PhaseOf(s.x) == record.Halted:
		return m.unhalt(s)
	}
	return m.retry(s)
}

// isHaltedRun reports whether x is the run of a workflow that a parked event has halted.
func isHaltedRun(x *store.Execution) bool {
	return record.PhaseOf(x) == record.Halted && record.RunParkedBy(x) != ""
}

// retry returns the plan for a run that has failed at a step, or has a step in backoff.
func (m Mender) retry(s *Subject) Plan {
	x := s.x
	if !s.hasFailed() {
		// Resume would commit, and so interrupt a step that runs concurrently with this one.
		p := Plan{Condition: retrying, do: m.urgentSender(x.DefinitionID, x.ID, record.WakeKind, nil)}
		if i := slices.IndexFunc(s.run.Entries, func(e *runlog.Entry) bool { return e.Name == s.run.RetryFrom && e.Error != nil }); i >= 0 {
			p.Cause = `step "` + s.run.RetryFrom + `": ` + s.run.Entries[i].Error.Text
		}
		return p
	}
	p := Plan{Condition: failed, Cause: x.Error}
	switch request := s.find(func(e *store.InboxEntry) bool { return e.Event.Kind == record.RetryKind }); {
	case record.IsReusable(x) && s.awaits(record.StartKind):
		p.Err = refusal{x.ID, "retried", "a new run is about to reuse its id"}
	case request == nil:
		p.do = m.urgentSender(x.DefinitionID, x.ID, record.RetryKind, nil)
	case request.Parked || !request.RetryAt.IsZero():
		p.replay = []int64{request.Seq}
	}
	return p
}

// unhalt returns the plan that replays the event which has halted an execution.
func (m Mender) unhalt(s *Subject) Plan {
	x := s.x
	halts := func(e *store.InboxEntry) bool { return record.IsHaltedBy(x, e) }
	if e := s.find(halts); e != nil && (s.run != nil || e.Event.Kind == record.StartKind) {
		return replay([]*store.InboxEntry{e}) // a run's other events must not overtake it
	} else if e != nil {
		return replay(slices.DeleteFunc(slices.Clone(s.events), s.isLeftBehind))
	}
	reason, _ := record.HaltReason(x)
	return Plan{Condition: parked, Cause: reason, do: func(ctx context.Context) error {
		if e, err := m.EventsOf(x.DefinitionID, x.ID).Find(ctx, halts); err != nil {
			return err
		} else if e != nil { // it was replayed already
			return m.Replay(ctx, e.Seq)
		}
		if now, err := m.Store.Load(ctx, x.ID).Await(ctx); err != nil || now.Version != x.Version { // it was replayed and handled
			return err
		}
		return m.Resume(ctx, x.ID) // it was discarded, and any other turn also runs the step
	}}
}
