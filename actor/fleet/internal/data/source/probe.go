package source

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store"
)

// Prober is a [feed.Source]. It makes one probe at a time.
type Prober struct {
	Store
	log *slog.Logger
	now func() time.Time

	survey     tables.Survey
	nextSurvey time.Time
	// pageRows bounds a page after one has timed out or was filled by large events, or is 0.
	pageRows int
}

// NewProber returns a source that logs what endangers the order of events.
func NewProber(s Store, log *slog.Logger) *Prober {
	return &Prober{Store: s, log: log, now: time.Now}
}

// Now returns the time.
func (s *Prober) Now() time.Time { return s.now() }

// auditRows is how many rows an audit goes through at most, counting timers and dead ones.
const auditRows = 10_000

// pausePerLock keeps a process from spending more than a few percent of a server's core on pg_locks,
// which lists the locks of all databases.
const pausePerLock = 50 * time.Microsecond

func (s *Prober) table() tables.Inbox { return tables.Inbox{Store: s.store.Sync()} }

// isCluttered is [feed.Probe.HasManyDeadRows].
func (s *Prober) isCluttered() bool { return s.survey.DeadRows > auditRows }

// Probe tells how the inbox stands. Most of the time that takes one request.
func (s *Prober) Probe(q feed.ProbeQuery) (*feed.Probe, error) {
	asked, err := s.prepare(q)
	if err != nil {
		return nil, s.failed(err)
	}
	found, err := s.table().Probe(s.ctx, asked)
	if err != nil {
		return nil, s.failed(err)
	}
	return s.complete(asked, found), nil
}

// Poll reads a page, behind a probe if there is a question. Most of the time that takes one request.
func (s *Prober) Poll(question *feed.ProbeQuery, q store.InboxQuery) (page feed.Page, err error) {
	ctx := s.ctx
	var asked *tables.Probe
	if question != nil {
		if question.MayBeStale {
			ctx = enginectx.Poll.Mark(ctx)
		}
		if asked, err = s.prepare(*question); err != nil {
			return feed.Page{}, s.failed(err)
		}
	}
	polled, err := s.readPage(ctx, asked, q)
	if errors.Is(err, store.ErrTooLarge) && q.Limit > 1 { // The engine's limit for a response is below that of a page.
		q.Limit /= 2
		return s.Poll(question, q)
	}
	if err != nil {
		return feed.Page{}, s.failed(err)
	}
	if question != nil {
		page.Probe = s.complete(asked, polled.Probed)
	}
	// If the rows are from the probe's snapshot, they lack those of a writer that ended before the look at the locks.
	if question != nil && question.Writers && !polled.InTurn {
		again, err := s.Poll(nil, q)
		page.Rows, page.More = again.Rows, again.More
		return page, err
	}
	page.Rows, page.Unstored, page.More = polled.Entries, polled.Unstored, polled.More
	page.Together = question != nil && !polled.Apart
	return page, nil
}

// readPage adapts the size of pages to the link. A page that is too large for a slow one would time out for ever, so
// pages then begin again with one row, and double while they are quick.
func (s *Prober) readPage(ctx context.Context, asked *tables.Probe, q store.InboxQuery) (tables.Polled, error) {
	wanted := q.Limit
	if s.pageRows > 0 {
		q.Limit = min(wanted, s.pageRows)
	}
	began := time.Now()
	polled, err := s.table().Poll(ctx, asked, q)
	took, limit := time.Since(began), s.store.Sync().TimeLimit()
	wasCutShort := q.Limit < wanted && len(polled.Entries) == q.Limit
	switch {
	case err != nil && took >= limit:
		s.pageRows = 1
	case polled.More && len(polled.Entries) < q.Limit:
		// Large events have filled the page, and its other rows were read in vain. SQLite even reads through their
		// events, to reach the later columns.
		s.pageRows = len(polled.Entries) + 1
	case wasCutShort && took < limit/3:
		s.pageRows *= 2
	}
	return polled, err
}

