package postgres

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/store/engine"
)

// tx is an interactive transaction. It holds a connection until it ends.
type tx struct {
	e *Engine

	mu sync.Mutex // excludes the engine's Close and the heartbeats during a call
	c  *conn      // nil once the transaction has ended

	byIndex bool               // see switchPlanner
	wakeUps []engine.Statement // held back until Commit

	// See heartbeat.go.
	heartbeatTimer   *time.Timer // may be nil
	heartbeatFailure *failure    // set if a heartbeat has failed, which ends the transaction
	heartbeatCtx     context.Context
	cancelHeartbeats context.CancelFunc

	// If the transaction was begun with a heldup.Stage, these limit its first Exec. Both are nil afterwards.
	opening *allowance
	quota   *quota // may be nil
}

var beginTx = engine.Statement{SQL: "BEGIN ISOLATION LEVEL READ COMMITTED"}

// Begin starts a transaction at READ COMMITTED: each statement sees earlier commits, and the rows
// that it writes or locks stay locked until the transaction ends. Statements wait for locks until
// their context ends. Begin fails like [Engine.Exec], but always with [engine.ErrNotApplied].
//
// The engine cannot retry an interactive transaction. After a deadlock or a lost connection, its
// methods fail with [engine.ErrUnavailable], and you can run it again from the start.
//
// The server aborts the transaction if this process is frozen for 15 seconds, for example by
// SIGSTOP or a debugger. If the session has an idle_in_transaction_session_timeout, that applies
// instead, even to a process that is merely slow.
func (e *Engine) Begin(ctx context.Context) (engine.Tx, error) {
	t, m := &tx{e: e}, waitForServer|keepConn
	stage, _ := heldup.Of(ctx)
	if f := e.enter(ctx, &e.quotas.txs, stage.Tries); f != nil {
		return nil, f.toError("begin")
	}
	in, allowed, f := e.admit(ctx, stage)
	t.quota = in
	if f != nil {
		e.quotas.txs.leave()
		return nil, f.toError("begin")
	}
	if stage.State != heldup.Unmanaged {
		t.opening = &allowed
	}
	if in != nil {
		m |= hasQuota
	}
	needsHeartbeat := false
	err := e.do(ctx, "begin", m, func(c *conn) *failure {
		guard, f := e.beforeWrite(c)
		if f != nil {
			return f
		}
		stmts := slices.Concat([]engine.Statement{beginTx}, guard, e.writeSettings("0", false), []engine.Statement{limitIdleness(e.idleLimit)})
		results, f := e.runAfter(c, nil, stmts, engine.NotApplied)
		if f == nil {
			t.c, needsHeartbeat = c, results[len(stmts)-1].Len() > 0
		}
		return f
	})
	if err != nil {
		t.endOpening()
		e.quotas.txs.leave()
		return nil, err
	}
	t.heartbeatCtx, t.cancelHeartbeats = context.WithCancel(context.Background())
	e.mu.Lock()
	if e.openTxs == nil {
		e.openTxs = make(map[*tx]struct{})
	}
	e.openTxs[t] = struct{}{}
	e.mu.Unlock()
	if e.pool.ending.Err() != nil {
		t.Rollback() // Close may already have collected the open transactions
		return nil, closedFailure().toError("begin")
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if needsHeartbeat && t.c != nil {
		t.beatLater()
	}
	return t, nil
}

// Exec runs stmts in the transaction, in one round trip. Any failure rolls the transaction back.
//
// [engine.Now] is the start of this call, because the transaction may have waited for others since it began. Reading
// that time takes another round trip.
func (t *tx) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	t.lock(ctx)
	defer t.mu.Unlock()
	if t.c == nil {
		return nil, t.endedFailure().toError("exec")
	}
	if len(stmts) == 0 {
		return nil, nil
	}
	f := t.e.rejectForbidden(stmts)
	if isApplications := !enginectx.ByIndex.In(ctx); isApplications && t.e.opts.appPool.preparesEachUse() {
		f = invalidStatement(0, errHookSkipped)
	}
	if f != nil {
		t.rollback()
		return nil, f.toError("exec")
	}
	var results []engine.Result
	f = t.with(ctx, func(c *conn) *failure {
		stmts, f := t.resolveNow(c, stmts)
		if f != nil {
			return f
		}
		list := frameInteractive(stmts)
		if t.opening != nil {
			*t.opening = t.e.quotas.currentAllowance(*t.opening)
			list = t.e.frameOpening(stmts, *t.opening)
		}
		setup := t.switchPlanner(enginectx.ByIndex.In(ctx))
		split := splitWakeUps(list.stmts)
		t.wakeUps = append(t.wakeUps, split.wakeUps...)
		all, f := split.rejoin(t.e.runAfter(c, setup, split.rest, engine.NotApplied))
		if f == nil {
			all = all[len(setup):]
		}
		results, f = list.unframe(all, f)
		return f
	})
	isFirstTry := t.opening != nil && *t.opening == firstTry
	if f != nil && isFirstTry && errors.Is(f.reason, engine.ErrLocked) {
		t.e.quotas.lastHeldUp.Store(new(time.Now()))
	}
	t.endOpening()
	if f != nil {
		t.rollback()
		return nil, f.toError("exec")
	}
	return results, nil
}

