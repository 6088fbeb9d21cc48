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

// After a failover the old primary may come back, and take writes. A pool with connections to both would read from one
// and write to the other. So it has one server at a time, and each login is compared with that:
//
//	the login has reached                            the pool
//	the same server                                  takes the connection
//	a later timeline of the same cluster             moves there, and ends the calls on the old server
//	an earlier timeline                              refuses it, unless it is a restore: see [primary.isRestoredBy]
//	another cluster with another store               refuses it: see identity.go
//	anything else: a restart, a copy, a subscriber   moves there, and lets the calls under way finish
//
// A process that knows only the old primary cannot tell. So it asks all hosts when it opens, and when a commit is not
// confirmed, which is how an old primary with a synchronous standby shows.

// lineage is where a running server stands among those that may have had the data. It is zero if the server does not tell.
type lineage struct {
	cluster  string // the same for a primary, its standbys and their backups
	timeline uint64 // each promotion begins a higher one
	started  time.Time
}

func (l lineage) follows(other lineage) bool {
	return l.cluster == other.cluster && l.timeline > other.timeline
}

// primary is a running server that the pool has, or had.
type primary struct {
	lineage
	id           string    // see sqlDatabaseID
	place        int       // in the pool's list
	lastResponse time.Time // when it last answered; under the pool's lock
	// isSuperseded tells that the pool has left it for a later timeline. It is under the pool's lock.
	isSuperseded bool

	left  context.Context // ends when the pool moves on
	leave context.CancelFunc
}

// isRestoredBy reports whether a server with an earlier timeline was put in the place of this one. An old primary has
// been running all along, or comes back at its own address.
func (p *primary) isRestoredBy(c *conn) bool {
	return c.server.place == p.place && c.lineage.started.After(p.lastResponse)
}

var (
	errOldPrimary = errors.New("the server has an earlier timeline than the one that this process has used, as an old primary has; if it is a restored backup, start the process again")
	errSuperseded = errors.New("another server has taken the place of this one")
)

// askLineage reads the timeline from the name of a WAL file, since the control file has it only after a checkpoint. It
// uses no operator, which others could have planted.
var askLineage = engine.Statement{SQL: "SELECT " + sqlDatabaseID + ",pg_catalog.concat(system_identifier),pg_catalog.pg_walfile_name(pg_catalog.pg_current_wal_lsn())," +
	"pg_catalog.date_part('epoch',pg_catalog.clock_timestamp()),pg_catalog.date_part('epoch',pg_catalog.pg_postmaster_start_time()) FROM pg_catalog.pg_control_system()"}

// identify finds the lineage of a new connection's server. That takes a request only if the pool has another.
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
		uptime := time.Duration((now - start) * float64(time.Second)) // so no two clocks are compared
		c.lineage = lineage{cluster: cluster, timeline: timeline, started: time.Now().Add(-uptime)}
	}
	return nil
}

// admit makes the server of a new connection the pool's, or discards the connection.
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

// logRefusal tells once for each server why it is not used.
func (p *pool) logRefusal(c *conn, why error) {
	p.mu.Lock()
	isNews := p.lastRefusedID != c.serverID
	p.lastRefusedID = c.serverID
	p.mu.Unlock()
	if isNews {
		p.e.opts.logger.Warn("quorate: refusing to use a PostgreSQL server", "host", c.server.address(), "reason", why)
	}
}

// moveTo leaves the pool's server for that of c. The caller holds mu.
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

// severIfSuperseded ends a call on an old primary, where a commit may wait for ever. The caller holds the pool's lock.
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

// openingSurvey is how long a host that does not answer holds up the opening of an engine.
const primarySearchTimeout = time.Second

// survey asks the other hosts whether one has a later timeline, and moves there if so.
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

// surveySoon starts a survey unless one is under way. Calls do not wait for it: the other hosts may well be
// unreachable, since that too leaves commits unconfirmed.
func (p *pool) findNewerPrimarySoon() {
	if p.findingPrimary.Swap(true) {
		return
	}
	p.background.Go(func() {
		defer p.findingPrimary.Store(false)
		p.findNewerPrimary(p.ending)
	})
}
