package store

import (
	"context"
	"errors"
	"fmt"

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
