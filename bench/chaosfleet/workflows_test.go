//go:build extra

package main

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
)

func TestJudgeWorkflows(t *testing.T) {
	call := func(step string, declared, began int64, undos ...string) stepCall {
		c := stepCall{Step: step, Key: step, Declared: time.Unix(declared, 0), Began: time.Unix(began, 0), Ended: time.Unix(began, 1), OK: true, Result: 7, Undos: undos}
		if step != "a" {
			c.Seen = map[string]int{"a": 7}
		}
		return c
	}
	for _, c := range []struct {
		want  string
		plant func(done, failed *workflowRun)
	}{
		{"[]", func(_, h *workflowRun) { h.calls = append(h.calls, call("a", 0, 9)) }}, // by a process that was stopped
		{"step a ran again", func(_, h *workflowRun) { h.calls = append(h.calls, call("a", 8, 9)) }},
		{"step a ran again", func(h, _ *workflowRun) { h.calls = append(h.calls, call("a", 1, 9)) }},
		{"step b#undo ran again", func(_, h *workflowRun) { h.calls = append(h.calls, call("b#undo", 8, 9, "a#undo", "b#undo")) }},
		{"not in reverse", func(_, h *workflowRun) { h.calls[2] = call("a#undo", 2, 3, "a#undo") }},
		{"never succeeded", func(_, h *workflowRun) { h.calls[2].OK = false }},
		{"have the keys", func(_, h *workflowRun) { h.calls[2].Key = "a" }},
		{"another result", func(_, h *workflowRun) { h.calls[2].Seen["a"] = 8 }},
		{"no attempt", func(h, _ *workflowRun) { h.calls[0].Result = 8 }},
		{"returned map[a:8]", func(h, _ *workflowRun) { h.state.Results["a"] = 8 }},
		{"was compensated", func(done, failed *workflowRun) { done.calls = failed.calls }},
		{"woke up early", func(h, _ *workflowRun) {
			h.rest = 2 * time.Second
			h.entries = append(h.entries, fleet.JournalEntry{Kind: "sleep", State: "done", Began: time.Unix(1, 0), Ended: time.Unix(2, 0)})
		}},
		{"want FAILED", func(_, h *workflowRun) { h.status = "RUNNING" }},
	} {
		entries := []fleet.JournalEntry{{Name: "a", Kind: "step", State: "done", Attempts: 1, Value: []byte("7")}}
		done := &workflowRun{row: row{status: "DONE", state: state{Results: map[string]int{"a": 7}}}, entries: entries, calls: []stepCall{call("a", 1, 1)}}
		failed := &workflowRun{row: row{status: "FAILED", failure: "declined"}, entries: entries,
			calls: []stepCall{call("a", 1, 1), call("b#undo", 2, 4, "a#undo", "b#undo"), call("a#undo", 2, 5, "a#undo")}}
		c.plant(done, failed)
		var report trouble.Report
		judgeWorkflows(2, map[string]*workflowRun{tripID(0): done, tripID(1): failed}, &report)
		if got := fmt.Sprint(report.Violations()); !strings.Contains(got, c.want) {
			t.Errorf("%s, want %s", got, c.want)
		}
	}
}
