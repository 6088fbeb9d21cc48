package tables

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Replay requeues parked events. A requeued event is handled before its execution's other waiting events, and keeps its id
// and checkpoints. accepted is the subset of seqs for which the operator accepts the stored value that the event's error
// refused. Replay marks these errors with [record.AcceptedPrefix].
//
// Events that are missing or not parked are ignored, so Replay is safe to retry.
func (t Inbox) Replay(ctx context.Context, seqs, accepted []int64) error {
	if len(seqs) == 0 {
		return nil
	}
	eng := t.Store.Engine()
	stmts := inboxrow.Replay(t.Store.Traits().Dialect, clock.Now(eng), seqs, accepted, record.AcceptedPrefix)
	if n, ok := eng.(engine.Notifier); ok {
		stmts = append(stmts, n.Notification(store.InboxChannel))
	}
	if _, err := hidden.Of(t.Store).Tables().DB().Exec(ctx, stmts); err != nil {
		return fmt.Errorf("replay events: %w", err)
	}
	return nil
}
