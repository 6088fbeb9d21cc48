package sqlite

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// Each transaction waits for the disk, and waking a goroutine costs more than running a small transaction. So calls
// of Exec queue up while the writer is busy. The call that gets the writer next becomes the leader, and runs the
// queued calls in its transaction. If one fails, the transaction is rolled back, and that call is retried alone.
//
// There are no savepoints, because SQLite rolls back the whole transaction after an interrupt.

// These limit the writes that share a transaction.
const (
	maxGroupWrites = 128
	maxGroupBytes  = maxBatchBytes
)

// write is a call of Exec that waits for the writer.
type write struct {
	ctx     context.Context
	stmts   []engine.Statement
	results []engine.Result
	size    int           // bytes of the parameters
	woken   chan struct{} // capacity 1: the state has changed

	// Guarded by writer.mu.
	state               writeState
	callerLeft          *atomic.Bool // tells the transaction that the caller has left
	needsOwnTransaction bool         // requested, or set after the write has made a group fail

	isBegin bool // a waiting call of Begin, which no later call may overtake
	fail    *engine.Error
}

type writeState uint8

const (
	queued  writeState = iota
	running            // by another caller, who holds the slot
	settled
)

// errCallerLeft is why a transaction is undone when one of its callers leaves.
var errCallerLeft = errors.New("another caller has left")

// groupCommit is Exec for a caller that found the writer taken.
func (e *Engine) groupCommit(ctx context.Context, stmts []engine.Statement, results []engine.Result) *engine.Error {
	w := &write{ctx: ctx, stmts: stmts, results: results, woken: make(chan struct{}, 1)}
	for i := range stmts {
		w.needsOwnTransaction = w.needsOwnTransaction || stmts[i].Name == appsql.OwnName
		for k := range stmts[i].Args {
			w.size += stmts[i].Args[k].Size()
		}
	}
	q := &e.writer
	q.enqueue(w)
	for {
		var gone *engine.Error
		select {
		case q.slot <- struct{}{}:
			if q.stateOf(w) != settled {
				e.lead(w)
			}
			<-q.slot
			return w.fail
		case <-w.woken:
		case <-ctx.Done():
			gone = ended("exec", ctx)
		case <-e.done:
			gone = closed("exec")
		}
		if gone != nil {
			if q.withdraw(w) {
				return gone
			}
			<-w.woken // the transaction stops, unless it is in COMMIT
		}
		if q.stateOf(w) == settled {
			return w.fail
		}
	}
}

func (q *writer) enqueue(w *write) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.queue = append(q.queue, w)
}

func (q *writer) stateOf(w *write) writeState {
	q.mu.Lock()
	defer q.mu.Unlock()
	return w.state
}

// withdraw takes w out of the queue. If another caller runs it, it tells the transaction
// to stop and returns false.
func (q *writer) withdraw(w *write) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if w.state == queued {
		q.remove(w)
		return true
	}
	w.callerLeft.Store(true)
	return false
}

func (q *writer) remove(w *write) {
	if i := slices.Index(q.queue, w); i >= 0 {
		q.queue = slices.Delete(q.queue, i, i+1)
	}
}

// lead runs w and other queued writes as one group. The caller must hold the writer's slot.
func (e *Engine) lead(w *write) {
	q := &e.writer
	left := new(atomic.Bool)
	group := q.gather(w, left)
	fail, common, culprit := e.writeGroup(group, left)
	if !common && len(group) > 1 {
		q.requeue(group[1:], culprit)
		group = group[:1]
		fail, _, _ = e.writeGroup(group, nil)
	}
	w.fail = fail
	q.settle(group[1:], fail)
}

// gather takes w out of the queue, with those behind it that may share its transaction.
func (q *writer) gather(w *write, left *atomic.Bool) []*write {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.remove(w)
	group, size := []*write{w}, w.size
	if w.needsOwnTransaction {
		return group
	}
	rest := q.queue[:0]
	for i, next := range q.queue {
		if next.isBegin || len(group) > maxGroupWrites || size+next.size > maxGroupBytes {
			rest = append(rest, q.queue[i:]...)
			break
		}
		if next.needsOwnTransaction { // It stays in the queue, but later writes may pass it.
			rest = append(rest, next)
			continue
		}
		select {
		case <-next.woken: // Discard a stale signal.
		default:
		}
		next.state, next.callerLeft = running, left
		size += next.size
		group = append(group, next)
	}
	clear(q.queue[len(rest):])
	q.queue = rest
	return group
}

// settle gives writes that were running their outcome.
func (q *writer) settle(group []*write, fail *engine.Error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, w := range group {
		w.state, w.fail = settled, fail
		w.woken <- struct{}{}
	}
}

// requeue returns the writes of a failed group to the front of the queue. The culprit will get its own transaction.
// If the culprit is nil, all of them will.
func (q *writer) requeue(group []*write, culprit *write) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, w := range group {
		w.state, w.needsOwnTransaction = queued, culprit == nil || culprit == w || w.ctx.Err() != nil
		w.woken <- struct{}{}
	}
	q.queue = slices.Insert(q.queue, 0, group...)
}

// writeGroup runs a group in one transaction. common is true if the outcome applies to all of its writes. Otherwise
// culprit is the write that failed, or nil if that is unknown.
func (e *Engine) writeGroup(group []*write, left *atomic.Bool) (fail *engine.Error, common bool, culprit *write) {
	const op = "exec"
	ctx := group[0].ctx
	c, fail := e.takeWriter(ctx, op)
	if fail != nil {
		return fail, fail.Reason != nil, nil
	}
	c.call.left = left
	defer func() {
		c.call.left = nil
		e.checkWriter(c, fail)
	}()
	if fail = c.enter(ctx, op); fail != nil {
		return fail, fail.Reason != nil, nil
	}
	fail = c.body(ctx, op, func(c *conn) (int, error) {
		for _, w := range group {
			c.call.Context = w.ctx
			if index, err := c.runAll(w.stmts, w.results); err != nil {
				culprit = w
				return index, err
			}
		}
		for _, w := range group {
			if w.ctx.Err() != nil {
				c.call.Context = w.ctx
				return 0, sqlite3.INTERRUPT
			}
		}
		return 0, nil
	})
	if fail != nil {
		return fail, false, culprit
	}
	fail = c.leave(ctx, op)
	return fail, fail == nil || fail.Reason != nil || fail.Outcome != engine.NotApplied, nil
}
