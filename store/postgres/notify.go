package postgres

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

var _ engine.Notifier = (*Engine)(nil)

// Notification returns a statement that sends a PostgreSQL notification (NOTIFY) when its
// transaction commits. Run it with [Engine.Exec] to wake the callers of [Engine.Listen] that passed
// the same channel name. PostgreSQL delivers notifications in commit order, so it serialises the
// commits of all transactions that send one.
//
// Notifications on Quorate's own channels, such as store.InboxChannel, avoid that cost. The engine
// sends them just after the commit, without a further round trip. If one fails, or waits for about
// 200 ms behind other transactions that notify, it is dropped and the commit still succeeds.
func (e *Engine) Notification(channel string) engine.Statement {
	return engine.Statement{SQL: "SELECT pg_notify('" + strings.ReplaceAll(channel, "'", "''") + "','')"}
}

// Listen calls wake when it starts listening, and for each notification on the named PostgreSQL
// channel (LISTEN). Send a notification by executing the statement from [Engine.Notification].
// Listen blocks until ctx ends, the engine is closed or the connection breaks, and returns the
// reason. It uses a dedicated connection, which does not count towards [WithMaxConns].
//
// Poolers in transaction mode drop notifications. Behind one, or with [WithUnpreparedStatements],
// Listen therefore fails immediately with [errors.ErrUnsupported]. With the default pool size,
// Listen gives up its connection if the server runs out of connections. It then fails with
// [engine.ErrUnavailable] until the server has room again.
//
// Listen can also fail with the errors of [Open], [engine.ErrClosed] or the context's error. All
// errors match [engine.ErrNotApplied].
func (e *Engine) Listen(ctx context.Context, channel string, wake func()) error {
	const op = "listen"
	if channel == "" || strings.Trim(channel, "abcdefghijklmnopqrstuvwxyz_") != "" {
		return (&failure{outcome: engine.NotApplied, err: fmt.Errorf("channel %q may contain only the characters a to z and _", channel)}).toError(op)
	}
	if !e.pool.enter() {
		return closedFailure().toError(op)
	}
	defer e.pool.users.Done()
	for {
		if err := e.listen(ctx, op, channel, wake); err != nil {
			return err
		}
	}
}

// listen listens on one connection. It returns nil if the caller should continue on a new one: when the pool has moved
// to another server, or when the connection has received many bytes, which the driver may have retained.
func (e *Engine) listen(ctx context.Context, op, channel string, wake func()) error {
	if e.unprepared.Load() {
		return (&failure{outcome: engine.NotApplied, err: fmt.Errorf("%w: a pooler does not deliver notifications", errors.ErrUnsupported)}).toError(op)
	}
	allowed, remove := e.pool.limit.addListener()
	defer remove()
	noRoom := &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, err: errNoRoomToListen}
	if allowed.Err() != nil {
		return noRoom.toError(op)
	}
	c, f := e.pool.connect(ctx)
	if f != nil {
		return f.toError(op)
	}
	defer c.close()
	if e.unprepared.Load() {
		return nil // this login has found a pooler, which the next round reports
	}
	listening, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(allowed, cancel)()
	defer context.AfterFunc(c.primary.left, cancel)()
	defer context.AfterFunc(e.pool.ending, cancel)()
	err := c.guard(func() error { return e.subscribe(listening, c, channel) })
	for err == nil {
		if c.in.total.Load() > 4*c.maxResponse {
			return nil
		}
		c.in.remaining.Store(c.maxResponse)
		wake()
		err = c.guard(func() error { return e.await(listening, c, channel) })
	}
	switch {
	case e.pool.ending.Err() != nil:
		return closedFailure().toError(op)
	case ctx.Err() != nil:
		return contextFailure(ctx).toError(op)
	case allowed.Err() != nil:
		return noRoom.toError(op)
	case c.primary.left.Err() != nil:
		return nil
	}
	return c.broken(engine.NotApplied, err).toError(op)
}
