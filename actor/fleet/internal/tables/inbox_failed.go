package tables

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// FailedQuery selects events for [Inbox.FailedEvents]. The zero value selects all parked events
// (dead letters).
type FailedQuery struct {
	// Retrying selects events that are being retried, instead of parked events. Only the first
	// Limit due events of each definition are examined.
	Retrying bool
	// DefinitionID and ExecutionID, if set, select events by their recipient.
	DefinitionID, ExecutionID string
	// IDPrefix selects events whose execution id has this prefix. It is applied after Limit.
	IDPrefix string
	// Error, if set, selects the events whose error it matches: see [errortext.Selects]. A single space selects the events
	// without an error message.
	Error string
	// Exact requires Error to equal the event's error, or the first line of that error.
	Exact bool
	// Contains selects events whose error has this text in its first line, ignoring case.
	Contains string
	// ByText gives each different text a group.
	ByText bool
	// Limit is the maximum number of events to examine, newest first. The default is 10,000.
	Limit int
}

// FailedGroup is one result of [Inbox.FailedEvents]. It lists the inbox events that failed with the
// same error, and whose executions have the same [store.Execution.DefinitionID]: see [errortext.Patterns].
type FailedGroup struct {
	DefinitionID string
	// Error is the first line of the latest error.
	Error string
	// Details is the rest of that error. Errors that differ there have separate groups.
	Details string `json:",omitempty"`
	// Filter is the [FailedQuery.Error] that selects the group. It is empty if the error itself does.
	Filter string `json:",omitempty"`
	// Pattern is what a list shows of the errors.
	Pattern string `json:"-"`
	// Seqs are the events' sequence numbers, the latest first, for [Inbox.Replay] and
	// fleet.Fleet.Discard.
	Seqs []int64
}

// FailedEvents finds the inbox events that q selects, which are either dead letters or being
// retried. It returns their sequence numbers, grouped by definition and error, largest group first.
// The result more is true if the search stopped at q.Limit, so that further events may match. It
// returns the same errors as [store.Store.Inbox].
func (t Inbox) FailedEvents(ctx context.Context, q FailedQuery) (groups []FailedGroup, more bool, err error) {
	return t.failedEvents(ctx, q, isRetried)
}

// StuckEvents is like FailedEvents, but also counts an event as retrying if its handler hangs.
func (t Inbox) StuckEvents(ctx context.Context, q FailedQuery) ([]FailedGroup, bool, error) {
	return t.failedEvents(ctx, q, `(`+isRetried+` OR `+facts.SQLIsHung(t.Store.Traits().Dialect, "q")+`)`)
}

const isRetried = `retry_at>0 AND ` + hasFailed

// failedEvents implements FailedEvents and StuckEvents. condition is the SQL that tells whether a due event counts as
// retrying. It is used only if q.Retrying is set.
func (t Inbox) failedEvents(ctx context.Context, q FailedQuery, condition string) (groups []FailedGroup, more bool, err error) {
	if err := errors.Join(t.checkFilter("DefinitionID", q.DefinitionID), t.checkFilter("ExecutionID", q.ExecutionID)); err != nil {
		return nil, false, err
	}
	limit := cmp.Or(max(q.Limit, 0), 10_000)
	parked := `parked=1`
	if q.ExecutionID != "" { // Use the index by execution. The +0 rules out the index of all parked events.
		parked = lasting + ` AND parked+0=1`
	}
	stmts := []engine.Statement{t.failed(q, `quorate_inbox`+query.NoSortOn(t.Store.Traits().Dialect)+` WHERE `+parked, limit)}
	if q.Retrying {
		if stmts, err = t.retrying(ctx, q, condition, limit); err != nil {
			return nil, false, fmt.Errorf("failed events: %w", err)
		}
	}
	if q.ExecutionID != "" && !q.Retrying {
		ctx = enginectx.Lookup.Mark(ctx)
	}
	results, err := t.query(ctx, stmts)
	if err != nil {
		return nil, false, fmt.Errorf("failed events: %w", err)
	}
	var found []failedEvent
	for _, row := range query.RowsOf(results...) {
		found = appendFailed(found, row)
	}
	slices.SortFunc(found, func(a, b failedEvent) int { return cmp.Compare(b.seq, a.seq) })
	more, found = len(found) > limit, found[:min(len(found), limit)]
	matches := make(map[string]bool) // by the error, which many events share
	found = slices.DeleteFunc(found, func(e failedEvent) bool {
		if _, isKnown := matches[e.error]; !isKnown {
			matches[e.error] = q.matches(e.error)
		}
		return !matches[e.error] || !strings.HasPrefix(e.execution, q.IDPrefix)
	})
	texts := make([]string, len(found))
	for i, e := range found {
		texts[i] = e.error
	}
	patterns := errortext.Patterns(texts)
	for text := range patterns {
		if q.ByText {
			patterns[text] = errortext.Literal(text)
		}
	}
	at := make(map[[2]string]int) // the index in groups, by definition and pattern
	for _, e := range found {
		pattern := patterns[e.error]
		key := [2]string{e.definition, pattern}
		n, known := at[key]
		if !known {
			n = len(groups)
			at[key] = n
			_, details, _ := strings.Cut(e.error, "\n")
			groups = append(groups, FailedGroup{DefinitionID: e.definition, Error: errortext.FirstLine(e.error), Details: details, Pattern: pattern})
			if pattern != errortext.Literal(e.error) {
				groups[n].Filter = errortext.Filter(pattern)
			}
		}
		groups[n].Seqs = append(groups[n].Seqs, e.seq)
	}
	slices.SortStableFunc(groups, func(a, b FailedGroup) int { return len(b.Seqs) - len(a.Seqs) })
	return groups, more, nil
}

