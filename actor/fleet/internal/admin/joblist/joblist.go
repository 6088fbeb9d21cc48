// Package joblist reads one list of jobs and runs, the newest first, with counts by state and a search.
//
// A job that has not ended is a start event in the inbox. A job that has ended, or a run that has begun, is an
// execution. When a later job takes its id, it becomes an earlier job in the id's history. The list merges these three
// tables by time.
//
// Neither inputs nor errors have an index, so a search reads the newest rows up to a bound, and reports how far back it
// has read. Prefixes of ids and labels do have indexes, so a search finds their older rows too. The labels
// of parked and of earlier jobs have none, so a filter by label also reads those jobs.
//
// The same rows can be read by id, which finds each job once even while jobs move between the tables: see walk.go.
package joblist

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// Suspended is the state of a run that an operator has suspended. A job at a suspended id is queued.
const Suspended = tables.Suspended

// States lists all states that a row can have, in the order of a job's life.
var States = []jobrows.State{
	jobrows.Scheduled, jobrows.Queued, jobrows.Running, jobrows.Retrying, jobrows.Parked, Suspended, jobrows.Done, jobrows.Failed, jobrows.Cancelled,
}

const (
	defaultLimit = 50
	// A page stops after reading this many rows of each table: mostSearched with a filter that no index serves, and
	// otherwise mostListed.
	mostSearched = 10_000
	mostListed   = 2000
	mostBytes    = 64 << 20
	// maxText admits the longest error that is stored, with the stack of a panic.
	maxText = 3 * errortext.MaxText
)

// Query selects rows. Each field that is set narrows the list. A new filter also needs an entry in [userFilters].
type Query struct {
	States     []jobrows.State
	Definition string
	// Prefix selects the rows whose id begins with it.
	Prefix string
	// IDs selects the rows at any of these ids.
	IDs []string
	// Parent selects the children of this execution.
	Parent string
	// Since is the earliest [Row.ActiveAt].
	Since time.Time
	// Undo selects the jobs that a cancellation has cancelled, by the id that its outcome has.
	Undo string
	// Only, if set, is a final test of each row that the other fields select.
	Only func(*Row) bool
	// Labels selects the rows with all of these among [Row.Labels].
	Labels []store.Label
	// Error selects the rows whose last error contains it, ignoring case.
	Error string
	// Cause selects the failed, parked and retrying rows whose error it [errortext.Matches].
	Cause string
	// Search holds words that must all match. A word matches a part of the id, the definition, an error or the input,
	// ignoring case. It also matches one of its labels, as name=value or by its value alone. A number of up to five
	// digits does not match the generated part of an id. A search may also have fields and phrases: see search.go.
	Search string
	// Show returns the part of an input that may be shown and searched, or "". It gets a job's input as the start event
	// holds it. If Show is nil, the whole input may be shown.
	Show func(definition, data string) string
	// Limit is the size of a page, 50 if it is 0.
	Limit int
	// MostRead, if set, is the number of rows per table after which a page stops.
	MostRead int
	// Cursor is the Next of the previous page, which must have had the same filters.
	Cursor string
}

// Page is a part of the list.
type Page struct {
	Rows []Row
	// Next is the cursor for the rest, or "" if there is none.
	Next string
	// Read is how many rows were looked at for this page.
	Read int
	// Stopped is true if reading stopped before all rows that might belong on the page were read. BackTo is the time
	// that it has reached, if known, and Next continues there.
	Stopped bool
	BackTo  time.Time
}

// Read returns a page. The error matches [store.ErrInvalid] if the query cannot be used.
func Read(ctx context.Context, s *store.Store, q Query) (Page, error) {
	at, err := ParseCursor(q.Cursor)
	if err != nil {
		return Page{}, err
	}
	from, err := openSource(ctx, s, q)
	if err != nil {
		return Page{}, err
	}
	r := &reader{source: from}
	page, err := r.page(ctx, at)
	if err == nil {
		err = markCancelling(ctx, s, page.Rows)
	}
	if err != nil {
		return Page{}, fmt.Errorf("list jobs: %w", err)
	}
	return page, nil
}

// ReadFullPage is like [Read], but continues reading until the page is full or the list ends.
func ReadFullPage(ctx context.Context, s *store.Store, q Query) (Page, error) {
	var rows []Row
	for q.Limit = cmp.Or(q.Limit, defaultLimit); ; {
		page, err := Read(ctx, s, q)
		if err != nil {
			return Page{}, err
		}
		rows = append(rows, page.Rows...)
		q.Limit -= len(page.Rows)
		q.Cursor = page.Next
		if q.Limit == 0 || q.Cursor == "" {
			return Page{Rows: rows, Next: page.Next}, nil
		}
	}
}

// source holds the tables and the filter that the list by time and the list by id share.
type source struct {
	table   tables.Jobs
	filter  filter
	catalog catalog
}

func openSource(ctx context.Context, s *store.Store, q Query) (_ *source, err error) {
	if err := q.Check(); err != nil {
		return nil, err
	}
	from := &source{table: tables.Jobs{Store: s}, filter: newFilter(q)}
	if q.Undo != "" {
		if err := from.filter.readCancellation(ctx, s); err != nil {
			return nil, err
		}
	}
	if from.catalog, err = readCatalog(ctx, from.table, q.Definition); err != nil {
		return nil, fmt.Errorf("list jobs: %w", err)
	}
	return from, nil
}

func (s *source) selects(row *Row) bool {
	isSelected := s.catalog.has(row.Definition) && s.filter.keeps(row)
	return isSelected && (s.filter.Only == nil || s.filter.Only(row))
}

// IsEmpty reports whether the query has no filter.
func (q Query) IsEmpty() bool {
	hasText := q.Definition+q.Prefix+q.Parent+q.Error+q.Cause+q.Undo+strings.TrimSpace(q.Search) != ""
	return !hasText && len(q.States)+len(q.IDs)+len(q.Labels) == 0 && q.Since.IsZero()
}

// Check returns why the query cannot be used, or nil.
func (q Query) Check() error {
	isUnknown := func(s jobrows.State) bool { return !slices.Contains(States, s) }
	if slices.ContainsFunc(q.States, isUnknown) {
		names := make([]string, len(States))
		for i, s := range States {
			names[i] = string(s)
		}
		return &store.InvalidError{Field: "state", Reason: "is none of " + strings.Join(names, ", ")}
	}
	if q.Limit < 0 || q.MostRead < 0 {
		return &store.InvalidError{Field: "limit", Reason: "is negative"}
	}
	texts := [][2]string{{"definition", q.Definition}, {"prefix", q.Prefix}, {"error", q.Error}, {"cause", q.Cause}, {"search", q.Search}, {"undo", q.Undo}}
	for _, l := range q.Labels {
		texts = append(texts, [2]string{"label", l.Name + l.Value})
	}
	for _, id := range append([]string{q.Parent}, q.IDs...) {
		if !isStorable(id) {
			return &store.InvalidError{Field: "id", Reason: "is not text"}
		}
	}
	for _, t := range texts {
		field, text := t[0], t[1]
		switch {
		case len(text) > maxText:
			return &store.InvalidError{Field: field, Reason: fmt.Sprintf("is longer than %d bytes", maxText)}
		case !isStorable(text):
			return &store.InvalidError{Field: field, Reason: "is not text"}
		}
	}
	return nil
}

// isStorable reports whether all databases accept text as a parameter.
func isStorable(text string) bool { return utf8.ValidString(text) && !strings.Contains(text, "\x00") }
