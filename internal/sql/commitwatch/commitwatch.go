// Package commitwatch wakes the fleets when a transaction of the application on PostgreSQL has ended.
//
// That transaction could notify them itself. But all transactions of a server that notify hold one lock
// until their commit is on the disk, so the application's commits would share no flush. Instead the
// sending process looks which transactions are open, and notifies when one of them is no longer. Its own
// transaction writes nothing, and waits for no disk. For callers of quorate_send, a worker takes that part.
package commitwatch

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/base/topic"
	"github.com/quorate/quorate/store/engine"
)

// OpenTransactions lists the ids of all transactions of the server that have one, with spaces between them.
// A snapshot has the open ones below the last one that ended. Those from there up to this query's
// own may be open too.
const OpenTransactions = `SELECT string_agg(id::text,' ') AS ids FROM (SELECT x::text::bigint AS id FROM pg_snapshot_xip(pg_current_snapshot()) x UNION ALL` +
	` SELECT generate_series(pg_snapshot_xmax(pg_current_snapshot())::text::bigint,pg_current_xact_id()::text::bigint-1)) t`

const (
	// minPause is the time between two looks, until a fiftieth of the time since the last send is longer.
	minPause     = 10 * time.Millisecond
	pauseDivisor = 50
	// maxWatch is how long after the last send a transaction is left to the fleets' polls.
	maxWatch = time.Minute
	// requestLimit bounds a look with its notification, and closeLimit the notification of Close.
	requestLimit = 5 * time.Second
	closeLimit   = time.Second
)

// Watcher watches the transactions in which one process sends. It has a goroutine only while one
// may be open. It is safe for concurrent use, and the zero value is ready.
type Watcher struct {
	mu     sync.Mutex
	sent   bool               // since the last look began
	stop   context.CancelFunc // of the goroutine; nil while there is none
	closed bool
	ended  sync.WaitGroup
}

// Sent tells that events were just inserted in a transaction. It does not block.
func (w *Watcher) Sent(eng engine.Notifier, log *slog.Logger) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.sent = true
	if w.stop != nil || w.closed {
		return
	}
	ctx, stop := context.WithCancel(context.Background())
	w.stop = stop
	w.ended.Go(func() {
		defer stop()
		w.watch(ctx, eng, log)
	})
}

// Close ends the watch. If it had not ended by itself, the fleets are woken a last time, since a
// program may exit right after its commit.
func (w *Watcher) Close() {
	w.mu.Lock()
	w.closed = true
	if w.stop != nil {
		w.stop()
	}
	w.mu.Unlock()
	w.ended.Wait()
}

func (w *Watcher) watch(ctx context.Context, eng engine.Notifier, log *slog.Logger) {
	var watched map[string]bool // the transactions that may have sent, and were open at the last look
	lastSend, warned := time.Now(), false
	for w.pause(ctx, time.Since(lastSend)/pauseDivisor) {
		sent := w.takeSent()
		if sent {
			lastSend = time.Now()
		}
		var err error
		watched, err = look(ctx, eng, watched, sent)
		if ctx.Err() != nil {
			break
		}
		if err != nil && !warned && !errors.Is(err, engine.ErrClosed) {
			warned = true
			log.Warn("store: events of SendTx or quorate_send wait for the next poll, since the fleets could not be woken", "error", err)
		}
		if (len(watched) == 0 || time.Since(lastSend) > maxWatch) && w.retire() {
			return
		}
	}
	last, cancel := context.WithTimeout(context.Background(), closeLimit)
	defer cancel()
	_ = notify(last, eng) // the fleets also poll
}

// pause waits for about d, or until there is a new send, but at least for minPause. It returns false if ctx ends.
func (w *Watcher) pause(ctx context.Context, d time.Duration) bool {
	for until := time.Now().Add(d); retry.Sleep(ctx, minPause); {
		w.mu.Lock()
		sent := w.sent
		w.mu.Unlock()
		if sent || !time.Now().Before(until) {
			return true
		}
	}
	return false
}

func (w *Watcher) takeSent() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	sent := w.sent
	w.sent = false
	return sent
}

// retire reports whether the goroutine may end, which it then has to.
func (w *Watcher) retire() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.sent {
		return false
	}
	w.stop = nil
	return true
}

// look wakes the fleets if a transaction that has sent may have ended, and returns those to watch further.
// After a send that may be any open one, or one that has ended already.
func look(ctx context.Context, eng engine.Notifier, watched map[string]bool, sent bool) (map[string]bool, error) {
	ctx, cancel := context.WithTimeout(ctx, requestLimit)
	defer cancel()
	results, err := eng.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, []engine.Statement{{Name: "transactions", SQL: OpenTransactions}})
	if err != nil {
		return nil, err
	}
	ids, _ := results[0].Fields(0, 1)[0].Text()
	open := make(map[string]bool)
	for id := range strings.FieldsSeq(ids) {
		if sent || watched[id] {
			open[id] = true
		}
	}
	if sent || len(open) < len(watched) {
		err = notify(ctx, eng)
	}
	return open, err
}

func notify(ctx context.Context, eng engine.Notifier) error {
	_, err := eng.Exec(ctx, []engine.Statement{eng.Notification(topic.Channel)})
	return err
}
