package postgres

import (
	"context"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// The kernel of a frozen process still answers the server's probes, so an interactive transaction would keep its locks
// for as long as the process is frozen. The engine therefore makes the server abort a transaction that stays idle. A
// caller that is merely slow must not lose its transaction, so the engine sends heartbeats while the transaction is
// open.
//
// An idle timeout from the server, the role or the connection string is meant for slow callers too. The engine leaves
// it in force, and then sends no heartbeats.

// defaultIdleLimit equals the default duration of a lease.
const defaultIdleLimit = 15 * time.Second

// limitIdleness returns a statement that sets the transaction's idle timeout, unless the session has one. The statement
// returns a row if it has set the timeout.
func limitIdleness(limit time.Duration) engine.Statement {
	const name = "'idle_in_transaction_session_timeout'"
	return engine.Statement{
		SQL:  "SELECT pg_catalog.set_config(" + name + ",?,true) WHERE pg_catalog.current_setting(" + name + ")='0'",
		Args: []engine.Value{engine.Text(millis(limit))},
	}
}

var heartbeat = engine.Statement{SQL: "SELECT 'quorate: the transaction is still in use'"}

// beatLater sets the timer of the next heartbeat. The caller holds mu.
func (t *tx) beatLater() { t.heartbeatTimer = time.AfterFunc(t.e.idleLimit/3, t.beat) }

// beat sends a heartbeat and schedules the next. If the heartbeat fails, it rolls the transaction back.
func (t *tx) beat() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.c == nil {
		return
	}
	t.heartbeatFailure = t.with(t.heartbeatCtx, func(c *conn) *failure {
		_, f := t.e.runAfter(c, nil, []engine.Statement{heartbeat}, engine.NotApplied)
		return f
	})
	if t.heartbeatFailure != nil {
		t.rollback()
		return
	}
	t.beatLater()
}

// lock locks mu for a call. A hanging heartbeat may hold mu, so it is cancelled if ctx ends. The end of ctx ends the
// transaction anyway.
func (t *tx) lock(ctx context.Context) {
	if t.mu.TryLock() {
		return
	}
	defer context.AfterFunc(ctx, t.cancelHeartbeats)()
	t.mu.Lock()
}
