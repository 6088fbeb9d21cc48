package tables

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/commitwatch"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// A probe tells the feed how the inbox stands: package feed says what it concludes from that.

// Probe is what is asked.
type Probe struct {
	// After is a number that the inbox is known to have reached.
	After int64
	// Writers asks for the transactions that may have numbers whose rows cannot be seen yet.
	Writers bool
	// LocksHidden is that of the [Survey].
	LocksHidden bool
	// Spans asks for their plain events.
	Spans []Span
}

// Span is the first events behind one number and up to another.
type Span struct {
	After, Upto int64
	Limit       int
}

// Probed is the answer.
type Probed struct {
	// Last is the highest number that was given out if LastIsExact, and else that of a row.
	Last        int64
	LastIsExact bool
	// Server changes when the server restarts.
	Server string
	// InTurn tells that each statement of the request had a snapshot of its own.
	InTurn bool

	Writers []string
	// Locks is how many the server went through to find the writers.
	Locks int
	// Plain has the events of each span.
	Plain [][]Ref
}

const (
	plainRows = `SELECT seq AS seq,definition_id AS definition,execution_id AS id FROM quorate_inbox WHERE seq>? AND seq<=? AND due+0=0 AND parked+0=0 ORDER BY seq LIMIT ?`
	nthRow    = `SELECT seq AS seq FROM quorate_inbox WHERE seq>? AND seq<=? ORDER BY seq LIMIT 1 OFFSET ?`

	headSQLite = `SELECT coalesce(max(seq),0) AS last,1 AS exact,'' AS server,1 AS in_turn FROM sqlite_sequence WHERE name='quorate_inbox'`
	// Only a role that may not read the sequence looks for the last row, which may lie behind dead ones.
	headPostgres = `SELECT coalesce(s.n,(SELECT seq FROM quorate_inbox WHERE seq>? ORDER BY seq DESC LIMIT 1),0) AS last,(s.n IS NOT NULL)::int AS exact,` +
		`extract(epoch FROM pg_postmaster_start_time())::text AS server,(current_setting('transaction_isolation')='read committed')::int AS in_turn` +
		` FROM (SELECT CASE WHEN has_sequence_privilege(q,'USAGE,SELECT')` +
		` THEN coalesce(pg_sequence_last_value(q::regclass),0) END AS n FROM pg_get_serial_sequence('quorate_inbox','seq') q) s`
)

const (
	// An INSERT locks the table and then the sequence before it gets a number, and keeps both until
	// its rows can be seen, also as a prepared transaction. Either lock alone means less: a DELETE takes
	// the first, and reading the sequence the second. If the table owns no sequence, the first has to do.
	holders = `string_agg(virtualtransaction,' ') FILTER (WHERE mode='RowExclusiveLock'` +
		` AND database=(SELECT oid FROM pg_database WHERE datname=current_database()) AND relation=`
	lockHolders = `SELECT ` + holders + `(SELECT to_regclass('quorate_inbox'))) AS inbox,` +
		holders + `(SELECT coalesce(` + sequence + `,to_regclass('quorate_inbox')))) AS sequence,count(*) AS locks FROM pg_locks`
)

func (p *Probe) statements(d engine.Dialect) []engine.Statement {
	stmts := []engine.Statement{{Name: "last event", SQL: headSQLite}}
	if d == engine.PostgreSQL {
		stmts[0].SQL, stmts[0].Args = headPostgres, query.Args(engine.Int, p.After)
	}
	switch {
	case p.Writers && p.LocksHidden:
		// These are all that have an id, which an INSERT gets only after its number.
		stmts = append(stmts, engine.Statement{Name: "transactions", SQL: commitwatch.OpenTransactions})
	case p.Writers:
		stmts = append(stmts, engine.Statement{Name: "writers", SQL: lockHolders})
	}
	for _, span := range p.Spans {
		stmts = append(stmts, engine.Statement{Name: "audit", SQL: plainRows, Args: query.Args(engine.Int, span.After, span.Upto, int64(span.Limit))})
	}
	return stmts
}

