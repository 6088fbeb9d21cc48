package realtime

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// server is what the engine of a database server can do.
type server interface {
	engine.Transactor
	engine.Notifier
}

// Wrap returns eng for use inside the bubble. Its calls run outside and take no fake time, and [engine.Now] means the
// bubble's clock. It has transactions and notifications if eng has both.
//
// It calls before ahead of each Exec, Query and Begin, and calls onClose instead of closing eng.
func (r *Runner) Wrap(eng engine.Engine, before func(), onClose func() error) engine.Engine {
	wrapped := &remote{Engine: eng, outside: r, before: before, onClose: onClose}
	if s, ok := eng.(server); ok {
		return &remoteServer{remote: wrapped, server: s, listeners: make(map[chan struct{}]string)}
	}
	return wrapped
}

// remote is an engine as seen from the bubble.
type remote struct {
	engine.Engine
	outside *Runner
	before  func()
	onClose func() error
}

// remoteServer adds transactions and notifications.
type remoteServer struct {
	*remote
	server server

	mu        sync.Mutex
	listeners map[chan struct{}]string // the text of the statement that notifies each
}

// Call runs a request outside. It gets only the values of ctx, whose deadline and channel belong to the bubble.
func (r *Runner) Call(ctx context.Context, op string, request func(context.Context) error) (err error) {
	if ctx.Err() != nil {
		return &engine.Error{Op: op, Outcome: engine.NotApplied, Err: retry.Ended(ctx)}
	}
	r.Do(func() {
		ctx := context.WithoutCancel(ctx)
		if r.Timeout > 0 {
			var cancel context.CancelFunc
			ctx, cancel = context.WithTimeout(ctx, r.Timeout)
			defer cancel()
		}
		err = request(ctx)
	})
	return err
}

// run is Call for a request with statements.
func (r *Runner) run(ctx context.Context, op string, stmts []engine.Statement,
	request func(context.Context, []engine.Statement) ([]engine.Result, error),
) ([]engine.Result, error) {
	stmts = dated(stmts)
	var results []engine.Result
	err := r.Call(ctx, op, func(ctx context.Context) (err error) {
		results, err = request(ctx, stmts)
		return err
	})
	return results, err
}

// dated returns statements that have the time of the bubble in place of [engine.Now].
func dated(stmts []engine.Statement) []engine.Statement {
	now := time.Now()
	stmts = slices.Clone(stmts)
	for i := range stmts {
		if stmts[i].Name == "clock" { // Seen from the bubble, the server's own clock would stand still.
			stmts[i].SQL, stmts[i].Args = "SELECT ? AS now", []engine.Value{engine.Int(now.UnixMilli())}
		}
		stmts[i].Args = slices.Clone(stmts[i].Args)
		for n, v := range stmts[i].Args {
			stmts[i].Args[n] = v.At(now)
		}
	}
	return stmts
}

func (r *remote) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	r.before()
	return r.outside.run(ctx, "exec", stmts, r.Engine.Exec)
}

func (r *remote) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	r.before()
	return r.outside.run(ctx, "query", stmts, func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
		return r.Engine.Query(ctx, level, stmts)
	})
}

func (r *remote) Define(ctx context.Context, ddl []string) error {
	return r.outside.Call(ctx, "define", func(ctx context.Context) error { return r.Engine.Define(ctx, ddl) })
}

func (r *remote) Ping(ctx context.Context) error {
	return r.outside.Call(ctx, "ping", r.Engine.Ping)
}

func (r *remote) Close() error { return r.onClose() }

func (r *remoteServer) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := r.remote.Exec(ctx, stmts)
	if err == nil {
		r.notify(stmts)
	}
	return results, err
}

func (r *remoteServer) Notification(channel string) engine.Statement {
	return r.server.Notification(channel)
}

// Listen hears only of this engine's own commits, since a connection that waits for the server would stop the
// clock for good. What others write is found by polling.
func (r *remoteServer) Listen(ctx context.Context, channel string, wake func()) error {
	bell := make(chan struct{}, 1)
	r.mu.Lock()
	r.listeners[bell] = r.Notification(channel).SQL
	r.mu.Unlock()
	defer func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.listeners, bell)
	}()
	for {
		wake()
		select {
		case <-bell:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// notify wakes the listeners for which committed statements have a notification.
func (r *remoteServer) notify(stmts []engine.Statement) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for bell, notification := range r.listeners {
		if !slices.ContainsFunc(stmts, func(s engine.Statement) bool { return s.SQL == notification }) {
			continue
		}
		select {
		case bell <- struct{}{}:
		default:
		}
	}
}

func (r *remoteServer) Begin(ctx context.Context) (engine.Tx, error) {
	r.before()
	tx := &remoteTx{remote: r}
	err := r.outside.Call(ctx, "begin", func(ctx context.Context) (err error) {
		tx.inner, err = r.server.Begin(ctx)
		return err
	})
	if err != nil {
		return nil, err
	}
	return tx, nil
}

// remoteTx is an interactive transaction of a remote engine.
type remoteTx struct {
	remote *remoteServer
	inner  engine.Tx
	stmts  []engine.Statement // all so far, whose notifications wait for the commit
}

func (tx *remoteTx) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := tx.remote.outside.run(ctx, "exec", stmts, tx.inner.Exec)
	if err != nil {
		tx.Rollback() // the engine has not seen a call whose context had ended
		return nil, err
	}
	tx.stmts = append(tx.stmts, stmts...)
	return results, nil
}

func (tx *remoteTx) Commit(ctx context.Context) error {
	if err := tx.remote.outside.Call(ctx, "commit", tx.inner.Commit); err != nil {
		tx.Rollback()
		return err
	}
	tx.remote.notify(tx.stmts)
	return nil
}

func (tx *remoteTx) Rollback() { tx.remote.outside.Do(tx.inner.Rollback) }
