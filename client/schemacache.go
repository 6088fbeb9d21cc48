package client

import (
	"context"
	"crypto/sha256"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// schemaCache holds the facts about the application's schema that [Engine.replicate] and [Engine.checkStatements] need.
type schemaCache struct {
	// refreshing admits one refresh at a time. Unlike a mutex, it lets a caller stop waiting.
	refreshing chan struct{}

	mu         sync.Mutex
	indexed    map[string]bool // the indexed expressions; copied on write
	withRowids map[string]bool // the tables that have rowids; copied on write
	schema     appsql.Schema
	parsed     [sha256.Size]byte // the hash of the response from which schema was made, or zero
	refreshed  time.Time
	changes    int // how often this engine has changed the schema
	// background is closed when the read of refreshSchemaBriefly ends, or is nil. Writes wait for it until patience.
	background chan struct{}
	patience   time.Time
	trusted    time.Time       // Until then, writes do not wait for that read at all.
	warned     map[string]bool // the warnings that have been logged
}

func (e *Engine) replicationFacts(now time.Time) appsql.Nodes {
	e.schema.mu.Lock()
	defer e.schema.mu.Unlock()
	return appsql.Nodes{Now: now, Indexed: e.schema.indexed, WithRowids: e.schema.withRowids}
}

func (s *schemaCache) objects() appsql.Schema {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.schema
}

// schemaLifetime is how long the cached schema is used before it is read again.
const schemaLifetime = time.Second

// refreshSchema reads the schema again, unless it has just done so. Concurrent callers wait for one read.
func (e *Engine) refreshSchema(ctx context.Context) {
	s := e.schema
	oldestUsable := time.Now().Add(-schemaLifetime)
	select {
	case s.refreshing <- struct{}{}:
		defer func() { <-s.refreshing }()
	case <-ctx.Done():
		return
	}
	if s.wasRefreshedAfter(oldestUsable) || !e.c.beginWork() {
		return
	}
	defer e.c.endWork()
	// The time is set first, so that a Define during the read invalidates the result.
	s.setRefreshed(time.Now())
	hasLeader := e.c.leader.current() != nil
	e.readSchema(ctx)
	if ctx.Err() != nil || !hasLeader {
		s.setRefreshed(time.Time{}) // The read may have been cut short, so the next caller repeats it.
	}
}

// maxSchemaWait is how long a read of the schema may hold up writes that would also work without it.
const maxSchemaWait = 250 * time.Millisecond

// refreshSchemaBriefly is refreshSchema in the background, so that a busy writer never waits for it. One that has been
// idle does. But if the leader is slow, it goes on with the cached schema, because only its write can find the next leader.
func (e *Engine) refreshSchemaBriefly(ctx context.Context) {
	s, now := e.schema, time.Now()
	s.mu.Lock()
	if s.background == nil && now.Sub(s.refreshed) >= schemaLifetime && e.c.beginWork() {
		s.background, s.patience = make(chan struct{}), now.Add(maxSchemaWait)
		go func() {
			defer e.c.endWork()
			e.refreshSchema(e.c.lifetime)
			s.mu.Lock()
			defer s.mu.Unlock()
			s.trusted = s.refreshed.Add(2 * schemaLifetime)
			close(s.background)
			s.background = nil
		}()
	}
	done, wait := s.background, s.patience.Sub(now)
	isTrusted := now.Before(s.trusted)
	s.mu.Unlock()
	if done == nil || isTrusted {
		return
	}
	if deadline, ok := ctx.Deadline(); ok {
		wait = min(wait, deadline.Sub(now)/4)
	}
	select {
	case <-done:
	case <-time.After(wait):
	case <-ctx.Done():
	}
}

// noteChange follows a request that may have changed the schema to next, and has ended with err.
func (s *schemaCache) noteChange(next appsql.Schema, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		s.schema, s.parsed = next, [sha256.Size]byte{}
	} else {
		s.trusted = time.Time{}
	}
	s.changes++
	s.refreshed = time.Time{}
}

func (s *schemaCache) wasRefreshedAfter(t time.Time) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.refreshed.After(t)
}

func (s *schemaCache) setRefreshed(at time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.refreshed = at
}

// noteReplicated adds a statement's indexed expressions to the cache, and logs those of its warnings that are new.
func (e *Engine) noteReplicated(r appsql.Replicated) {
	if len(r.Warnings)+len(r.Indexed) == 0 {
		return
	}
	s := e.schema
	s.mu.Lock()
	indexed := make(map[string]bool)
	maps.Copy(indexed, s.indexed)
	for _, expression := range r.Indexed {
		indexed[expression] = true
	}
	s.indexed = indexed
	if s.warned == nil {
		s.warned = make(map[string]bool)
	}
	fresh := slices.DeleteFunc(r.Warnings, func(text string) bool { return s.warned[text] })
	for _, text := range fresh {
		s.warned[text] = true
	}
	s.mu.Unlock()
	for _, text := range fresh {
		e.c.log.Warn("SQL may give different results on each rqlite node, which can make a node drop commits", "cause", e.c.nodes.scrubber.Text(text))
	}
}

// schemaQuery asks for the definitions of tables, views and triggers, for those of indexes that may have times or random
// values, and for the tables with rowids. A virtual table has no root page, and to index_info a table without rowids is an index.
var schemaQuery = []byte(`["SELECT sql FROM sqlite_master WHERE name NOT GLOB 'quorate_*' AND (type<>'index' OR sql LIKE '%time%' OR sql LIKE '%date%'` +
	` OR sql LIKE '%julianday%' OR sql LIKE '%unixepoch%' OR sql LIKE '%random%')",` +
	`"SELECT m.name FROM sqlite_master m WHERE m.type='table' AND m.rootpage>0 AND NOT EXISTS(SELECT 1 FROM pragma_index_info(m.name))"]`)

// readSchema fills the cache from the database's tables, indexes, triggers and views. It only logs a failure, because
// the engine also works without the cache.
func (e *Engine) readSchema(ctx context.Context) {
	leader := e.c.leader.current()
	if leader == nil {
		return
	}
	e.schema.mu.Lock()
	changes, parsed := e.schema.changes, e.schema.parsed
	e.schema.mu.Unlock()
	r, f := e.c.probe(ctx, leader, http.MethodPost, "/db/query", "level=none", schemaQuery)
	var results []engine.Result
	var hash [sha256.Size]byte
	if f == nil {
		defer r.body.release()
		if hash = sha256.Sum256(r.body.b); hash == parsed {
			return
		}
		results, f = readProbeResults(r.body.b, 2)
	}
	if f != nil {
		e.c.log.Debug("rqlite's schema cannot be read", "error", e.c.nodes.scrubber.Error(f.err))
		return
	}
	var schema appsql.Schema
	for _, v := range results[0].Values {
		sql, _ := v.Text()
		schema, _ = schema.Run(sql) // A stored definition writes no rows.
		if r, err := appsql.Replicate(sql, nil, appsql.Nodes{}); err == nil {
			e.noteReplicated(r)
		}
	}
	withRowids := make(map[string]bool)
	for _, v := range results[1].Values {
		name, _ := v.Text()
		withRowids[strings.ToLower(name)] = true
	}
	e.schema.mu.Lock()
	defer e.schema.mu.Unlock()
	e.schema.withRowids, e.schema.parsed = withRowids, [sha256.Size]byte{}
	if e.schema.changes == changes { // Otherwise the read may be older than the cache.
		e.schema.schema, e.schema.parsed = schema, hash
	}
}
