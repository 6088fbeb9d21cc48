//go:build extra

package main

import (
	"testing"

	"github.com/quorate/quorate/bench/internal/trouble"
)

func TestJudgeCredits(t *testing.T) {
	rows := []row{{id: "a", definition: chain, state: state{Got: []int{2, 3}}}}
	for i, balances := range []map[string]int64{{"a": 3, "north": 3}, {"a": 6, "north": 3}, {"a": 3}, {"a": 3, "north": 3, "b": 3}} {
		var report trouble.Report
		if judgeCredits(&remains{rows: rows, balances: balances}, &report); len(report.Violations()) != min(i, 1) {
			t.Errorf("%v: %q", balances, report.Violations())
		}
	}
}
