package runs

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

// omission is what a cancelled run can do without if the database refuses its commit.
type omission struct {
	effects runlog.Effects
	event   int64 // of the turn
}

// omitEffects notes in a cancelled run that it has to go on without the SQL that was refused, and has the turn taken again.
func (t *executor) omitEffects(refusal error) error {
	x := t.handlers.State.Clone()
	h, begun, err := runlog.HeaderOf(x)
	if !begun || err != nil {
		return refusal
	}
	h.Omits, h.Stamp = t.dispensable.effects, ""
	s := effects.New(t.ctx, t.store.Sync(), x)
	s.Check(record.SetRunHeader(x, h))
	record.KeepAsItIs(x)
	s.WakeAfterCancel(t.dispensable.event) // an event that the same SQL has sent into backoff would hold up the ends of children
	if s.Err != nil {
		return refusal
	}
	if _, err := t.store.Commit(t.ctx, &s.Commit).Await(t.ctx); attempt.Refused(err) {
		return refusal
	} else if err != nil {
		return fault.Unreachable(err)
	}
	t.log.Warn("flow: a cancelled run goes on without SQL that the database refuses", "definition", t.def.Name, "execution", t.id, "error", refusal)
	return fault.Unreachable(fmt.Errorf("the run leaves out its SQL: %w", store.ErrConflict)) // no attempt of its event is counted
}

// writing is what a commit of a turn is about, for the case that the database refuses it.
type writing struct {
	step  string
	event *store.InboxEntry // of the turn; nil if no commit is under way
}

// stepToBlame returns the first Exec in a commit, or else the step at which the run would stand.
func stepToBlame(h runlog.Header, changed []*runlog.Entry) string {
	for _, e := range changed {
		if e.Kind == runlog.Exec {
			return runlog.BaseName(e.Name)
		}
	}
	return h.Position.Step
}

// showRefusal lets a run stand as retrying while the event of a refused turn waits for its next attempt. Lists and the
// view read only the execution, and that event's row has the error in any case. So a failure here changes nothing.
func (t *executor) showRefusal(refusal error) {
	stored, e := t.handlers.State, t.writing.event
	isUnderWay := e != nil && record.IsRun(stored) && stored.Status == store.StatusRunning
	if !isUnderWay || !t.host.Entitled() { // the commit would defeat the turn of a process that has taken over
		return
	}
	failure := t.Explain(e, refusal)
	if failure.IsLast(e) { // the run is about to be parked
		return
	}
	p := record.Position{Step: t.writing.step, State: record.StepRetrying, Since: time.Now(), Error: fault.Text(refusal)}
	p.Failed = e.Attempts + 1
	p.Left = max(0, failure.MaxAttempts-p.Failed)
	if before := record.PositionIn(stored); before.State == p.State && before.IsAt(p.Step) {
		p.Since = before.Since
	}
	x := stored.Clone()
	record.Stand(x, p)
	if committed, err := t.store.Commit(t.ctx, &store.Commit{Execution: x}).Await(t.ctx); err == nil {
		t.handlers.State = committed.Execution()
	}
}
