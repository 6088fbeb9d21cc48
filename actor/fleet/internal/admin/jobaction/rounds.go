package jobaction

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/admin/mending"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// Plans are carried out in rounds. A round takes the next step of many ids, so those share their transactions.

// roundSize returns how many jobs a round changes.
func (w *work) roundSize() int {
	const roundsPerSecond = 4
	if w.Rate == 0 {
		return tables.MostJobRows
	}
	return min(tables.MostJobRows, max(1, int(w.Rate/roundsPerSecond)))
}

func (w *work) carryOut(ctx context.Context, plans []*plan) error {
	for {
		round, jobs := w.nextSteps(plans)
		if len(round) == 0 {
			return nil
		}
		if wait := time.Until(w.nextRound); ctx.Err() != nil || wait > 0 && !retry.Sleep(ctx, wait) {
			return context.Cause(ctx)
		}
		if w.Rate > 0 {
			w.nextRound = time.Now().Add(time.Duration(float64(jobs) / w.Rate * float64(time.Second)))
		}
		w.announce(round)
		err := w.count(round, w.runSteps(ctx, round))
		w.reportProgress()
		if err != nil {
			return err
		}
	}
}

// nextSteps removes the steps of the next round from the plans, and returns them with the number of their jobs.
func (w *work) nextSteps(plans []*plan) (round []step, jobs int) {
	for _, p := range plans {
		if len(p.steps) > 0 && jobs < w.roundSize() {
			round = append(round, p.steps[0])
			jobs += len(p.steps[0].jobs)
			p.steps = p.steps[1:]
		}
	}
	return round, jobs
}

// announce calls begin before the first round.
func (w *work) announce(round []step) {
	if w.begin == nil {
		return
	}
	var ids []string
	for _, s := range round {
		ids = addID(ids, s.jobs[0].ID, mostIDs)
	}
	w.begin(ids)
	w.begin = nil
}

// runSteps runs the steps of a round, and returns the outcome of each. Each step with a function is a change in the
// sense of package overtime, and so is each operation on starts. Jobs that a replay has missed are removed from
// their steps.
func (w *work) runSteps(ctx context.Context, round []step) []error {
	outcomes := make([]error, len(round))
	var seqs [operations][]int64
	var running sync.WaitGroup
	for i, s := range round {
		if s.do == nil {
			seqs[s.onStarts] = append(seqs[s.onStarts], seqsOf(s.jobs)...)
		} else {
			running.Go(func() { outcomes[i] = overtime.Change(ctx, s.do) })
		}
	}
	replayed, replayErr := w.Mender.ReplayAndReport(ctx, seqs[replay], nil)
	shared := [operations]error{
		replay:  replayErr,
		runNow:  w.Mender.RunNow(ctx, seqs[runNow]...),
		discard: w.Mender.Discard(ctx, seqs[discard]...),
	}
	running.Wait()
	for i, s := range round {
		if s.do == nil {
			outcomes[i] = shared[s.onStarts]
		}
		if s.do == nil && s.onStarts == replay && replayErr == nil {
			round[i].jobs = w.leaveOutUnreplayed(s.jobs, replayed)
		}
	}
	return outcomes
}

// leaveOutUnreplayed returns the jobs whose starts were replayed. The others were cancelled, deleted or handled after
// they were listed, and are counted as left out.
func (w *work) leaveOutUnreplayed(jobs []joblist.Row, replayed []int64) (kept []joblist.Row) {
	for _, job := range jobs {
		if slices.Contains(replayed, job.Seq) {
			kept = append(kept, job)
		} else {
			w.countLeftOut(job, hasChanged)
		}
	}
	return kept
}

// count adds a round to the outcome, and returns one of its errors. It prefers an error whose effect is unknown.
func (w *work) count(round []step, outcomes []error) (failure error) {
	for i, s := range round {
		switch err := outcomes[i]; {
		case err == nil:
			w.countChanged(s.jobs)
		case reasonIn(err) != "":
			for _, job := range s.jobs {
				w.countLeftOut(job, reasonIn(err))
			}
		default:
			failure = overtime.Graver(failure, err)
		}
	}
	return failure
}

// reasonIn returns why an error has left a job as it was, or "" if the error is not about that job alone.
func reasonIn(err error) string {
	switch why := mending.Why(err); {
	case why != "":
		return why
	case errors.Is(err, errUndelivered):
		return errUndelivered.Error()
	case errors.Is(err, control.ErrUnchanged):
		return isEnding
	case errors.Is(err, store.ErrOutcomeUnknown):
		return ""
	case errors.Is(err, store.ErrConflict), errors.Is(err, store.ErrNotFound):
		return hasChanged
	case errors.Is(err, store.ErrInvalidData):
		return unreadable
	}
	return ""
}
