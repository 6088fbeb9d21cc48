package sqlite

import (
	"context"
	"sync"
	"time"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// writer is the one connection that writes. The holder of the slot may use it.
type writer struct {
	slot chan struct{}
	conn *conn // nil after it had to be closed

	mu    sync.Mutex
	open  *tx      // the interactive transaction that holds the slot, if one does
	queue []*write // calls of Exec that wait
}

// Exec runs stmts in order in one transaction, and returns one Result for each. Statements must not
// begin or end transactions, attach databases, or change the connection's settings.
//
// Exec waits for the write lock, subject to ctx and the busy timeout. Concurrent calls may share a
// transaction, but they fail independently. If ctx ends before COMMIT starts, the transaction is
// rolled back, and the error matches ctx.Err() and [engine.ErrNotApplied]. COMMIT itself is not
// interrupted.
//
// Only an I/O error during COMMIT causes [engine.ErrOutcomeUnknown]. After the following errors,
// nothing was applied and the engine remains usable:
//
//   - a [*engine.StatementError] if SQLite rejects a statement;
//   - [engine.ErrFull] if the disk is full;
//   - [engine.ErrReadOnly] if the file is not writable;
//   - [engine.ErrUnavailable] if the file stays locked;
//   - [ErrMoved] if the file has been moved.
func (e *Engine) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if enginectx.EmptyLog.In(ctx) {
		if err := e.emptyLog(ctx); err != nil {
			return nil, err
		}
	}
	if err := e.usable("exec", ctx); err != nil || len(stmts) == 0 {
		return nil, err
	}
	if e.opts.readOnly {
		return nil, readOnly("exec")
	}
	results := make([]engine.Result, len(stmts))
	var fail *engine.Error
	select {
	case e.writer.slot <- struct{}{}:
		fail = e.write(ctx, "exec", func(c *conn) (int, error) { return c.runAll(stmts, results) })
		<-e.writer.slot
	default:
		fail = e.groupCommit(ctx, stmts, results)
	}
	if fail != nil {
		e.fullness.Note(fail)
		return nil, fail
	}
	return results, nil
}

// Trouble implements [engine.Troubled] by reporting a full disk. It returns an error that matches
// [engine.ErrFull] if [Engine.Exec] has failed for that reason in the last 10 seconds, and nil
// otherwise. An engine opened with [WithReadOnly] never writes, so on Linux it checks the disk's
// free space instead.
func (e *Engine) Trouble() error {
	if e.opts.readOnly && lacksRoom(e.target) {
		return engine.ErrFull
	}
	return e.fullness.Trouble()
}

// runAll runs stmts in the open transaction. On an error it returns the index of the
// statement that failed.
func (c *conn) runAll(stmts []engine.Statement, results []engine.Result) (int, error) {
	c.fresh()
	for i := range stmts {
		p, err := c.stmts.get(stmts[i].SQL)
		if err == nil && (stmts[i].Name == appsql.Name || stmts[i].Name == appsql.OwnName) {
			err = p.runApplication(c, stmts[i].Args, &results[i])
		} else if err == nil {
			err = p.run(c, stmts[i].Args, &results[i])
		}
		if want := stmts[i].Expect; err == nil && want > 0 && results[i].RowsAffected != int64(want) {
			err = errMiscounted
		}
		if err != nil {
			return i, err
		}
	}
	return 0, nil
}

// acquireWriter takes the writer's slot. Later calls of Exec do not overtake it.
func (e *Engine) acquireWriter(ctx context.Context, op string) error {
	if e.opts.readOnly {
		return readOnly(op)
	}
	turn := &write{isBegin: true}
	e.writer.enqueue(turn)
	defer e.writer.withdraw(turn)
	return e.acquire(ctx, op, e.writer.slot)
}

// write runs body in a transaction, for the holder of the slot. On an error body returns
// the index of the statement that failed.
func (e *Engine) write(ctx context.Context, op string, body func(*conn) (int, error)) *engine.Error {
	c, fail := e.takeWriter(ctx, op)
	if fail != nil {
		return fail
	}
	if fail = c.enter(ctx, op); fail == nil {
		if fail = c.body(ctx, op, body); fail == nil {
			fail = c.leave(ctx, op)
		}
	}
	e.checkWriter(c, fail)
	return fail
}

