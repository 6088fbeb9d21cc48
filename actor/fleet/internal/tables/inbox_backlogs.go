package tables

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// maxCounted is where the counts of a backlog stop.
const maxCounted = 1000

const (
	delayedEvents = `SELECT definition_id AS definition,count(*) AS n FROM (SELECT definition_id FROM quorate_inbox WHERE due>0 AND parked=0 AND due>? ORDER BY due,seq LIMIT ?) q GROUP BY definition_id`
	parkedEvents  = `SELECT definition_id AS definition,count(*) AS n FROM (SELECT definition_id FROM quorate_inbox WHERE parked=1 ORDER BY seq LIMIT ?) q GROUP BY definition_id`

	// heldEvents takes the time as ?1.
	heldEvents = `sum(CASE WHEN q.retry_at>?1 THEN 1 ELSE 0 END) AS held,sum(CASE WHEN q.retry_at>?1 AND ` + hasFailed + ` THEN 1 ELSE 0 END) AS retrying`
	// hasFailed selects, of the events that wait for another attempt, those that were not just put
	// off by their handler. One of a kind that no process knows has no time for its next attempt.
	hasFailed = `q.attempts>0`
)

var definitionsOfDue = definitionsIn("quorate_inbox n WHERE n.due=0 AND n.parked=0")

func definitionsIn(source string) engine.Statement {
	return engine.Statement{Name: "definitions", SQL: `WITH RECURSIVE ` + query.Definitions(source) + ` SELECT x AS x FROM d WHERE x IS NOT NULL`}
}

// Backlogs counts executions and waiting inbox events by definition. It returns a [store.Backlog] for
// each definition that has executions or events, sorted by DefinitionID. It takes three reads, or a
// few more if a backlog is large. It returns the same errors as [store.Store.List].
//
// On rqlite, Backlogs may also write. Events that other services insert directly into the inbox may
// have no arrival time, which [store.Backlog.DueSince] needs. When Backlogs finds such events, it sets
// their arrival time to the current time, if it has permission to write. Otherwise it logs a warning.
func (t Inbox) Backlogs(ctx context.Context, log *slog.Logger) ([]store.Backlog, error) {
	now := engine.Int(clock.Now(t.Store.Engine()).UnixMilli())
	until := engine.Text(inboxrow.Until(clock.Now(t.Store.Engine())))
	overdueLimit, lastingLimit := engine.Int(maxCounted+1), engine.Int(maxLasting+1)
	all := make(map[string]*store.Backlog)
	urgent := make(map[string]int64) // by definition, the sequence number of the first urgent or delegated event
	of := func(name string) *store.Backlog {
		if all[name] == nil {
			all[name] = &store.Backlog{DefinitionID: name}
		}
		return all[name]
	}
	res, err := t.query(ctx, []engine.Statement{
		definitionsIn("executions n WHERE true"),
		definitionsOfDue,
		{Name: "overdue events", SQL: t.overdueEvents(), Args: []engine.Value{now, until, overdueLimit}},
		{Name: "delayed events", SQL: delayedEvents, Args: []engine.Value{now, lastingLimit}},
		{Name: "parked events", SQL: parkedEvents, Args: []engine.Value{lastingLimit}},
	})
	if err != nil {
		return nil, fmt.Errorf("look at the inbox: %w", err)
	}
	definitions, groups, delayedAndParked := query.RowsOf(res[:2]...), query.RowsOf(res[2]), res[3:]
	for _, row := range definitions {
		of(row.Text(0)) // creates the backlog
	}
	overdue := 0
	for _, row := range groups {
		overdue += intOf(row.At(1))
	}
	if overdue > maxCounted && hidden.Of(t.Store).Searches().ByDefinition {
		own, err := t.overdueOfEach(ctx, now, until, overdueLimit)
		if err != nil {
			return nil, fmt.Errorf("look at the inbox: %w", err)
		}
		groups = append(groups, own...)
	}
	// A definition may have a row from each of the two queries. Both may count the same events, so the larger count is used.
	for _, row := range groups {
		b := of(row.Text(0))
		// The counts are nested: held events are among the n overdue ones, and retrying events are among the held ones.
		n, held, retrying := intOf(row.At(1)), intOf(row.At(2)), intOf(row.At(3))
		b.Due.N = max(b.Due.N, n-held)
		b.Retrying.N = max(b.Retrying.N, retrying)
		b.Delayed.N = max(b.Delayed.N, held-retrying)
		if b.DueSince.IsZero() { // A definition's first row has the older events.
			b.DueSince = inboxrow.Time(row.At(4))
		}
		urgent[b.DefinitionID] = cmp.Or(urgent[b.DefinitionID], row.Int(5))
	}
	delayedOf := func(b *store.Backlog) *store.Count { return &b.Delayed }
	parkedOf := func(b *store.Backlog) *store.Count { return &b.Parked }
	for i, count := range []func(*store.Backlog) *store.Count{delayedOf, parkedOf} {
		total := 0
		for _, row := range query.RowsOf(delayedAndParked[i]) {
			n := intOf(row.At(1))
			total += n
			count(of(row.Text(0))).N += n
		}
		for _, b := range all {
			c := count(b)
			c.N, c.More = min(c.N, maxCounted), total > maxLasting || c.N > maxCounted
		}
	}

	out := make([]store.Backlog, 0, len(all))
	for _, b := range all {
		b.Due.More = overdue > maxCounted
		out = append(out, *b)
	}
	slices.SortFunc(out, func(a, b store.Backlog) int { return strings.Compare(a.DefinitionID, b.DefinitionID) })
	if len(out) == 0 {
		return nil, nil
	}
	if err := t.addPromptEvents(ctx, log, out, urgent, now, until); err != nil {
		return nil, err
	}
	if err := t.countTimers(ctx, out); err != nil {
		return nil, err
	}
	if err := t.countExecutions(ctx, out); err != nil {
		return nil, err
	}
	return out, nil
}

