package flow

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Finding describes a run that would not continue normally with this program's code: see [Check].
type Finding struct {
	// ID is the run's id.
	ID string
	// Err is why the run would be parked, wait for compatible code or end early. It is nil if none of these applies.
	Err error
	// Anew names the steps, waits and children that the run would execute although it is already past them. That
	// includes a pending wait that has moved up in the code, so that the run would wait a second time.
	Anew []string
}

// Check replays each unfinished run of a workflow against this program's code. It returns a finding for each run that
// would be parked, wait for compatible code, end early, or execute steps at a point that it has already passed. That
// includes runs whose version the code does not support, or whose journal it does not match: see [WithVersion].
// Findings are ordered by run id.
//
// Check only reads, and executes no step. The fleet need not be running. workflow must come from [Define]. An error
// means that the runs could not be read.
//
// Check also finds problems that would appear later: a compensation or [Run.Finally] that is missing from the code,
// and a stored result, message or queued input that the code cannot decode. Beyond the point where a run is waiting,
// Check assumes that steps return zero values, so it sees only one of the possible paths.
//
// # Lenient runs
//
// A run is lenient if release 0.12 or earlier has begun it without a version. Its steps are matched by name, and a
// replay may skip stored steps. This list shows how each change affects such a run.
// [Run.Exec] and [Run.Publish] follow the rules for steps, [Call] follows the
// rules for children, and [Answer] follows the rules for [Receive].
//
//   - Editing a step's body or options: runs keep their stored results.
//   - Changing a duration: waits that have started keep their deadlines.
//   - Adding or removing a field of a value: runs continue, and an added field is zero.
//   - Adding a step: runs execute it, even if they are past that line.
//   - Adding a sleep, receive or child: runs wait for it, even if they are past that line.
//   - Adding a call of [Run.Changed], known as a marker: runs that are past that line stay on the old branch.
//   - Deleting a call of [Run.Changed] and its old branch: runs on the new branch continue. Runs that have stored a
//     step of the old branch wait for code that still has the call.
//   - Removing or reordering steps with distinct names: runs continue. If you remove the wait at which a run is
//     blocked, that run continues only at its next event, or after [fleet.Fleet.Resume].
//   - Renaming or replacing a step: runs that executed the old step also execute the new one.
//   - Adding or removing one of several steps with the same name: these steps get each other's results.
//   - Renaming a field of a stored value: runs are parked.
//   - Changing a step's kind or result type: runs that have stored that step are parked.
//     Likewise, if you remove a future from a call of [First], runs in which that future finished first are parked.
//   - Removing an Undo: runs that have registered it are parked if they must compensate.
//   - Moving a step in between two receives of the same message: runs continue. They may be parked if you also move a
//     step out from between the receives, or add a step above the first receive.
//   - Reordering steps when one step name is used several times: a run is parked if a different step now comes
//     between two uses of the name. The steps within one loop may be reordered.
//   - Reordering children with the same name: runs that have started them are parked, since the inputs no longer
//     match.
//   - Adding a step above an Undo: a run that has registered the Undo is parked if the new step fails and the Undo
//     might depend on that step's result.
//   - Removing a Finally: a run that has registered it is parked if it must compensate. If the run would succeed, it
//     waits for code that still has the Finally.
//   - Changing the text of a sentinel error, or the name of an error type: stored errors no longer match, so test for
//     the old error as well. If the mismatch sends a run down another branch, Check reports that branch's steps.
//     If the workflow tests for an error type with errors.As and you change that type's fields, runs that have stored
//     such an error are parked.
//
// If you insert a step before steps that a run has already completed, and the new step fails, the run compensates
// without replaying those later steps. An Undo that reads the result of one of them gets the zero value, and a
// warning is logged. To avoid that, guard the new step with [Run.Changed], or let the Undo use a key from
// [Run.NextKey].
//
// # Work of early releases
//
// The following code ran on release 0.3, but now parks its runs or jobs. Fix the code, and then retry them.
//
//   - A step's result type has lost one field and gained another of the same type. Tag the new field with quorate:"new".
//   - A step's result type declares none of the stored fields. Declare one of them.
//   - An input or a child's result has none of its type's fields, but has a value that fits a required field: see
//     [fleet.Job]. Tag that field with omitzero.
//   - A setting disables a step that runs have executed, without a new build. Read the setting in a step. For unfinished
//     runs, deploy any new build.
//   - A step has moved between two steps or children with the same name. Move it back, or use [Run.Changed].
//   - Children with the same name get randomly chosen inputs. Choose the inputs in a step.
//   - Children with the same name are started in map order. Sort the keys, or put them into the names.
//
// The two fixes for children help only new runs. Terminate and replace a run that is already parked, because it would park
// again or start its children twice.
//
// Adding a field to an input or message type can park a run, if release 0.4 last read a value with an undeclared field that
// would fit the new one. To avoid that, tag the new field with quorate:"new". If you add a step above [Run.Changed], guard it
// with its own call of Changed. Otherwise runs that passed the call on 0.4 or 0.5 may wait, and Check lists them.
//
// Let unfinished runs end on release 0.5 if their workflow uses [Run.Finally] and does not always await a [Call], or loops
// over [Answer] and a step. Otherwise a call can take effect after the cleanup, or be rejected as too_late. A version
// protects only new runs.
//
// # Renamed fields
//
// A run waits or is parked if a field of its input, of a message, of a result or of an error may have been renamed: see
// [fleet.Job] for the rule and its cures. JSON that no Go struct has written is checked only from the run's first read of
// it, and only for a dropped value that would fit a new field.
func Check[In, Out any](ctx context.Context, workflow *fleet.Method[In, Out]) (findings []Finding, err error) {
	if workflow == nil {
		return nil, errNoWorkflow
	}
	w := definedBy(hidden.Of(workflow).Workflow)
	if w == nil {
		return nil, &store.InvalidError{Field: "workflow", Reason: "is not from flow.Define"}
	}
	q := store.ListQuery{DefinitionID: w.name, Status: []store.Status{fleet.StatusQueued, store.StatusRunning, store.StatusSuspended}}
	for {
		page, err := w.fleet.List(ctx, q)
		if err != nil {
			return nil, fmt.Errorf("check %q: %w", w.name, err)
		}
		starts, err := queued.Reader{Process: w.process}.Among(ctx, page.Items)
		if err != nil {
			return nil, fmt.Errorf("check %q: %w", w.name, err)
		}
		for _, it := range page.Items {
			found, err := w.check(ctx, it.ID)
			if err != nil {
				return nil, fmt.Errorf("check %q: %w", it.ID, err)
			}
			if start := starts[it.ID]; start != nil && start.First.Event.Kind == fleet.Start {
				found = Finding{ID: it.ID}
				_, found.Err = w.inputOf(turn.Event{InboxEntry: start.First})
			}
			if found.Err != nil || len(found.Anew) > 0 {
				findings = append(findings, found)
			}
		}
		if page.Next == "" {
			return findings, nil
		}
		q.Cursor = page.Next
	}
}

