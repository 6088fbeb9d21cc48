package postgres

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// After a failover, the old primary may come back and accept writes. A pool with connections to both servers would read
// from one and write to the other. So the pool uses one server at a time, and compares each login with that server:
//
//	the login has reached                            the pool
//	the same server                                  takes the connection
//	a later timeline of the same cluster             moves there, and ends the calls on the old server
//	an earlier timeline                              refuses it, unless it is a restore: see [primary.isRestoredBy]
//	another cluster with another store               refuses it: see identity.go
//	anything else: a restart, a copy, a subscriber   moves there, and lets the calls under way finish
//
// A process that has only reached the old primary cannot detect the failover this way. So it asks all hosts when it
// opens. It asks again when a commit is not confirmed, as happens on an old primary that had a synchronous standby.

// lineage identifies a running server's position in the history of its cluster. It is zero if the server does not
// reveal it.
type lineage struct {
	cluster  string // the same for a primary, its standbys and their backups
	timeline uint64 // each promotion begins a higher one
	started  time.Time
}

func (l lineage) follows(other lineage) bool {
	return l.cluster == other.cluster && l.timeline > other.timeline
}

// primary is a running server that the pool uses, or has used.
type primary struct {
	lineage
	id           string    // see sqlDatabaseID
	place        int       // the index in pool.servers
	lastResponse time.Time // guarded by the pool's mutex
	// isSuperseded is true if the pool has left this server for a later timeline. The pool's mutex guards it.
	isSuperseded bool

	left  context.Context // ends when the pool moves to another server
	leave context.CancelFunc
}

// isRestoredBy reports whether c's server, which has an earlier timeline, is a restored backup that replaces p. A
// restore has p's address, and started after p's last response. An old primary has either been running all along, or
// comes back at its own address.
func (p *primary) isRestoredBy(c *conn) bool {
	return c.server.place == p.place && c.lineage.started.After(p.lastResponse)
}

var (
	errOldPrimary = errors.New("the server has an earlier timeline than the one that this process has used, as an old primary has; if it is a restored backup, start the process again")
	errSuperseded = errors.New("another server has taken the place of this one")
)

// askLineage reads the timeline from the name of the current WAL file, because the control file has it only after a
// checkpoint. It uses no operator, because an untrusted role could have overridden one.
var askLineage = engine.Statement{SQL: "SELECT " + sqlDatabaseID + ",pg_catalog.concat(system_identifier),pg_catalog.pg_walfile_name(pg_catalog.pg_current_wal_lsn())," +
	"pg_catalog.date_part('epoch',pg_catalog.clock_timestamp()),pg_catalog.date_part('epoch',pg_catalog.pg_postmaster_start_time()) FROM pg_catalog.pg_control_system()"}

// identify sets the lineage of a new connection. That takes a request, unless the pool already uses the same server.
func (p *pool) identify(ctx context.Context, c *conn) error {
	p.mu.Lock()
	current := p.primary
	p.mu.Unlock()
	if current != nil && current.id == c.serverID {
		c.lineage = current.lineage
		return nil
	}
	if c.serverID == "" {
		return nil
	}
	stop := context.AfterFunc(ctx, func() { _ = c.in.SetDeadline(time.Now()) })
	results, f := c.run(&job{stmts: []engine.Statement{askLineage}, texts: []*text{parse(askLineage.SQL)}, outcomeIfLost: engine.NotApplied, unprepared: true})
	switch {
	case !stop():
		return ctx.Err()
	case f != nil && c.retired:
		return f
	case f != nil || results[0].Len() != 1:
		return nil // Some hosted servers refuse these functions.
	}
	row := results[0].Fields(0, 5)
	if row[0] != engine.Text(c.serverID) {
		return errors.New("the pooler has switched to another server")
	}
	cluster, _ := row[1].Text()
	file, _ := row[2].Text()
	now, _ := row[3].Float()
	start, _ := row[4].Float()
	if timeline, err := strconv.ParseUint(file[:min(8, len(file))], 16, 32); err == nil {
		uptime := time.Duration((now - start) * float64(time.Second)) // this avoids comparing two machines' clocks
		c.lineage = lineage{cluster: cluster, timeline: timeline, started: time.Now().Add(-uptime)}
	}
	return nil
}