// takeWriter returns the connection that writes, to the holder of the slot.
func (e *Engine) takeWriter(ctx context.Context, op string) (*conn, *engine.Error) {
	if e.writer.conn == nil {
		c, err := e.openConn(ctx, writerRole)
		if err != nil {
			return nil, e.openFailed(ctx, op, err)
		}
		e.writer.conn = c
	}
	return e.writer.conn, nil
}

// checkWriter replaces the connection if it is broken, before the slot is given back.
func (e *Engine) checkWriter(c *conn, fail *engine.Error) {
	if c.broken {
		e.writer.conn = nil
		e.retire(c, "writer", fail)
	}
}

// enter begins a transaction. On an error there is none.
func (c *conn) enter(ctx context.Context, op string) (fail *engine.Error) {
	defer c.rest(op, engine.NotApplied, &fail)
	c.call.Context = ctx
	var err error
	if !c.wal {
		err = c.enterWAL()
	}
	if err == nil {
		err = c.patiently(func() error { return c.own(c.begin) })
	}
	if err != nil {
		fail = c.failed(op, -1, err)
		c.undo()
		return fail
	}
	c.waitSince = time.Time{}
	return nil
}

// body runs the statements between. On an error the transaction is undone.
func (c *conn) body(ctx context.Context, op string, body func(*conn) (int, error)) (fail *engine.Error) {
	defer c.rest(op, engine.NotApplied, &fail)
	c.call.Context = ctx
	if index, err := body(c); err != nil {
		fail = c.failed(op, index, err)
		c.undo()
		return fail
	}
	return nil
}

// leave commits, unless ctx has ended or the file is not in its place. Either way the
// transaction is over.
func (c *conn) leave(ctx context.Context, op string) (fail *engine.Error) {
	outcome := engine.NotApplied
	defer func() { c.settle(op, outcome, &fail, recover()) }()
	c.call.Context = ctx
	if c.call.Err() != nil {
		fail = c.interrupted(op)
		c.undo()
		return fail
	}
	if err := c.e.inPlace(); err != nil {
		c.undo()
		return failure(op, -1, err)
	}
	c.call.masked, c.waitSince = true, time.Time{}
	outcome = engine.Unknown
	if err := c.finish(); err != nil {
		return c.commitFailed(op, err)
	}
	c.e.notify(c.notices)
	c.notices = c.notices[:0]
	c.e.checkpoints.consider()
	return nil
}

// finish runs COMMIT.
func (c *conn) finish() error {
	c.e.committing.Lock()
	defer c.e.committing.Unlock()
	if log := c.bufferLog(); log != nil {
		defer log.discard()
	}
	return c.own(c.commit)
}

// rest ends a use of the connection: it is deferred. A panic of the library marks the
// connection broken and becomes an error.
func (c *conn) rest(op string, outcome engine.Outcome, fail **engine.Error) {
	c.settle(op, outcome, fail, recover())
}

func (c *conn) settle(op string, outcome engine.Outcome, fail **engine.Error, panicValue any) {
	if panicValue != nil {
		c.broken = true
		*fail = panicked(op, outcome, panicValue)
	}
	c.call.Context, c.call.masked = context.Background(), false
}

// interrupted is the error of a call whose context has ended, or whose engine closes.
func (c *conn) interrupted(op string) *engine.Error { return c.failed(op, -1, sqlite3.INTERRUPT) }

// commitFailed finds out what became of a transaction whose COMMIT failed.
//
// A COMMIT that finds the file locked, which happens in memory only, or a deferred
// constraint violated, leaves the transaction open. After any other error SQLite has
// rolled it back. A full disk stops the log before its last frame, the one that makes
// the transaction count, is whole. But where syncing the log failed, all frames may be in
// it, and a crash before the next transaction overwrites them would bring the
// transaction back to life.
func (c *conn) commitFailed(op string, err error) *engine.Error {
	fail := c.failed(op, -1, err)
	switch codeOf(err) {
	case sqlite3.BUSY, sqlite3.LOCKED, sqlite3.CONSTRAINT, sqlite3.FULL, sqlite3.READONLY:
	default:
		fail.Outcome = engine.Unknown
		c.broken = true
	}
	c.undo()
	return fail
}
