package store

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// A commit with statements of the application may ask for a real transaction. It then leaves its flight before anything
// is sent, and is a batch of one. So its verdict is found as that of any other commit.
//
// Many such commits may wait, and sends and leases must not queue behind them. PostgreSQL's engine sees to that, since it
// knows its pool. For the other engines the store lets only a few in at a time.

// AskForOwnTransaction gives a commit a real transaction, if it has statements.
func (bridge) AskForOwnTransaction(c *Commit) { c.wantsOwnTransaction = true }

func needsOwnTransaction(w *Write) bool { return w.needsOwnTransaction }

// acquireOwnTransaction waits until such a commit may be sent. Unless it fails, endOwnTurn has to follow.
func (s *Store) acquireOwnTransaction(ctx context.Context) error {
	queueing, cancel := heldup.WithQueueTimeout(ctx)
	defer cancel()
	select {
	case s.ownTransactions <- struct{}{}:
		return nil
	case <-queueing.Done():
	}
	failed := &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: retry.Ended(queueing)}
	if errors.Is(queueing.Err(), context.DeadlineExceeded) {
		failed.Reason, failed.Err = engine.ErrUnavailable, fmt.Errorf("%w: %w", heldup.ErrNoTurn, failed.Err)
	}
	return failed
}

func (s *Store) releaseOwnTransaction() { <-s.ownTransactions }

// applyUnbatched gives each commit that needs it a transaction of its own, for which the other writes do not wait.
func (a *applier) applyUnbatched(batch []*Write, needsOwn func(*Write) bool) {
	batch = a.handOffUnbatched(batch, needsOwn)
	if rest := slices.DeleteFunc(slices.Clone(batch), needsOwn); len(rest) > 0 {
		a.applyBatch(rest)
	}
	for _, w := range batch {
		if needsOwn(w) {
			a.applyBatch([]*Write{w})
		}
	}
}

// applyWithSetConfig runs a batch in which some commits call set_config.
func (a *applier) applyWithSetConfig(batch []*Write) {
	a.s.setConfigWarning.Do(func() {
		a.s.log.Warn("store: steps whose SQL calls set_config are committed one at a time, which is slow",
			"cure", "fleet.WithOwnTransaction() runs them side by side; postgres.WithSessionSettings() does not help here")
	})
	a.applyUnbatched(batch, callsSetConfig)
}

// handOffUnbatched gives each commit that needs a transaction of its own to the taker, so that the flight does not wait for
// it. It returns the other writes, and all of them if they are in no flight.
func (a *applier) handOffUnbatched(batch []*Write, needsOwn func(*Write) bool) []*Write {
	isInFlight := a.handoff != nil && a.stage.State == heldup.First
	if !isInFlight || !slices.ContainsFunc(batch, needsOwn) {
		return batch
	}
	alone := heldup.Stage{State: heldup.Unbatched, Batch: a.stage.Batch}
	var rest []*Write
	for _, w := range batch {
		if !needsOwn(w) || !a.handoff([]int{int(w.index)}, alone) {
			rest = append(rest, w)
		}
	}
	return rest
}
