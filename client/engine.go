package client

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"

	"github.com/quorate/quorate/internal/base/dispensable"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/store/engine"
)

// Schema statements go through gorqlite (define.go), and all others through this package's own encoder. Under both
// lies one transport, which tracks the leader.
//
// Writes go to /db/execute?transaction, never to /db/request, which goes on after a statement that fails to prepare.
// They carry "redirect", so that a follower names the leader instead of forwarding them.
//
// Times, ids and random values always come from the client, also where SQL asks for them: see replicate.go.
//
// The level strong writes each read into the Raft log, whereas linearizable gives the same answer after a heartbeat.
// But after a change of its members, an idle cluster answers no linearizable read until something is written. That is
// when a read falls back to strong.

// Engine is an rqlite cluster as an [engine.Engine]. It is safe for concurrent
// use. See [Open].
type Engine struct {
	c      *cluster
	rows   int // per statement
	closed atomic.Bool
	schema *schemaNotes // by pointer, so that an Engine stays comparable
}

// defaultRows is how many rows a statement carries. The server parses its text each time.
const defaultRows = 1024

var _ engine.Engine = (*Engine)(nil)

// Exec runs stmts in one transaction, in order, and returns one result for each.
//
// The list goes to the leader in one request. What was surely not applied is
// sent again, to the leader of the moment, until ctx ends; then the error is
// [engine.ErrNotApplied] with reason [engine.ErrUnavailable], and wraps the
// context's error and the last failure. When a request may have been applied,
// but there is no answer, Exec returns an error that is
// [engine.ErrOutcomeUnknown] at once and sends nothing again.
//
// Where a statement reads the clock, it gets this process's time, and its random values are drawn here.
//
// Other errors are not applied: a statement that the database refuses, or that cannot have one result on all nodes
// ([*engine.StatementError]), one that cannot be sent unchanged
// ([*engine.InvalidError]), refused credentials ([engine.ErrUnauthorized]), untrusted
// TLS ([engine.ErrInsecure]), a closed engine ([engine.ErrClosed]). A write whose
// results are lost or unreadable is [engine.ErrApplied].
func (e *Engine) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if len(stmts) == 0 {
		return nil, e.usable("exec")
	}
	if stage, _ := heldup.Of(ctx); stage.State == heldup.Refused {
		if err := e.c.refused.Enter(ctx, stage.Group); err != nil {
			return nil, err
		}
		defer e.c.refused.Leave()
	}
	w, err := e.replicate(ctx, stmts)
	if err != nil {
		return nil, err
	}
	results, err := w.restate(e.write(ctx, w.stmts))
	if err == nil {
		e.establishIdentity(ctx)
	}
	return results, err
}

// write sends statements as they are.
func (e *Engine) write(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	// A gateway may forward a write twice, so a write through a gateway needs a receipt: see receipt.go. Try without a
	// receipt unless the way to the leader is already known to be a gateway.
	if n := e.c.lead.proven.Load(); n == nil || !n.forwards {
		if results, err := e.exec(ctx, stmts, 0); !errors.Is(err, errNeedsReceipt) {
			return results, err
		}
	}
	return e.execWithReceipt(ctx, stmts)
}

// exec sends a write, of whose statements the first receiptLen are a receipt.
func (e *Engine) exec(ctx context.Context, stmts []engine.Statement, receiptLen int) ([]engine.Result, error) {
	cl := call{
		op:     "exec",
		method: http.MethodPost,
		path:   "/db/execute",
		query:  "transaction&redirect&" + asWritten,
		write:  true,
		direct: receiptLen == 0,
		whole:  true,
	}
	returning := false
	for i := range stmts {
		returning = returning || stmts[i].Returning
		if stmts[i].Returning && i < len(stmts)-1 {
			// The server may fail to encode the rows of this statement. The lost results then do not prove that the
			// write was applied, since a later statement may have rolled the transaction back.
			cl.whole = false
		}
	}
	var results []engine.Result
	cl.accept = func(body []byte, v version) (f *failure) {
		// Before a certain version a failing list with RETURNING in it was not always
		// undone.
		results, f = readResults(body, len(stmts), e.c.maxResponse, !returning || !v.before(rollbackSince))
		if f != nil {
			return f.afterReceipt(receiptLen)
		}
		for i := range results {
			if stmts[i].Returning && results[i].Columns == nil {
				return &failure{outcome: engine.Applied, reason: engine.ErrProtocol, err: fmt.Errorf("statement %d: no columns in answer to RETURNING", i-receiptLen)}
			}
		}
		return nil
	}
	if err := e.send(ctx, &cl, stmts); err != nil {
		e.c.fullness.Note(err)
		return nil, err
	}
	return results, nil
}

