package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
)

// saga is the definition whose handler draws a random number in each of its checkpointed steps.
// Some fail in the end, and OnFailure then recalls the numbers.
const (
	saga      = "saga"
	sagaSteps = 3

	sagasDone, sagasCompensated = "sagas done", "sagas compensated"
	checkpointsReused           = "checkpoints reused"
)

// memoCall is one call of Memo.
type memoCall struct {
	Step            string
	Began, Returned time.Time // the attempt, and Memo
	Ran, OK         bool      // its function was called; it returned Result
	Result          int
}

func stepOf(id string, n int) string { return fmt.Sprint(id, "/", n) }

func (w *worker) defineSaga() {
	d := fleet.Define[state](w.f, saga, fleet.WithRetryPause(time.Millisecond))
	fleet.On(d, known, func(ctx context.Context, s *fleet.Step[state], e item) (err error) {
		began := time.Now()
		for n := range sagaSteps {
			c := memoCall{Step: stepOf(s.ID, n), Began: began}
			c.Result, err = fleet.Memo(ctx, fmt.Sprint(n), func(context.Context, string) (int, error) {
				c.Ran = true
				time.Sleep(rand.N(w.Lease / 10))
				return rand.Int(), nil
			})
			c.Returned, c.OK = time.Now(), err == nil
			if w.tell(line{Kind: saga, Memo: c}); err != nil {
				return err
			}
			if s.State.Got = append(s.State.Got, c.Result); s.Attempt == 1 && n == e.N%sagaSteps {
				return errChance
			}
		}
		if e.N%2 == 1 {
			return fleet.Permanent(errChance)
		}
		s.Finish("done")
		return nil
	})
	fleet.OnFailure(d, func(ctx context.Context, s *fleet.Step[state], failure fleet.Failure) error {
		for n := range sagaSteps {
			result, found, err := fleet.Recall[int](ctx, fmt.Sprint(n))
			if !found {
				return errors.Join(errors.New("a checkpoint is missing"), err)
			}
			s.State.Got = append(s.State.Got, result)
		}
		s.Fail(failure)
		return nil
	})
}

func (w *worker) sendSagas(ctx context.Context) {
	for n := 0; ctx.Err() == nil; n++ {
		w.f.Send(ctx, saga, fleet.NewID(), known, item{n})
		retry.Sleep(ctx, 100*time.Millisecond)
	}
}

// checkSagas is called when no event waits any more.
func (r *run) checkSagas(ctx context.Context, rows []row) error {
	judgeSagas(r.memos, rows, r.report)
	if r.workers.Duration >= 10*time.Second {
		r.report.Require(1, sagasDone, sagasCompensated, checkpointsReused)
	}
	left, err := r.ask(ctx, "SELECT name AS name FROM quorate_checkpoints")
	if err == nil && left.Len() > 0 {
		r.report.Violated("%d checkpoints have outlived their events", left.Len())
	}
	return err
}

func judgeSagas(calls []memoCall, rows []row, report *trouble.Report) {
	first := make(map[string]memoCall)
	for _, c := range calls {
		if other, found := first[c.Step]; c.OK && (!found || c.Returned.Before(other.Returned)) {
			first[c.Step] = c
		}
	}
	for _, c := range calls {
		switch stored := first[c.Step]; {
		case c.OK && c.Result != stored.Result:
			report.Violated("step %s has two results", c.Step)
		case c.Ran && stored.OK && c.Began.After(stored.Returned):
			report.Violated("step %s ran again after it was stored", c.Step)
		case c.OK && !c.Ran:
			report.Count(checkpointsReused, 1)
		}
	}
	for _, x := range rows {
		if x.definition != saga {
			continue
		}
		end := map[string]string{"DONE": sagasDone, "FAILED": sagasCompensated}[x.status]
		if end == "" || len(x.state.Got) != sagaSteps {
			report.Violated("saga %s is %s with the results %v", x.id, x.status, x.state.Got)
			continue
		}
		report.Count(end, 1)
		for n, result := range x.state.Got {
			if stored := first[stepOf(x.id, n)]; stored.OK && stored.Result != result {
				report.Violated("step %s has ended with another result than was stored", stored.Step)
			}
		}
	}
}
