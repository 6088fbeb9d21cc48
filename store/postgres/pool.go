package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"github.com/jackc/pgx/v5/pgconn"
)

// pool holds the connections. It has no goroutine of its own: a connection is checked
// when it is taken.
type pool struct {
	servers []*server
	e       *Engine
	slots   chan struct{}

	ending context.Context // ends when the pool closes
	end    context.CancelFunc
	users  sync.WaitGroup // calls that have, or wait for, a connection
	closes sync.WaitGroup // connections that are being closed

	mu     sync.Mutex
	closed bool
	idle   []*conn // the last one is taken first
	busy   map[*conn]struct{}
	first  int  // the server to be tried first
	known  bool // there was a connection once
}

func newPool(e *Engine, servers []*server) *pool {
	p := &pool{servers: servers, e: e, slots: make(chan struct{}, e.opts.maxConns), busy: make(map[*conn]struct{})}
	p.ending, p.end = context.WithCancel(context.Background())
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
			return nil, ended(ctx)
		case <-p.ending.Done():
			return nil, closedFailure()
		}
	}
	c, f := p.take(ctx)
	if f != nil {
		<-p.slots
		return nil, f
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		p.discard(c)
		<-p.slots
		return nil, closedFailure()
	}
	c.begin()
	p.busy[c] = struct{}{}
	return c, nil
}

func (p *pool) take(ctx context.Context) (*conn, *failure) {
	for {
		p.mu.Lock()
		n := len(p.idle)
		if n == 0 {
			p.mu.Unlock()
			return p.connect(ctx)
		}
		c := p.idle[n-1]
		p.idle = p.idle[:n-1]
		p.mu.Unlock()
		if c.isGood(p.e.opts.maxLifetime) {
			return c, nil
		}
		p.discard(c)
	}
}

// connect opens a connection to the first server that can be used, beginning with the
// one that was used last. If ctx ends meanwhile, the next call begins with the next
// server, so that one that does not answer is in the way of one call at most.
func (p *pool) connect(ctx context.Context) (*conn, *failure) {
	dialing, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(p.ending, cancel)()
	p.mu.Lock()
	first, known := p.first, p.known
	p.mu.Unlock()
	var why *failure
	for i := range p.servers {
		at := (first + i) % len(p.servers)
		c, err := p.dial(dialing, p.servers[at])
		if p.ending.Err() != nil && err != nil {
			return nil, closedFailure()
		}
		p.mu.Lock()
		switch {
		case err == nil:
			p.first, p.known = at, true
		case ctx.Err() != nil:
			p.first = (at + 1) % len(p.servers)
		}
		p.mu.Unlock()
		if err == nil {
			return c, nil
		}
		f := unreachable(ctx, p.servers[at].scrub, err)
		if errors.Is(err, errStandby) && (known || len(p.servers) > 1) {
			f.again = patiently // a failover is under way
		}
		if why != nil && ctx.Err() == nil {
			f.err = fmt.Errorf("%w; %w", why.err, f.err)
		}
		if why = f; ctx.Err() != nil || f.again == never {
			break
		}
	}
	return nil, why
}

// dial opens a connection to one server, again without settings if that is a pooler.
func (p *pool) dial(ctx context.Context, s *server) (*conn, error) {
	pooled := p.e.unprepared.Load()
	c, err := s.connect(ctx, pooled, p.e.opts, p.discard)
	var refusal *pgconn.PgError
	if !pooled && errors.As(err, &refusal) && refusal.Code == "08P01" {
		// No PostgreSQL refuses settings at the start: this is a pooler.
		p.e.foundPooler("it refuses settings at the start of a session")
		return s.connect(ctx, true, p.e.opts, p.discard)
	}
	if errors.Is(err, errSettingsIgnored) {
		p.e.foundPooler("it ignores settings at the start of a session")
		return s.connect(ctx, true, p.e.opts, p.discard)
	}
	return c, err
}

// passOver makes new connections try the other servers before one that refuses writes.
func (p *pool) passOver(s *server) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.first = (slices.Index(p.servers, s) + 1) % len(p.servers)
}

// put gives a connection back, to the next call that waits for one.
func (p *pool) put(c *conn) {
	good, silent := c.finish(), c.isSilent()
	p.mu.Lock()
	delete(p.busy, c)
	if good && !p.closed {
		p.idle = append(p.idle, c)
	} else {
		p.discard(c)
	}
	if silent {
		// What cut it off may have cut off others too: only those are kept that the
		// server has answered since.
		p.idle = slices.DeleteFunc(p.idle, func(other *conn) bool {
			old := other.last.Before(c.since)
			if old {
				p.discard(other)
			}
			return old
		})
	}
	p.mu.Unlock()
	<-p.slots
}

// forget drops the idle connections: the primary is elsewhere.
func (p *pool) forget() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range p.idle {
		p.discard(c)
	}
	p.idle = nil
}

// discard closes a connection in the background, which may take a while if the server
// does not answer.
func (p *pool) discard(c *conn) { p.closes.Go(c.close) }

// interrupt closes the pool to new calls and interrupts those under way.
func (p *pool) interrupt() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return
	}
	p.closed = true
	p.end()
	for c := range p.busy {
		c.interrupt()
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
	p.closes.Wait()
}
