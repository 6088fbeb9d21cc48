package store

import (
	"context"
	"fmt"
	"math"
	"slices"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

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
