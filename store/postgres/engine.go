package postgres

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cenkalti/backoff/v4"

	failures "github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/realtime"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/base/topic"
	"github.com/quorate/quorate/store/engine"
)

// Engine implements [engine.Engine] for a PostgreSQL database. Create one with [Open]. It is safe
// for concurrent use.
type Engine struct {
	opts               *options
	pool               *pool
	quotas             *quotas
	texts              texts
	idleLimit          time.Duration // how long an interactive transaction may be idle: see heartbeat.go
	pacer              topic.Pacer
	unprepared         atomic.Bool               // true behind a pooler, or with WithUnpreparedStatements
	loggedUnavailable  atomic.Bool               // true from the warning about an outage until a call succeeds
	sequencesCheckedOn atomic.Pointer[string]    // the last serverID whose sequences were not behind: see switchover.go
	asyncCommitWarning sync.Once                 // for the warning that commits do not wait for the disk
	preparingPausedAt  atomic.Pointer[time.Time] // see preparingPause

	fullness   failures.Fullness
	identity   atomic.Pointer[[]string]   // the store's names, or nil: see identity.go
	deferrable atomic.Pointer[deferrable] // nil until a commit with a boundary needs it

	mu      sync.Mutex
	openTxs map[*tx]struct{} // the interactive transactions that Close must roll back
}

var _ engine.Transactor = (*Engine)(nil)

// maxParams is the most parameters that a statement may have. The protocol allows more, but the other engines have this
// limit.
const maxParams = 32766

// Open connects to a database. target is a URL, such as
// postgres://user:password@host:port/database?sslmode=verify-full, or a list of key=value pairs.
// Missing values come from the environment, as in psql. If there are several hosts, Open uses the
// primary. The package comment lists the supported keys.
//
// Without an sslmode, remote connections use TLS and verify the certificate, and local connections
// use plain text. A failed TLS connection is never retried in plain text, or the reverse.
//
// While the server is unreachable or starting, Open retries until ctx ends or [WithRetryTimeout]
// passes. It can fail with:
//
//   - [engine.ErrInvalid] for an invalid option or connection string;
//   - [engine.ErrReadOnly] if the server is a standby;
//   - [engine.ErrProtocol] if the server is not PostgreSQL 14 or later, or does not use UTF-8;
//   - [engine.ErrUnavailable], [engine.ErrUnauthorized], [engine.ErrInsecure], [ErrForeignOwner] or
//     the context's error.
func Open(ctx context.Context, target string, opts ...Option) (*Engine, error) {
	o, err := newOptions(opts)
	if err != nil {
		return nil, fmt.Errorf("postgres: %w", err)
	}
	servers, err := configure(target, o)
	if err != nil {
		return nil, fmt.Errorf("postgres: %w", err)
	}
	e, err := connectEngine(ctx, o, servers)
	if err != nil {
		return nil, fmt.Errorf("postgres: %w", err)
	}
	return e, nil
}

// connectEngine returns an engine that has its first connection.
func connectEngine(ctx context.Context, o *options, servers []*server) (*Engine, error) {
	e := &Engine{opts: o, quotas: newQuotas(o.maxConns), idleLimit: defaultIdleLimit}
	e.unprepared.Store(o.unprepared)
	e.pool = newPool(e, servers)
	if o.unprepared {
		e.adviseOnPooler()
	}
	if err := e.do(ctx, "connect", waitForServer, func(*conn) *failure { return nil }); err != nil {
		_ = e.Close()
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, primarySearchTimeout)
	defer cancel()
	e.pool.findNewerPrimary(ctx)
	return e, nil
}

// Traits returns the engine's SQL dialect, capabilities and limits. The store uses them to choose
// the size of its batches, and how many to send concurrently.
func (e *Engine) Traits() engine.Traits {
	n := e.opts.maxConns
	return engine.Traits{
		Name:             "postgres",
		Dialect:          engine.PostgreSQL,
		MaxParams:        maxParams,
		RowsPerStatement: rowsPerStatement,
		MaxBatchBytes:    4 << 20,
		Writers:          max(1, min(4, n/2)),
		Readers:          max(1, min(4, n/2)),
		Counts:           true,
		Arrays:           true,

		SharesTransactions: e.opts.sharesTransactions,
	}
}

// closeTimeout is how long Close waits for a server that does not answer. A pending broadcast may take half of that
// time, and the rest is for interrupting the calls.
const closeTimeout = 500 * time.Millisecond

// Close interrupts running calls, waits for them, rolls back interactive transactions, and closes
// the connections. It waits about half a second for a server that does not answer. Interrupted and
// later calls fail with [engine.ErrClosed]. It is safe to call Close more than once.
func (e *Engine) Close() error {
	defer e.pool.giveUp()
	defer time.AfterFunc(closeTimeout, e.pool.giveUp).Stop()
	flushLimit := time.AfterFunc(closeTimeout/2, e.pool.interrupt)
	e.pacer.Flush()
	flushLimit.Stop()
	e.pool.interrupt()
	e.mu.Lock()
	open := slices.Collect(maps.Keys(e.openTxs))
	e.mu.Unlock()
	for _, t := range open {
		t.Rollback()
	}
	e.pool.drain()
	return nil
}

