package flow_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// deployConfirm runs a workflow that receives two notes. Its new version has a question between them.
func deployConfirm(t *testing.T, eng engine.Engine, isNew bool) (f *fleet.Fleet, w *textFlow, stop func()) {
	f = open(t, eng, lenient)
	var confirm *fleet.Method[int, struct{}]
	if isNew {
		confirm = flow.Question[int, struct{}](f, "w", "confirm")
	}
	w = flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
		first, err := flow.Expect(r, note).Await()
		r.Show(first)
		n := 0
		if isNew {
			n, err = flow.Answer(r, confirm, 0, func(int) (struct{}, error) { return struct{}{}, nil })
		}
		_, _ = flow.Receive(r, flow.Message[string]("last"), 2*time.Minute)
		return fmt.Sprint(n), err
	})
	return f, w, run(t, f)
}

func TestQuestionWaitsForCodeThatHasIt(t *testing.T) {
	testkit.Slow(t)
	for _, caller := range []string{"Question", "NewMethod beside Question", "a method with a reply", "a run", "a run with NewMethod", "a run that expects a reply"} {
		for _, old := range []string{"stops", "stays"} {
			t.Run(caller+", the old process "+old, func(t *testing.T) {
				inMemory(t, func(t *testing.T, eng engine.Engine) {
					f, w, stop := deployConfirm(t, eng, false)
					startRun(t, w, "x", "")
					outside := open(t, eng)
					confirm := flow.Question[int, struct{}](outside, "w", "confirm")
					if strings.Contains(caller, "NewMethod") {
						confirm = fleet.NewMethod[int, struct{}](outside, "w", "confirm")
					}
					var hear func(time.Duration) string
					switch caller {
					case "Question", "NewMethod beside Question":
						call := confirm.Call(t.Context(), "x", 7)
						hear = func(d time.Duration) string { return heard(t, call, d) }
					case "a method with a reply":
						call := fleet.NewMethod[int, struct{ _ int }](outside, "w", "confirm").Call(t.Context(), "x", 7)
						hear = func(d time.Duration) string { return heard(t, call, d) }
					default:
						asker := flow.Define(outside, "asker", func(r *flow.Run, _ string) (struct{}, error) {
							if caller == "a run that expects a reply" {
								_, err := flow.Call(r, "call", fleet.NewMethod[int, any](outside, "w", "confirm"), "x", 7).Await()
								return struct{}{}, err
							}
							return flow.Call(r, "call", confirm, "x", 7).Await()
						})
						run(t, outside)
						call := asker.Call(t.Context(), "y", "")
						hear = func(d time.Duration) string { return heard(t, call, d) }
					}
					want(t, "from the old code", hear(time.Second), "nothing")
					sendNote(t, w, "x", "not held up")
					want(t, "later", hear(20*time.Second), "nothing")
					want(t, "the message", shown(t, w, "x"), "not held up")
					if old == "stops" {
						stop()
					}
					deployConfirm(t, eng, true)
					if got := hear(30 * time.Second); got != "{}" && got != "{0}" {
						t.Fatalf("from the new code: %s", got)
					}
					want(t, "the answer", string(journalOfRun(t, f, "x")["confirm"].Value), "7")
				})
			})
		}
	}
}

// An earlier release does the same to any question that it does not know.
func TestQuestionThatWasKeptAsAMessageIsAnswered(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f, w, stop := deployConfirm(t, eng, false)
		startRun(t, w, "x", "")
		call := fleet.NewMethod[int, struct{}](f, "w", "confirm").Call(t.Context(), "x", 7)
		want(t, "the reply", heard(t, call, time.Second), "{}")
		stop()
		_, w, _ = deployConfirm(t, eng, true)
		sendNote(t, w, "x", "")
		wantResult(t, w, "x", "7")
	})
}

func TestUnknownQuestionHoldsUpNoTimeout(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		bid := flow.Question[int, int](f, "w", "bid")
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			n, _ := flow.Answer(r, bid, 20*time.Second, double)
			return fmt.Sprint(n), nil
		})
		run(t, f)
		startRun(t, w, "x", "")
		call := fleet.NewMethod[int, int](f, "w", "misspelt").Call(t.Context(), "x", 7)
		want(t, "the reply", heard(t, call, time.Minute), "too_late")
		wantResult(t, w, "x", "0")
	})
}
