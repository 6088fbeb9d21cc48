//go:build extra

package main

import (
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
)

func TestJudgeLimits(t *testing.T) {
	call := []span{{From: time.Unix(1, 0), To: time.Unix(2, 0)}}
	for kind, most := range map[string]int{narrow: mostRunning, paced: 2 * mostASecond} {
		for _, n := range []int{most, most + 1} {
			var report trouble.Report
			if judgeLimits(map[string][]span{kind: slices.Repeat(call, n)}, &report); len(report.Violations()) > 0 != (n > most) {
				t.Errorf("%d %s calls at once: %q", n, kind, report.Violations())
			}
		}
	}
}
