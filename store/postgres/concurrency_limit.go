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
	// baseConcurrency is how many calls run at once on a server with many sessions: enough to read, write and renew
	// leases.
	baseConcurrency = 3
	// The limit grows while the application has fewer than fewSessions on the server, and shrinks above manySessions. A
	// server allows 100 by default, and more busy sessions rarely make it faster.
	fewSessions, manySessions = 48, 64
	// permitTimeout limits both how long a call holds a permit and how long it waits for one, so slow calls cannot
	// starve a lease renewal.
	permitTimeout = 500 * time.Millisecond
	// sessionCountInterval is how often an engine counts the server's sessions if it could give up a connection, or has
	// shrunk below baseConcurrency.
	sessionCountInterval = time.Second
)

var errNoRoomToListen = errors.New("the server has no connection to spare for listening")

// concurrencyLimit limits how many short calls run at once, so that many processes fit on one server. Calls get their
// permits in order of arrival. It is a soft limit, below the pool's hard limit.
type concurrencyLimit struct {
	max int // the pool's hard limit

	mu      sync.Mutex
	size    int       // the current limit
	permits int       // the number of permits that calls hold
	queue   list.List // a chan struct{} for each waiting call, which is closed to grant a permit
	counted time.Time // when the last session count began
	mayGrow bool      // true if the last count found room; false while a count is running

	listening     context.Context // ends when listeners must close their connections
	stopListening context.CancelFunc
	listeners     int
}

func newConcurrencyLimit(maxConns int) *concurrencyLimit {
	l := &concurrencyLimit{max: maxConns, size: baseConcurrency, counted: time.Now(), mayGrow: true}
	l.listening, l.stopListening = context.WithCancel(context.Background())
	return l
}

// enter waits for a permit, and returns the function that releases it. After permitTimeout, or when ctx ends, it
// returns without a permit, and the function does nothing.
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

// admit grants the free permits to the waiting calls. The caller holds mu.
func (l *concurrencyLimit) admit() {
	for ; l.permits < l.size && l.queue.Len() > 0; l.permits++ {
		close(l.queue.Remove(l.queue.Front()).(chan struct{}))
	}
}

// addListener registers a listener. The listener must close its connection when allowed ends, and call remove once it
// has stopped.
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

// sessionCount describes how many of the server's connections are in use.
type sessionCount struct {
	sessions int64 // the sessions with this engine's application_name
	free     int64 // how many more connections this role could open to this database
}

// countSessions returns the two fields of a sessionCount.
var countSessions = engine.Statement{SQL: `SELECT count(*) FILTER (WHERE a.application_name=current_setting('application_name')),` +
	`least(current_setting('max_connections')::int-current_setting('superuser_reserved_connections')::int-coalesce(current_setting('reserved_connections',true)::int,0)-count(*),` +
	`min(r.rolconnlimit) FILTER (WHERE r.rolconnlimit>=0 AND NOT r.rolsuper)-count(*) FILTER (WHERE a.usesysid=r.oid),` +
	`min(d.datconnlimit) FILTER (WHERE d.datconnlimit>=0 AND NOT r.rolsuper)-count(*) FILTER (WHERE a.datid=d.oid))` +
	` FROM pg_stat_get_activity(NULL) a,pg_roles r,pg_database d` +
	` WHERE r.rolname=session_user AND d.datname=current_database() AND a.datid IS NOT NULL AND a.usesysid IS NOT NULL`}

// beginCount reports whether the caller must count the server's sessions now. If so, it records that a count has begun.
// open is the number of the pool's connections.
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

// resize adapts the limit to a session count, and returns the new limit. The limit grows by only a small part of the
// free connections, because other processes see the same ones. It leaves one free for a process that has none.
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

// sizesOwnPool reports whether the engine adapts its pool to the server. Behind a pooler, that is the pooler's job.
func (e *Engine) sizesOwnPool() bool { return !e.opts.fixedPool && !e.unprepared.Load() }

// adaptPoolSize counts the server's sessions, and resizes the concurrency limit. If the server is full or has many
// sessions, it also closes surplus idle connections.
func (e *Engine) adaptPoolSize(c *conn) *failure {
	answer, f := e.queryOptional(c, countSessions)
	if f != nil {
		return f
	}
	found := sessionCount{free: int64(e.opts.maxConns)} // if the role may not count, only a refused login shows the limit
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