// admit accepts a new connection, and moves the pool to its server if that is a different one. If the server is an old
// primary, admit discards the connection and returns a failure.
func (p *pool) admit(c *conn) *failure {
	p.mu.Lock()
	before := p.primary
	if before != nil && before.id == c.serverID {
		c.primary = before
		before.lastResponse = time.Now()
		p.mu.Unlock()
		return nil
	}
	if before != nil && before.follows(c.lineage) && !before.isRestoredBy(c) {
		p.mu.Unlock()
		p.logRefusal(c, errOldPrimary)
		p.discard(c)
		return &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, retry: retryWithBackoff, err: fmt.Errorf("%s: %w", c.server.address(), errOldPrimary)}
	}
	p.moveTo(c)
	p.mu.Unlock()
	if before != nil {
		p.logMove(before.lineage, c)
	}
	return nil
}

// logRefusal logs why c's server is not used, unless the previous refusal concerned the same server.
func (p *pool) logRefusal(c *conn, why error) {
	p.mu.Lock()
	isNews := p.lastRefusedID != c.serverID
	p.lastRefusedID = c.serverID
	p.mu.Unlock()
	if isNews {
		p.e.opts.logger.Warn("quorate: refusing to use a PostgreSQL server", "host", c.server.address(), "reason", why)
	}
}

// moveTo makes c's server the pool's primary, and closes the idle connections to the previous one. The caller holds mu.
func (p *pool) moveTo(c *conn) {
	before := p.primary
	p.primary = &primary{lineage: c.lineage, id: c.serverID, place: c.server.place, lastResponse: time.Now()}
	p.primary.left, p.primary.leave = context.WithCancel(context.Background())
	p.first, c.primary = c.server.place, p.primary
	if before == nil {
		return
	}
	before.leave()
	before.isSuperseded = c.lineage.follows(before.lineage)
	p.discardIdleIf(func(*conn) bool { return true })
	for other := range p.busy {
		other.severIfSuperseded()
	}
}

// severIfSuperseded ends a call on an old primary, where a commit may wait forever. The caller holds the pool's mutex.
func (c *conn) severIfSuperseded() {
	if c.primary.isSuperseded {
		c.in.sever(errSuperseded)
	}
}

func (p *pool) logMove(before lineage, c *conn) {
	log, after := p.e.opts.logger.With("host", c.server.address()), c.lineage
	switch {
	case after.follows(before):
		log.Info("quorate: PostgreSQL has a new primary", "timeline", after.timeline)
	case before.follows(after):
		log.Warn("quorate: PostgreSQL was replaced by a server with an earlier timeline, as after a restore", "timeline", after.timeline, "before", before.timeline)
	case before.cluster != after.cluster:
		log.Warn("quorate: PostgreSQL was replaced by another cluster, as after a restored dump or logical replication")
	default:
		log.Info("quorate: PostgreSQL was restarted or replaced")
	}
}

// primarySearchTimeout is how long an unresponsive host may delay the opening of an engine.
const primarySearchTimeout = time.Second

// findNewerPrimary asks the other hosts whether one has a later timeline, and moves the pool there if so.
func (p *pool) findNewerPrimary(ctx context.Context) {
	p.mu.Lock()
	current := p.primary
	p.mu.Unlock()
	if len(p.servers) == 1 || current.timeline == 0 {
		return
	}
	servers, _ := p.currentServers(ctx, true)
	var asking sync.WaitGroup
	for _, s := range servers {
		if s.place != current.place {
			asking.Go(func() { p.moveIfLater(ctx, s, current.lineage) })
		}
	}
	asking.Wait()
}

func (p *pool) moveIfLater(ctx context.Context, s *server, current lineage) {
	s, f := s.renewed(ctx, p.e.opts)
	if f != nil {
		return
	}
	c, err := s.connect(ctx, p.e.unprepared.Load(), p)
	if err != nil {
		return // Most often it is a standby.
	}
	if c.lineage.follows(current) && p.admit(c) != nil {
		return
	}
	p.discard(c)
}

// findNewerPrimarySoon starts findNewerPrimary in the background, unless it is already running. Calls do not wait for
// it, because the other hosts may well be unreachable. That is another cause of unconfirmed commits.
func (p *pool) findNewerPrimarySoon() {
	if p.findingPrimary.Swap(true) {
		return
	}
	p.background.Go(func() {
		defer p.findingPrimary.Store(false)
		p.findNewerPrimary(p.ending)
	})
}