// Inbox reads all rows that a query selects, in as many pages as their size takes. It keeps the data of large events
// only from the first page.
func (s *Prober) Inbox(q store.InboxQuery) (rows []store.InboxEntry, _ error) {
	for {
		page, err := s.Poll(nil, q)
		if err != nil {
			return nil, err
		}
		if rows == nil {
			rows = page.Rows
		} else {
			for i := range page.Rows {
				rows = append(rows, *feed.WithoutData(&page.Rows[i]))
			}
		}
		if !page.More || len(page.Rows) >= q.Limit {
			return rows, nil
		}
		q = behind(q, page.Rows)
	}
}

func (s *Prober) failed(err error) error {
	s.nextSurvey = time.Time{} // the role may have lost a right
	return fmt.Errorf("probe the inbox: %w", err)
}

// prepare returns what the table is asked for a question.
func (s *Prober) prepare(q feed.ProbeQuery) (*tables.Probe, error) {
	if err := s.surveyFor(q.Spans); err != nil {
		return nil, err
	}
	asked := &tables.Probe{After: q.After, Writers: q.Writers, LocksHidden: s.survey.LocksHidden}
	for _, span := range q.Spans {
		upto, err := s.reach(span)
		if err != nil {
			return nil, err
		}
		asked.Spans = append(asked.Spans, tables.Span{After: span.After, Upto: upto, Limit: span.Limit})
	}
	return asked, nil
}

// complete turns the table's answer into a probe.
func (s *Prober) complete(asked *tables.Probe, answer tables.Probed) *feed.Probe {
	p := &feed.Probe{
		Last: answer.Last, LastIsExact: answer.LastIsExact, Server: answer.Server, HasManyDeadRows: s.isCluttered(),
		Writers: answer.Writers, Pause: time.Duration(answer.Locks) * pausePerLock,
	}
	if asked.LocksHidden {
		p.Server += " without locks" // its writers have other names
	}
	for k, span := range asked.Spans {
		found := feed.SpanRows{Upto: span.Upto}
		for _, row := range answer.Plain[k] {
			found.Rows = append(found.Rows, feed.Ref{Seq: row.Seq, Definition: row.Definition, Execution: row.ID})
		}
		if n := len(found.Rows); n == span.Limit {
			found.Upto = found.Rows[n-1].Seq
		}
		p.SpanRows = append(p.SpanRows, found)
	}
	return p
}

func isWide(span feed.Span) bool { return span.Upto-span.After > auditRows }

// reach returns up to which number a span can be searched within auditRows.
func (s *Prober) reach(span feed.Span) (int64, error) {
	switch {
	case !isWide(span):
		return span.Upto, nil
	case s.isCluttered(): // no LIMIT counts dead rows
		return span.After + auditRows, nil
	}
	seq, found, err := s.table().NthSeq(s.ctx, span.After, span.Upto, auditRows)
	if !found {
		return span.Upto, err
	}
	return seq, nil
}

const surveyInterval = time.Minute

// surveyFor renews the survey if it is old, or if one of the spans could hold many dead rows.
func (s *Prober) surveyFor(spans []feed.Span) error {
	if s.Now().Before(s.nextSurvey) && !slices.ContainsFunc(spans, isWide) {
		return nil
	}
	survey, err := s.table().Survey(s.ctx)
	if err != nil {
		return err
	}
	was := s.survey
	s.survey = survey
	s.nextSurvey = s.Now().Add(surveyInterval)
	if s.survey.LocksHidden && !was.LocksHidden {
		s.log.Warn("fleet: this role may not read pg_locks, so any long transaction slows polls, and an event that another service inserts can be overtaken",
			"cure", tables.CureHiddenLocks)
	}
	if s.survey.Cached && !was.Cached {
		s.log.Error("fleet: the inbox's sequence has a cache, so events are handled late and out of order",
			"cure", tables.CureCache)
	}
	return nil
}
