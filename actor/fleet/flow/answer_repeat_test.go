package flow_test

import (
	"strconv"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/engine"
)

func TestKeyDoesNotRememberTheWrongTime(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		bid := flow.Question[int, int](f, "w", "bid")
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (story string, _ error) {
			for range 2 {
				_, _ = flow.Expect(r, note).Await()
				n, _ := flow.Answer(r, bid, time.Hour, double)
				story += strconv.Itoa(n)
			}
			return story, nil
		})
		run(t, f)
		outside := fleet.NewMethod[int, int](open(t, eng), "w", "bid")
		ask := func(key string, n int) string {
			return heard(t, outside.Call(t.Context(), "x", n, fleet.Once(key)), time.Minute)
		}
		want(t, "before the start", ask("a", 1), "too_early")
		want(t, "again", ask("a", 1), "too_early")
		startRun(t, w, "x", "")
		want(t, "before the wait", ask("a", 1), "too_early")
		want(t, "replies", count(t, f, "quorate_replies"), 1)
		sendNote(t, w, "x", "")
		want(t, "refused", ask("c", -1), "negative")
		want(t, "a refusal is remembered", ask("c", 9), "negative")
		var together []*fleet.CallFuture[int]
		for _, method := range []*fleet.Method[int, int]{bid, outside, bid, outside} {
			together = append(together, method.Call(t.Context(), "x", 1, fleet.Once("a")))
		}
		for _, call := range together {
			want(t, "in time", heard(t, call, time.Minute), "2")
		}
		want(t, "between two waits", ask("b", 2), "too_late")
		sendNote(t, w, "x", "")
		want(t, "an answer is remembered", ask("a", 9), "2")
		want(t, "in the next wait", ask("b", 2), "4")
		wantResult(t, w, "x", "12")
	})
}

func TestKeyRemembersTheApplicationsOwnTooEarly(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		bid := flow.Question[int, int](f, "w", "bid")
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			_, err := flow.Answer(r, bid, time.Hour, func(n int) (int, error) {
				if n == 1 {
					return 0, fleet.Reject("too_early", "passing")
				}
				return n, nil
			})
			return "", err
		})
		run(t, f)
		startRun(t, w, "x", "")
		for n := 1; n <= 2; n++ {
			want(t, "the reply", heard(t, bid.Call(t.Context(), "x", n, fleet.Once("k")), time.Minute), "too_early")
		}
	})
}