// frameOpening puts a lock timeout on the statements of a transaction's first Exec, which the caller can repeat.
func (e *Engine) frameOpening(stmts []engine.Statement, a allowance) (f framed) {
	limit := lockTimeout()
	if a.lock > 0 {
		limit = millis(a.lock)
	}
	f.add(limitLocks(nameLimit, limit))
	f.stmts = append(f.stmts, stmts...)
	f.add(limitLocks("", cmp.Or(e.pool.servers[0].local["lock_timeout"], "0")))
	return f
}

// endOpening releases the allowance and the quota, which apply only to the first Exec.
func (t *tx) endOpening() {
	if t.quota != nil {
		t.quota.leave()
	}
	t.opening, t.quota = nil, nil
}

var askNow = engine.Statement{SQL: "SELECT (extract(epoch from clock_timestamp())*1000000)::bigint AS now"}

// resolveNow returns stmts with each [engine.Now] replaced by a fixed time. It reads the server's clock only if there
// is such an argument.
func (t *tx) resolveNow(c *conn, stmts []engine.Statement) ([]engine.Statement, *failure) {
	usesNow := false
	for i := range stmts {
		for _, v := range stmts[i].Args {
			usesNow = usesNow || v.Kind() == engine.KindNow
		}
	}
	if !usesNow {
		return stmts, nil
	}
	j, f := t.e.newJob(t.c, []engine.Statement{askNow}, engine.NotApplied)
	if f != nil {
		return nil, f
	}
	results, f := c.run(j)
	if f != nil {
		return nil, f
	}
	if results[0].Len() != 1 {
		return nil, c.broken(engine.NotApplied, unexpected("no single row from the clock"))
	}
	us, _ := results[0].Row(0)[0].Int()
	now := time.UnixMicro(us)
	out := make([]engine.Statement, len(stmts))
	for i := range stmts {
		out[i] = stmts[i]
		out[i].Args = make([]engine.Value, len(stmts[i].Args))
		for k, v := range stmts[i].Args {
			out[i].Args[k] = v.At(now)
		}
	}
	return out, nil
}

// Commit ends the transaction. If the connection breaks meanwhile, or the server has not
// answered 200 ms after the end of ctx, or the wait for a synchronous standby is cancelled, the
// outcome is unknown.
func (t *tx) Commit(ctx context.Context) error {
	t.lock(ctx)
	defer t.mu.Unlock()
	if t.c == nil {
		return t.endedFailure().toError("commit")
	}
	if ctx.Err() != nil {
		t.rollback()
		return contextFailure(ctx).toError("commit")
	}
	f := t.e.interruptibly(ctx, t.c, func(c *conn) *failure {
		_, f := t.e.commitAndThen(c, []engine.Statement{commitTx}, limitWakeUps(t.wakeUps))
		return f
	})
	t.release()
	if f != nil {
		return f.toError("commit")
	}
	return nil
}

// Rollback undoes the transaction. It blocks for one round trip, and for at most two seconds. If the server does not
// answer, the connection is closed, which ends the transaction too.
func (t *tx) Rollback() {
	t.cancelHeartbeats()
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.c != nil {
		t.rollback()
	}
}

func (t *tx) rollback() {
	t.c.rollbackIfOpen()
	t.release()
}

// release frees the connection and the quotas of a transaction that has ended. The caller holds mu.
func (t *tx) release() {
	c := t.c
	t.c = nil
	if t.heartbeatTimer != nil {
		t.heartbeatTimer.Stop()
	}
	t.e.mu.Lock()
	delete(t.e.openTxs, t)
	t.e.mu.Unlock()
	t.e.pool.put(c)
	t.endOpening()
	t.e.quotas.txs.leave()
	t.e.pool.users.Done()
}

// with runs body on the transaction's connection, and interrupts it when ctx ends. After an interruption it returns a
// failure even if body has succeeded, so that the caller ends the transaction.
func (t *tx) with(ctx context.Context, body func(*conn) *failure) *failure {
	if ctx.Err() != nil {
		return contextFailure(ctx)
	}
	f := t.e.interruptibly(ctx, t.c, body)
	if f == nil && t.c.wasInterrupted() {
		f = t.e.handleFailure(ctx, t.c, &failure{outcome: engine.NotApplied})
	}
	return f
}

// endedFailure returns the failure for a call on a transaction that has already ended.
func (t *tx) endedFailure() *failure {
	if t.e.pool.ending.Err() != nil {
		return closedFailure()
	}
	if t.heartbeatFailure != nil {
		return t.heartbeatFailure
	}
	return &failure{outcome: engine.NotApplied, err: errors.New("the transaction is over")}
}
