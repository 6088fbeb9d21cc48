package fleet

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// Journal is the recorded history of a workflow run. See package flow.
//
// An entry is added when the run reaches a step, a message arrives, or a compensation starts. An entry's
// attempt count excludes attempts that were interrupted by a crash or a shutdown.
//
// "quorate show" and the web UI truncate long values, but "quorate show -json" does not. If a run has more
// than ten children, the web UI collapses them into one row, and does the same with the flow.First calls that
// wait for them.
type Journal struct {
	// Version is the run's version from flow.WithVersion, or 0.
	Version int `json:",omitempty"`
	// Entries are in the order in which the run reached them. If the journal exceeds the requested limit, the
	// entries that block the run are included first, and then the most recent ones. Omitted is the number of
	// entries left out.
	Entries []JournalEntry
	Omitted int `json:",omitempty"`
	// Unreadable identifies a corrupt stored entry, if there is one. That entry and all later ones are missing
	// from Entries.
	Unreadable string `json:",omitempty"`
	// NoRetry explains why [ActionMend] cannot retry the run, and is empty if it can. RetryFrom is the name of
	// the step that would run again. It is empty for a run that is parked between steps.
	NoRetry   string `json:",omitempty"`
	RetryFrom string `json:",omitempty"`
}

// JournalEntry is one entry in a workflow run's journal: the run's input, a step or a received message.
type JournalEntry struct {
	// Index is the entry's position in the journal. Entry 0 is the run's input.
	Index int
	Name  string
	// Kind is input, step, undo, sleep, message, receive, answer, child, call, exec, publish, first or change.
	Kind string
	// State is "waiting", "running", "retrying", "parked", "done", "failed" or "cancelled". It is "registered"
	// for a compensation that has not started, and "abandoned" for any other entry that was unfinished when the
	// run ended.
	State string
	// Began and Ended span all attempts. Due is when a pending sleep, timeout or backoff ends.
	Began      time.Time
	Ended, Due time.Time `json:",omitzero"`
	// Attempts is the number of completed attempts. Error is the most recent error, even if a later attempt
	// succeeded.
	Attempts int    `json:",omitempty"`
	Error    string `json:",omitempty"`
	// Child is the id of the spawned child or the called execution.
	Child string `json:",omitempty"`
	// Value is the step's result, the run's input or the message. For a step that has not succeeded, it holds the
	// cursors stored by [Progress].
	Value json.RawMessage `json:",omitempty"`
}

// inspectedEntries is the limit of [Inspection.Journal].
const inspectedEntries = 200

// Journal returns up to limit entries of a workflow run's journal, or nil if the execution has no journal. It
// reads the whole journal regardless of limit. It returns the same errors as [store.Store.Load], and
// [store.ErrInvalid] if limit is negative.
func (f *Fleet) Journal(ctx context.Context, id string, limit int) (*Journal, error) {
	if limit < 0 {
		return nil, &store.InvalidError{Field: "limit", Reason: "is negative"}
	}
	x, err := f.store.Load(ctx, id).Await(ctx)
	if err != nil {
		return nil, err
	}
	run, err := f.readRun(ctx, x)
	if run == nil {
		return nil, err
	}
	return run.journal(limit), nil
}

// storedRun is the run of a workflow as the database has it.
type storedRun struct {
	x       *store.Execution
	header  runlog.Header
	entries []*runlog.Entry
	broken  error
	// hasNoWorker is set if no process can be running the steps that the journal has as running.
	hasNoWorker bool
}

// readRun returns nil if x is nil or has no journal.
func (f *Fleet) readRun(ctx context.Context, x *store.Execution) (*storedRun, error) {
	if x == nil || !record.IsRun(x) {
		return nil, nil
	}
	r := &storedRun{x: x}
	if r.header, _, r.broken = runlog.HeaderOf(x); r.broken == nil {
		r.entries, r.broken = tables.ReadJournal(ctx, f.store.Sync(), x, r.header.Entries)
		r.entries = runlog.WithoutFence(r.entries)
	}
	if r.broken != nil && !errors.Is(r.broken, store.ErrInvalidData) {
		return nil, r.broken
	}
	return r, nil
}

func (r *storedRun) journal(limit int) *Journal {
	kept := r.header.ByRelevance(r.entries)[:min(limit, len(r.entries))]
	slices.SortFunc(kept, func(a, b *runlog.Entry) int { return a.Index - b.Index })
	j := &Journal{Version: r.header.Version, Entries: make([]JournalEntry, len(kept)), Omitted: len(r.entries) - len(kept)}
	for i, e := range kept {
		j.Entries[i] = r.entry(e)
	}
	j.RetryFrom, j.NoRetry = r.retryFrom()
	if r.broken != nil {
		j.Unreadable = r.broken.Error()
	}
	return j
}

