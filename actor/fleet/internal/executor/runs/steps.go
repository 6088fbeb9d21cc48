package runs

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// What a step asks for through its context is stored with its outcome: in the run's next commit, or without the
// rest of that one if it loses or is refused. After a refusal each such step gets a commit of its own,
// which finds the one to blame.

func (t *runTurn) Attempt(name, key string, nth int) turn.Attempt {
	s, call, around := t.step.Aside(key), t.call, t.executor.def.AroundSteps
	return func(ctx context.Context, do func(context.Context, string) (json.RawMessage, error)) (json.RawMessage, *store.Commit, error) {
		var value json.RawMessage
		err := call.RunStep(ctx, around, name, nth, s, func(ctx context.Context, _ *effects.Step) (err error) {
			value, err = do(ctx, key)
			return err
		})
		if err != nil || !s.HasSQL && len(s.Commit.Sends)+len(s.Commit.Labels) == 0 {
			return value, nil, err
		}
		return value, &s.Commit, nil
	}
}

func (t *runTurn) MayAttach(asked *store.Commit) bool {
	return !t.hasSessionSQL(&t.step.Commit) || !t.hasSessionSQL(asked)
}

func (t *runTurn) HasSQLOfStep() bool { return t.hasSQLOfStep }

// hasSessionSQL reports whether a commit has statements that those of another step must not join.
func (t *runTurn) hasSessionSQL(c *store.Commit) bool {
	s := hidden.Of(t.executor.store.Sync())
	return s.HasSessionSQL(c) || t.executor.def.OwnTransaction && s.Contents(c).HasStatements
}

func (t *runTurn) Attach(step *runlog.Entry, asked turn.Effects) {
	if t.executor.stepEffects == nil {
		t.executor.stepEffects = make(map[*runlog.Entry]turn.Effects)
	}
	t.executor.stepEffects[step] = asked
	t.hasSQLOfStep = t.hasSQLOfStep || t.hasSessionSQL(asked.Commit)
	mergeCommit(&t.step.Commit, asked.Commit)
}

// outcomesOn returns a commit that adds only the outcomes of steps to a run.
func (ex *executor) outcomesCommit(x *store.Execution, outcomes ...*runlog.Entry) (*store.Commit, error) {
	c := &store.Commit{Execution: x.Clone()}
	for _, e := range outcomes {
		if asked, found := ex.stepEffects[e]; found {
			mergeCommit(c, asked.Commit)
		}
	}
	h, _, err := runlog.HeaderOf(x) // it counts them, since a commit goes before each step
	h.Stamp = ""
	return c, cmp.Or(err, runlog.Write(ex.store.Sync(), c, h, outcomes, nil))
}

// keepOutcomes stores only the outcomes of steps from a commit that cannot be stored, so that those steps
// do not run again. It returns the refusal, unless the database fails or a step may be to blame.
func (ex *executor) recoverFromRefusal(refusal error) error {
	outcomes := outcomesAmong(ex.unsavedEntries)
	ex.unsavedEntries = nil
	switch err := ex.storeOutcomes(ex.handlers.Stored, outcomes); {
	case fault.IsUnreachable(err):
		return err
	case ex.parkReason != nil:
		return refusedCommit{ex.parkReason}
	case ex.committedEffectsAlone && err == nil:
		return fault.Unreachable(store.ErrConflict) // the turn is taken again, and no attempt of its event is counted
	case ex.omittable.effects != runlog.NoEffects && attempt.Refused(refusal):
		return ex.omitEffects(refusal)
	}
	return refusal
}

// storeOutcomes adds outcomes to a run. Each step that has asked for something gets a commit of its own, and fails if
// that is refused. The error is another refusal, or one that [fault.IsUnreachable] matches.
func (ex *executor) storeOutcomes(x *store.Execution, outcomes []*runlog.Entry) error {
	commit := func(outcomes ...*runlog.Entry) error {
		c, err := ex.outcomesCommit(x, outcomes...)
		if err != nil {
			return err
		}
		committed, err := ex.task.Commit(c)
		if attempt.Refused(err) {
			return err
		} else if err != nil {
			return fault.Unreachable(err)
		}
		if x.Version == ex.handlers.Stored.Version { // else it has to be noticed that another has changed the run
			ex.handlers.Stored = committed.Execution()
		}
		x = committed.Execution()
		return nil
	}
	var withoutEffects, withEffects []*runlog.Entry
	for _, e := range outcomes {
		if _, hasEffects := ex.stepEffects[e]; hasEffects {
			withEffects = append(withEffects, e)
		} else {
			withoutEffects = append(withoutEffects, e)
		}
	}
	if len(withoutEffects) > 0 {
		if err := commit(withoutEffects...); fault.IsUnreachable(err) {
			return err
		}
	}
	for _, e := range withEffects {
		err := commit(e)
		ex.committedEffectsAlone = true
		if attempt.Refused(err) {
			ex.warn("the database refuses what a step has asked for", fmt.Errorf("step %q: %w", e.Name, err))
			failed, parks := ex.stepEffects[e].Refused(err)
			ex.parkReason, err = cmp.Or(ex.parkReason, parks), commit(failed)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// refused lets an error count as the database's refusal of a commit.
type refusedCommit struct{ error }

func (r refusedCommit) Unwrap() []error { return []error{r.error, store.ErrInvalid} }

// hangs are the steps of a turn that ignore their timeout.
type hungSteps struct {
	mu          sync.Mutex
	giveUp      []func()
	lastRequest int64 // the last request, which stays in the inbox until the turn ends
}

func (t *runTurn) Hangs(giveUp func()) {
	t.hungSteps.mu.Lock()
	defer t.hungSteps.mu.Unlock()
	t.hungSteps.giveUp = append(t.hungSteps.giveUp, giveUp)
}

// see gives them up if an event asks for that.
func (h *hungSteps) giveUpIfRequested(e *store.InboxEntry) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if e.Seq > h.lastRequest && e.Event.Kind == record.WakeKind && record.WakeIn(e).Hung {
		for _, giveUp := range h.giveUp {
			go giveUp()
		}
		h.giveUp, h.lastRequest = nil, e.Seq
	}
}
