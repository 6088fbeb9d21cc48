package sqlite

import (
	"context"
	"errors"
	"sync"

	"github.com/quorate/quorate/store/engine"
)

var _ engine.Transactor = (*Engine)(nil)

// Begin starts a read-write transaction. It waits for the database's write lock, subject to ctx and
// the busy timeout. Errors match [engine.ErrNotApplied].
//
// The transaction blocks all other writers, in every process, until you end it or [Engine.Close]
// rolls it back. Do not write through the Engine from the goroutine that holds the transaction,
// because that write would wait for the transaction.
func (e *Engine) Begin(ctx context.Context) (engine.Tx, error) {
	if err := e.acquireWriter(ctx, "begin"); err != nil {
		return nil, err
	}
	c, fail := e.takeWriter(ctx, "begin")
	if fail == nil {
		if fail = c.enter(ctx, "begin"); fail != nil {
			e.checkWriter(c, fail)
		}
	}
	if fail != nil {
		<-e.writer.slot
		return nil, fail
	}
	t := &tx{e: e, c: c}
	e.writer.mu.Lock()
	defer e.writer.mu.Unlock()
	if e.closing.Load() {
		t.end(nil)
		return nil, closed("begin")
	}
	e.writer.open = t
	return t, nil
}

// tx is an open transaction. It holds the writer's slot.
type tx struct {
	e *Engine

	mu     sync.Mutex // held while the connection is used: Close may interfere
	c      *conn      // nil once the transaction is over
	closed bool       // the engine's Close ended it
}

var errOver = errors.New("the transaction is over")

// over is the error of a call after the end.
func (t *tx) over(op string) *engine.Error {
	if t.closed {
		return closed(op)
	}
	return &engine.Error{Op: op, Outcome: engine.NotApplied, Err: errOver}
}

// end undoes what is left of the transaction and lets the next one in. fail is what
// ended it, or nil.
func (t *tx) end(fail *engine.Error) {
	c := t.c
	if c == nil {
		return
	}
	t.c = nil
	if !c.broken {
		c.undo()
	}
	t.e.checkWriter(c, fail)
	<-t.e.writer.slot
}

// Exec runs stmts in order and returns one Result for each. If ctx ends, the running
// statement is interrupted, which ends the transaction, as every error does.
func (t *tx) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.c == nil {
		return nil, t.over("exec")
	}
	results := make([]engine.Result, len(stmts))
	if fail := t.c.inside(ctx, "exec", stmts, results); fail != nil {
		t.end(fail)
		return nil, fail
	}
	return results, nil
}

// inside runs stmts in the open transaction.
func (c *conn) inside(ctx context.Context, op string, stmts []engine.Statement, results []engine.Result) (fail *engine.Error) {
	defer c.rest(op, engine.NotApplied, &fail)
	c.call.Context = ctx
	if c.call.Err() != nil {
		return c.interrupted(op)
	}
	if index, err := c.runAll(stmts, results); err != nil {
		return c.failed(op, index, err)
	}
	return nil
}

// Commit ends the transaction: see [engine.Tx]. Its errors are as for [Engine.Exec].
func (t *tx) Commit(ctx context.Context) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.c == nil {
		return t.over("commit")
	}
	fail := t.c.leave(ctx, "commit")
	t.end(fail)
	if fail != nil {
		return fail
	}
	return nil
}

// Rollback undoes the transaction. After Commit or another Rollback it does nothing.
func (t *tx) Rollback() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.end(nil)
}

// abort ends the transaction because the engine closes. A running statement has been
// told to stop; a COMMIT is waited for.
func (t *tx) abort() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.c != nil {
		t.closed = true
		t.end(nil)
	}
}
