//go:build extra

package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// A tick without WithHistory is a timer of its schedule. No list of jobs selects it, and its id is that of the schedule.

func forEachTimerState(t *testing.T, test func(t *testing.T, state string)) {
	testkit.Slow(t)
	for _, state := range []string{"scheduled", "running", "retrying", "parked"} {
		if testkit.Long() || state == "parked" {
			t.Run(state, func(t *testing.T) { test(t, state) })
		}
	}
}

func (w wayOfActing) selectsOnlyJobs() bool {
	return slices.Contains([]string{"jobs", "jobs -yes", "Go by query", "list"}, w.name)
}

func TestNoWayToCancelStopsAScheduleOrLosesItsParkedTick(t *testing.T) {
	forEachTimerState(t, func(t *testing.T, state string) {
		for _, verb := range []string{"cancel", "terminate"} {
			for _, way := range waysTo(verb) {
				withWork(t, verb+"/"+way.name, timerTick, state, func(s *workScene) {
					told := way.act(s, verb, func() {})
					if !way.selectsOnlyJobs() && way.name != "Go by id" {
						s.matches(way.name, told, []string{"continues and keeps its parked ticks"})
					}
					s.settle()
					s.fate.Store("done")
					s.settle()
					s.cli("schedules", "periodic/work")
					if state == "parked" {
						s.cli("retry " + s.id)
						s.settle()
						s.effects.Want(s.T, "work")
					}
					s.wantNoStart()
				})
			}
		}
	})
}

func TestRetriesAndSuggestionsRunATimerTickOnce(t *testing.T) {
	forEachTimerState(t, func(t *testing.T, state string) {
		check := func(s *workScene, mustRecover bool, act func() string) {
			told := s.wantWarningIfRisky(act)
			hasFailed := state == "retrying" || state == "parked"
			if s.hasRepeatedOrUndone() || hasFailed && mustRecover && s.count("work") != 1 {
				s.Errorf("the effects are %q after\n%s", s.effects.All(), told)
			}
		}
		for _, way := range waysTo("retry") {
			withWork(t, way.name, timerTick, state, func(s *workScene) {
				check(s, !way.selectsOnlyJobs(), func() string { return way.act(s, "retry", func() {}) })
			})
		}
		for _, command := range []string{"show ID", "status", "jobs -state parked,retrying -retry"} {
			withWork(t, command, timerTick, state, func(s *workScene) {
				check(s, true, func() string { return s.follow(strings.Replace(command, "ID", s.id, 1), map[string]bool{}) })
			})
		}
	})
}
