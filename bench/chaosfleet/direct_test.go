//go:build extra

package main

import (
	"testing"

	"github.com/quorate/quorate/bench/internal/trouble"
)

func TestJudgeTellers(t *testing.T) {
	sent := map[string]*sending{"t": {ok: []int{0, 1, 4}, refused: []int{2}, unknown: []int{3}}}
	for name, got := range map[string][]int{"right": {0, 1, 4, 3}, "overtaken": {1, 0, 4}, "lost": {0, 4}, "refused": {0, 1, 2, 4}} {
		var report trouble.Report
		judgeTellers(sent, &remains{rows: []row{{id: "t", state: state{Got: got}}}}, &report)
		if (len(report.Violations()) == 0) != (name == "right") {
			t.Errorf("%s: %q", name, report.Violations())
		}
	}
}