// pingTimeout ends a Ping that waits for an unreachable synchronous standby.
const pingTimeout = 10 * time.Second

// Ping returns nil if Exec would currently work. It makes one attempt of at most 10 seconds, and
// returns the same errors as [Open]. It also fails with [engine.ErrReadOnly] if the primary rejects
// writes, and with [engine.ErrUnavailable] if the synchronous standby does not respond.
func (e *Engine) Ping(ctx context.Context) error {
	limited, cancel := context.WithTimeout(ctx, pingTimeout)
	defer cancel()
	err := e.do(limited, "ping", 0, func(c *conn) *failure {
		readOnly, f := e.runConfirmed(c, nil, []engine.Statement{{SQL: "SELECT 1 WHERE current_setting('transaction_read_only')='on'"}})
		if f == nil && readOnly[0].Len() > 0 {
			return &failure{outcome: engine.NotApplied, reason: engine.ErrReadOnly, retry: retryOnNewPrimary}
		}
		return f
	})
	if failed, ok := errors.AsType[*engine.Error](err); ok {
		failed.Outcome = engine.NotApplied // there was nothing to apply
		hasTimedOut := errors.Is(limited.Err(), context.DeadlineExceeded)
		if hasTimedOut && (ctx.Err() == nil || failed.Reason == nil) {
			failed.Reason, failed.Err = engine.ErrUnavailable, fmt.Errorf("no answer from PostgreSQL in time: %w", cmp.Or(failed.Err, limited.Err()))
		}
	}
	return err
}

// Trouble returns an error that matches [engine.ErrFull] for 10 seconds after [Engine.Exec] has found the disk full,
// and otherwise nil.
func (e *Engine) Trouble() error { return e.fullness.Trouble() }

// foundPooler turns prepared statements off permanently, except as in pooler_prepares.go. The first call logs why.
func (e *Engine) foundPooler(previous string) {
	if !e.unprepared.Swap(true) {
		e.opts.logger.Info("quorate: a pooler is in front of PostgreSQL: most statements are no longer prepared", "reason", previous)
		e.adviseOnPooler()
	}
}

// These constants limit the retries of one call that have little or no pause between them.
const (
	maxRetriesAtOnce    = 20
	maxRetriesOnNewConn = 5
)

// mode is a set of flags that says how a call uses the pool.
type mode uint8

const (
	// waitForServer makes a call retry while the server is unavailable. Without it, a call retries only after a
	// conflict with another transaction, or on an unusable connection.
	waitForServer mode = 1 << iota
	// keepConn lets a successful call keep its connection. The caller must later call pool.put and pool.users.Done.
	keepConn
	// hasQuota marks a call that a quota already limits. Such a call needs no permit from the concurrencyLimit.
	hasQuota
	// useSinglesQuota makes a call enter quotas.singles. It leaves the quota after each attempt, so that all such calls
	// can wait concurrently for an unreachable server.
	useSinglesQuota
)

// do runs body on a connection, and returns its last failure as the error of op. It retries according to the failure's
// retryPolicy, but only if the attempt was not applied.
func (e *Engine) do(ctx context.Context, op string, m mode, body func(*conn) *failure) (err error) {
	if !e.pool.enter() {
		return closedFailure().toError(op)
	}
	defer func() {
		if m&keepConn == 0 || err != nil {
			e.pool.users.Done()
		}
	}()
	if ctx.Err() != nil {
		return contextFailure(ctx).toError(op)
	}
	var retriesAtOnce, retriesOnNewConn int
	var previous *failure
	var pause *backoff.ExponentialBackOff
	start := time.Now()
	for {
		f := e.attempt(ctx, m, body)
		if f == nil {
			if e.loggedUnavailable.Load() && e.loggedUnavailable.Swap(false) {
				e.opts.logger.Info("quorate: PostgreSQL can be used again")
			}
			return nil
		}
		if f.outcome != engine.NotApplied {
			return f.toError(op)
		}
		if previous != nil && ctx.Err() != nil && f.reason == nil {
			f.reason, f.err = previous.reason, fmt.Errorf("%w; before that: %w", f.err, previous.err)
			return f.toError(op)
		}
		previous = f
		if f.retry == retryOnNewConn && retriesOnNewConn == maxRetriesOnNewConn {
			f.retry = retryWithBackoff
		}
		var delay time.Duration
		switch {
		case f.retry == retryAtOnce && retriesAtOnce < maxRetriesAtOnce:
			retriesAtOnce++
			delay = time.Duration(rand.Int64N(int64(retriesAtOnce) * int64(2*time.Millisecond)))
		case f.retry == retryOnNewConn:
			retriesOnNewConn++
		case f.retry == retryOnNewPrimary && retriesOnNewConn == 0 && m&waitForServer != 0:
			retriesOnNewConn = maxRetriesOnNewConn
			e.pool.dropIdle()
		case f.retry == retryWithBackoff && m&waitForServer != 0 && time.Since(start) < e.opts.retryTimeout:
			if pause == nil {
				pause = retry.Pauses()
			}
			delay = pause.NextBackOff()
			if !errors.Is(f.reason, engine.ErrLocked) && !e.loggedUnavailable.Swap(true) {
				e.opts.logger.Warn("quorate: PostgreSQL cannot be used; trying again", "error", f.err)
			}
		default:
			return f.toError(op)
		}
		if delay > 0 && !e.sleep(ctx, delay) {
			if e.pool.ending.Err() != nil {
				return closedFailure().toError(op)
			}
			f.err = fmt.Errorf("%w; before that: %w", retry.Ended(ctx), f.err)
			return f.toError(op)
		}
	}
}

