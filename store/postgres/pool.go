package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/runqueue"
)

const (
	// maxIdle is the idle time after which a pool of the default size closes a connection other than its last. It is
	// shorter than the default time for which another process retries to connect.
	maxIdle = 20 * time.Second
	// fullPause is how long the pool relies on its existing connections after a full server has refused another.
	fullPause = time.Second
	// maxRenewalWait limits how long a renewal waits for a busy connection while the process is short of CPU.
	maxRenewalWait = 3 * time.Second
	// refillTimeout limits a login in the background, because it occupies a slot that a call could use.
	refillTimeout = 4 * time.Second
)

// pool holds the connections, which all lead to one server: see primary.go. It has no permanent goroutine, so it checks
// a connection when a call takes it.
type pool struct {
	servers []*server
	e       *Engine
	slots   chan struct{} // a semaphore with one slot for each connection that may be in use
	limit   *concurrencyLimit

	ending     context.Context // ends when the pool closes
	end        context.CancelFunc
	users      sync.WaitGroup // calls that have, or wait for, a connection
	background sync.WaitGroup // connections that are being closed, and findNewerPrimarySoon

	// givenUp ends when the engine's Close stops waiting for cancel requests, and for connections to close cleanly.
	givenUp context.Context
	giveUp  context.CancelFunc

	findingPrimary atomic.Bool
	refilling      atomic.Bool

	mu           sync.Mutex
	closed       bool
	idle         []*conn // the last one is taken first
	busy         map[*conn]struct{}
	first        int  // the index of the server to try first
	hasConnected bool // true once a login has succeeded

	primary       *primary // the server in use; nil before the first login
	lastRefusedID string   // the id of the last server whose refusal was logged

	reaper      *time.Timer // set while idle connections may have to be closed
	fullFailure failure     // the last refusal by a full server, which happened at fullAt
	fullAt      time.Time
	waiting     []chan *conn // calls that wait for a busy connection, oldest first
}

func newPool(e *Engine, servers []*server) *pool {
	p := &pool{servers: servers, e: e, limit: newConcurrencyLimit(e.opts.maxConns), slots: make(chan struct{}, e.opts.maxConns), busy: make(map[*conn]struct{})}
	p.ending, p.end = context.WithCancel(context.Background())
	p.givenUp, p.giveUp = context.WithCancel(context.Background())
	return p
}

// enter registers a call, and returns false if the pool is closed. If it returns true, the caller must call users.Done
// when the call ends.
func (p *pool) enter() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.closed {
		p.users.Add(1)
	}
	return !p.closed
}

// get returns a connection, which the caller must release with put. While all are in use, it blocks until ctx ends or
// the pool closes.
func (p *pool) get(ctx context.Context) (*conn, *failure) {
	select {
	case p.slots <- struct{}{}:
	default:
		select {
		case p.slots <- struct{}{}:
		case <-ctx.Done():
			return nil, contextFailure(ctx)
		case <-p.ending.Done():
			return nil, closedFailure()
		}
	}
	c, f := p.take(ctx)
	if f != nil {
		<-p.slots
		if ctx.Err() != nil && !p.refilling.Swap(true) {
			p.users.Go(p.refill)
		}
		return nil, f
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		delete(p.busy, c)
		p.discard(c)
		<-p.slots
		return nil, closedFailure()
	}
	c.begin()
	c.severIfSuperseded() // the pool may have changed servers since c's login
	p.busy[c] = struct{}{}
	return c, nil
}

// take returns a usable idle connection, or else a new one. The caller holds a slot.
func (p *pool) take(ctx context.Context) (*conn, *failure) {
	for {
		c, f := p.reuse(ctx)
		switch {
		case f != nil:
			return nil, f
		case c == nil:
			if c, f = p.connect(ctx); f == nil || !f.isServerFull || !p.noteServerFull(f) {
				return c, f
			}
		case c.isGood(p.e.opts.maxLifetime):
			return c, nil
		default:
			p.mu.Lock()
			delete(p.busy, c)
			p.mu.Unlock()
			p.discard(c)
		}
	}
}

// refill opens a connection in the background after a call has run out of time to do so. A login takes several round
// trips, so calls with short deadlines could otherwise never replace the connections that a stall has cost them.
func (p *pool) refill() {
	defer p.refilling.Store(false)
	select {
	case p.slots <- struct{}{}:
	default:
		return
	}
	p.mu.Lock()
	isServerFull := time.Since(p.fullAt) < fullPause
	isNeeded := p.hasConnected && len(p.idle) == 0 && !isServerFull // Without a first connection, Open is about to fail.
	p.mu.Unlock()
	if isNeeded {
		ctx, cancel := context.WithTimeout(p.ending, refillTimeout)
		defer cancel()
		if c, f := p.connect(ctx); f == nil {
			p.put(c)
			return
		}
	}
	<-p.slots
}

