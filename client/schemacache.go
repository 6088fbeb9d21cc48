package client

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// schemaCache holds the facts about the application's schema that [Engine.replicate] needs.
type schemaCache struct {
	// refreshing admits one refresh at a time. Unlike a mutex, it lets a caller stop waiting.
	refreshing chan struct{}

	mu         sync.Mutex
	indexed    map[string]bool // the indexed expressions; copied on write
	withRowids map[string]bool // the tables that have rowids; copied on write
	refreshed  time.Time
	warned     map[string]bool // the warnings that have been logged
}

func (e *Engine) replicationFacts(now time.Time) appsql.Nodes {
	e.schema.mu.Lock()
	defer e.schema.mu.Unlock()
	return appsql.Nodes{Now: now, Indexed: e.schema.indexed, WithRowids: e.schema.withRowids}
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
	e.readSchema(ctx)
	if ctx.Err() != nil {
		s.setRefreshed(time.Time{}) // The read may have been cut short, so the next caller repeats it.
	}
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

// schemaQuery asks for the definitions that may have times or random values, and for the tables with rowids. A virtual
// table has no root page, and to index_info a table without rowids is an index.
var schemaQuery = []byte(`["SELECT sql FROM sqlite_master WHERE name NOT GLOB 'quorate_*' AND (sql LIKE '%time%' OR sql LIKE '%date%'` +
	` OR sql LIKE '%julianday%' OR sql LIKE '%unixepoch%' OR sql LIKE '%random%')",` +
	`"SELECT m.name FROM sqlite_master m WHERE m.type='table' AND m.rootpage>0 AND NOT EXISTS(SELECT 1 FROM pragma_index_info(m.name))"]`)

// readSchema fills the cache from the database's tables, indexes, triggers and views. It only logs a failure, because
// the engine also works without the cache.
func (e *Engine) readSchema(ctx context.Context) {
	leader := e.c.leader.current()
	if leader == nil {
		return
	}
	r, f := e.c.probe(ctx, leader, http.MethodPost, "/db/query", "level=none", schemaQuery)
	var results []engine.Result
	if f == nil {
		defer r.body.release()
		results, f = readProbeResults(r.body.b, 2)
	}
	if f != nil {
		e.c.log.Debug("rqlite's schema cannot be read", "error", e.c.nodes.scrubber.Error(f.err))
		return
	}
	for _, v := range results[0].Values {
		sql, _ := v.Text()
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
	e.schema.withRowids = withRowids
}
