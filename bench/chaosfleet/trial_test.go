//go:build extra

package main

import (
	"testing"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
)

func TestTrialsAreJudged(t *testing.T) {
	type outcome struct {
		killer, long trial
		remains
		report trouble.Report
	}
	between := func(from, to int64) span { return span{"w", time.Unix(from, 0), time.Unix(to, 0)} }
	for want, spoil := range map[string]func(*outcome){
		`event "long" of l was given up`:    func(o *outcome) { o.parked = append(o.parked, parkedEvent{"l", long, "crashed"}) },
		`event "item" of k was given up`:    func(o *outcome) { o.parked[0].kind = known },
		`event "killing" of k was given up`: func(o *outcome) { o.parked[0].reason = "timeout" },
		"has 0 parked events":               func(o *outcome) { o.parked = nil },
		"k killed 0 processes":              func(o *outcome) { o.killer.deaths = 0 },
		"k has killed more than":            func(o *outcome) { o.killer.died("k", &o.report) },
		"k: in effect are events [0],":      func(o *outcome) { o.rows[0].state.Got = []int{0} },
		"l: in effect are events [0 2 1]":   func(o *outcome) { o.rows[1].state.Got = []int{0, 2, 1} },
		"l: in effect are events [],":       func(o *outcome) { o.rows = o.rows[:1] },
		"at once for 2s":                    func(o *outcome) { o.long.ran("l", between(2, 4), time.Second, &o.report) },
	} {
		o := &outcome{killer: trial{kind: killing, deaths: maxDeaths}, long: trial{kind: long}, remains: remains{
			rows:   []row{{id: "k", state: state{Got: []int{0, 2}}}, {id: "l", state: state{Got: []int{0, 1, 2}}}},
			parked: []parkedEvent{{"k", killing, "its process crashed"}},
		}}
		trials := map[string]*trial{"k": &o.killer, "l": &o.long}
		o.long.ran("l", between(0, 10), time.Second, &o.report)
		o.long.ran("l", between(9, 20), time.Second, &o.report)
		if judgeTrials(trials, &o.remains, &o.report); len(o.report.Violations()) > 0 {
			t.Fatalf("a clean outcome: %q", o.report.Violations())
		}
		spoil(o)
		if judgeTrials(trials, &o.remains, &o.report); !o.report.Has(want) {
			t.Errorf("%q was not found: %q", want, o.report.Violations())
		}
	}
}
