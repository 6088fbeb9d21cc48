package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/snapshots"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Prober is a [feed.Source]. It makes one probe at a time.
type Prober struct {
	Store
	log *slog.Logger
	now func() time.Time

	survey     survey
	nextSurvey time.Time
}

// NewProber returns a source that logs what endangers the order of events.
func NewProber(s Store, log *slog.Logger) *Prober {
	return &Prober{Store: s, log: log, now: time.Now}
}

// Now returns the time.
func (s *Prober) Now() time.Time { return s.now() }

// auditRows is how many rows an audit goes through at most, counting timers and dead ones.
const auditRows = 10_000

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

// Probe tells how the inbox stands. Most of the time that takes one request.
func (s *Prober) Probe(q feed.Question) (*feed.Probe, error) {
	p, stmts, err := s.prepare(q)
	var results []engine.Result
	if err == nil {
		results, err = query.All(s.ctx, s.store.Sync(), stmts...)
	}
	if err == nil {
		err = s.complete(p, q, results)
	}
	if err != nil {
		return nil, s.failed(err)
	}
	return p, nil
}

// Poll reads a page, behind a probe if there is a question. Most of the time that takes one request.
func (s *Prober) Poll(question *feed.Question, q store.InboxQuery) (page feed.Page, err error) {
	var stmts []engine.Statement
	if question != nil {
		if page.Probe, stmts, err = s.prepare(*question); err != nil {
			return feed.Page{}, s.failed(err)
		}
	}
	ctx, cancel := context.WithTimeout(snapshots.Separate(s.ctx), s.store.Sync().TimeLimit())
	defer cancel()
	polled, err := hidden.Of(s.store.Sync()).Poll(ctx, stmts, q)
	if errors.Is(err, store.ErrTooLarge) {
		return feed.PollApart(s, question, q)
	}
	if err == nil && question != nil {
		err = s.complete(page.Probe, *question, polled.Before)
	}
	if err != nil {
		return feed.Page{}, s.failed(err)
	}
	// If the rows are from the probe's snapshot, they lack those of a writer that ended before the look at the locks.
	if question != nil && question.Writers && query.FirstOf(polled.Before[0]).Int(3) != 1 {
		page.Rows, err = s.Inbox(q)
		return page, err
	}
	page.Rows, page.Unstored, page.Together = polled.Entries, polled.Unstored, question != nil
	return page, nil
}

func (s *Prober) failed(err error) error {
	s.nextSurvey = time.Time{} // the role may have lost a right
	return fmt.Errorf("probe the inbox: %w", err)
}

// prepare returns the statements of a probe, and what is known of it without their results.
func (s *Prober) prepare(q feed.Question) (*feed.Probe, []engine.Statement, error) {
	stmts := []engine.Statement{{Name: "last event", SQL: headSQLite}}
	if s.store.Sync().Engine().Traits().Dialect == engine.PostgreSQL {
		if err := s.surveyFor(q.Spans); err != nil {
			return nil, nil, err
		}
		stmts[0].SQL, stmts[0].Args = headPostgres, query.Args(engine.Int, q.After)
	}
	if q.Writers {
		stmts = append(stmts, s.survey.writers())
	}
	p := &feed.Probe{Cluttered: s.survey.cluttered}
	for _, span := range q.Spans {
		upto, err := s.reach(span)
		if err != nil {
			return nil, nil, err
		}
		p.Plain = append(p.Plain, feed.Found{Upto: upto})
		stmts = append(stmts, engine.Statement{Name: "audit", SQL: plainRows, Args: query.Args(engine.Int, span.After, upto, int64(span.Limit))})
	}
	return p, stmts, nil
}

// complete puts the results of those statements into the probe.
func (s *Prober) complete(p *feed.Probe, q feed.Question, results []engine.Result) error {
	if results[0].Len() != 1 || q.Writers && results[1].Len() != 1 {
		return engine.ErrProtocol
	}
	head := query.FirstOf(results[0])
	p.Last, p.LastIsExact, p.Server = head.Int(0), head.Int(1) == 1, head.Text(2)
	if s.survey.locksHidden {
		p.Server += " without locks" // its writers have other names
	}
	if q.Writers {
		p.Writers, p.Pause = s.survey.writersIn(query.FirstOf(results[1]))
	}
	for k, res := range results[len(results)-len(q.Spans):] {
		found := &p.Plain[k]
		for _, row := range query.RowsOf(res) {
			found.Rows = append(found.Rows, feed.Ref{Seq: row.Int(0), Definition: row.Text(1), Execution: row.Text(2)})
		}
		if n := len(found.Rows); n == q.Spans[k].Limit {
			found.Upto = found.Rows[n-1].Seq
		}
	}
	return nil
}

func isWide(span feed.Span) bool { return span.Upto-span.After > auditRows }

// reach returns up to which number a span can be searched within auditRows.
func (s *Prober) reach(span feed.Span) (int64, error) {
	switch {
	case !isWide(span):
		return span.Upto, nil
	case s.survey.cluttered: // no LIMIT counts dead rows
		return span.After + auditRows, nil
	}
	row, err := query.First(s.ctx, s.store.Sync(), "audit", nthRow, query.Args(engine.Int, span.After, span.Upto, auditRows-1)...)
	if row == nil {
		return span.Upto, err
	}
	return row.Int(0), nil
}

// survey is what seldom changes on a PostgreSQL server. The zero value fits the other engines.
type survey struct {
	cluttered   bool // see feed.Probe
	locksHidden bool // the role may not read pg_locks
	cached      bool // sessions take numbers in advance, and so use them out of order
}

const (
	surveyInterval = time.Minute

	surveyPostgres = `SELECT pg_stat_get_dead_tuples(to_regclass('quorate_inbox')) AS dead,` +
		`(has_table_privilege('pg_catalog.pg_locks','SELECT') AND has_function_privilege('pg_catalog.pg_lock_status()','EXECUTE'))::int AS locks,` +
		`(SELECT seqcache FROM pg_sequence WHERE seqrelid=` + sequence + `) AS cache`
	sequence = `to_regclass(pg_get_serial_sequence('quorate_inbox','seq'))`
)

// surveyFor renews the survey if it is old, or if one of the spans could hold many dead rows.
func (s *Prober) surveyFor(spans []feed.Span) error {
	if s.Now().Before(s.nextSurvey) && !slices.ContainsFunc(spans, isWide) {
		return nil
	}
	row, err := query.First(s.ctx, s.store.Sync(), "survey", surveyPostgres)
	if row == nil {
		return cmp.Or(err, engine.ErrProtocol)
	}
	was := s.survey
	s.survey = survey{cluttered: row.Int(0) > auditRows, locksHidden: row.Int(1) == 0, cached: row.Int(2) > 1}
	s.nextSurvey = s.Now().Add(surveyInterval)
	if s.survey.locksHidden && !was.locksHidden {
		s.log.Warn("fleet: this role may not read pg_locks, so any long transaction slows polls, and an event that another service inserts can be overtaken",
			"cure", "GRANT SELECT ON pg_locks and EXECUTE ON FUNCTION pg_lock_status() to the role")
	}
	if s.survey.cached && !was.cached {
		s.log.Error("fleet: the inbox's sequence has a cache, so events are handled late and out of order",
			"cure", "ALTER TABLE quorate_inbox ALTER seq SET CACHE 1")
	}
	return nil
}
