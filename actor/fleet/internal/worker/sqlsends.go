package worker

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/commitwatch"
	"github.com/quorate/quorate/store/engine"
)

// The function quorate_send notifies nobody, since transactions that notify share no flush. Its caller has no process
// of ours that could do so after the commit, as that of SendTx has. So a worker watches the function's counter, and
// takes each move of it for a call of SendTx of its own. If it watches for several definitions, one read serves them all.
// The reads write nothing, and take about a hundredth of a core.

const (
	sqlSendsInterval = 40 * time.Millisecond
	// unusedInterval spares a database in which nobody has ever called the function.
	sqlSendsUnusedInterval = 15 * time.Second
	// failedInterval follows a look that has failed.
	sqlSendsRetryInterval = time.Second
)

// watchSQLSends wakes the fleets for the events of quorate_send, until ctx ends. It runs for each definition whose first
// slot is owned, and one of these reads for all.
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
	for pause := time.Duration(0); retry.Sleep(ctx, pause) && !w.cannotListen.Load(); {
		calls, err := inbox.CallsOfSendFunction(ctx)
		if err != nil {
			if ctx.Err() == nil && w.env.News.IsNews("calls of quorate_send") {
				w.process.Log.Warn("fleet: events of quorate_send wait for the next poll, since its calls cannot be counted", "error", err)
			}
			pause = max(pause, sqlSendsRetryInterval)
			continue
		}
		if calls != lastCalls {
			lastCalls = calls
			commits.Sent(notifier, w.process.Log)
		}
		pause = sqlSendsInterval
		if calls == 0 {
			pause = sqlSendsUnusedInterval
		}
	}
}