// checkFilter checks a name that may be empty.
func (t Inbox) checkFilter(field, name string) error {
	if name == "" {
		return nil
	}
	return names.Check(field, name, hidden.Of(t.Store).Limits().MaxName)
}

type failedEvent struct {
	seq               int64
	definition, error string
	execution         string // only for a query with IDPrefix
}

// matches reports whether q selects an error. If q.Exact is set, the statement has seen to q.Error.
func (q FailedQuery) matches(text string) bool {
	line := errortext.FirstLine(text)
	hasError := q.Error == "" || q.Exact || errortext.Selects(q.Error, text) || q.Error == store.ErrorGroup(line)
	return hasError && errortext.Contains(line, q.Contains)
}

// appendFailed appends the events of a row, which holds those with the same text.
func appendFailed(found []failedEvent, row query.Row) []failedEvent {
	text, _ := inboxrow.SplitNote(row.Text(2))
	e := failedEvent{definition: row.Text(1), error: text, execution: row.Text(3)}
	for seq := range strings.SplitSeq(row.Text(0), ",") {
		e.seq, _ = strconv.ParseInt(seq, 10, 64)
		found = append(found, e)
	}
	return found
}

// An event's error without the white space around it, and [errortext.FirstLine] of it.
const (
	trimmedError         = `trim(coalesce(error,''),char(32,9,13,10))`
	errorLine            = `rtrim(substr(` + trimmedError + `,1,instr(` + trimmedError + `||char(10),char(10))-1),char(32,9,13))`
	trimmedErrorPostgres = `btrim(coalesce(error,''),' '||chr(9)||chr(13)||chr(10))`
	errorLinePostgres    = `rtrim(split_part(` + trimmedErrorPostgres + `,chr(10),1),' '||chr(9)||chr(13))`
)

// failed returns the statement for the latest limit+1 events in from that pass q's definition, execution and exact error.
// from is a table or subquery with a WHERE clause, and args are its parameters. [appendFailed] decodes the rows.
func (t Inbox) failed(q FailedQuery, from string, limit int, args ...engine.Value) engine.Statement {
	if q.DefinitionID != "" {
		from, args = from+` AND definition_id=?`, append(args, engine.Text(q.DefinitionID))
	}
	order := `seq`
	if q.ExecutionID != "" {
		from, args = from+` AND execution_id=?`, append(args, engine.Text(q.ExecutionID))
		order = `seq+0` // Without the +0, the planner may scan the primary key for its order.
	}
	// Many events share an error, so the statement returns one row for each error, with a list of sequence numbers.
	list, text, line := `group_concat(seq)`, trimmedError, errorLine
	if t.Store.Traits().Dialect == engine.PostgreSQL {
		list, text, line = `string_agg(seq::text,',')`, trimmedErrorPostgres, errorLinePostgres
	}
	if q.Exact && q.Error != "" {
		// query.Bound prepends a dash, so that rqlite does not take the text for a blob. The columns need the same dash.
		from += ` AND ? IN ('-'||` + text + `,'-'||` + line + `)`
		args = append(args, query.Bound(strings.Trim(q.Error, errortext.Blank)))
	}
	id := `''`
	if q.IDPrefix != "" {
		id = `execution_id`
	}
	return engine.Statement{Name: "failed events", Args: append(args, engine.Int(int64(limit)+1)),
		SQL: `SELECT ` + list + ` AS seqs,definition_id AS definition,error AS error,id AS id FROM (SELECT seq,definition_id,` + id + ` AS id,` + text + ` AS error FROM ` + from + ` ORDER BY ` + order + ` DESC LIMIT ?) q GROUP BY definition_id,error,id`}
}

// retrying returns the statements that find the due events that satisfy condition: one for the delayed events whose time
// has come, and one for each definition's undelayed events. No index has only the retrying events, so each statement
// examines the first limit due events. None scans the future timers, of which there may be a million.
func (t Inbox) retrying(ctx context.Context, q FailedQuery, condition string, limit int) ([]engine.Statement, error) {
	definitions := []string{q.DefinitionID}
	if q.DefinitionID == "" {
		res, err := t.query(ctx, []engine.Statement{definitionsOfDue})
		if err != nil {
			return nil, err
		}
		definitions = definitions[:0]
		for _, row := range query.RowsOf(res...) {
			definitions = append(definitions, row.Text(0))
		}
	}
	most := engine.Int(int64(limit))
	const columns = `(SELECT seq,definition_id,execution_id,slot,attempts,retry_at,error FROM quorate_inbox WHERE `
	stmts := []engine.Statement{t.failed(q, columns+`due>0 AND parked=0 AND due<=? ORDER BY due,seq LIMIT ?) q WHERE `+condition, limit,
		engine.Int(clock.Now(t.Store.Engine()).UnixMilli()), most)}
	for _, name := range definitions {
		// IN (?,?) names the definition twice on purpose. With =, the primary key would satisfy the ORDER BY too, and
		// PostgreSQL might scan it through all timers.
		stmts = append(stmts, t.failed(q, columns+`definition_id IN (?,?) AND due=0 AND parked=0 ORDER BY definition_id,seq LIMIT ?) q WHERE `+condition, limit,
			engine.Text(name), engine.Text(name), most))
	}
	return stmts, nil
}
