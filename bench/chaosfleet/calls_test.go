//go:build extra

package main

import (
	"testing"

	"github.com/quorate/quorate/bench/internal/trouble"
)

func TestJudgeCalls(t *testing.T) {
	rows := []row{{id: calleeOf(1), state: state{Got: []int{1}, By: []string{"a"}}}}
	for name, answers := range map[string][]answer{
		"right":                    {{1, "a", false}, {1, "a", false}, {2, "b", true}},
		"two replies":              {{1, "a", false}, {1, "b", false}},
		"reply of another attempt": {{1, "b", false}},
		"reply without a step":     {{2, "b", false}},
		"rejection with a step":    {{1, "a", true}},
	} {
		var report trouble.Report
		if judgeCalls(answers, rows, &report); (len(report.Violations()) == 0) != (name == "right") {
			t.Errorf("%s: %v", name, report.Violations())
		}
	}
}
