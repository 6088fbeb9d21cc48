//go:build extra

package main

import (
	"testing"

	"github.com/quorate/quorate/bench/internal/trouble"
)

func TestJudgeErrands(t *testing.T) {
	for i, c := range []struct {
		status string
		rows   errandRows
	}{{"DONE", errandRows{6, 6}}, {"RUNNING", errandRows{6, 6}}, {"DONE", errandRows{7, 6}}, {"DONE", errandRows{6, 5}}} {
		var report trouble.Report
		if judgeErrands([]row{{id: "e", definition: errand, status: c.status}}, map[string]errandRows{"e": c.rows}, &report); len(report.Violations()) != min(i, 1) {
			t.Errorf("%v: %q", c, report.Violations())
		}
	}
}