// Query runs read-only stmts on one snapshot and returns one result for each.
//
// [engine.Linearizable] and [engine.Weak] queries go to the leader,
// [engine.Stale] ones to any node. Servers older than 8.32.4 get the level
// strong in place of linearizable, and so do newer ones that wait in vain to be up to date.
// Since reads are safe to repeat, Query sends
// them again after any failure that may pass, until ctx ends. All its errors are
// [engine.ErrNotApplied], with the same reasons as [Engine.Exec]. A value that
// cannot be represented exactly is a [*DecodeError].
func (e *Engine) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if len(stmts) == 0 {
		return nil, e.usable("query")
	}
	if e.c.limit != nil && dispensable.IsMarked(ctx) {
		return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Err: dispensable.ErrRationed}
	}
	cl := call{op: "query", method: http.MethodPost, path: "/db/query", query: "redirect", deadline: true}
	switch level {
	case engine.Linearizable:
		cl.linear = true
	case engine.Weak:
		cl.query = "level=weak&redirect"
	case engine.Stale:
		cl.query, cl.spread = "level=none", true
	default:
		return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Err: fmt.Errorf("invalid consistency level %d", level)}
	}
	cl.query += "&norwtime" // see asWritten
	if len(stmts) > 1 {
		cl.query += "&transaction"
	}
	var results []engine.Result
	cl.accept = func(body []byte, _ version) (f *failure) {
		results, f = readResults(body, len(stmts), e.c.maxResponse, true)
		return f
	}
	if err := e.send(ctx, &cl, stmts); err != nil {
		return nil, err
	}
	e.establishIdentity(ctx)
	return results, nil
}

// send encodes stmts and sends the call. A nil error stays a nil interface.
func (e *Engine) send(ctx context.Context, cl *call, stmts []engine.Statement) error {
	cl.body = newBuffer()
	defer cl.body.release()
	var err error
	if cl.body.b, err = appendStatements(cl.body.b, stmts); err != nil {
		return &engine.Error{Op: cl.op, Outcome: engine.NotApplied, Err: err}
	}
	r, fail := e.c.do(ctx, cl)
	if fail != nil {
		return fail
	}
	r.buf.release()
	return nil
}

func (e *Engine) usable(op string) error {
	if e.closed.Load() {
		return closedFailure().toError(op, true)
	}
	return nil
}

// Traits describes rqlite over HTTP: up to 32,766 parameters per statement, and
// many rows per statement, since the server parses the text of each statement.
// If Open met a server older than 9.4.2, which does not always undo a list in which a statement
// with RETURNING fails, it is one row per statement, which needs no RETURNING.
// Measured on three nodes, the rows per second that multi-row inserts reach grow
// with their size up to 1 MiB and fall beyond 2 MiB.
func (e *Engine) Traits() engine.Traits {
	return engine.Traits{
		Name:             "rqlite",
		MaxParams:        32766,
		RowsPerStatement: e.rows,
		MaxBatchBytes:    1 << 20,
		Writers:          4,
		Readers:          4,
		OwnClock:         true,
	}
}

// Stats returns a snapshot of the engine's counters. It does not block.
func (e *Engine) Stats() Stats { return e.c.stats.snapshot() }

// Close ends all calls that are under way, closes all connections, and returns
// when no goroutine of the engine is left. Later calls fail with
// [engine.ErrClosed]. Closing twice is no error.
func (e *Engine) Close() error {
	if e.closed.Swap(true) {
		return nil
	}
	e.c.close()
	return nil
}

// String returns the nodes' addresses, without credentials.
func (e *Engine) String() string {
	var b strings.Builder
	b.WriteString("rqlite(")
	for i, n := range e.c.nodes.all() {
		if i > 0 {
			b.WriteString(", ")
		}
		b.WriteString(n.String())
	}
	b.WriteString(")")
	return b.String()
}

// GoString is String, so that no format prints credentials.
func (e *Engine) GoString() string { return e.String() }
