package flow_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// wantFinding expects that Check gives the run "x" an error with a text in it, or finds no error if that is empty.
func wantFinding[In any](t *testing.T, w *fleet.Method[In, string], text string) {
	t.Helper()
	findings, err := flow.Check(t.Context(), w)
	must(t, err)
	got := ""
	for _, found := range findings {
		if found.Err != nil {
			got += fmt.Sprint(found.ID, ": ", found.Err)
		}
	}
	if text == "" && got != "" || text != "" && !(strings.HasPrefix(got, "x: ") && strings.Contains(got, text)) {
		t.Errorf("found %q, want %q", got, text)
	}
}

func TestCheckLooksBeyondTheWait(t *testing.T) {
	testkit.Slow(t)
	for _, c := range []struct{ before, after, text string }{
		{"&a a w", "a w", `"a#undo" from Run.Finally`},
		{"~a a w", "a w", `"a#undo"`},
		{"~a a w", "b a w", `"a#undo"`},
		{"?m -card +invoice b w", "b w", `"invoice"`},
		{"c log w", "log c w log", `"log#2"`},
		{"~a a w", "a w ~a", ""},
		{"~a a w", "b ~a a w", ""},
		{"&a a w", "~a a w", ""},
		{"*a,b", "*b,a", ""},
		{"?m -card +invoice w", "invoice w", ""},
	} {
		t.Run(c.before+" to "+c.after, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				takeTurns(t, eng, c.before)
				wantFinding(t, new(script).define(open(t, eng), func() string { return c.after }), c.text)
			})
		})
	}
}

// readsLate has a step's result and a message in its journal that it reads only after a wait.
func readsLate[Result, Text any](r *flow.Run, _ string) (string, error) {
	early := flow.Go(r, "early", func(context.Context, string) (Result, error) { return *new(Result), nil })
	if err := flow.Sleep(r, "nap", time.Hour); err != nil {
		return "", err
	}
	_, _ = early.Await()
	_, err := flow.Expect(r, flow.Message[Text](note)).Await()
	return "", err
}

func TestCheckFindsWhatIsReadAfterTheWait(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		_, w, stop := deploy(t, eng, readsLate[string, string])
		startRun(t, w, "x", "")
		sendNote(t, w, "x", "text")
		time.Sleep(4 * time.Second)
		stop()
		wantFinding(t, flow.Define(open(t, eng), "w", readsLate[string, string]), "")
		wantFinding(t, flow.Define(open(t, eng), "w", readsLate[int, string]), `step "early"`)
		wantFinding(t, flow.Define(open(t, eng), "w", readsLate[string, int]), `message "note"`)
		wantFinding(t, flow.Define(open(t, eng), "w", readsLate[string, string], flow.WithJournalLimit(2, 0)), "the journal is full")
	})
}

func TestCheckFindsAQueuedRunWhoseInputDoesNotFit(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		w := flow.Define(open(t, eng), "w", func(*flow.Run, string) (string, error) { return "", nil })
		startRun(t, w, "x", "text")
		wantFinding(t, w, "")
		wantFinding(t, flow.Define(open(t, eng), "w", func(*flow.Run, int) (string, error) { return "", nil }), "does not fit int")
	})
}

// The wait that is open moves up to the first tool, which would get the approval that was meant for the second.
func TestCheckFindsAWaitThatHasMovedUp(t *testing.T) {
	for _, by := range []string{"message", "answer"} {
		t.Run(by, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var s service
				agent := func(f *fleet.Fleet, tools string, needApproval string) *textFlow {
					approve := flow.Question[int, int](f, "w", "approve")
					return flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
						for _, tool := range strings.Fields(tools) {
							_, _ = flow.Do(r, "think", s.do)
							verdict := "yes"
							if strings.Contains(needApproval, tool) && by == "message" {
								verdict, _ = flow.Expect(r, note).Await()
							} else if strings.Contains(needApproval, tool) {
								_, _ = flow.Answer(r, approve, time.Hour, double)
							}
							if verdict == "yes" {
								_, _ = flow.Do(r, "tool", s.do)
							}
						}
						return "", nil
					})
				}
				f := open(t, eng, lenient)
				w := agent(f, "mail refund search", "refund")
				stop := run(t, f)
				startRun(t, w, "x", "")
				time.Sleep(4 * time.Second)
				stop()
				wait := map[string]string{"message": "note", "answer": "approve"}[by]
				for needApproval, found := range map[string]string{
					"refund":        "[]",
					"refund search": "[]",
					"mail refund":   "[{x <nil> [" + wait + "]}]",
				} {
					findings, err := flow.Check(t.Context(), agent(open(t, eng), "mail refund search", needApproval))
					must(t, err)
					want(t, needApproval, fmt.Sprint(findings), found)
				}
			})
		})
	}
}

func TestCheckLeavesAWaitThatKeepsItsMeaning(t *testing.T) {
	for before, after := range map[string]string{"a w": "w a", "a w w": "w w"} {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			takeTurns(t, eng, before)
			findings, err := flow.Check(t.Context(), new(script).define(open(t, eng), func() string { return after }))
			must(t, err)
			want(t, after, len(findings), 0)
		})
	}
}
