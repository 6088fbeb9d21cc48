package main

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
)

const (
	stepsStored   = "workflow steps stored"
	stepsRetried  = "workflow steps retried"
	compensations = "workflow compensations"
)

// workflowRun is what is known of a workflow's run when no event waits any more.
type workflowRun struct {
	row
	entries  []fleet.JournalEntry
	calls    []stepCall
	children []*workflowRun
	rest     time.Duration // how long its sleep should last
}

func (r *run) checkWorkflows(ctx context.Context, rows []row) error {
	runs := make(map[string]*workflowRun)
	for _, x := range rows {
		if x.definition == trip || x.definition == leg {
			runs[x.id] = &workflowRun{row: x, calls: r.steps[x.id], rest: restOfTrip(r.workers.Lease)}
		}
	}
	f, err := fleet.Open(ctx, r.workers.Database.Source(new(trouble.Link)))
	if err != nil {
		return err
	}
	defer f.Close(ctx)
	for id, h := range runs {
		if h.entries, err = readJournal(ctx, f, id); err != nil {
			return err
		}
		for _, e := range h.entries {
			if runs[e.Child] != nil {
				h.children = append(h.children, runs[e.Child])
			}
		}
	}
	judgeWorkflows(r.trips, runs, r.report)
	r.judgeRelays(rows, r.report)
	r.report.Require(1, stepsStored, compensations)
	if r.trips >= 10 {
		r.report.Require(1, stepsRetried)
	}
	return nil
}

func readJournal(ctx context.Context, f *fleet.Fleet, id string) ([]fleet.JournalEntry, error) {
	journal, err := f.Journal(ctx, id, math.MaxInt)
	if journal == nil {
		return nil, err
	}
	if journal.Unreadable != "" {
		return nil, fmt.Errorf("the journal of %s: %s", id, journal.Unreadable)
	}
	return journal.Entries, nil
}

func judgeWorkflows(trips int, runs map[string]*workflowRun, report *trouble.Report) {
	expected := trips
	for n := range trips {
		h := runs[tripID(n)]
		if h == nil {
			report.Violated("%s was started, and is not there", tripID(n))
			continue
		}
		if h.status != endOfTrip(n) || h.status == "FAILED" && !strings.HasSuffix(h.failure, errDeclined.Error()) {
			report.Violated("%s is %s with the error %q, want %s", h.id, h.status, h.failure, endOfTrip(n))
		}
		for _, c := range h.children {
			if expected++; c.status != "DONE" && (c.status != "CANCELLED" || h.status != "CANCELLED") {
				report.Violated("%s is %s, and its child %s is %s", h.id, h.status, c.id, c.status)
			}
		}
		report.Count("workflows "+strings.ToLower(h.status), 1)
		report.Count("workflow children", len(h.children))
	}
	if len(runs) > expected {
		report.Violated("%d children are in no parent's journal", len(runs)-expected)
	}
	for _, h := range runs {
		h.judgeEntries(report)
		h.judgeResults(report)
		h.judgeRepeats(report)
		h.judgeCompensations(report)
	}
}

// results returns what the journals of a run and its children hold.
func (h *workflowRun) results() map[string]int {
	results := make(map[string]int)
	for _, e := range h.entries {
		if n := 0; e.Kind == "step" && json.Unmarshal(e.Value, &n) == nil {
			results[e.Name] = n
		}
	}
	for _, c := range h.children {
		maps.Copy(results, c.results())
	}
	return results
}

func (h *workflowRun) judgeEntries(report *trouble.Report) {
	results := h.results()
	for _, e := range h.entries {
		switch {
		case e.State != "done":
		case e.Kind == "sleep" && e.Ended.Sub(e.Began) < h.rest:
			report.Violated("%s woke up early", h.id)
		case e.Kind == "step":
			report.Count(stepsStored, 1)
			report.Count(stepsRetried, min(1, e.Attempts-1))
			if !slices.ContainsFunc(h.calls, func(c stepCall) bool { return c.OK && c.Step == e.Name && c.Result == results[e.Name] }) {
				report.Violated("%s: no attempt of step %s returned what is stored", h.id, e.Name)
			}
		}
	}
}

func (h *workflowRun) judgeResults(report *trouble.Report) {
	results := h.results()
	if h.status == "DONE" && (len(results) == 0 || !maps.Equal(h.state.Results, results)) {
		report.Violated("%s returned %v, and its steps %v", h.id, h.state.Results, results)
	}
	for _, c := range h.calls {
		for step, result := range c.Seen {
			if result != results[step] {
				report.Violated("%s: step %s ran on another result of %s than is stored", h.id, c.Step, step)
			}
		}
	}
}

// follows reports whether a step must have been stored before this attempt began.
func (c stepCall) follows(earlier stepCall) bool {
	_, seen := c.Seen[earlier.Step]
	return seen || c.isUndo() && earlier.isUndo() && len(c.Undos) < len(earlier.Undos)
}

func (c stepCall) isUndo() bool { return strings.HasSuffix(c.Step, "#undo") }

// judgeRepeats goes by when an attempt was declared: a process that is stopped just after its commit may
// rightly begin the attempt when another one has long stored the step.
func (h *workflowRun) judgeRepeats(report *trouble.Report) {
	for _, c := range h.calls {
		for _, other := range h.calls {
			succeededInThisReplay := other.OK && other.Step == c.Step && other.Declared.Equal(c.Declared) && other.Began.Before(c.Began)
			if succeededInThisReplay || other.follows(c) && other.Began.Before(c.Declared) {
				report.Violated("%s: step %s ran again after it was stored", h.id, c.Step)
				return
			}
			if (other.Step == c.Step) != (other.Key == c.Key) {
				report.Violated("%s: steps %s and %s have the keys %s and %s", h.id, c.Step, other.Step, c.Key, other.Key)
				return
			}
		}
	}
}

func (h *workflowRun) judgeCompensations(report *trouble.Report) {
	if h.status == "DONE" {
		if slices.ContainsFunc(h.calls, stepCall.isUndo) {
			report.Violated("%s is done, and was compensated", h.id)
		}
		return
	}
	var owed []string // in the order of their registration
	for _, e := range h.entries {
		if e.Kind == "undo" {
			owed = append(owed, e.Name)
		}
	}
	for _, c := range h.calls {
		if len(c.Undos) > len(owed) { // the journal has lost some
			owed = c.Undos
		}
	}
	report.Count(compensations, len(owed))
	calls := slices.SortedFunc(slices.Values(h.calls), func(a, b stepCall) int { return a.Ended.Compare(b.Ended) })
	for i, name := range owed {
		done := slices.IndexFunc(calls, func(c stepCall) bool { return c.OK && c.Step == name })
		if done < 0 {
			report.Violated("%s: %s has never succeeded", h.id, name)
		} else if i > 0 && slices.ContainsFunc(calls, func(c stepCall) bool { return c.Step == owed[i-1] && c.Began.Before(calls[done].Ended) }) {
			report.Violated("%s: compensations are not in reverse: %s began before %s had succeeded", h.id, owed[i-1], name)
		}
	}
}
