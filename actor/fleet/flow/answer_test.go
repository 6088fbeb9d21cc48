package flow_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/engine"
)

func double(bid int) (int, error) {
	switch {
	case bid < 0:
		return 0, fleet.Reject("negative", "no debts")
	case bid == 13:
		panic("unlucky")
	}
	return 2 * bid, nil
}

// outcomeOf returns a reply, the code of a rejection, or the error.
func outcomeOf[T any](reply T, err error) string {
	if rejected, ok := errors.AsType[*fleet.RejectedError](err); ok {
		return rejected.Code
	} else if err != nil {
		return err.Error()
	}
	return fmt.Sprint(reply)
}

func TestAnswerRejectsAcceptsAndTellsTheLate(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		bid := flow.Question[int, int](f.Fleet, "w", "bid")
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			_, _ = flow.Expect(r, note).Await()
			first, err := flow.Answer(r, bid, time.Hour, double)
			_, late := flow.Answer(r, bid, time.Hour, double)
			_, _ = flow.Expect(r, note).Await()
			return fmt.Sprint(first, errors.Is(late, flow.ErrTimeout)), err
		})
		ask := func(n int, opts ...fleet.SendOption) string {
			return outcomeOf(bid.Call(t.Context(), "x", n, opts...).Await(t.Context()))
		}
		f.Wait()
		want(t, "without a run", ask(1), "too_early")
		startRun(t, w, "x", "")
		want(t, "before the wait", ask(1), "too_early")
		sendNote(t, w, "x", "")
		want(t, "refused", ask(-1), "negative")
		entries := len(journalOfRun(t, f.Fleet, "x"))
		want(t, "refused again", ask(-2), "negative")
		want(t, "entries", len(journalOfRun(t, f.Fleet, "x")), entries)
		want(t, "accepted", ask(4, fleet.Once("k")), "8")
		want(t, "repeated", ask(5, fleet.Once("k")), "8")
		f.Advance(2 * time.Hour)
		want(t, "after the timeout", ask(6), "too_late")
		sendNote(t, w, "x", "")
		wantResult(t, w, "x", "4 true")
		want(t, "after the end", ask(7), "too_late")
	})
}

func TestAnswerGoesByWhenACallWasSent(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		outside := open(t, eng)
		bid := fleet.NewMethod[int, int](outside, "w", "bid")
		start := func() (*textFlow, func()) {
			f := open(t, eng)
			bid := flow.Question[int, int](f, "w", "bid")
			return flow.Define(f, "w", func(r *flow.Run, _ string) (story string, _ error) {
				for {
					n, err := flow.Answer(r, bid, 10*time.Second, double)
					if story += fmt.Sprint(n); err != nil {
						return story, nil
					}
				}
			}), run(t, f)
		}
		w, stop := start()
		startRun(t, w, "x", "")
		startRun(t, w, "y", "")
		until(t, "the waits", func() bool { return journalOfRun(t, outside, "x") != nil && journalOfRun(t, outside, "y") != nil })
		stop()
		inTime := bid.Call(t.Context(), "x", 1)
		time.Sleep(11 * time.Second)
		late := bid.Call(t.Context(), "y", 2)
		w, _ = start()
		want(t, "in time", outcomeOf(inTime.Await(t.Context())), "2")
		want(t, "late", outcomeOf(late.Await(t.Context())), "too_late")
		wantResult(t, w, "x", "10")
		wantResult(t, w, "y", "0")
	})
}

func TestAnswerWhileStepsExecute(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		f := open(t, eng)
		bid := flow.Question[int, int](f, "w", "bid")
		w := flow.Define(f, "w", func(r *flow.Run, in string) (string, error) {
			if in == "beside" {
				flow.Go(r, "beside", s.hang)
				_, _ = flow.Expect(r, note).Await()
			}
			_, _ = flow.Answer(r, bid, time.Hour, double)
			return flow.Do(r, "after", s.hang)
		}, fleet.WithTimeout(time.Hour))
		run(t, f)
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		for _, id := range []string{"alone", "beside"} {
			startRun(t, w, id, id)
			sendNote(t, w, id, "")
			want(t, id, outcomeOf(bid.Call(ctx, id, -1).Await(ctx)), "negative")
			want(t, id, outcomeOf(bid.Call(ctx, id, 2).Await(ctx)), "4")
			cancelRun(t, f, id)
			want(t, id, outcomeOf(bid.Call(ctx, id, 3).Await(ctx)), "too_late")
			wantRunError(t, w, id, flow.ErrCancelled, "")
		}
	})
}

func TestBadQuestionsAreParkedAndTheRunGoesOn(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		bid := flow.Question[int, int](f, "w", "bid")
		w := flow.Define(f, "w", func(r *flow.Run, in string) (string, error) {
			question := bid
			if in == "undeclared" {
				question = fleet.NewMethod[int, int](f, "w", "other")
			}
			n, err := flow.Answer(r, question, time.Hour, func(n int) (int, error) {
				if in == "misuse" {
					r.Show(n)
				}
				return double(n)
			})
			return fmt.Sprint(n), err
		})
		run(t, f)
		startRun(t, w, "x", "")
		_, panicked := bid.Call(t.Context(), "x", 13).Await(t.Context())
		_, unfit := fleet.NewMethod[string, int](f, "w", "bid").Call(t.Context(), "x", "one").Await(t.Context())
		if !errors.Is(panicked, fleet.ErrParked) || !strings.Contains(panicked.Error(), "unlucky") || !errors.Is(unfit, fleet.ErrParked) {
			t.Errorf("%v\n%v", panicked, unfit)
		}
		for _, n := range []int{-1, 5} { // nobody would hear of the rejection
			_, err := bid.Send(t.Context(), "x", n).Await(t.Context())
			must(t, err)
		}
		wantResult(t, w, "x", "5")
		want(t, "parked", count(t, f, "quorate_inbox WHERE parked=1"), 3)

		startRun(t, w, "y", "undeclared")
		wantRunError(t, w, "y", fleet.ErrParked, "flow.Question has not declared it")
		startRun(t, w, "z", "misuse")
		if _, err := bid.Call(t.Context(), "z", 1).Await(t.Context()); !errors.Is(err, fleet.ErrParked) {
			t.Error(err)
		}
		wantRunError(t, w, "z", fleet.ErrParked, "uses the Run")
	})
}
