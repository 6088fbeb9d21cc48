package postgres

import (
	"context"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// The kernel of a frozen process answers the server's probes, so an interactive transaction would keep its locks for as
// long as the process stands. The server therefore ends one that stays idle. A caller that is merely slow must not lose
// its transaction to that, so the engine sends a statement now and then while it is open.
//
// A limit that the server, the role or the connection string has set is meant for slow callers too. It stays, and the
// engine then sends nothing.

// defaultIdleLimit is the default lease.
const defaultIdleLimit = 15 * time.Second

// limitIdleness returns a row if it has set the limit.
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

// lock takes mu for a call. The end of its context ends the transaction anyway, so it also ends a heartbeat that hangs.
func (t *tx) lock(ctx context.Context) {
	if t.mu.TryLock() {
		return
	}
	defer context.AfterFunc(ctx, t.cancelHeartbeats)()
	t.mu.Lock()
}
