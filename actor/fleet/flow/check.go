package flow

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Finding is a run that would not simply go on with this program's code: see [Check].
type Finding struct {
	// ID is the run's.
	ID string
	// Err is why it would be parked, be left to another program or end early, or nil.
	Err error
	// Anew names the steps of any kind that it would execute although it is past their place. That includes an open wait
	// which has moved up, so that the run would wait again at its present place.
	Anew []string
}

// Check replays each unfinished run of a workflow against this program's code, and returns those that would be parked, be left to
// another program, end early or execute steps anew, by id. So it names each run whose version the code does not serve or fit:
// see [WithVersion]. It only reads, and no step executes; the fleet need not run. workflow comes from [Define].
//
// That includes what would happen later: a compensation or [Run.Finally] that the code has lost, a stored result or message
// that it cannot read, the input of a run that is queued. Beyond the place where a run waits, Check assumes that steps
// return zero values, so it sees one way of several. The error is that of a read.
//
// # Runs without a version
//
// Their steps are matched by name, and a replay may skip stored ones. This is what a change does to such runs in flight:
//
//   - Edit a step's body or options: they keep the results that they have.
//   - Change a duration: waits that have begun keep their deadlines.
//   - Add or remove a field of a value: they go on, and an added field is zero.
//   - Add a step: they execute it, even if they have passed that line.
//   - Add a sleep, receive or child: they wait for it, even if they have passed that line.
//   - Add a marker ([Run.Changed]): they stay on the old branch if they have passed that line.
//   - Delete a marker and its old branch: they go on if they took the new one. The others wait for code that has the marker,
//     but only if they have stored a step of the old branch.
//   - Remove or reorder steps with distinct names: they go on. One that stands in a removed wait does so only at its next
//     event, or after [fleet.Fleet.Resume].
//   - Rename or replace a step: they execute both.
//   - Add or remove a use of a name that several steps share: those get each other's results.
//   - Rename a field of a stored value: they are parked.
//   - Change a name's kind or result type: runs that have stored a step of that name are parked.
//   - Remove an Undo: runs that have registered it are parked if they must compensate.
//   - Move a step between two receives of one message: they go on. They may be parked if you also move a step out from
//     between the receives, or add a step above the first receive.
//   - Move a repeated name past other steps: a run is parked if another step now stands between two uses of the name.
//     The steps of one loop may change places.
//   - Reorder children of one name: runs that have started them are parked, since the inputs no longer match.
//   - Add a step above an Undo: a run that has registered the Undo is parked if the new step fails, and the Undo may need its result.
//   - Remove a Finally: a run that has registered it is parked if it must compensate. If it would succeed, it waits for code
//     that still has the Finally.
//   - Change the text of a sentinel error, or the name of an error type: stored errors no longer match it, so test for the
//     old one as well. Check lists the steps of the other branch as new.
//
// In these lists [Run.Exec] and [Run.Publish] count as steps, a call as a child, and an answer as a receive.
//
// An added step that fails makes a run compensate without coming to the later steps that it has stored. An Undo that reads
// the result of such a step finds it zero, and the log warns of that. Put the new step under [Run.Changed], or let the Undo use
// a key from [Run.NextKey].
//
// A renamed field is zero in a message that the run has not received yet. That parks nothing, and the log only warns.
//
// Removing the winner of a [First] parks the runs that have stored it, as a change of its kind would. So does changing the
// fields of an error type that errors.As looks for.
//
// Removing one field of a value and adding another of its type looks like a rename. If it is none, tag the new field
// omitzero, and keep at least one of the old fields. An input, a message or a child's result may hold extra fields that your
// type lacked when the run first read it. Those are never taken for renamed ones.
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
				found = Finding{ID: it.ID, Err: w.accepts(json.RawMessage(record.Unpack(start.First.Event.Data)))}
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
		m.claim()
		return m
	}
	m, found := newMachine(), Finding{ID: id}
	m.run = m.replay()
	if found.Err = m.run.fault; found.Err == nil {
		found.Err = m.present()
	}
	hasFailed := m.run.awaited == nil && m.run.failure != nil
	if found.Err == nil && hasFailed && !m.recoverUndos() {
		found.Err = m.parking
	}
	waits := m.run.awaited != nil
	var moved []string
	if waits {
		moved = movedWaits(m.run, newMachine())
	}
	m.run.unwind()
	for _, e := range m.log.entries[len(entries):] {
		wouldRun := isStep(e) && e.Kind != runlog.Undo && e.State != runlog.Cancelled
		if e.Skips > 0 && wouldRun {
			found.Anew = append(found.Anew, e.Name)
		}
	}
	if found.Err == nil && len(found.Anew) > 0 { // the replay has stopped at the first
		ahead := newMachine().explore(nil)
		found.Err = ahead.scout.misfit
		for _, name := range ahead.scout.passed[:ahead.scout.behind] {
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

// errEarlyEnd returns an error if the function has returned without coming to something that the run waits for.
func (r *Run) errEarlyEnd() error {
	for _, e := range r.m.log.entries {
		if e.IsAwaited() && r.declared[e.Name] == nil {
			return fmt.Errorf("the run would end early, without the %s %q that it waits for", e.Kind, e.Name)
		}
	}
	return nil
}

// readSteady reads a run again if it has moved meanwhile, since rows of its journal may be newer than its header.
func (w *workflow) readSteady(ctx context.Context, id string) (x *store.Execution, h runlog.Header, entries []*runlog.Entry, err error) {
	s := w.process.Store.Sync()
	if x, err = s.Load(ctx, id); err != nil {
		return nil, h, nil, err
	}
	for tries := 1; ; tries++ {
		if h, _, err = runlog.HeaderOf(x); err != nil {
			return nil, h, nil, err
		}
		entries, err = runlog.Read(ctx, s, x, h.Entries)
		now, failure := s.Load(ctx, id)
		if failure != nil {
			return nil, h, nil, failure
		} else if now.Version == x.Version || tries == 5 { // then it is busy, and its older entries do not change
			return x, h, entries, err
		}
		x = now
	}
}

// idleTurn has the methods that a function calls by itself. Nothing that they are given is stored.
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
func (t idleTurn) CheckID(id string) error  { return t.step.CheckID(id) }
func (idleTurn) Show(json.RawMessage) error { return nil }
func (idleTurn) CancelChild(string)         {}
func (idleTurn) HasSQLOfStep() bool         { return false }
func (idleTurn) Warn(string, error)         {}