// countExecutions sets the numbers of running, suspended and failed executions in each backlog.
func (t Inbox) countExecutions(ctx context.Context, out []store.Backlog) error {
	statuses := [...]store.Status{store.StatusRunning, store.StatusSuspended, store.StatusFailed}
	queries := make([]store.ListQuery, 0, len(statuses)*len(out))
	for _, b := range out {
		for _, status := range statuses {
			queries = append(queries, store.ListQuery{DefinitionID: b.DefinitionID, Status: []store.Status{status}, Limit: maxCounted})
		}
	}
	_, counts, err := hidden.Of(t.Store).ListAndCount(ctx, engine.Linearizable, nil, queries)
	if err != nil {
		return err
	}
	for i := range out {
		byStatus := counts[len(statuses)*i:]
		out[i].Running, out[i].Suspended, out[i].Failed = byStatus[0], byStatus[1], byStatus[2]
	}
	return nil
}

// maxLasting is how many delayed events of all definitions are looked at, and how many parked ones.
const maxLasting = 10_000

// countTimers raises the Delayed count of each definition that may be undercounted because other definitions' events
// used up [maxLasting]. No index has timers by definition, so it counts the delayed events of a sample of the
// definition's running executions, at most 5 for each.
func (t Inbox) countTimers(ctx context.Context, all []store.Backlog) error {
	const (
		sampleSize = 200
		// ?1 is the time, ?2 the definition and ?3 sampleSize. The +0 and ||'' keep the planner on the index by execution.
		// Roots and children are read separately. For both at once, PostgreSQL would sort all running executions.
		roots    = `SELECT id FROM executions WHERE definition_id=?2 AND quorate_list='RUNNING' ORDER BY quorate_moved LIMIT ?3`
		children = `SELECT id FROM executions WHERE definition_id=?2 AND quorate_list='RUNNING+' ORDER BY quorate_moved LIMIT ?3`
		running  = `SELECT id FROM (` + roots + `) r UNION ALL SELECT id FROM (` + children + `) c LIMIT ?3`
		sql      = `SELECT sum((SELECT count(*) FROM (SELECT 1 FROM quorate_inbox i WHERE i.execution_id=e.id AND ` + lasting +
			` AND i.due+0>?1 AND i.parked+0=0 AND i.definition_id||''=?2 LIMIT 5) t)) AS n` +
			` FROM (` + running + `) e`
	)
	var stmts []engine.Statement
	var counts []*store.Count
	for i := range all {
		if b := &all[i]; b.Delayed.More && b.Delayed.N < sampleSize {
			counts = append(counts, &b.Delayed)
			stmts = append(stmts, engine.Statement{Name: "timers", SQL: `SELECT CAST(n AS BIGINT) AS n FROM (` + sql + `) c`,
				Args: []engine.Value{engine.Int(clock.Now(t.Store.Engine()).UnixMilli()), engine.Text(b.DefinitionID), engine.Int(sampleSize)}})
		}
	}
	if len(stmts) == 0 {
		return nil
	}
	res, err := t.query(ctx, stmts)
	if err != nil {
		return fmt.Errorf("look at the inbox: %w", err)
	}
	for i, c := range counts {
		c.N = max(c.N, intOf(query.FirstOf(res[i]).At(0)))
	}
	return nil
}

// Accepted returns the total number of events that have ever been added to the inbox, including
// those already handled. Subtract two results to measure the arrival rate. It returns the same
// errors as [store.Store.List].
//
// On PostgreSQL, the total includes events that were sent but then rejected. It is 0 if the role
// may not read the inbox's sequence.
func (t Inbox) Accepted(ctx context.Context) (int64, error) {
	sql := `SELECT seq AS n FROM sqlite_sequence WHERE name='quorate_inbox'`
	if t.Store.Traits().Dialect == engine.PostgreSQL {
		sql = `SELECT pg_sequence_last_value(s::regclass) AS n FROM pg_get_serial_sequence('quorate_inbox','seq') s WHERE has_sequence_privilege(s,'USAGE,SELECT')`
	}
	res, err := t.query(enginectx.Lookup.Mark(ctx), []engine.Statement{{Name: "count events", SQL: sql}})
	if err != nil {
		return 0, fmt.Errorf("count events: %w", err)
	}
	return query.FirstOf(res[0]).Int(0), nil
}
