package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// An errand is a workflow that continues as new. In each round a child at a chosen id asks it a question, it calls a
// job, and the run, a step and that job write a row each.
const (
	errand, asker, clerk = "errand", "asker", "clerk"
	errandRounds         = 2
	rowsOfErrand         = 3 * errandRounds

	errandsTable = "CREATE TABLE IF NOT EXISTS chaos_errands (errand TEXT NOT NULL, what TEXT NOT NULL)"
	noteErrand   = "INSERT INTO chaos_errands(errand,what) VALUES($1,$2)"

	errandsDone = "errands"
)

func (w *worker) defineErrands() {
	const never = 1000 * time.Hour
	opts := []fleet.Option{fleet.WithRetryPause(time.Millisecond), fleet.WithMaxAttempts(100)}
	write := func(ctx context.Context, id, what string) (int, error) {
		if err := fleet.Exec(ctx, noteErrand, id, what); err != nil || rand.N(4) > 0 {
			return 0, err
		}
		return 0, errChance
	}
	clerks := fleet.Job(w.f, clerk, func(ctx context.Context, note [2]string) (int, error) { return write(ctx, note[0], note[1]) }, opts...)
	bid := flow.Question[int, int](w.f, errand, "bid")
	askers := flow.Define(w.f, asker, func(r *flow.Run, id string) (int, error) {
		_, err := flow.Call(r, "low", bid, id, 0).Await()
		if rejected, ok := errors.AsType[*fleet.RejectedError](err); !ok || rejected.Code != "low" {
			return 0, fmt.Errorf("a low bid: %v", err)
		}
		return flow.Call(r, "high", bid, id, 21).Await()
	})
	flow.Define(w.f, errand, func(r *flow.Run, round int) (int, error) {
		r.Show(round)
		r.Exec("note", noteErrand, r.ID(), fmt.Sprint("run", round))
		child := flow.SpawnAs(r, "asker", askers, fmt.Sprint(r.ID(), "/", round), r.ID())
		in, err := flow.Answer(r, bid, never, func(n int) (int, error) {
			if n == 0 {
				return 0, fleet.Reject("low", "")
			}
			return 2 * n, nil
		})
		_, errs := flow.All(
			flow.Go(r, "step", func(ctx context.Context, _ string) (int, error) { return write(ctx, r.ID(), fmt.Sprint("step", round)) }),
			flow.Call(r, "call", clerks, r.ID()+"/clerk", [2]string{r.ID(), fmt.Sprint("job", round)}))
		switch out, failure := child.Await(); {
		case errors.Join(err, errs, failure) != nil || in != 21 || out != 42:
			return 0, fmt.Errorf("asked %d, answered %d: %w", in, out, errors.Join(err, errs, failure))
		case round+1 < errandRounds:
			return 0, r.ContinueAsNew(round + 1)
		}
		return round, nil
	}, opts...)
}

func (w *worker) sendErrands(ctx context.Context) {
	errands := fleet.NewMethod[int, int](w.f, errand, fleet.Start)
	for n := 0; n == 0 || retry.Sleep(ctx, rand.N(w.Lease/2)); n++ {
		errands.Send(ctx, fmt.Sprint(errand, ".", w.Name, ".", n), 0)
	}
}

// errandRows counts the rows of an errand.
type errandRows struct{ all, distinct int64 }

func (r *run) checkErrands(ctx context.Context, rows []row) error {
	counts := make(map[string]errandRows)
	err := r.each(ctx, "(SELECT errand,count(*) AS n,count(DISTINCT what) AS d FROM chaos_errands GROUP BY errand) e", "errand,n,d", engine.Text(""), func(v []engine.Value) error {
		all, _ := v[1].Int()
		distinct, _ := v[2].Int()
		counts[text(v[0])] = errandRows{all, distinct}
		return nil
	})
	if err == nil {
		judgeErrands(rows, counts, r.report)
		judgeSprints(rows, counts, r.report)
		judgeWhispers(r.whispers, rows, counts, r.report)
	}
	if r.workers.Duration >= 10*time.Second {
		r.report.Require(1, sprintsDone, whispersUnrecorded, whispersRecorded)
	}
	return err
}

func judgeErrands(rows []row, counts map[string]errandRows, report *trouble.Report) {
	for _, r := range rows {
		if r.definition != errand {
			continue
		}
		if report.Count(errandsDone, 1); r.status != "DONE" || counts[r.id] != (errandRows{rowsOfErrand, rowsOfErrand}) {
			report.Violated("%s is %s, and has written %+v", r.id, r.status, counts[r.id])
		}
	}
}
