// Package source reads a real database for the scheduler's feed.
package source

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/feed"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Store is a [feed.Source].
type Store struct {
	ctx   context.Context
	store *actor.Store
}

// New returns a source whose requests end with ctx.
func New(ctx context.Context, s *actor.Store) Store { return Store{ctx, s} }

// Now returns the time.
func (Store) Now() time.Time { return time.Now() }

// Inbox reads events, in several requests if they are too large for one response.
func (s Store) Inbox(q store.InboxQuery) ([]store.InboxEntry, error) {
	entries, err := s.read(q)
	if q.Limit <= 1 || !errors.Is(err, store.ErrTooLarge) {
		return entries, err
	}
	rest := q
	q.Limit /= 2
	entries, err = s.Inbox(q)
	if err != nil || len(entries) < q.Limit {
		return entries, err
	}
	rest.Limit -= q.Limit
	if last := entries[q.Limit-1]; q.Delayed {
		rest.Behind = &last
	} else {
		rest.After = last.Seq
	}
	more, err := s.Inbox(rest)
	return append(entries, more...), err
}

// read queues the reads of tasks, which may be many. Only the feed reads by slot, one page at a time.
func (s Store) read(q store.InboxQuery) ([]store.InboxEntry, error) {
	if q.Slots == nil {
		return s.store.Inbox(s.ctx, q).Await(s.ctx)
	}
	ctx, cancel := context.WithTimeout(s.ctx, s.store.Sync().TimeLimit())
	defer cancel()
	return s.store.Sync().Inbox(ctx, q)
}

const (
	plainRows = `SELECT seq AS seq,definition_id AS definition,execution_id AS id FROM quorate_inbox WHERE seq>? AND seq<=? AND due+0=0 AND parked+0=0 ORDER BY seq LIMIT ?`

	headSQLite = `SELECT coalesce(max(seq),0) AS last,1 AS exact,'' AS server FROM sqlite_sequence WHERE name='quorate_inbox'`
	// A role may lack the right to read the sequence.
	headPostgres = `SELECT greatest(s.n,(SELECT seq FROM quorate_inbox ORDER BY seq DESC LIMIT 1),0) AS last,(s.n IS NOT NULL)::int AS exact,` +
		`extract(epoch FROM pg_postmaster_start_time())::text AS server FROM (SELECT CASE WHEN has_sequence_privilege(q,'USAGE,SELECT')` +
		` THEN coalesce(pg_sequence_last_value(q::regclass),0) END AS n FROM pg_get_serial_sequence('quorate_inbox','seq') q) s`
	// A snapshot lists only the open transactions below the last one that ended. Those from there up to
	// this query's own are open too, and its own comes last.
	openPostgres = `SELECT x::text::bigint AS id FROM pg_snapshot_xip(pg_current_snapshot()) x UNION ALL` +
		` SELECT generate_series(pg_snapshot_xmax(pg_current_snapshot())::text::bigint,pg_current_xact_id()::text::bigint) ORDER BY 1`
)

// Probe tells how the inbox stands, in one request.
func (s Store) Probe(spans []feed.Span) (*feed.Probe, error) {
	eng := s.store.Sync().Engine()
	stmts := []engine.Statement{{Name: "last event", SQL: headSQLite}}
	postgres := eng.Traits().Dialect == engine.PostgreSQL
	if postgres {
		stmts = []engine.Statement{{Name: "last event", SQL: headPostgres}, {Name: "transactions", SQL: openPostgres}}
	}
	for _, span := range spans {
		stmts = append(stmts, engine.Statement{Name: "audit", SQL: plainRows, Args: []engine.Value{engine.Int(span.After), engine.Int(span.Upto), engine.Int(int64(span.Limit))}})
	}
	ctx, cancel := context.WithTimeout(s.ctx, s.store.Sync().TimeLimit())
	defer cancel()
	results, err := eng.Query(ctx, engine.Linearizable, stmts)
	if err != nil {
		return nil, fmt.Errorf("probe the inbox: %w", err)
	}
	if len(results) != len(stmts) || results[0].Len() != 1 || postgres && results[1].Len() == 0 {
		return nil, fmt.Errorf("probe the inbox: %w", engine.ErrProtocol)
	}
	head := results[0].Fields(0, 3)
	p := &feed.Probe{Last: number(head[0]), LastIsExact: number(head[1]) == 1, Server: text(head[2])}
	if postgres {
		for i := range results[1].Len() {
			p.Open = append(p.Open, number(results[1].Fields(i, 1)[0]))
		}
		own := len(p.Open) - 1
		p.Open, p.Next = p.Open[:own], p.Open[own]
	}
	for _, res := range results[len(results)-len(spans):] {
		var refs []feed.Ref
		for i := range res.Len() {
			row := res.Fields(i, 3)
			refs = append(refs, feed.Ref{Seq: number(row[0]), Definition: text(row[1]), Execution: text(row[2])})
		}
		p.Plain = append(p.Plain, refs)
	}
	return p, nil
}

func number(v engine.Value) int64 { n, _ := v.Int(); return n }
func text(v engine.Value) string  { s, _ := v.Bytes(); return s }
