package main

import (
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
)

// trial is what the workers have reported of an unruly execution.
type trial struct {
	kind   string
	deaths int    // of processes that it killed
	spans  []span // in which its long handler ran
}

// span is a time in which a handler ran with a live context.
type span struct {
	Process  string
	From, To time.Time
}

// parkedEvent is an event that the fleet has given up.
type parkedEvent struct{ execution, kind, reason string }

// maxDeaths is how many processes one event may kill. The fleet needs about six to be sure, and
// other faults can keep it from counting some.
const maxDeaths = 15

// died counts a process that the execution has killed.
func (t *trial) died(id string, report *trouble.Report) {
	report.Count("faults: process killed by a handler", 1)
	if t.deaths++; t.deaths == maxDeaths+1 {
		report.Violated("%s has killed more than %d processes", id, maxDeaths)
	}
}

// ran notes a run of the long handler, which may overlap no other by more than tolerance.
func (t *trial) ran(id string, s span, tolerance time.Duration, report *trouble.Report) {
	report.Count("runs of long handlers", 1)
	for _, o := range t.spans {
		if both := min(s.To.Sub(s.From), s.To.Sub(o.From), o.To.Sub(s.From), o.To.Sub(o.From)); both > tolerance {
			report.Violated("%s ran in %s and %s at once for %v", id, o.Process, s.Process, both)
		}
	}
	t.spans = append(t.spans, s)
}

// judgeParked finds what is wrong at any time: only killers may be parked, and only for that.
func judgeParked(parked []parkedEvent, report *trouble.Report) {
	for _, p := range parked {
		if strings.Contains(p.reason, tickRefusal) {
			continue
		}
		if p.kind != killing || !strings.Contains(p.reason, "crashed") {
			report.Violated("event %q of %s was given up: %s", p.kind, p.execution, p.reason)
		}
	}
}

// judgeTrials finds what is wrong with the unruly executions when nothing waits any more.
func judgeTrials(trials map[string]*trial, left *remains, report *trouble.Report) {
	judgeParked(left.parked, report)
	got := make(map[string][]int)
	for _, r := range left.rows {
		got[r.id] = r.state.Got
	}
	parked := make(map[string]int)
	for _, p := range left.parked {
		parked[p.execution]++
	}
	for id, t := range trials {
		report.Count("executions with a "+t.kind+" handler", 1)
		want := []int{0, 1, 2}
		if t.kind == killing {
			want = []int{0, 2}
			if parked[id] != 1 || t.deaths == 0 {
				report.Violated("%s killed %d processes and has %d parked events", id, t.deaths, parked[id])
			}
		}
		if !slices.Equal(got[id], want) {
			report.Violated("%s: in effect are events %v, want %v", id, got[id], want)
		}
	}
}
