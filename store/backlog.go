package store

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Backlog holds counts of the executions and inbox events of one definition, as returned by
// [Store.Backlogs]. To keep the query cheap, each count stops at 1,000. The query also reads at
// most 10,000 delayed events and 10,000 parked events (dead letters) in the whole database, so
// those two counts can be too low if there are more.
type Backlog struct {
	DefinitionID string
	// Running, Suspended and Failed count the executions with these statuses.
	Running, Suspended, Failed Count
	// Due counts events that are ready to be handled. Retrying counts events that have failed and
	// await another attempt. Delayed counts events that are scheduled for later, including timers
	// and events that a handler postponed. Parked counts dead letters, which wait for an operator.
	Due, Retrying, Delayed, Parked Count
	// DueSince is when the oldest due event became ready, or zero if there is none. It ignores
	// events of suspended executions, events whose handler is running within its timeout, and
	// events that wait behind a retrying event of the same execution.
	//
	// With a large backlog, DueSince is an estimate. If the definition's first 1,000 events are all
	// ignored or retrying, only a sample of the later events is examined. Of the overdue timers,
	// only the oldest 1,000 across all definitions are sure to be examined.
	DueSince time.Time `json:",omitzero"`
	// DueExecution is the execution id of the oldest due event. It is empty if that event is a
	// timer, or if no event is due.
	DueExecution string `json:",omitempty"`
	// DueError is the last error of the oldest due event, or a note that its handler is taking
	// long.
	DueError string `json:",omitempty"`
}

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

// Backlogs counts executions and waiting inbox events by definition. It returns a [Backlog] for
// each definition that has executions or events, sorted by DefinitionID. It takes three reads, or a
// few more if a backlog is large. It returns the same errors as [Store.List].
//
// On rqlite, Backlogs may also write. Events that other services insert directly into the inbox may
// have no arrival time, which [Backlog.DueSince] needs. When Backlogs finds such events, it sets
// their arrival time to the current time, if it has permission to write.
func (s *Store) Backlogs(ctx context.Context) ([]Backlog, error) {
	now := engine.Int(clock.Now(s.eng).UnixMilli())
	until := engine.Text(inboxrow.Until(clock.Now(s.eng)))
	others, lasting := engine.Int(maxCounted+1), engine.Int(maxLasting+1)
	all := make(map[string]*Backlog)
	urgent := make(map[string]int64) // the first event of those that go before all others
	of := func(name string) *Backlog {
		if all[name] == nil {
			all[name] = &Backlog{DefinitionID: name}
		}
		return all[name]
	}
	res, err := s.query(ctx, Linearizable, []engine.Statement{
		definitionsIn("executions n WHERE true"),
		definitionsOfDue,
		{Name: "overdue events", SQL: s.overdueEvents(), Args: []engine.Value{now, until, others}},
		{Name: "delayed events", SQL: delayedEvents, Args: []engine.Value{now, lasting}},
		{Name: "parked events", SQL: parkedEvents, Args: []engine.Value{lasting}},
	})
	if err != nil {
		return nil, fmt.Errorf("look at the inbox: %w", err)
	}
	for _, row := range query.RowsOf(res[:2]...) {
		of(row.Text(0))
	}
	overdue, groups := 0, query.RowsOf(res[2])
	for _, row := range groups {
		overdue += intOf(row.At(1))
	}
	if overdue > maxCounted && s.schema.Searches.ByDefinition {
		own, err := s.overdueOfEach(ctx, now, until, others)
		if err != nil {
			return nil, fmt.Errorf("look at the inbox: %w", err)
		}
		groups = append(groups, own...)
	}
	for _, row := range groups { // two of one definition may have counted the same events
		b, n, held, retrying := of(row.Text(0)), intOf(row.At(1)), intOf(row.At(2)), intOf(row.At(3))
		b.Due.N, b.Retrying.N, b.Delayed.N = max(b.Due.N, n-held), max(b.Retrying.N, retrying), max(b.Delayed.N, held-retrying)
		if b.DueSince.IsZero() { // the first has the older events
			b.DueSince = fromMillis(row.At(4))
		}
		urgent[b.DefinitionID] = cmp.Or(urgent[b.DefinitionID], row.Int(5))
	}
	for i, count := range []func(*Backlog) *Count{func(b *Backlog) *Count { return &b.Delayed }, func(b *Backlog) *Count { return &b.Parked }} {
		total := 0
		for _, row := range query.RowsOf(res[3+i]) {
			n := intOf(row.At(1))
			total += n
			count(of(row.Text(0))).N += n
		}
		for _, b := range all {
			c := count(b)
			c.N, c.More = min(c.N, maxCounted), total > maxLasting || c.N > maxCounted
		}
	}

	out := make([]Backlog, 0, len(all))
	for _, b := range all {
		b.Due.More = overdue > maxCounted
		out = append(out, *b)
	}
	slices.SortFunc(out, func(a, b Backlog) int { return strings.Compare(a.DefinitionID, b.DefinitionID) })
	if len(out) == 0 {
		return nil, nil
	}
	if err := s.prompt(ctx, out, urgent, now, until); err != nil {
		return nil, err
	}
	if err := s.countTimers(ctx, out); err != nil {
		return nil, err
	}
	statuses := [...]Status{StatusRunning, StatusSuspended, StatusFailed}
	queries := make([]ListQuery, 0, len(statuses)*len(out))
	for _, b := range out {
		for _, status := range statuses {
			queries = append(queries, ListQuery{DefinitionID: b.DefinitionID, Status: []Status{status}, Limit: maxCounted})
		}
	}
	_, counts, err := s.listAndCount(ctx, Linearizable, nil, queries)
	if err != nil {
		return nil, err
	}
	for i := range out {
		of := counts[len(statuses)*i:]
		out[i].Running, out[i].Suspended, out[i].Failed = of[0], of[1], of[2]
	}
	return out, nil
}

