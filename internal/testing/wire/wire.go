// Package wire lets a test watch, delay, fail and lose the requests to an engine. It imports only
// store/engine, so the tests of every layer may use it.
package wire

import (
	"context"
	"slices"
	"sync/atomic"

	"github.com/quorate/quorate/store/engine"
)

// Request sends the statements that a hook has got.
type Request func() ([]engine.Result, error)

// Hook takes the place of a request.
type Hook func(stmts []engine.Statement, send Request) ([]engine.Result, error)

// Wire is a process's way to the database, on which a test can watch, delay and lose requests. It
// hides the optional interfaces of its engine, such as [engine.Notifier].
type Wire struct {
	engine.Engine
	writes, reads atomic.Pointer[Hook]
}

// OnWrite and OnRead set the hooks. Nil removes one. A write that a hook sends ignores the end of its
// context, so that it can arrive late.
func (w *Wire) OnWrite(h Hook) { w.writes.Store(&h) }
func (w *Wire) OnRead(h Hook)  { w.reads.Store(&h) }

func (w *Wire) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if h := w.writes.Load(); h != nil && *h != nil {
		return (*h)(stmts, func() ([]engine.Result, error) { return w.Engine.Exec(context.WithoutCancel(ctx), stmts) })
	}
	return w.Engine.Exec(ctx, stmts)
}

func (w *Wire) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if h := w.reads.Load(); h != nil && *h != nil {
		return (*h)(stmts, func() ([]engine.Result, error) { return w.Engine.Query(ctx, level, stmts) })
	}
	return w.Engine.Query(ctx, level, stmts)
}

// Has reports whether a request has a statement of that name.
func Has(stmts []engine.Statement, name string) bool {
	return slices.ContainsFunc(stmts, func(st engine.Statement) bool { return st.Name == name })
}

// The errors of a request whose answer is lost, and of one that is not taken.
var (
	ErrLost     = &engine.Error{Op: "exec", Outcome: engine.Unknown, Reason: engine.ErrUnavailable}
	ErrNotTaken = &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable}
)
