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
	// maxIdle is when a pool of the default size closes a connection other than its last. It is below
	// the time for which another process tries to connect.
	maxIdle = 20 * time.Second
	// fullPause is how long a pool makes do with its connections after a full server has refused one.
	fullPause = time.Second
	// maxRenewalWait limits how long a renewal waits for a busy connection while the process is short of CPU.
	maxRenewalWait = 3 * time.Second
	// refillTimeout limits a login in the background, which keeps a slot from the calls.
	refillTimeout = 4 * time.Second
)

// pool holds the connections, all to one server: see primary.go. It has no lasting goroutine of its own: a connection
// is checked when it is taken.
type pool struct {
	servers []*server
	e       *Engine
	slots   chan struct{}
	limit   *concurrencyLimit

	ending     context.Context // ends when the pool closes
	end        context.CancelFunc
	users      sync.WaitGroup // calls that have, or wait for, a connection
	background sync.WaitGroup // connections that are being closed, and a survey

	// givenUp ends when the engine's Close no longer waits for requests to cancel, or for connections to close in order.
	givenUp context.Context
	giveUp  context.CancelFunc

	findingPrimary atomic.Bool
	refilling      atomic.Bool

	mu           sync.Mutex
	closed       bool
	idle         []*conn // the last one is taken first
	busy         map[*conn]struct{}
	first        int  // the server to be tried first
	hasConnected bool // there was a connection once

	primary       *primary // nil until then
	lastRefusedID string   // the id of the last server whose refusal was logged

	reaper      *time.Timer // set while idle connections may have to be closed
	fullFailure failure     // the last one by a full server
	fullAt      time.Time
	waiting     []chan *conn // calls that wait for a busy connection, oldest first
}

func newPool(e *Engine, servers []*server) *pool {
	p := &pool{servers: servers, e: e, limit: newConcurrencyLimit(e.opts.maxConns), slots: make(chan struct{}, e.opts.maxConns), busy: make(map[*conn]struct{})}
	p.ending, p.end = context.WithCancel(context.Background())
	p.givenUp, p.giveUp = context.WithCancel(context.Background())
	return p
}

// enter announces a call; the caller calls users.Done at its end. It returns
// false if the pool is closed.
func (p *pool) enter() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.closed {
		p.users.Add(1)
	}
	return !p.closed
}

// get returns a connection, which the caller gives back with put. It blocks while
// all are in use, until ctx or the pool ends.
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
	c.severIfSuperseded() // the pool may have moved since its login
	p.busy[c] = struct{}{}
	return c, nil
}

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

// refill opens a connection after a call has run out of time for that. A login takes several round trips, so calls with
// short deadlines could otherwise never replace the connections that a stall has cost them.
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

// makeDo notes that a full server has refused a connection, and reports whether the pool has others.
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

// reuse returns a connection that the pool has, or nil if a new one should be opened. While the server
// is full it waits for a busy one. So does a renewal in a process that is short of CPU, where the round trips of a login
// can take half of the lease.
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

// connect opens a connection to the first server that can be used, beginning with the
// one that was used last. If ctx ends meanwhile, the next call begins with the next
// server, so that one that does not answer is in the way of one call at most.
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

// login opens a connection to one server, with the credentials of this moment.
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

// dial opens a connection to one server, again without settings if that is a pooler.
func (p *pool) dial(ctx context.Context, s *server) (*conn, error) {
	pooled := p.e.unprepared.Load()
	c, err := s.connect(ctx, pooled, p)
	var refusal *pgconn.PgError
	var why string
	switch {
	case !pooled && errors.As(err, &refusal) && (refusal.Code == "08P01" || refusal.Code == "0A000"):
		why = "it refuses settings at the start of a session" // as no PostgreSQL does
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

// passOver makes new connections try the other servers before one that refuses writes.
func (p *pool) tryLast(s *server) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.first = s.place + 1 // connect wraps it around
}

// put gives a connection back, to the next call that waits for one.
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
		// What cut it off may have cut off others too: only those are kept that the
		// server has answered since.
		p.discardIdleIf(func(other *conn) bool { return other.last.Before(c.since) })
	}
	p.mu.Unlock()
	<-p.slots
}

// open returns the number of connections.
func (p *pool) connCount() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.idle) + len(p.busy)
}

// trim closes the connections beyond keep that have been idle for that long.
func (p *pool) trim(keep int, idle time.Duration) {
	p.mu.Lock()
	defer p.mu.Unlock()
	hasSurplus := func() bool { return len(p.idle) > 0 && len(p.idle)+len(p.busy) > keep }
	for !p.closed && hasSurplus() && time.Since(p.idle[0].last) >= idle {
		p.discard(p.idle[0])
		p.idle = slices.Delete(p.idle, 0, 1)
	}
}

// reapLater sees to it that idle connections are closed even if no call follows. The caller holds mu.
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

// forget drops the idle connections: the primary is elsewhere.
func (p *pool) dropIdle() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range p.idle {
		p.discard(c)
	}
	p.idle = nil
}

// discardIdle drops some of the idle connections. The caller holds mu.
func (p *pool) discardIdleIf(isUseless func(*conn) bool) {
	p.idle = slices.DeleteFunc(p.idle, func(c *conn) bool {
		if !isUseless(c) {
			return false
		}
		p.discard(c)
		return true
	})
}

// discard closes a connection in the background, which may take a while if the server
// does not answer.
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
