package tables

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// This file finds the oldest event of a definition that nothing holds back, which tells how late the definition is.
// In its statements ?1 is the time in milliseconds, and ?2 is [inboxrow.Until] of the same time.

// isFree returns the SQL condition that the event q could be handled now: it waits neither for a retry nor for a suspended
// execution, and its row has no current note that a handler is running within its timeout.
func (t Inbox) isFree() string {
	const (
		isSuspended = `coalesce((SELECT e.definition_id=q.definition_id AND e.quorate_list IN ('SUSPENDED','SUSPENDED+') FROM executions e WHERE e.id=q.execution_id),false)`
		// An event also waits behind a retrying event h of its execution, unless it is urgent (due=1) or delegated (due=2).
		// If h is late, h itself counts as free, so the delay is still reported.
		isBehindRetry = `q.retry_at=0 AND q.due NOT IN (1,2) AND EXISTS(SELECT 1 FROM quorate_inbox h WHERE h.execution_id=q.execution_id AND ` +
			jobrows.Tried + ` AND h.definition_id||''=q.definition_id LIMIT 1 OFFSET 0)`
	)
	condition := `q.retry_at<=?1 AND NOT ` + facts.SQLIsVouchedFor(t.Store.Traits().Dialect, "q", "?2") + ` AND NOT ` + isSuspended
	if hidden.Of(t.Store).Searches().Jobs {
		condition += ` AND NOT (` + isBehindRetry + `)`
	}
	return condition
}

// overdueEvents counts, by definition, the first ?3 events that were sent for later and are due. Their index also has
// those that go before all others: they are due at the times 1 and 2, so only the event says since when it waits.
func (t Inbox) overdueEvents() string {
	return t.countOverdue(`due>0 AND parked=0 AND due<=?1 ORDER BY due,seq`)
}

// countOverdue takes the condition and the order of the events.
func (t Inbox) countOverdue(which string) string {
	return `SELECT q.definition_id AS definition,count(*) AS n,` + heldEvents + `,` +
		`min(CASE WHEN q.due>2 AND ` + t.isFree() + ` THEN CASE WHEN q.retry_at>q.due THEN q.retry_at ELSE q.due END END) AS since,` +
		`min(CASE WHEN q.due<=2 AND ` + t.isFree() + ` THEN q.seq END) AS first` +
		` FROM (SELECT definition_id,execution_id,seq,slot,attempts,retry_at,error,due FROM quorate_inbox` + query.NoSortOn(t.Store.Traits().Dialect) +
		` WHERE ` + which + ` LIMIT ?3) q GROUP BY q.definition_id`
}

// overdueOfEach returns the same columns as [Inbox.overdueEvents], but applies limit to each definition separately, so
// that one large backlog cannot hide the others. It leaves out timers, because no index has them by definition.
func (t Inbox) overdueOfEach(ctx context.Context, now, until, limit engine.Value) ([]query.Row, error) {
	res, err := t.query(ctx, []engine.Statement{definitionsIn(`quorate_inbox n WHERE ` + jobrows.Delayed)})
	if err != nil {
		return nil, err
	}
	sql := t.countOverdue(jobrows.Delayed + ` AND definition_id=?4 AND due<=?1 ORDER BY due`)
	var stmts []engine.Statement
	for _, row := range query.RowsOf(res...) {
		stmts = append(stmts, engine.Statement{Name: "overdue events", SQL: sql, Args: []engine.Value{now, until, limit, row.At(0)}})
	}
	if len(stmts) == 0 {
		return nil, nil
	}
	res, err = t.query(ctx, stmts)
	return query.RowsOf(res...), err
}

// promptEvents gives, as q, some of a definition's events that were sent to be handled at once: those behind a number.
// The arguments name parameters.
func (t Inbox) promptEvents(definition, behind, limit string) string {
	return ` FROM (SELECT seq,definition_id,execution_id,slot,due,attempts,retry_at,error FROM quorate_inbox WHERE ` +
		plan.BehindInDefinition(t.Store.Traits().Dialect, definition, behind) + ` AND due=0 AND parked=0 ORDER BY definition_id,seq LIMIT ` + limit + `) q`
}