func definedBy(v any) *workflow {
	w, _ := v.(*workflow)
	return w
}

// check replays one run without storing anything. It returns an error only if the run could not be read.
func (w *workflow) check(ctx context.Context, id string) (Finding, error) {
	x, h, entries, err := w.readSteady(ctx, id)
	switch {
	case errors.Is(err, store.ErrInvalidData):
		return Finding{ID: id, Err: err}, nil
	case errors.Is(err, store.ErrNotFound), err == nil && (len(entries) == 0 || x.Status.Finished()):
		return Finding{}, nil
	case err != nil:
		return Finding{}, err
	}
	if err := w.checkVersion(h.Version); err != nil {
		return Finding{ID: id, Err: err}, nil
	}
	newMachine := func() *machine {
		own := make([]*runlog.Entry, len(entries))
		for i, e := range entries {
			own[i] = new(*e)
		}
		m := &machine{workflow: w, id: id, header: h, log: newJournal(own), keyPrefix: runlog.KeyPrefix(w.name, id, h.Start)}
		m.turn = idleTurn{step: effects.New(ctx, w.process.Store.Sync(), x)}.parts()
		m.isChecked = true
		m.claimForThisBuild()
		return m
	}
	m, found := newMachine(), Finding{ID: id}
	m.run = m.replay()
	if found.Err = m.run.fault; found.Err == nil {
		found.Err = m.stageDisplay()
	}
	hasFailed := m.run.awaited == nil && m.run.failure != nil
	if found.Err == nil && hasFailed && !m.recoverUndos() {
		found.Err = m.parkErr
	}
	waits := m.run.awaited != nil
	var moved []string
	if waits {
		moved = movedWaits(m.run, newMachine())
	}
	m.run.unwind()
	for _, e := range m.log.entries[len(entries):] {
		wouldRun := isStep(e) && e.Kind != runlog.Undo && e.State != runlog.Cancelled
		if e.LastUnreached > 0 && wouldRun {
			found.Anew = append(found.Anew, e.Name)
		}
	}
	if found.Err == nil && len(found.Anew) > 0 { // the replay has stopped at the first new step, so a scout finds the others
		ahead := newMachine().explore(nil)
		found.Err = ahead.scout.misfit
		for _, name := range ahead.scout.newSteps[:ahead.scout.newStepsBehind] {
			if !slices.Contains(found.Anew, name) {
				found.Anew = append(found.Anew, name)
			}
		}
	}
	if found.Err == nil && waits {
		found.Err = foresee(m.run, newMachine())
	}
	if found.Err == nil && !waits && !m.hasReturned() {
		found.Err = m.run.errEarlyEnd()
	}
	for _, name := range moved {
		if !slices.Contains(found.Anew, name) {
			found.Anew = append(found.Anew, name)
		}
	}
	return found, nil
}

