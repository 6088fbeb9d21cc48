//go:build extra

package main

import (
	"testing"

	"github.com/quorate/quorate/bench/internal/trouble"
)

func TestJudgePostings(t *testing.T) {
	for i, c := range []struct {
		written map[string]posted
		tally   int64
	}{
		{map[string]posted{"a/1": {"a", 1}}, 1},
		{map[string]posted{"a/1": {"a", 2}}, 1},
		{map[string]posted{"a/1": {"", 1}}, 1},
		{map[string]posted{"a/1": {"a", 1}, "a/2": {"a", 1}}, 1},
		{map[string]posted{"a/1": {"a", 1}}, 0},
	} {
		var report trouble.Report
		if judgePostings([]row{{id: "a/1", definition: posting}}, c.written, map[string]int64{"a": c.tally}, &report); len(report.Violations()) != min(i, 1) {
			t.Errorf("%v: %q", c, report.Violations())
		}
	}
}