// maxLasting is how many delayed events of all definitions are looked at, and how many parked ones.
const maxLasting = 10_000

// countTimers looks for the delayed events of definitions whose count may have been crowded out by those of others.
// No index has them by definition, so it asks for those of some running executions.
func (s *Store) countTimers(ctx context.Context, all []Backlog) error {
	const (
		asked = 200
		// Each list is read by itself. For both at once, PostgreSQL would sort all running executions.
		roots    = `SELECT id FROM executions WHERE definition_id=?2 AND quorate_list='RUNNING' ORDER BY quorate_moved LIMIT ?3`
		children = `SELECT id FROM executions WHERE definition_id=?2 AND quorate_list='RUNNING+' ORDER BY quorate_moved LIMIT ?3`
		running  = `SELECT id FROM (` + roots + `) r UNION ALL SELECT id FROM (` + children + `) c LIMIT ?3`
		sql      = `SELECT sum((SELECT count(*) FROM (SELECT 1 FROM quorate_inbox i WHERE i.execution_id=e.id AND ` + isLasting +
			` AND i.due+0>?1 AND i.parked+0=0 AND i.definition_id||''=?2 LIMIT 5) t)) AS n` +
			` FROM (` + running + `) e`
	)
	var stmts []engine.Statement
	var counts []*Count
	for i := range all {
		if b := &all[i]; b.Delayed.More && b.Delayed.N < asked {
			counts = append(counts, &b.Delayed)
			stmts = append(stmts, engine.Statement{Name: "timers", SQL: `SELECT CAST(n AS BIGINT) AS n FROM (` + sql + `) c`,
				Args: []engine.Value{engine.Int(clock.Now(s.eng).UnixMilli()), engine.Text(b.DefinitionID), engine.Int(asked)}})
		}
	}
	if len(stmts) == 0 {
		return nil
	}
	res, err := s.query(ctx, Linearizable, stmts)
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
// errors as [Store.List].
//
// On PostgreSQL, the total includes events that were sent but then rejected. It is 0 if the role
// may not read the inbox's sequence.
func (s *Store) Accepted(ctx context.Context) (int64, error) {
	sql := `SELECT seq AS n FROM sqlite_sequence WHERE name='quorate_inbox'`
	if s.traits.Dialect == engine.PostgreSQL {
		sql = `SELECT pg_sequence_last_value(s::regclass) AS n FROM pg_get_serial_sequence('quorate_inbox','seq') s WHERE has_sequence_privilege(s,'USAGE,SELECT')`
	}
	res, err := s.query(enginectx.Lookup.Mark(ctx), Linearizable, []engine.Statement{{Name: "count events", SQL: sql}})
	if err != nil {
		return 0, fmt.Errorf("count events: %w", err)
	}
	return query.FirstOf(res[0]).Int(0), nil
}

// isLasting selects the events that are in the index by execution, as it says itself.
const isLasting = inboxrow.SQLLasting

const (
	// backlogPage is how many due events of a definition one statement goes through.
	backlogPage = 20_000
	// maxWaiting is how many events of each sort [Store.Waiting] returns.
	maxWaiting = 1000
)

// Waiting returns the inbox events of one execution in the order in which they will be handled,
// followed by its parked events (dead letters). It returns at most 1,000 events of each kind:
// immediate, delayed and parked.
//
// Waiting finds immediate events by scanning the waiting events of the given definitions, so
// definitionIDs must include the execution's own [Execution.DefinitionID]. It returns the same
// errors as [Store.Inbox].
func (s *Store) Waiting(ctx context.Context, executionID string, definitionIDs ...string) ([]InboxEntry, error) {
	return s.waiting(ctx, executionID, definitionIDs, math.MaxInt)
}

// dueFor returns the numbers of an execution's events on the first pages of some backlogs.
func (s *Store) dueFor(ctx context.Context, id engine.Value, definitions []string, pages int) (seqs []int64, _ error) {
	page := ` FROM (SELECT seq,execution_id,name FROM quorate_inbox WHERE ` + plan.BehindInDefinition(s.traits.Dialect, "?1", "?2") +
		` AND due=0 AND parked=0 ORDER BY definition_id,seq LIMIT ?3) q`
	after := make(map[string]int64)
	for ; pages > 0 && len(definitions) > 0 && len(seqs) < maxWaiting; pages-- {
		var stmts []engine.Statement
		for _, name := range definitions {
			args := []engine.Value{engine.Text(name), engine.Int(after[name]), engine.Int(backlogPage), id}
			stmts = append(stmts, engine.Statement{Name: "due events", SQL: `SELECT count(*) AS n,max(q.seq) AS last` + page, Args: args[:3]},
				engine.Statement{Name: "due events", SQL: `SELECT q.seq AS seq` + page + ` WHERE q.execution_id=?4 AND q.name IS NULL`, Args: args})
		}
		results, err := s.query(ctx, Linearizable, stmts)
		if err != nil {
			return nil, err
		}
		var longer []string
		for i, name := range definitions {
			for _, row := range query.RowsOf(results[2*i+1]) {
				seqs = append(seqs, row.Int(0))
			}
			if read := query.FirstOf(results[2*i]); intOf(read.At(0)) == backlogPage {
				after[name] = read.Int(1)
				longer = append(longer, name)
			}
		}
		definitions = longer
	}
	slices.Sort(seqs)
	return seqs[:min(len(seqs), maxWaiting)], nil
}

func (s *Store) waiting(ctx context.Context, executionID string, definitionIDs []string, pages int) ([]InboxEntry, error) {
	if err := s.limits.name("executionID", executionID); err != nil {
		return nil, err
	}
	id := engine.Text(executionID)
	const lasting = selectEntries + ` WHERE execution_id=? AND ` + isLasting + ` AND parked=`
	stmts := []engine.Statement{
		{Name: "parked events", SQL: lasting + `1 ORDER BY seq LIMIT 1000`, Args: []engine.Value{id}},
		{Name: "delayed events", SQL: lasting + `0 ORDER BY seq LIMIT 1000`, Args: []engine.Value{id}},
	}
	due, err := s.dueFor(ctx, id, definitionIDs, pages) // first, since they may become one of the others meanwhile
	if err != nil {
		return nil, fmt.Errorf("events of execution %q: %w", executionID, err)
	} else if len(due) > 0 {
		stmts = append(stmts, engine.Statement{Name: "due events", Args: query.Args(engine.Int, due...),
			SQL: selectEntries + ` WHERE seq IN (` + query.Marks(len(due)) + `) AND due+0=0 AND parked+0=0 ORDER BY seq`})
	}
	results, err := s.queryInParts(ctx, inboxEvents, 1000, stmts)
	if err != nil {
		return nil, fmt.Errorf("events of execution %q: %w", executionID, err)
	}
	var out []InboxEntry
	for i := range results {
		entries, err := entriesIn(&results[i], i == 0)
		if err != nil {
			return nil, err
		}
		out = append(out, entries...)
	}
	parked, waiting := out[:results[0].Len()], out[results[0].Len():]
	inboxrow.Sort(waiting, clock.Now(s.eng), func(e *InboxEntry) inboxrow.Row {
		return inboxrow.Columns{
			Seq: e.Seq, Kind: e.Event.Kind, Created: e.Event.CreatedTime, At: e.At, RetryAt: e.RetryAt,
			Attempts: e.Attempts, Crashes: e.Crashes, Delegated: e.Passed, Replayed: e.Replayed,
			Replaceable: e.Attempts > 0 && e.Event.Meta.Has(inboxrow.Replaceable),
		}.Row()
	})
	return slices.Concat(waiting, parked), nil
}