// noteServerFull records that a full server has refused a connection, and reports whether the pool has any to use
// instead.
func (p *pool) noteServerFull(refusal *failure) bool {
	p.mu.Lock()
	p.fullFailure, p.fullAt = *refusal, time.Now()
	p.mu.Unlock()
	open := p.connCount()
	if open == 0 && p.e.sizesOwnPool() {
		p.limit.resize(sessionCount{}, 0) // calls matter more than listeners
	}
	return open > 0
}

// reuse returns an existing connection, or nil if the caller should open a new one. While the server is full, it waits
// for a busy connection. It also does so for a lease renewal in a process that is short of CPU, where the round trips
// of a login can take half of the lease.
func (p *pool) reuse(ctx context.Context) (*conn, *failure) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if n := len(p.idle); n > 0 {
		c := p.idle[n-1]
		p.idle = slices.Delete(p.idle, n-1, n)
		p.busy[c] = struct{}{}
		return c, nil
	}
	var wait time.Duration
	var why *failure // This is returned if no connection comes free. With nil, the caller opens one.
	switch {
	case len(p.busy) == 0:
		return nil, nil
	case time.Since(p.fullAt) < fullPause:
		wait, why = fullPause, new(p.fullFailure)
	case enginectx.Renewal.In(ctx) && runqueue.IsCrowded():
		wait = renewalWait(ctx)
	default:
		return nil, nil
	}
	next := make(chan *conn, 1)
	p.waiting = append(p.waiting, next)
	p.mu.Unlock()
	var c *conn
	select {
	case c = <-next:
	case <-time.After(wait):
	case <-ctx.Done():
		why = contextFailure(ctx)
	case <-p.ending.Done():
		why = closedFailure()
	}
	p.mu.Lock()
	if i := slices.Index(p.waiting, next); i >= 0 {
		p.waiting = slices.Delete(p.waiting, i, i+1)
		return nil, why
	}
	if c == nil {
		c = <-next
	}
	return c, nil
}

// renewalWait returns how long a renewal waits for a busy connection. Slow queries may hold them all, so most of the
// renewal's time is left for a login.
func renewalWait(ctx context.Context) time.Duration {
	deadline, ok := ctx.Deadline()
	if !ok {
		return maxRenewalWait
	}
	return min(maxRenewalWait, time.Until(deadline)/3)
}

// connect opens a connection to the first usable server, beginning with the one that was used last. If ctx ends
// meanwhile, the next call begins with the next server, so an unresponsive server delays at most one call.
func (p *pool) connect(ctx context.Context) (*conn, *failure) {
	dialing, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(p.ending, cancel)()
	p.mu.Lock()
	first, hasConnected := p.first, p.hasConnected
	p.mu.Unlock()
	servers, why := p.currentServers(dialing, hasConnected)
	if why != nil && p.ending.Err() != nil {
		return nil, closedFailure()
	}
	for i := range servers {
		at := (first + i) % len(servers)
		c, f := p.login(dialing, servers[at])
		if end, ok := ctx.Deadline(); ok && f != nil && !time.Now().Before(end) {
			p.e.sleep(ctx, cleanupTimeout) // a dial notices the deadline before ctx does, and the server is not to blame
		}
		if p.ending.Err() != nil && f != nil {
			return nil, closedFailure()
		}
		p.mu.Lock()
		switch {
		case f == nil:
			p.first, p.hasConnected = at, true
		case ctx.Err() != nil:
			p.first = (at + 1) % len(servers)
		}
		p.mu.Unlock()
		if f == nil {
			return c, nil
		}
		if ctx.Err() != nil {
			f = contextFailure(ctx)
		}
		if errors.Is(f.err, errStandby) && (hasConnected || len(servers) > 1) {
			f.retry = retryWithBackoff // a failover is under way
		}
		if why != nil && ctx.Err() == nil {
			f.err, f.isServerFull = fmt.Errorf("%w; %w", why.err, f.err), f.isServerFull || why.isServerFull
		}
		why = f
		if ctx.Err() != nil || f.retry == noRetry {
			break
		}
	}
	return nil, why
}

// login opens a connection to one server with fresh credentials, and checks that the pool may use that server.
func (p *pool) login(ctx context.Context, s *server) (*conn, *failure) {
	s, f := s.renewed(ctx, p.e.opts)
	if f != nil {
		return nil, f
	}
	c, err := p.dial(ctx, s)
	if s.lacksOptionalTLS(err) {
		c, err = p.dialWithoutTLS(ctx, s, err)
	}
	if err != nil {
		return nil, unreachable(s.scrub, err)
	}
	if f := p.verifyStore(ctx, c); f != nil {
		p.discard(c)
		return nil, f
	}
	if f := p.admit(c); f != nil {
		return nil, f
	}
	if c.commitsAsync {
		p.e.asyncCommitWarning.Do(func() {
			p.e.opts.logger.Warn("quorate: synchronous_commit is off, so a crash of PostgreSQL loses acknowledged writes: add synchronous_commit=on to the connection string")
		})
	}
	return c, nil
}

