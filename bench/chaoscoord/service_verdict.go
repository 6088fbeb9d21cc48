package main

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
)

// Numbers of the report that a run must reach.
const (
	callsAllowed = "calls allowed by the limiter"
	callsRefused = "calls refused by the limiter"
	runsOfTheJob = "runs of the job"
	ticksMissed  = "ticks of the job missed"
)

// clockSlack is by how much the limiter's clocks may differ: maxLag, or on rqlite the errors of reading the leader's.
const clockSlack = 500 * time.Millisecond

// judgeRate checks every span of time against the calls that were allowed wholly within it.
func judgeRate(events []told, r *trouble.Report) {
	var allowed []told
	for _, e := range events {
		switch {
		case e.Kind != "charge":
		case e.OK:
			allowed = append(allowed, e)
		default:
			r.Count(callsRefused, 1)
		}
	}
	r.Count(callsAllowed, len(allowed))
	slices.SortFunc(allowed, func(a, b told) int { return cmp.Compare(a.At, b.At) })
	for _, first := range allowed {
		var calls int64
		for _, e := range allowed {
			if e.Sent < first.Sent {
				continue
			}
			calls++
			span := time.Duration(e.At - first.Sent)
			if most := rate.Burst + rate.Limit*int64(span+clockSlack)/int64(rate.Window); calls > most {
				r.Violated("%s: %d calls were allowed in %v, and the rate permits %d", e.Name, calls, span, most)
				return
			}
		}
	}
}

// judgeRuns checks that each tick of the job has run at most once, and none beside another.
func judgeRuns(events []told, r *trouble.Report) {
	type start struct {
		worker int
		at     int64
	}
	runs := make(map[start]told) // the latest word of each
	for _, e := range events {
		switch e.Kind {
		case "missed":
			r.Count(ticksMissed, 1)
		case "running":
			runs[start{e.worker, e.Sent}] = e
		}
	}
	r.Count(runsOfTheJob, len(runs))
	ran := make(map[int64]bool)
	var last told // of the earlier runs, the one that ended last
	for _, e := range slices.SortedFunc(maps.Values(runs), func(a, b told) int { return cmp.Compare(a.Sent, b.Sent) }) {
		if ran[e.Due] {
			r.Violated("%s: the tick of %v ran twice", e.Name, time.Unix(0, e.Due).UTC())
		}
		ran[e.Due] = true
		if last.At > e.Sent {
			r.Violated("%s: a run of worker %d overlaps one of worker %d by %v", e.Name, e.worker, last.worker, time.Duration(last.At-e.Sent))
		}
		if e.At > last.At {
			last = e
		}
	}
}
