//go:build extra

package main

import (
	"testing"

	"github.com/quorate/quorate/bench/internal/trouble"
)

// history is what a run leaves behind.
type history struct {
	sent map[string]*sending
	remains
}

// clean is a history in which nothing is wrong.
func clean() *history {
	return &history{
		sent: map[string]*sending{"x": {ok: []int{0, 1, 4, 5}, refused: []int{2}, unknown: []int{3}}},
		remains: remains{stored: map[string][]int{"x": {0, 1, 3, 4, 5}}, rows: []row{
			{id: "x", definition: chain, state: state{Got: []int{0, 1, 3, 4, 5}, By: make([]string, 5), Set: 1, Fired: 1, Spawned: 1, Joined: 1}},
			{id: mirrorOf("x"), definition: mirror, state: state{Got: []int{0, 4}}},
			{id: "c", definition: child, status: "DONE"},
		}, delivered: []delivery{{"x", "m0", 0}, {"x", "m5", 5}, {"x", "m0", 0}}},
	}
}

func (h *history) judge() *trouble.Report {
	r := new(trouble.Report)
	judge(h.sent, &h.remains, r)
	return r
}

func TestCleanHistory(t *testing.T) {
	r := clean().judge()
	if wrong := r.Violations(); len(wrong) > 0 {
		t.Errorf("%q", wrong)
	}
	for what, want := range map[string]int{
		eventsAcknowledged: 4, "events refused": 1, "events of unknown outcome": 1, "events in effect": 5,
		eventsSentOn: 2, messagesPublished: 2, "messages delivered again": 1,
	} {
		if got := r.Counted(what); got != want {
			t.Errorf("%s: %d, want %d", what, got, want)
		}
	}
}

// Each way in which the fleet may fail is found.
func TestJudgeIsNotBlind(t *testing.T) {
	for want, spoil := range map[string]func(h *history){
		"event 1 of x took effect twice":    func(h *history) { h.rows[0].state.Got = []int{0, 1, 1, 3, 4, 5} },
		"x: stored were":                    func(h *history) { h.rows[0].state.Got = []int{0, 1, 4, 3, 5} },
		"x: acknowledged were":              func(h *history) { h.stored["x"] = []int{0, 3, 4, 1, 5} },
		"event 2 of x was refused":          func(h *history) { h.stored["x"] = []int{0, 1, 2, 3, 4, 5} },
		"4 events for it were acknowledged": func(h *history) { h.rows = h.rows[1:] },
		"x sent on":                         func(h *history) { h.rows[1].state.Got = []int{4, 0} },
		"x published":                       func(h *history) { h.delivered = h.delivered[1:2] },
		"message m5 is of":                  func(h *history) { h.delivered = append(h.delivered, delivery{"y", "m5", 5}) },
		"x set 1 timers, and 2 fired":       func(h *history) { h.rows[0].state.Fired = 2 },
		"should have had 1 children":        func(h *history) { h.rows[0].state.Joined = 0 },
		"child c has not finished":          func(h *history) { h.rows[2].status = "RUNNING" },
	} {
		h := clean()
		spoil(h)
		if r := h.judge(); !r.Has(want) {
			t.Errorf("%q was not found: %q", want, r.Violations())
		}
	}
}
