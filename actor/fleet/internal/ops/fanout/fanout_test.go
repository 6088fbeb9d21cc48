//go:build extra

package fanout

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var quiet = fleet.WithLogger(slog.New(slog.DiscardHandler))

// spawn starts the run "parent" with a job for each fate, at the ids c/000, c/001 and so on.
func spawn(f *fleettest.Fleet, fates []string) {
	job := fleet.Job(f.Fleet, "job", func(_ context.Context, fate string) (struct{}, error) {
		switch fate {
		case "waits":
			return struct{}{}, fleet.Again(time.Hour)
		case "retries":
			return struct{}{}, errors.New("try later")
		case "fails", "parks":
			return struct{}{}, fleet.Permanent(errors.New("it " + fate))
		}
		return struct{}{}, nil
	}, fleet.WithRetryPause(time.Hour))
	fleet.OnJobFailure(job, func(_ context.Context, fate string, failure fleet.Failure) error {
		if fate == "parks" {
			return failure
		}
		return nil
	})
	flow.Define(f.Fleet, "parent", func(r *flow.Run, _ struct{}) (struct{}, error) {
		for i, fate := range fates {
			flow.SpawnAs(r, "job", job, fmt.Sprintf("c/%03d", i), fate)
		}
		return struct{}{}, flow.Sleep(r, "rest", 24*time.Hour)
	})
	f.Send("parent", "parent", fleet.Start, nil)
}

func summaryOf(t *testing.T, f *fleettest.Fleet, id string, bound int) Summary {
	t.Helper()
	in, err := f.Inspect(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	s, err := read(t.Context(), f.Fleet, id, in, bound)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// A parent keeps a few children in its own JSON, and many in rows.
func TestChildrenThatNeedAttentionComeFirst(t *testing.T) {
	testkit.Slow(t)
	for _, done := range []int{12, 200} {
		t.Run(fmt.Sprint(done), func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				spawn(f, strings.Fields(strings.Repeat("succeeds ", done)+"waits fails retries parks"))
				for _, troubled := range []int{done + 2, done + 3} {
					if waiting := f.Waiting(fmt.Sprintf("c/%03d", troubled)); len(waiting) != 1 {
						t.Fatalf("the child %d has the events %v", troubled, waiting)
					}
				}
				s := summaryOf(t, f, "parent", mostCounted)
				if want := fmt.Sprint(done, " done, 1 parked, 1 retrying, 1 failed, 1 scheduled"); s.Line() != want || s.Remark() != "" {
					t.Errorf("the summary is %q %q, want %q", s.Line(), s.Remark(), want)
				}
				if len(s.Rows) != mostShown || !s.More {
					t.Fatalf("%d rows, more: %t", len(s.Rows), s.More)
				}
				for i, want := range []string{"parked: it parks", "retrying: try later", "failed: it fails", "scheduled: ", "done: "} {
					if got := s.Rows[i].Standing.String() + ": " + s.Rows[i].Error; got != want {
						t.Errorf("row %d is %q, want %q", i, got, want)
					}
				}
			}, quiet)
		})
	}
}

func TestCountsThatStopSaySo(t *testing.T) {
	for fates, want := range map[string]string{
		"succeeds succeeds succeeds waits":                 "3 done, 1 scheduled",
		"waits succeeds succeeds succeeds waits fails":     "3+ done, 1+ scheduled",
		"succeeds waits waits waits waits waits succeeds ": "3+ scheduled, 2+ done",
	} {
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			spawn(f, strings.Fields(fates))
			s := summaryOf(t, f, "parent", 3)
			isPartial := strings.Contains(want, "+")
			if s.Line() != want || strings.HasPrefix(s.Remark(), "Only ") != isPartial || s.More != isPartial {
				t.Errorf("%s: the summary is %q %q, want %q", fates, s.Line(), s.Remark(), want)
			}
		}, quiet)
	}
}

func TestDescendantsStandUnderTheirParentsWhileThereIsRoom(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var tree *fleet.Method[int, int]
		tree = flow.Define(f.Fleet, "tree", func(r *flow.Run, depth int) (int, error) {
			for i := 0; i < 2 && depth > 0; i++ {
				flow.SpawnAs(r, "branch", tree, fmt.Sprint(r.ID(), i), depth-1)
			}
			return 0, flow.Sleep(r, "rest", time.Hour)
		})
		f.Send("tree", "t", fleet.Start, map[string]int{"$value": 3})
		s := summaryOf(t, f, "t", mostCounted)
		if s.Line() != "2 running" || len(s.Rows) != 2+mostShown || s.More {
			t.Fatalf("%q with %d rows, more: %t", s.Line(), len(s.Rows), s.More)
		}
		for i, row := range s.Rows {
			isUnderParent := row.Depth == 0 || strings.HasPrefix(s.Rows[i-1].ID, row.ParentID)
			if row.Depth != len(row.ID)-2 || !isUnderParent {
				t.Errorf("row %d is %s at depth %d", i, row.ID, row.Depth)
			}
		}
		if leaf := summaryOf(t, f, "t000", mostCounted); leaf.Counts != nil {
			t.Errorf("an execution without children has %q", leaf.Line())
		}
	}, quiet)
}
