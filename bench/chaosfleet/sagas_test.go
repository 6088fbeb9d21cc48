//go:build extra

package main

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
)

func TestJudgeSagas(t *testing.T) {
	call := func(began int64, ran bool, result int) memoCall {
		return memoCall{Step: "x/0", Began: time.Unix(began, 0), Returned: time.Unix(began+2, 0), Ran: ran, OK: true, Result: result}
	}
	for _, c := range []struct {
		second memoCall
		got    []int
		want   string
	}{
		{call(5, false, 7), []int{7, 8, 9}, "[]"},
		{call(1, true, 7), []int{7, 8, 9}, "[]"}, // its attempt began before the result was stored
		{call(5, true, 7), []int{7, 8, 9}, "ran again"},
		{call(1, true, 6), []int{7, 8, 9}, "two results"},
		{call(5, false, 7), []int{6, 8, 9}, "another result"},
		{call(5, false, 7), []int{7}, "with the results"},
	} {
		var report trouble.Report
		judgeSagas([]memoCall{c.second, call(0, true, 7)}, []row{{id: "x", definition: saga, status: "DONE", state: state{Got: c.got}}}, &report)
		if got := fmt.Sprint(report.Violations()); !strings.Contains(got, c.want) {
			t.Errorf("%s, want %s", got, c.want)
		}
	}
}
