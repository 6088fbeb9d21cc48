package postgres

import (
	"container/list"
	"context"
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/store/engine"
)

const (
	// baseShare is how many calls run at once on a crowded server: enough to read, write and renew leases.
	baseShare = 3
	// Shares grow while the application has fewer than fewSessions, and shrink above manySessions.
	// A server allows 100 by default, and more busy sessions rarely make it faster.
	fewSessions, manySessions = 48, 64
	// maxTurn bounds both a turn and the wait for one, so slow calls cannot starve a lease.
	maxTurn = 500 * time.Millisecond
	// censusInterval is how often an engine that could give up a connection counts the sessions.
	censusInterval = time.Second
)

var errNoRoomToListen = errors.New("the server has no connection to spare for listening")

// share limits how many short calls run at once, so that many processes fit on one server. Calls take
// turns in order. It is a soft limit below the pool's.
type share struct {
	max int

	mu      sync.Mutex
	size    int
	turns   int       // that calls hold
	queue   list.List // of chan struct{}, closed to give a turn
	counted time.Time // when the last census began
	mayGrow bool      // by the last census; false while one is under way

	listening     context.Context // ends when listeners have to give up their connections
	stopListening context.CancelFunc
	listeners     int
}

func newShare(maxConns int) *share {
	s := &share{max: maxConns, size: baseShare, counted: time.Now(), mayGrow: true}
	s.listening, s.stopListening = context.WithCancel(context.Background())
	return s
}

// enter waits for a turn, and returns the function that ends it. After maxTurn, or when ctx ends, it
// returns without one.
func (s *share) enter(ctx context.Context) (leave func()) {
	if !s.await(ctx) {
		return func() {}
	}
	expiry := time.AfterFunc(maxTurn, s.endTurn)
	return func() {
		if expiry.Stop() {
			s.endTurn()
		}
	}
}

func (s *share) await(ctx context.Context) bool {
	s.mu.Lock()
	if s.turns < s.size {
		s.turns++
		s.mu.Unlock()
		return true
	}
	turn := make(chan struct{})
	place := s.queue.PushBack(turn)
	s.mu.Unlock()
	select {
	case <-turn:
		return true
	case <-ctx.Done():
	case <-time.After(maxTurn):
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	select {
	case <-turn:
		return true
	default:
		s.queue.Remove(place)
		return false
	}
}

func (s *share) endTurn() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.turns--
	s.admit()
}

func (s *share) admit() {
	for ; s.turns < s.size && s.queue.Len() > 0; s.turns++ {
		close(s.queue.Remove(s.queue.Front()).(chan struct{}))
	}
}

// addListener returns a context that ends when the listener has to go, and the function to call once
// it has.
func (s *share) addListener() (allowed context.Context, remove func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.listeners++
	return s.listening, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.listeners--
	}
}

// census is how crowded the server is.
type census struct {
	sessions int64 // with this application's name
	free     int64 // connections that this role could still open to this database
}

var countSessions = engine.Statement{SQL: `SELECT count(*) FILTER (WHERE a.application_name=current_setting('application_name')),` +
	`least(current_setting('max_connections')::int-current_setting('superuser_reserved_connections')::int-coalesce(current_setting('reserved_connections',true)::int,0)-count(*),` +
	`min(r.rolconnlimit) FILTER (WHERE r.rolconnlimit>=0 AND NOT r.rolsuper)-count(*) FILTER (WHERE a.usesysid=r.oid),` +
	`min(d.datconnlimit) FILTER (WHERE d.datconnlimit>=0 AND NOT r.rolsuper)-count(*) FILTER (WHERE a.datid=d.oid))` +
	` FROM pg_stat_get_activity(NULL) a,pg_roles r,pg_database d` +
	` WHERE r.rolname=session_user AND d.datname=current_database() AND a.datid IS NOT NULL AND a.usesysid IS NOT NULL`}

// beginCensus reports whether the caller has to take one now. open counts the pool's connections.
func (s *share) beginCensus(open int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	wantsMore := s.queue.Len() > 0 && s.size < s.max && open >= s.size
	matters := open+s.listeners > 1 || s.size < baseShare
	mayAdd := wantsMore && s.mayGrow
	isStale := matters && time.Since(s.counted) >= censusInterval
	due := mayAdd || isStale
	if due {
		s.counted, s.mayGrow = time.Now(), false
	}
	return due
}

// resize applies a census, and returns the new size. A share grows by a small part of the room, since
// other processes see the same room, and leaves one free for a process that has none.
func (s *share) resize(c census, open int) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.size = min(s.size, max(open, baseShare))
	s.mayGrow = c.free > 1 && c.sessions < fewSessions
	switch {
	case c.free <= 0:
		s.size = max(1, min(s.size, open-1))
		if open <= 1 {
			s.stopListening()
		}
	case c.free > 1 && s.listening.Err() != nil:
		s.listening, s.stopListening = context.WithCancel(context.Background())
	case s.mayGrow && s.queue.Len() > 0:
		room := int(min(c.free, fewSessions-c.sessions))
		s.size = min(s.size+max(1, room/8), s.max)
	case c.free > 1 && s.size < baseShare:
		s.size++
	case c.sessions > manySessions && s.size > baseShare:
		s.size = max(baseShare, s.size/2)
	}
	s.admit()
	return s.size
}

// sharing reports whether the engine sizes its pool itself. Behind a pooler that is the pooler's job.
func (e *Engine) sharing() bool { return !e.opts.fixedPool && !e.unprepared.Load() }

// takeCensus resizes the share, and closes the connections that others need more.
func (e *Engine) takeCensus(c *conn) *failure {
	answer, f := e.inquire(c, countSessions)
	if f != nil {
		return f
	}
	found := census{free: int64(e.opts.maxConns)} // a role that may not count finds the limit by being refused
	if len(answer) == 2 {
		found.sessions, _ = answer[0].Int()
		found.free, _ = answer[1].Int()
	}
	size := e.pool.share.resize(found, e.pool.open())
	switch {
	case found.free <= 0:
		e.pool.trim(size, 0)
	case found.sessions > manySessions:
		e.pool.trim(size, censusInterval)
	}
	return nil
}
