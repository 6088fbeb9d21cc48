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
	baseConcurrency = 3
	// Shares grow while the application has fewer than fewSessions, and shrink above manySessions.
	// A server allows 100 by default, and more busy sessions rarely make it faster.
	fewSessions, manySessions = 48, 64
	// maxTurn bounds both a turn and the wait for one, so slow calls cannot starve a lease.
	permitTimeout = 500 * time.Millisecond
	// censusInterval is how often an engine that could give up a connection counts the sessions.
	sessionCountInterval = time.Second
)

var errNoRoomToListen = errors.New("the server has no connection to spare for listening")

// share limits how many short calls run at once, so that many processes fit on one server. Calls take
// turns in order. It is a soft limit below the pool's.
type concurrencyLimit struct {
	max int

	mu      sync.Mutex
	size    int
	permits int       // that calls hold
	queue   list.List // of chan struct{}, closed to give a turn
	counted time.Time // when the last census began
	mayGrow bool      // by the last census; false while one is under way

	listening     context.Context // ends when listeners have to give up their connections
	stopListening context.CancelFunc
	listeners     int
}

func newConcurrencyLimit(maxConns int) *concurrencyLimit {
	l := &concurrencyLimit{max: maxConns, size: baseConcurrency, counted: time.Now(), mayGrow: true}
	l.listening, l.stopListening = context.WithCancel(context.Background())
	return l
}

// enter waits for a turn, and returns the function that ends it. After maxTurn, or when ctx ends, it
// returns without one.
func (l *concurrencyLimit) enter(ctx context.Context) (leave func()) {
	if !l.acquire(ctx) {
		return func() {}
	}
	expiry := time.AfterFunc(permitTimeout, l.release)
	return func() {
		if expiry.Stop() {
			l.release()
		}
	}
}

func (l *concurrencyLimit) acquire(ctx context.Context) bool {
	l.mu.Lock()
	if l.permits < l.size {
		l.permits++
		l.mu.Unlock()
		return true
	}
	granted := make(chan struct{})
	place := l.queue.PushBack(granted)
	l.mu.Unlock()
	select {
	case <-granted:
		return true
	case <-ctx.Done():
	case <-time.After(permitTimeout):
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	select {
	case <-granted:
		return true
	default:
		l.queue.Remove(place)
		return false
	}
}

func (l *concurrencyLimit) release() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.permits--
	l.admit()
}

func (l *concurrencyLimit) admit() {
	for ; l.permits < l.size && l.queue.Len() > 0; l.permits++ {
		close(l.queue.Remove(l.queue.Front()).(chan struct{}))
	}
}

// addListener returns a context that ends when the listener has to go, and the function to call once
// it has.
func (l *concurrencyLimit) addListener() (allowed context.Context, remove func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.listeners++
	return l.listening, func() {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.listeners--
	}
}

// census is how crowded the server is.
type sessionCount struct {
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
func (l *concurrencyLimit) beginCount(open int) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	wantsMore := l.queue.Len() > 0 && l.size < l.max && open >= l.size
	matters := open+l.listeners > 1 || l.size < baseConcurrency
	mayAdd := wantsMore && l.mayGrow
	isStale := matters && time.Since(l.counted) >= sessionCountInterval
	due := mayAdd || isStale
	if due {
		l.counted, l.mayGrow = time.Now(), false
	}
	return due
}

// resize applies a census, and returns the new size. A share grows by a small part of the room, since
// other processes see the same room, and leaves one free for a process that has none.
func (l *concurrencyLimit) resize(c sessionCount, open int) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.size = min(l.size, max(open, baseConcurrency))
	l.mayGrow = c.free > 1 && c.sessions < fewSessions
	switch {
	case c.free <= 0:
		l.size = max(1, min(l.size, open-1))
		if open <= 1 {
			l.stopListening()
		}
	case c.free > 1 && l.listening.Err() != nil:
		l.listening, l.stopListening = context.WithCancel(context.Background())
	case l.mayGrow && l.queue.Len() > 0:
		room := int(min(c.free, fewSessions-c.sessions))
		l.size = min(l.size+max(1, room/8), l.max)
	case c.free > 1 && l.size < baseConcurrency:
		l.size++
	case c.sessions > manySessions && l.size > baseConcurrency:
		l.size = max(baseConcurrency, l.size/2)
	}
	l.admit()
	return l.size
}

// sharing reports whether the engine sizes its pool itself. Behind a pooler that is the pooler's job.
func (e *Engine) sizesOwnPool() bool { return !e.opts.fixedPool && !e.unprepared.Load() }

// takeCensus resizes the share, and closes the connections that others need more.
func (e *Engine) adaptPoolSize(c *conn) *failure {
	answer, f := e.queryOptional(c, countSessions)
	if f != nil {
		return f
	}
	found := sessionCount{free: int64(e.opts.maxConns)} // a role that may not count finds the limit by being refused
	if len(answer) == 2 {
		found.sessions, _ = answer[0].Int()
		found.free, _ = answer[1].Int()
	}
	size := e.pool.limit.resize(found, e.pool.connCount())
	switch {
	case found.free <= 0:
		e.pool.trim(size, 0)
	case found.sessions > manySessions:
		e.pool.trim(size, sessionCountInterval)
	}
	return nil
}