// dial opens a connection to one server. If the result reveals a pooler, it connects again without the session
// settings.
func (p *pool) dial(ctx context.Context, s *server) (*conn, error) {
	pooled := p.e.unprepared.Load()
	c, err := s.connect(ctx, pooled, p)
	var refusal *pgconn.PgError
	var why string
	switch {
	case !pooled && errors.As(err, &refusal) && (refusal.Code == "08P01" || refusal.Code == "0A000"):
		why = "it refuses settings at the start of a session" // PostgreSQL itself never does
	case errors.Is(err, errSettingsIgnored):
		why = "it ignores settings at the start of a session"
	default:
		return c, err
	}
	if c, err = s.connect(ctx, true, p); err == nil {
		p.e.foundPooler(why)
	}
	return c, err
}

// tryLast makes new connections try all other servers before s, which has refused a write.
func (p *pool) tryLast(s *server) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.first = s.place + 1 // connect wraps it around
}

// put releases a connection. If it is still usable, it goes to the oldest waiting call or becomes idle. Otherwise it is
// closed.
func (p *pool) put(c *conn) {
	good, silent := c.finish(), c.isSilent()
	p.mu.Lock()
	delete(p.busy, c)
	if good && !p.e.unprepared.Load() { // a pooler may have led the call elsewhere
		c.primary.lastResponse = c.last
	}
	good = good && c.primary == p.primary
	switch {
	case good && !p.closed && len(p.waiting) > 0:
		p.busy[c] = struct{}{}
		p.waiting[0] <- c
		p.waiting = p.waiting[1:]
	case good && !p.closed:
		p.idle = append(p.idle, c)
		p.reapLater()
	default:
		p.discard(c)
	}
	if silent {
		// The same network failure may have cut off other connections. Keep only those that have finished a call since
		// this call began.
		p.discardIdleIf(func(other *conn) bool { return other.last.Before(c.since) })
	}
	p.mu.Unlock()
	<-p.slots
}

func (p *pool) connCount() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.idle) + len(p.busy)
}

// trim closes connections that have been idle for at least idle, until the pool has only keep connections.
func (p *pool) trim(keep int, idle time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	hasSurplus := func() bool { return len(p.idle) > 0 && len(p.idle)+len(p.busy) > keep }
	for !p.closed && hasSurplus() && time.Since(p.idle[0].last) >= idle {
		p.discard(p.idle[0])
		p.idle = slices.Delete(p.idle, 0, 1)
	}
}

// reapLater sets a timer that closes idle connections even if no further call arrives. The caller holds mu.
func (p *pool) reapLater() {
	if p.reaper != nil || p.closed {
		return
	}
	if len(p.idle) < 2 || !p.e.sizesOwnPool() {
		return
	}
	p.reaper = time.AfterFunc(maxIdle-time.Since(p.idle[0].last), func() {
		p.trim(1, maxIdle)
		p.mu.Lock()
		defer p.mu.Unlock()
		p.reaper = nil
		p.reapLater()
	})
}

// dropIdle closes all idle connections. It is called when they may lead to a server that is no longer the primary.
func (p *pool) dropIdle() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range p.idle {
		p.discard(c)
	}
	p.idle = nil
}

// discardIdleIf closes the idle connections for which isUseless is true. The caller holds mu.
func (p *pool) discardIdleIf(isUseless func(*conn) bool) {
	p.idle = slices.DeleteFunc(p.idle, func(c *conn) bool {
		if !isUseless(c) {
			return false
		}
		p.discard(c)
		return true
	})
}

// discard closes a connection in the background, because that may take a while if the server does not answer.
func (p *pool) discard(c *conn) { p.background.Go(c.close) }

// interrupt closes the pool to new calls and interrupts those under way.
func (p *pool) interrupt() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return
	}
	p.closed = true
	p.end()
	if p.reaper != nil {
		p.reaper.Stop()
	}
	for c := range p.busy {
		c.interrupt(time.Now().Add(interruptGrace))
	}
}

// drain waits for the end of the calls under way and closes all connections.
func (p *pool) drain() {
	p.users.Wait()
	p.mu.Lock()
	idle := p.idle
	p.idle = nil
	p.mu.Unlock()
	for _, c := range idle {
		p.discard(c)
	}
	p.background.Wait()
}