func (p *Probe) answerIn(results []engine.Result) (Probed, error) {
	if results[0].Len() != 1 || p.Writers && results[1].Len() != 1 {
		return Probed{}, engine.ErrProtocol
	}
	head := query.FirstOf(results[0])
	found := Probed{Last: head.Int(0), LastIsExact: head.Int(1) == 1, Server: head.Text(2), InTurn: head.Int(3) == 1}
	if p.Writers {
		row := query.FirstOf(results[1])
		found.Writers = strings.Fields(row.Text(0))
		if !p.LocksHidden {
			numbered := strings.Fields(row.Text(1))
			found.Writers = slices.DeleteFunc(found.Writers, func(w string) bool { return !slices.Contains(numbered, w) })
			found.Locks = int(row.Int(2))
		}
	}
	for _, res := range results[len(results)-len(p.Spans):] {
		found.Plain = append(found.Plain, each(query.RowsOf(res), func(row query.Row) Ref {
			return Ref{Seq: row.Int(0), Definition: row.Text(1), ID: row.Text(2)}
		}))
	}
	return found, nil
}

// Probe takes one request.
func (t Inbox) Probe(ctx context.Context, p *Probe) (Probed, error) {
	results, err := query.All(ctx, t.Store, p.statements(t.Store.Traits().Dialect)...)
	if err != nil {
		return Probed{}, err
	}
	return p.answerIn(results)
}

// Polled is a page of events, with the answer to the probe before it.
type Polled struct {
	Probed
	Entries []store.InboxEntry
	// Unstored has the numbers of the entries whose executions are not stored.
	Unstored []int64
	// More tells that further rows may follow, and Apart that large events came in a second request.
	More, Apart bool
}

// Poll reads a page behind a probe, which may be nil. Small events take one request. The query has a limit.
func (t Inbox) Poll(ctx context.Context, p *Probe, q store.InboxQuery) (Polled, error) {
	var before []engine.Statement
	if p != nil {
		before = p.statements(t.Store.Traits().Dialect)
	}
	ctx, cancel := context.WithTimeout(enginectx.SeparateSnapshots.Mark(ctx), t.Store.TimeLimit())
	defer cancel()
	read, err := hidden.Of(t.Store).Poll(ctx, before, q)
	page := Polled{Entries: read.Entries, Unstored: read.Unstored, More: read.More, Apart: read.Apart}
	if err == nil && p != nil {
		page.Probed, err = p.answerIn(read.Before)
	}
	return page, err
}

// NthSeq returns the number of the nth row behind one number and up to another, if there are so many.
func (t Inbox) NthSeq(ctx context.Context, after, upto, n int64) (seq int64, found bool, _ error) {
	row, err := query.First(ctx, t.Store, "audit", nthRow, query.Args(engine.Int, after, upto, n-1)...)
	return row.Int(0), row != nil, err
}

// Survey is what seldom changes on a PostgreSQL server.
type Survey struct {
	DeadRows    int64
	LocksHidden bool // the role may not read pg_locks
	Cached      bool // sessions take numbers in advance, and so use them out of order
}

// The statements that a worker's log recommends for those.
const (
	CureHiddenLocks = "GRANT SELECT ON pg_locks and EXECUTE ON FUNCTION pg_lock_status() to the role"
	CureCache       = "ALTER TABLE quorate_inbox ALTER seq SET CACHE 1"
)

const (
	surveyPostgres = `SELECT pg_stat_get_dead_tuples(to_regclass('quorate_inbox')) AS dead,` +
		`(has_table_privilege('pg_catalog.pg_locks','SELECT') AND has_function_privilege('pg_catalog.pg_lock_status()','EXECUTE'))::int AS locks,` +
		`(SELECT seqcache FROM pg_sequence WHERE seqrelid=` + sequence + `) AS cache`
	sequence = `to_regclass(pg_get_serial_sequence('quorate_inbox','seq'))`
)

// Survey reads it. For the other engines it returns the zero value, without a request.
func (t Inbox) Survey(ctx context.Context) (Survey, error) {
	if t.Store.Traits().Dialect != engine.PostgreSQL {
		return Survey{}, nil
	}
	row, err := query.First(ctx, t.Store, "survey", surveyPostgres)
	if row == nil {
		return Survey{}, cmp.Or(err, engine.ErrProtocol)
	}
	return Survey{DeadRows: row.Int(0), LocksHidden: row.Int(1) == 0, Cached: row.Int(2) > 1}, nil
}