// dueColumns are what [Inbox.noteDue] takes. A delegated event has waited from when it was due.
const dueColumns = `CASE WHEN retry_at>was_due THEN retry_at ELSE was_due END AS retry_at,` +
	`event AS event,execution_id AS id,error AS error,arrived AS arrived,seq AS seq`

// oldestFree reads the first free event among so many of a definition behind a number, and the event with the number also.
// On rqlite the arrival of another service's event may not be known, or only roughly, so it reads the first one of our own too.
func (t Inbox) oldestFree(now, until engine.Value, definition string, behind, limit, also int64) engine.Statement {
	first := func(condition string) string {
		return `(SELECT q.seq` + t.promptEvents("?3", "?4", "?5") + ` WHERE ` + condition + ` ORDER BY q.definition_id,q.seq LIMIT 1)`
	}
	sql := `SELECT ` + dueColumns + ` FROM quorate_inbox` +
		` WHERE seq IN (?6,` + first(t.isFree()) + `,` + first(`q.slot>=0 AND `+t.isFree()) + `) ORDER BY seq`
	args := []engine.Value{now, until, engine.Text(definition), engine.Int(behind), engine.Int(limit), engine.Int(also)}
	return engine.Statement{Name: "oldest event", SQL: sql, Args: args}
}

// addPromptEvents adds the events that were sent without a delay to the counts of each backlog, and updates its oldest due
// event. urgent has the sequence number of each definition's first urgent or delegated event, which may be the oldest.
func (t Inbox) addPromptEvents(ctx context.Context, log *slog.Logger, all []store.Backlog, urgent map[string]int64, now, until engine.Value) error {
	var stmts []engine.Statement
	for _, b := range all {
		count := engine.Statement{Name: "due events", SQL: `SELECT count(*) AS n,` + heldEvents + `,max(q.seq) AS last` + t.promptEvents("?2", "0", "?3"),
			Args: []engine.Value{now, engine.Text(b.DefinitionID), engine.Int(maxCounted + 1)}}
		stmts = append(stmts, count, t.oldestFree(now, until, b.DefinitionID, 0, maxCounted+1, urgent[b.DefinitionID]))
	}
	res, err := t.query(ctx, stmts)
	if err != nil {
		return fmt.Errorf("look at the inbox: %w", err)
	}
	for i := range all {
		b, counts := &all[i], query.FirstOf(res[2*i])
		n, held, retrying := intOf(counts.At(0)), intOf(counts.At(1)), intOf(counts.At(2))
		lastCounted, more := counts.Int(3), n > maxCounted
		b.Due = store.Count{N: min(b.Due.N+n-held, maxCounted), More: more || b.Due.More}
		b.Retrying = store.Count{N: min(b.Retrying.N+retrying, maxCounted), More: more && retrying > 0}
		b.Delayed.N = min(b.Delayed.N+held-retrying, maxCounted)

		oldest := query.RowsOf(res[2*i+1])
		foundOnlyUrgent := len(oldest) == 1 && oldest[0].Int(5) == urgent[b.DefinitionID] // Column 5 of dueColumns is seq.
		if more && (len(oldest) == 0 || foundOnlyUrgent) {
			sample, err := t.sampleFree(ctx, b.DefinitionID, lastCounted, now, until)
			if err != nil {
				return fmt.Errorf("look at the inbox: %w", err)
			}
			oldest = append(oldest, sample...)
		}
		for _, row := range oldest {
			t.noteDue(ctx, log, b, row, now)
		}
	}
	return nil
}