// errEarlyEnd returns an error if the function has returned without reaching an entry that the run is waiting for.
func (r *Run) errEarlyEnd() error {
	for _, e := range r.m.log.entries {
		if e.IsAwaited() && r.declared[e.Name] == nil {
			return fmt.Errorf("the run would end early, without the %s %q that it waits for", e.Kind, e.Name)
		}
	}
	return nil
}

// readSteady reads a run's execution, header and journal. If the run changes meanwhile, the journal's rows may be newer
// than the header, so it reads again, up to five times in all.
func (w *workflow) readSteady(ctx context.Context, id string) (x *store.Execution, h runlog.Header, entries []*runlog.Entry, err error) {
	s := w.process.Store.Sync()
	if x, err = s.Load(ctx, id); err != nil {
		return nil, h, nil, err
	}
	for tries := 1; ; tries++ {
		if h, _, err = runlog.HeaderOf(x); err != nil {
			return nil, h, nil, err
		}
		entries, err = tables.ReadJournal(ctx, s, x, h.Entries)
		now, failure := s.Load(ctx, id)
		if failure != nil {
			return nil, h, nil, failure
		} else if now.Version == x.Version || tries == 5 { // after five tries the run is busy, but its older entries do not change
			return x, h, entries, err
		}
		x = now
	}
}

// idleTurn is the turn in which [Check] replays a run. It implements only the methods that the workflow function's
// goroutine calls, and stores nothing.
type idleTurn struct {
	turn.Journal
	turn.Steps
	turn.Calls
	turn.Children
	turn.Worker
	step *effects.Step
}

func (t idleTurn) parts() turn.Turn {
	return turn.Turn{Journal: t, Steps: t, Calls: t, Children: t, Worker: t}
}

func (t idleTurn) Ask(key string, add func(*effects.Step)) error {
	return t.step.Aside(key).Checked(add)
}
func (t idleTurn) CheckID(id string) error { return t.step.CheckID(id) }
func (idleTurn) Show(turn.Input) error     { return nil }
func (idleTurn) CancelChild(string)        {}
func (idleTurn) HasSQLOfStep() bool        { return false }
func (idleTurn) Warn(string, error)        {}
