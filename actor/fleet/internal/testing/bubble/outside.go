// Package bubble has databases for the fleet's tests in fake time.
package bubble

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/snapshots"
	"github.com/quorate/quorate/store/engine"
)

// Outside opens an engine that works outside of the bubble of the test that uses it. The clock of
// the bubble stands still while it works, and is the database's clock as well.
func Outside(t *testing.T, source engine.Source) engine.Source {
	t.Helper()
	eng, err := source(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := eng.Close(); err != nil {
			t.Error(err)
		}
	})
	o := &outsider{Engine: eng, idle: make(chan worker, eng.Traits().Readers+eng.Traits().Writers)}
	for range cap(o.idle) {
		w := worker{make(chan func()), make(chan struct{})}
		go func() {
			for work := range w.work {
				work()
				w.done <- struct{}{}
			}
		}()
		o.idle <- w
	}
	t.Cleanup(func() {
		for range cap(o.idle) {
			close((<-o.idle).work)
		}
	})
	return func(context.Context) (engine.Engine, error) {
		if n, ok := eng.(engine.Notifier); ok {
			return &notifier{outsider: o, inner: n}, nil
		}
		return o, nil
	}
}

type outsider struct {
	engine.Engine
	idle chan worker
}

// worker is a goroutine outside. Its channels are made there, so that waiting for it stops the
// clock.
type worker struct {
	work chan func()
	done chan struct{}
}

func (o *outsider) do(ctx context.Context, op string, work func(ctx context.Context) error) (err error) {
	if ctx.Err() != nil {
		return &engine.Error{Op: op, Outcome: engine.NotApplied, Err: context.Cause(ctx)}
	}
	w := <-o.idle
	w.work <- func() {
		ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
		defer cancel()
		err = work(ctx)
	}
	<-w.done
	o.idle <- w
	return err
}

func (o *outsider) Exec(ctx context.Context, stmts []engine.Statement) (results []engine.Result, err error) {
	stmts = dated(stmts)
	err = o.do(ctx, "exec", func(ctx context.Context) error { results, err = o.Engine.Exec(ctx, stmts); return err })
	return results, err
}

func (o *outsider) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) (results []engine.Result, err error) {
	stmts = dated(stmts)
	separate := snapshots.AreSeparate(ctx)
	err = o.do(ctx, "query", func(ctx context.Context) error {
		if separate {
			ctx = snapshots.Separate(ctx)
		}
		results, err = o.Engine.Query(ctx, level, stmts)
		return err
	})
	return results, err
}

func (o *outsider) Define(ctx context.Context, ddl []string) error {
	return o.do(ctx, "define", func(ctx context.Context) error { return o.Engine.Define(ctx, ddl) })
}

func (o *outsider) Ping(ctx context.Context) error { return o.do(ctx, "ping", o.Engine.Ping) }

// Close does nothing: the engine is closed outside.
func (o *outsider) Close() error { return nil }

// dated returns statements that mean the clock of the bubble by [engine.Now].
func dated(stmts []engine.Statement) []engine.Statement {
	now := time.Now()
	stmts = slices.Clone(stmts)
	for i := range stmts {
		stmts[i].Args = slices.Clone(stmts[i].Args)
		for n, v := range stmts[i].Args {
			stmts[i].Args[n] = v.At(now)
		}
	}
	return stmts
}

// notifier is an outsider that wakes its listeners itself, since their connections to the database
// would stop the clock for good.
type notifier struct {
	*outsider
	inner engine.Notifier

	mu        sync.Mutex
	listeners map[chan struct{}]string // their channels
}

func (n *notifier) Notification(channel string) engine.Statement {
	return n.inner.Notification(channel)
}

func (n *notifier) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := n.outsider.Exec(ctx, stmts)
	n.mu.Lock()
	defer n.mu.Unlock()
	for bell, channel := range n.listeners {
		notifies := func(s engine.Statement) bool { return s.SQL == n.inner.Notification(channel).SQL }
		if err == nil && slices.ContainsFunc(stmts, notifies) {
			select {
			case bell <- struct{}{}:
			default:
			}
		}
	}
	return results, err
}

func (n *notifier) Listen(ctx context.Context, channel string, wake func()) error {
	bell := make(chan struct{}, 1)
	n.mu.Lock()
	if n.listeners == nil {
		n.listeners = make(map[chan struct{}]string)
	}
	n.listeners[bell] = channel
	n.mu.Unlock()
	defer func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		delete(n.listeners, bell)
	}()
	for wake(); ; wake() {
		select {
		case <-bell:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}
