package main

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/store/workspace"
	"github.com/quorate/quorate/store/workspace/rules"
)

const (
	maxAttempts = 5
	// lease is how long a claim lasts unless its worker extends it.
	lease = time.Minute
	// retryAfter is the pause after a failed attempt.
	retryAfter = time.Minute
)

// execute claims a run, acts outside any transaction, and records the result.
func (w *worker) execute(ctx context.Context, found rules.Found) error {
	run, isClaimed, err := w.claim(ctx, found)
	if err != nil || !isClaimed {
		return err
	}
	failure := w.act(ctx, found.Ref, run)
	_, err = w.update(ctx, found.Ref, run, func(run *rules.Run) {
		switch {
		case failure == nil:
			run.Status, run.Error = rules.Succeeded, ""
		case run.Attempts < maxAttempts:
			run.Status, run.Error, run.NextAttemptAt = rules.Retrying, failure.Error(), w.now().Add(retryAfter)
		default:
			run.Status, run.Error = rules.Dead, failure.Error()
		}
	})
	return err
}

// claim begins an attempt, unless the run is no longer due.
func (w *worker) claim(ctx context.Context, found rules.Found) (run rules.Run, isClaimed bool, err error) {
	err = w.runs.Transact(ctx, found.Ref, func(ctx context.Context, tx *rules.Tx) (err error) {
		isClaimed = false
		run, _, err = tx.Run(ctx, found.Run.ID)
		now := w.now()
		if err != nil || !isSameAttempt(run, found.Run) || run.NextAttemptAt.After(now) {
			return err // another worker was faster, or has extended its lease
		}
		if run.Attempts >= maxAttempts { // the worker of the last attempt has died
			run.Status, run.Error = rules.Dead, "abandoned"
			return tx.SaveRuns(run)
		}
		run.Status, run.Attempts, run.NextAttemptAt = rules.Running, run.Attempts+1, now.Add(lease)
		isClaimed = true
		return tx.SaveRuns(run)
	})
	return run, isClaimed, err
}

func isSameAttempt(a, b rules.Run) bool { return a.Status == b.Status && a.Attempts == b.Attempts }

// act performs the run's effect, and extends its lease meanwhile. It cancels the effect if that fails.
func (w *worker) act(ctx context.Context, ref workspace.Ref, run rules.Run) error {
	ctx, cancel := context.WithCancelCause(ctx)
	var extender sync.WaitGroup
	defer extender.Wait()
	defer cancel(nil)
	extender.Go(func() { cancel(w.keepLease(ctx, ref, run)) })
	return w.lockOut(ctx, run.ScopeKey)
}

// keepLease extends a lease until ctx ends or an extension fails.
func (w *worker) keepLease(ctx context.Context, ref workspace.Ref, run rules.Run) error {
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(lease / 3):
		}
		inTime, cancel := context.WithTimeout(ctx, lease/3)
		isOwn, err := w.update(inTime, ref, run, func(run *rules.Run) { run.NextAttemptAt = w.now().Add(lease) })
		cancel()
		if err != nil || !isOwn {
			return errors.Join(errors.New("the run's lease was not extended"), err)
		}
	}
}

// update changes a claimed run, unless another worker has taken it over.
func (w *worker) update(ctx context.Context, ref workspace.Ref, claimed rules.Run, change func(*rules.Run)) (isOwn bool, err error) {
	err = w.runs.Transact(ctx, ref, func(ctx context.Context, tx *rules.Tx) error {
		run, _, err := tx.Run(ctx, claimed.ID)
		isOwn = isSameAttempt(run, claimed)
		if err != nil || !isOwn {
			return err
		}
		change(&run)
		return tx.SaveRuns(run)
	})
	return isOwn, err
}