// sampleFree looks for free events (see [Inbox.isFree]) after the sequence number behind, and returns rows of [dueColumns].
//
// All events up to behind are held back, and a million more may be, as when an endpoint is down, so a scan is too costly.
// But free events that workers cannot keep up with collect at the end of the queue. So it samples places whose distance
// from the end halves each time. The oldest free event that it finds has about half the age of that backlog, or more.
func (t Inbox) sampleFree(ctx context.Context, definition string, behind int64, now, until engine.Value) ([]query.Row, error) {
	const eventsAtAPlace = 50
	lastEvent := `SELECT seq AS seq FROM quorate_inbox WHERE ` + plan.BehindInDefinition(t.Store.Traits().Dialect, "?1", "0") +
		` AND due=0 AND parked=0 ORDER BY definition_id DESC,seq DESC LIMIT 1`
	res, err := t.query(ctx, []engine.Statement{{Name: "last event", SQL: lastEvent, Args: []engine.Value{engine.Text(definition)}}})
	if err != nil {
		return nil, err
	}
	last := query.FirstOf(res[0]).Int(0)
	var stmts []engine.Statement
	for distance := last - behind; ; distance /= 2 {
		stmts = append(stmts, t.oldestFree(now, until, definition, last-distance, eventsAtAPlace, 0))
		if distance <= eventsAtAPlace {
			break
		}
	}
	if hidden.Of(t.Store).Searches().Jobs { // The samples would miss a single event whose handler hangs.
		hung := `SELECT ` + dueColumns + ` FROM quorate_inbox q WHERE definition_id=? AND ` + jobrows.Noted(t.Store.Traits().Dialect) +
			` AND ` + facts.SQLIsHung(t.Store.Traits().Dialect, "q") + ` LIMIT 1`
		stmts = append(stmts, engine.Statement{Name: "oldest event", SQL: hung, Args: []engine.Value{engine.Text(definition)}})
	}
	res, err = t.query(ctx, stmts)
	return query.RowsOf(res...), err
}

// noteDue records the event in row, which has [dueColumns], as b's oldest due event, unless b already has an older one.
// On rqlite, if the event has no known time, it also writes arrival times for later calls: see [Inbox.stampArrivals].
func (t Inbox) noteDue(ctx context.Context, log *slog.Logger, b *store.Backlog, row query.Row, now engine.Value) {
	dueAt, event, execution, errorText, arrived := row.At(0), row.Text(1), row.Text(2), row.Text(3), row.At(4)
	since := cmp.Or(inboxrow.Time(dueAt), inboxrow.Arrival(arrived))
	var e store.Event
	if since.IsZero() && e.UnmarshalJSON([]byte(event)) == nil {
		since = e.CreatedTime
	}
	if since.IsZero() && nature.IsReplicated(t.Store.Traits()) {
		t.stampArrivals(ctx, log, b.DefinitionID, now)
	}
	isOlder := !since.IsZero() && since.Before(b.DueSince)
	if b.DueSince.IsZero() || isOlder {
		b.DueSince, b.DueExecution, b.DueError = since, execution, errorText
	}
}

// stampArrivals lets the first due events of a definition count as late from now on, if their
// arrival is not known. A caller who may only read gets an answer without that.
func (t Inbox) stampArrivals(ctx context.Context, log *slog.Logger, definition string, now engine.Value) {
	_, err := hidden.Of(t.Store).Tables().DB().Exec(ctx, []engine.Statement{{
		Name: "stamp events",
		SQL:  `UPDATE quorate_inbox SET arrived=?1 WHERE slot<0 AND arrived NOT BETWEEN ?2 AND ?3 AND seq IN (SELECT q.seq` + t.promptEvents("?4", "0", "?5") + `)`,
		Args: []engine.Value{now, engine.Int(inboxrow.MinArrival), engine.Int(inboxrow.LastMilli), engine.Text(definition), engine.Int(maxCounted + 1)},
	}})
	if err != nil {
		log.Warn("quorate: failed to record the arrival time of another service's events, so they are not counted as late", "definition", definition, "error", err)
	}
}
