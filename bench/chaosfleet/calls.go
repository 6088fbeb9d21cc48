package main

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// All processes make the same calls, whose keys follow from the time. A handler's answer is random, so
// two runs of it differ.

const (
	callee        = "callee"
	callPeriod    = 100 * time.Millisecond
	callsRepeated = "calls answered again"
)

// answer is what a caller got for call N.
type answer struct {
	N        int
	Text     string
	Rejected bool
}

func calleeOf(n int) string { return fmt.Sprint(callee, "/", n/10) }

func defineCallee(f *fleet.Fleet) {
	fleet.OnCall(fleet.Define[state](f, callee), "ask", func(_ context.Context, s *fleet.Step[state], n int) (string, error) {
		text := rand.Text()
		s.State.Got, s.State.By = append(s.State.Got, n), append(s.State.By, text)
		if text[0] > 'S' {
			return "", fleet.Reject("chance", text)
		}
		return text, nil
	})
}

// call makes calls until ctx ends, and repeats each after a lease. It awaits all of them, so a
// reply that never comes keeps the run from ending.
func (w *worker) call(ctx, alive context.Context) {
	var calls sync.WaitGroup
	defer calls.Wait()
	for ok := w.Calls; ok; ok = retry.Sleep(ctx, callPeriod) {
		n := int(time.Until(w.Until) / callPeriod)
		calls.Go(func() {
			w.ask(alive, n)
			retry.Sleep(ctx, w.Lease)
			w.ask(alive, n)
		})
	}
}

func (w *worker) ask(ctx context.Context, n int) {
	text, err := fleet.NewMethod[int, string](w.f, callee, "ask").Call(ctx, calleeOf(n), n, fleet.Once(fmt.Sprint(n))).Await(ctx)
	switch rejected, _ := errors.AsType[*fleet.RejectedError](err); {
	case err == nil:
		w.tell(line{Kind: "answered", Answer: answer{n, text, false}})
	case rejected != nil:
		w.tell(line{Kind: "answered", Answer: answer{n, rejected.Message, true}})
	case errors.Is(err, fleet.ErrNoReply), errors.Is(err, fleet.ErrStray), errors.Is(err, fleet.ErrDiscarded), errors.Is(err, store.ErrInvalidData):
		w.tell(line{Kind: "wrong", Text: fmt.Sprintf("call %d: %v", n, err)})
	}
}

// judgeCalls checks that all answers to a call are the same, and those of the step that was stored.
func judgeCalls(answers []answer, rows []row, report *trouble.Report) {
	states, first := make(map[string]state), make(map[int]answer)
	for _, r := range rows {
		states[r.id] = r.state
	}
	for _, a := range answers {
		if before, again := first[a.N]; again {
			if report.Count(callsRepeated, 1); a != before {
				report.Violated("a call was answered with %+v and with %+v", before, a)
			}
			continue
		}
		first[a.N] = a
		s := states[calleeOf(a.N)]
		if i := slices.Index(s.Got, a.N); a.Rejected != (i < 0) || i >= 0 && s.By[i] != a.Text {
			report.Violated("the answer %+v is not what took effect in %s", a, calleeOf(a.N))
		}
	}
	report.Count("calls answered", len(first))
}
