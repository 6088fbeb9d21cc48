//go:build extra

package cli

import (
	"cmp"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestEveryWayToCancelEndsInTheSameState(t *testing.T) {
	forEachWork(t, openStates, "job/parked run/parked", func(t *testing.T, kind, state string) {
		for _, verb := range []string{"cancel", "terminate"} {
			first := ""
			for _, way := range waysTo(verb) {
				withWork(t, verb+"/"+way.name, kind, state, func(s *workScene) {
					way.act(s, verb, func() {})
					s.unpause()
					s.fate.Store("done")
					s.settle()
					jobs := s.jobs(fleet.JobQuery{ID: s.id})
					if len(jobs) != 1 || jobs[0].State != fleet.JobCancelled || s.count("work") > 0 {
						s.Fatalf("the id has %+v, after the effects %q", jobs, s.effects.All())
					}
					s.wantNoStart()
					got := fmt.Sprintf("input %s, %d attempts, error %q, effects %q", jobs[0].Input, jobs[0].Attempts, jobs[0].Error, s.effects.All())
					if first = cmp.Or(first, got); got != first {
						s.Errorf("it ends with %s, but the first way with %s", got, first)
					}
				})
			}
		}
	})
}

func (s *workScene) wantNoStart() {
	s.Helper()
	for _, parked := range []bool{false, true} {
		events, err := s.fleet.Store().Inbox(s.Context(), store.InboxQuery{Parked: parked}).Await(s.Context())
		s.must(err)
		for _, e := range events {
			if parked || e.Event.Kind == fleet.Start {
				s.Errorf("the event %q for %s is left; parked: %v", e.Event.Kind, e.ExecutionID, parked)
			}
		}
	}
}

func TestParkedStartsAreRemovedWithoutAWorker(t *testing.T) {
	testkit.Slow(t)
	for _, kind := range []string{"job", "tick", "child", "run"} {
		withWork(t, "terminate/"+kind, kind, "parked", func(s *workScene) {
			parked, err := s.fleet.Parked(s.Context(), 0, 0)
			s.must(err)
			s.stopWorker()
			s.cli("terminate "+s.id, "Terminated")
			s.wantNoStart()
			s.must(s.fleet.Discard(s.Context(), parked[0].Seq))
			s.cli("discard -execution "+s.id, "!quorate:")
		})
	}
	withWork(t, "paused", "job", "parked", func(s *workScene) {
		s.cli("pause work")
		time.Sleep(untilPauseIsNoticed)
		s.cli("cancel " + s.id)
		s.wantNoStart()
	})
}

func TestEachCancelledJobOfAnIDEntersItsHistory(t *testing.T) {
	testkit.Slow(t)
	for _, verb := range []string{"cancel", "terminate"} {
		for _, way := range waysTo(verb) {
			if way.name == "own page" {
				continue // Its buttons act on one job.
			}
			withWork(t, verb+"/"+way.name, "tick", "parked", func(s *workScene) {
				s.begin("parked")
				s.begin("running")
				way.act(s, verb, func() {})
				s.settle()
				s.wantNoStart()
				if jobs := s.jobs(fleet.JobQuery{States: []fleet.JobState{fleet.JobCancelled}}); len(jobs) != 3 {
					s.Errorf("%d jobs are recorded as cancelled, want 3", len(jobs))
				}
			})
		}
	}
}

func TestAConfirmationMeansTheJobThatWasShown(t *testing.T) {
	forEachWork(t, openStates, "subject/parked run/queued", func(t *testing.T, kind, state string) {
		for _, verb := range []string{"cancel", "terminate", "delete"} {
			for _, way := range waysTo(verb) {
				asks := verb == "delete" || !strings.HasPrefix(way.name, "Go") && way.name != "CLI by id"
				withWork(t, verb+"/"+way.name, kind, state, func(s *workScene) {
					if !asks { // An id means whichever job holds it.
						s.beginNext()
						way.act(s, verb, func() { s.Error("there is a new prompt") })
						if s.settle(); s.unfinished() > 0 {
							s.Error("the job that holds the id has not ended")
						}
						return
					}
					wasAsked := false
					told := way.act(s, verb, func() { wasAsked = true; s.beginNext() })
					if !wasAsked && verb == "delete" && (s.isRun() || state == "running") {
						return // Work that is under way cannot be deleted.
					}
					if way.name != "own page" { // Its buttons name their job.
						s.matches("the answer", told, []string{"since you were asked|after you were asked|when you were asked|changed meanwhile|not queued any more|under way|nothing to delete|: 0 executions"})
					}
					before := s.count("work")
					s.settle()
					s.fate.Store("done")
					s.cli("jobs -definition work -state scheduled -retry")
					if s.settle(); s.count("work") != before+1 {
						s.Errorf("the next job was lost: %+v", s.jobs(fleet.JobQuery{}))
					}
				})
			}
		}
	})
}

// beginNext gives the id its next job or run. A parked job stays parked, and all other work finishes first.
func (s *workScene) beginNext() {
	time.Sleep(time.Second)
	if s.state != "parked" || s.isRun() {
		s.fate.Store("done")
		s.cli("jobs -definition work -state scheduled,retrying,parked -retry")
		if s.kind == "run" && s.state == "scheduled" { // No retry hurries a step that was put off.
			s.cli("cancel " + s.id)
		}
		s.unpause()
	}
	if s.isRun() {
		s.begin("running")
	} else {
		s.begin("scheduled")
	}
}

func TestNoActionRepeatsOrUndoesWorkWithoutAWarning(t *testing.T) {
	forEachWork(t, allStates, "child/failed job/cancelled saga/retrying", func(t *testing.T, kind, state string) {
		isOpen := slices.Contains(openStates, state)
		verbs := []string{"retry", "rerun", "restart"}
		if isOpen {
			verbs = []string{"retry", "cancel"}
		}
		for _, verb := range verbs {
			for _, way := range waysTo(verb) {
				if verb == "cancel" && strings.HasPrefix(way.name, "Go") {
					continue // A program gets no confirmation.
				}
				withWork(t, verb+"/"+way.name, kind, state, func(s *workScene) {
					told := s.wantWarningIfRisky(func() string { return way.act(s, verb, func() {}) })
					if verb == "retry" && isOpen {
						s.matches("a harmless retry", told, []string{"!Warning:"})
					}
					if verb == "retry" && state == "failed" && kind == "child" {
						s.matches("the retry of a child", told, []string{"whose parent stays failed"})
					}
					if verb == "rerun" && !s.isRun() && !strings.HasSuffix(kind, "child") && way.name != "own page" && !s.hasRepeatedOrUndone() {
						s.Error("nothing has run again")
					}
				})
			}
		}
	})
}

// wantWarningIfRisky ends the outage and acts. It judges by the effects whether a warning was needed.
func (s *workScene) wantWarningIfRisky(act func() string) (told string) {
	s.Helper()
	before := len(s.effects.All())
	if s.state != "running" {
		s.fate.Store("done")
	}
	told = act()
	s.unpause()
	hasEffects := len(s.effects.All()) > before
	if hasEffects && s.hasRepeatedOrUndone() && !strings.Contains(told, "Warning:") {
		s.Errorf("the effects are %q, without a warning in\n%s", s.effects.All(), told)
	}
	return told
}

func TestAnOutdatedJobIsRetriedOnlyByItsID(t *testing.T) {
	testkit.Slow(t)
	for state, commands := range map[string][]string{
		"parked": {"jobs -state parked -retry", "replay -all -yes", "retry -definition work", "mend -definition work"},
		"failed": {"jobs -state failed -retry -yes"},
	} {
		for _, command := range commands {
			withWork(t, command, "subject", state, func(s *workScene) {
				s.begin("done")
				s.cli(command, "Left out.* a newer job of")
				s.settle()
				s.effects.Want(s.T, "work")
				s.cli("jobs -retry -yes -id "+s.id, "older input is applied last")
				s.settle()
				s.effects.Want(s.T, "work", "work")
			})
		}
	}
}

var suggestedCommand = regexp.MustCompile(`(?m)(?:→ |: |  )quorate ([^"\n]+)$`)

// follow runs a command, and then each command that the output suggests. It returns all output.
func (s *workScene) follow(command string, seen map[string]bool) string {
	if seen[command] {
		return ""
	}
	seen[command] = true
	told := s.cli(strings.ReplaceAll(command, "'", ""), "!quorate help")
	s.settle()
	for _, suggested := range suggestedCommand.FindAllStringSubmatch(told, -1) {
		told += s.follow(suggested[1], seen)
	}
	return told
}

func TestSuggestedCommandsRepeatNoWorkWithoutAWarning(t *testing.T) {
	forEachWork(t, allStates, "parent/failed saga-child/failed tick/parked", func(t *testing.T, kind, state string) {
		for _, command := range []string{"show ID", "status", "retry ID", "retry-step ID"} {
			withWork(t, command, kind, state, func(s *workScene) {
				told := s.wantWarningIfRisky(func() string { return s.follow(strings.Replace(command, "ID", s.id, 1), map[string]bool{}) })
				s.matches(command, told, []string{"!quorate (list|parked|retrying) -"})
				hasCompensated := strings.HasPrefix(kind, "saga") && state == "failed"
				waitsForChild := s.definition == "order" && state != "failed" && command != "status"
				mustRecover := isFailure(jobrows.State(state)) && !hasCompensated && !waitsForChild && command != "retry-step ID"
				if mustRecover && (s.count("work") != 1 || s.hasRepeatedOrUndone()) {
					s.Errorf("the effects are %q after\n%s", s.effects.All(), told)
				}
			})
		}
	})
}

func TestTheSuggestedUndoRevivesOnlyThatCancellation(t *testing.T) {
	testkit.Slow(t)
	const button = "do=cancel-list&prefix=acme/&state=retrying"
	for _, command := range []string{"jobs -prefix acme/ -state retrying -contains busy input -cancel", "cancel acme/new", button} {
		withWork(t, command, "job", "cancelled", func(s *workScene) {
			s.id = "acme/new"
			s.begin("retrying")
			s.fate.Store("done")
			if command == button {
				page := s.matches(button, s.press(button, func() {}), []string{"!Run all again"})
				s.settle()
				list := html.UnescapeString(regexp.MustCompile(`href="([^"]*)">To undo`).FindStringSubmatch(page)[1])
				s.browse(list, "Run all again")
				s.browse("?view=list&prefix=acme/", "!Run all again")
				s.press(strings.Replace(list[1:], "view=list", "do=rerun-list", 1), func() {})
				s.settle()
			} else {
				s.matches(command, s.follow(command, map[string]bool{}), []string{"To see the new job: quorate show acme/new"})
			}
			s.cli("jobs", "acme/new +work +done", "acme/work +work +cancelled")
		})
	}
}

func TestARerunWarnsOfAnInterruptedAttempt(t *testing.T) {
	testkit.Slow(t)
	for state, want := range map[string]string{"running": "new idempotency key", "queued": "!Warning"} {
		withWork(t, state, "job", state, func(s *workScene) {
			s.cli("jobs -definition work -cancel", "!only some")
			s.settle()
			s.fate.Store("done")
			s.cli("jobs -state cancelled -rerun", "Enqueued again: 1 job", want)
		})
	}
}

func TestTheSuggestedUndoSaysIfItIsPartial(t *testing.T) {
	testkit.Slow(t)
	for _, command := range []string{"cancel acme/work", "jobs -prefix acme/ -cancel -yes"} {
		withWork(t, command, "job", "retrying", func(s *workScene) {
			s.begin("retrying")
			s.cli(command, "brings back only some")
		})
	}
}

func TestAConfirmedDeletionKeepsAJobThatFinishedMeanwhile(t *testing.T) {
	testkit.Slow(t)
	for _, way := range waysTo("delete") {
		withWork(t, way.name, "subject", "parked", func(s *workScene) {
			told := way.act(s, "delete", func() {
				time.Sleep(time.Second)
				s.begin("done")
			})
			if len(s.jobs(fleet.JobQuery{States: []fleet.JobState{fleet.JobDone}})) != 1 {
				s.Errorf("the record of the next job is lost after\n%.500s", told)
			}
		})
	}
}

func TestHintsForCommonMistakes(t *testing.T) {
	testkit.Slow(t)
	withWork(t, "tick", "tick", "queued", func(s *workScene) {
		s.cli("schedules", "work is paused.* quorate unpause work")
		s.cli("run-now periodic/work", "quorate run-now work")
		s.cli("show 4711", "quorate jobs")
	})
	withWork(t, "run that never began", "run", "queued", func(s *workScene) {
		s.cli("terminate " + s.id)
		s.cli("restart "+s.id, "no stored input, so delete the run")
	})
	withWork(t, "run", "run", "cancelled", func(s *workScene) {
		s.cli("restart "+s.id, "delete the run, and enqueue it")
		s.cli("enqueue work @mail.json", "- < mail.json")
		s.cli(`enqueue work "x" -under acme`, "does not end with a slash")
		s.cli(`enqueue work "x" -under acme/`, "!Warning")
	})
}
