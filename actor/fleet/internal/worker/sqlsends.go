package worker

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/commitwatch"
	"github.com/quorate/quorate/store/engine"
)

// The SQL function quorate_send sends no notification, because transactions that notify cannot share a flush of the
// log. SendTx avoids that cost by notifying after the commit, but a caller of quorate_send has no Quorate process that
// could do so. A worker therefore polls a counter of the function's calls, and treats each change as if it had called
// SendTx itself. These polls write nothing, and use about a hundredth of a core.

const (
	// sqlSendsInterval is the usual pause between two reads of the counter.
	sqlSendsInterval = 40 * time.Millisecond
	// sqlSendsUnusedInterval is the pause as long as the function has never been called in this database.
	sqlSendsUnusedInterval = 15 * time.Second
	// sqlSendsRetryInterval is the minimum pause after a read has failed.
	sqlSendsRetryInterval = time.Second
)

// watchSQLSends notifies all fleets of events that were sent with quorate_send, until ctx ends or notifications turn
// out not to work. It is called for each definition whose first slot this process owns. One call does the work for all
// definitions, and the others wait to take over from it.
func (w *worker) watchSQLSends(ctx context.Context) {
	st := w.process.Store.Sync()
	inbox := tables.Inbox{Store: st}
	notifier, canNotify := st.Engine().(engine.Notifier)
	if !canNotify || !inbox.HasSendFunction() {
		return
	}
	select {
	case w.sqlSendsSemaphore <- struct{}{}:
		defer func() { <-w.sqlSendsSemaphore }()
	case <-ctx.Done():
		return
	}
	var commits commitwatch.Watcher
	defer commits.Close()

	var lastCalls int64
	var pause time.Duration // the first read does not wait
	for retry.Sleep(ctx, pause) {
		if w.cannotListen.Load() {
			return
		}
		calls, err := inbox.CallsOfSendFunction(ctx)
		if err != nil {
			if w.shouldLogFailure(ctx, err, "calls of quorate_send") {
				w.process.Log.Warn("fleet: events of quorate_send wait for the next poll, since its calls cannot be counted", "error", err)
			}
			pause = max(pause, sqlSendsRetryInterval)
			continue
		}
		if calls != lastCalls {
			lastCalls = calls
			commits.Sent(notifier, w.process.Log) // notifies the fleets once the callers' transactions have ended
		}
		pause = sqlSendsInterval
		if calls == 0 {
			pause = sqlSendsUnusedInterval
		}
	}
}