// sleep waits for d and returns true. It returns false as soon as ctx ends or the engine closes.
func (e *Engine) sleep(ctx context.Context, d time.Duration) bool {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(e.pool.ending, cancel)()
	return retry.Sleep(ctx, d)
}

// attempt waits for the quota and the permit that m requires, and then runs body once on a connection.
func (e *Engine) attempt(ctx context.Context, m mode, body func(*conn) *failure) *failure {
	if m&useSinglesQuota != 0 {
		if f := e.enter(ctx, &e.quotas.singles, 0); f != nil {
			return f
		}
		defer e.quotas.singles.leave()
	}
	sizesOwnPool := e.sizesOwnPool()
	if sizesOwnPool && m&hasQuota == 0 {
		defer e.pool.limit.enter(ctx)() // an interactive transaction holds its permit only while it begins
		if ctx.Err() != nil {
			return contextFailure(ctx)
		}
	}
	c, f := e.pool.get(ctx)
	if f != nil {
		return f
	}
	if sizesOwnPool && e.pool.limit.beginCount(e.pool.connCount()) {
		f = e.interruptibly(ctx, c, e.adaptPoolSize)
		if mustEnd := ctx.Err() != nil || c.wasInterrupted(); f == nil && mustEnd {
			f = e.handleFailure(ctx, c, &failure{outcome: engine.NotApplied})
		}
	}
	if f == nil {
		f = e.interruptibly(ctx, c, body)
	}
	if m&keepConn == 0 || f != nil {
		e.pool.put(c)
	}
	return f
}

// interruptibly runs body on c, and interrupts it when ctx ends. A call that is younger than shortCall first gets the
// rest of that time to finish.
func (e *Engine) interruptibly(ctx context.Context, c *conn, body func(*conn) *failure) *failure {
	c.caller = ctx
	defer func() { c.caller = nil }()
	if ctx.Done() == nil {
		return e.handleFailure(ctx, c, c.safely(body))
	}
	began, finished := time.Now(), make(chan struct{})
	stop := context.AfterFunc(ctx, func() {
		deadline := time.Now().Add(interruptGrace)
		select {
		case <-finished:
		case <-time.After(shortCall - time.Since(began)):
			c.interrupt(deadline)
			<-finished
		}
	})
	f := c.safely(body)
	if !stop() {
		finished <- struct{}{} // Otherwise a late interruption could hit the connection's next call.
	}
	return e.handleFailure(ctx, c, f)
}

// handleFailure retires c and updates the pool if f requires that. It returns f, changed to name the real cause if the
// engine has closed, ctx has ended, or a pooler has switched servers. f may be nil.
func (e *Engine) handleFailure(ctx context.Context, c *conn, f *failure) *failure {
	if f == nil {
		return nil
	}
	if f.retry == retryOnNewConn && (f.code == "26000" || f.code == "42P05") {
		c.retired = true
		e.pausePreparing()
		e.foundPooler("it lost a prepared statement")
	}
	if isOtherServer(f) { // new logins will check the new server
		f.reason, f.retry, f.err = engine.ErrUnavailable, retryOnNewConn, errors.New("the pooler has switched to another server")
		c.retired = true
		e.pool.dropIdle()
	}
	if f.code == "0A000" || f.retry == retryOnNewPrimary {
		c.retired = true
	}
	if f.retry == retryOnNewPrimary {
		e.pool.tryLast(c.server)
	}
	if f.unconfirmed {
		e.pool.findNewerPrimarySoon()
	}
	switch {
	case c.wasInterrupted() && e.pool.ending.Err() != nil:
		f.reason, f.retry = engine.ErrClosed, noRetry
	case ctx.Err() != nil:
		f.retry = noRetry
		if f.outcome == engine.NotApplied {
			return contextFailure(ctx)
		}
		f.err = fmt.Errorf("%w: %w", retry.Ended(ctx), f.err)
	}
	return f
}

// Server returns a source for store.Open and actor.Open, which connects to a
// PostgreSQL server as [Open] does. An application that has a pgxpool.Pool can use [Like] instead.
func Server(url string, opts ...Option) engine.Source {
	return realtime.Source(func(ctx context.Context) (engine.Engine, error) {
		e, err := Open(ctx, url, opts...)
		if err != nil {
			return nil, err // not a nil *Engine in an interface
		}
		return e, nil
	})
}