func (r *storedRun) entry(e *runlog.Entry) JournalEntry {
	at := func(micros int64) time.Time {
		if micros == 0 {
			return time.Time{}
		}
		return time.UnixMicro(micros).UTC()
	}
	out := JournalEntry{Index: e.Index, Name: e.Name, Kind: string(e.Kind), State: string(e.State),
		Began: at(e.Began), Ended: at(e.Ended), Attempts: e.Attempts, Child: e.Child, Value: e.Value}
	if e.Error != nil {
		out.Error = e.Error.Text
	}
	cursors := maps.Clone(e.Cursors)
	delete(cursors, record.SendsCursor)
	delete(cursors, record.SavedRequestsCursor)
	if len(cursors) > 0 {
		out.Value, _ = json.Marshal(cursors) // they were read from JSON
	}
	switch {
	case e.IsUnusedUndo():
		out.State = "registered"
	case e.CancelledByFunction && e.State == runlog.Failed, e.IsCancelledChild:
		out.State = "cancelled"
	case e.Open() && r.x.Status.Finished():
		out.State = "abandoned"
	case e.IsInBackoff():
		out.State, out.Due = "retrying", at(e.Due)
	case r.hasNoWorker && e.State == runlog.Running && (e.Kind == runlog.Step || e.Kind == runlog.Undo):
		out.State = string(runlog.Waiting)
	case e.Open():
		out.Due = at(e.Due)
	}
	return out
}

func (r *storedRun) isParked() bool { return record.PhaseOf(r.x) == record.Halted }

// position says at which step an unfinished run stands, or is empty. r may be nil.
func (r *storedRun) position() string {
	if r == nil || r.x.Status.Finished() {
		return ""
	}
	if r.header.Cancelled {
		return strings.TrimSpace("It has been cancelled, and ends after its children and compensations. " + r.openSteps())
	}
	return r.openSteps()
}

func (r *storedRun) openSteps() string {
	open := slices.DeleteFunc(r.header.ByRelevance(r.entries), func(e *runlog.Entry) bool { return !e.IsAwaited() })
	if len(open) == 0 {
		return ""
	}
	text, others := r.describe(open[0]), len(open)-1
	// The run cannot end a wait for a message by itself, so that is always named.
	receive := slices.IndexFunc(open, func(e *runlog.Entry) bool { return e.Kind == runlog.Receive })
	if receive > 0 {
		text += " " + r.describe(open[receive])
		others--
	}
	if others > 0 {
		text += fmt.Sprintf(" Other open steps: %d.", others)
	}
	unread := slices.IndexFunc(r.entries, func(e *runlog.Entry) bool { return e.Kind == runlog.Message && e.Open() })
	if unread >= 0 && receive >= 0 { // perhaps its name is misspelt
		text += fmt.Sprintf(" It has a message %q that it has not asked for.", r.entries[unread].Name)
	}
	return text
}

func (r *storedRun) describe(open *runlog.Entry) string {
	e := r.entry(open)
	switch {
	case open.State == runlog.Parked:
		return sentence(fmt.Sprintf("It is parked at step %q, which has failed %s", e.Name, times(e.Attempts)), e.Error)
	case open.State == runlog.Running && record.PositionIn(r.x).State == record.StepHung:
		return sentence("It is "+r.x.Error, "")
	case open.IsInBackoff() && open.Due != 0:
		return sentence(fmt.Sprintf("Step %q has failed %s, and is tried again at %s", e.Name, times(e.Attempts), clockTime(e.Due)), e.Error)
	case open.Kind == runlog.Sleep:
		return fmt.Sprintf("It sleeps at step %q until %s.", e.Name, clockTime(e.Due))
	case open.Kind == runlog.Receive && open.Due != 0:
		return fmt.Sprintf("It waits at step %q for a message until %s.", e.Name, clockTime(e.Due))
	case open.Kind == runlog.Receive:
		return fmt.Sprintf("It waits at step %q for a message.", e.Name)
	case open.Kind == runlog.Answer:
		return fmt.Sprintf("It waits at step %q for a call until %s.", e.Name, clockTime(e.Due))
	case open.Kind == runlog.Call:
		return fmt.Sprintf("It waits at step %q for the reply of %s.", e.Name, e.Child)
	case open.Child != "":
		return fmt.Sprintf("It waits at step %q for its child %s.", e.Name, e.Child)
	case open.Due != 0:
		return fmt.Sprintf("Step %q is put off until %s.", e.Name, clockTime(e.Due))
	default:
		return fmt.Sprintf("It is at step %q, attempt %d.", e.Name, e.Attempts+1)
	}
}

// prospects follows the error of a failed run, and says whether it can go on. r may be nil.
func (r *storedRun) prospects(waiting []store.InboxEntry) string {
	if r == nil {
		return ""
	}
	for _, e := range waiting {
		if lifecycle.IsStrandedRetry(&e) {
			why := sentence("Its retry waits for other code", record.CodeAwaited(e.Error))
			return fmt.Sprintf(" %s To give the retry up, discard event %d.", why, e.Seq)
		}
	}
	switch from, refusal := r.retryFrom(); {
	case len(r.header.Reopens) > 0 && r.x.ParentID == "":
		return " It can be retried with its failed children."
	case refusal != "":
		return " It cannot be retried: " + refusal + "."
	case slices.ContainsFunc(waiting, func(e store.InboxEntry) bool { return lifecycle.IsRetryRequest(&e) }):
		return fmt.Sprintf(" A retry from step %q waits for a process to take it.", from)
	default:
		return fmt.Sprintf(" It can be retried from step %q.", from)
	}
}
