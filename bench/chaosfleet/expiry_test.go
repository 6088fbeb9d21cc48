//go:build extra

package main

import (
	"testing"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
)

func TestOnlyASweepExcusesAMissedReply(t *testing.T) {
	missed := []missedReply{{ID: "t", N: 3, Waited: span{From: time.Unix(10, 0), To: time.Unix(20, 0)}}}
	for name, c := range map[string]struct {
		sweep int64
		got   int
	}{"excused": {15, 3}, "sweep before": {9, 3}, "sweep after": {21, 3}, "lost": {15, 2}} {
		var report trouble.Report
		judgeMissedReplies(missed, []time.Time{time.Unix(c.sweep, 0)}, []row{{id: "t", state: state{Got: []int{c.got}}}}, &report)
		if (len(report.Violations()) == 0) != (name == "excused") {
			t.Errorf("%s: %q", name, report.Violations())
		}
	}
}
