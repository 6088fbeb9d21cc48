// Package joblist reads one list of jobs and runs, the newest first, with counts by state and a search.
//
// A job that has not ended is a start in the inbox. One that has ended, and a run that has begun, is an execution, until
// a later job at its id makes it an earlier one. The list merges those three tables by time.
//
// Neither inputs nor errors have an index, so a search reads the newest rows up to a bound, and says how far back that
// was. Prefixes of ids and labels do have one, which adds their older rows.
//
// The same rows can be read by id, which finds each job once while they move: see walk.go.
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
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// Suspended is the state of a run that an operator holds. A job at a suspended id is queued.
const Suspended = tables.Suspended

// States are all that a row can have, in the order of a job's life.
var States = []jobrows.State{
	jobrows.Scheduled, jobrows.Queued, jobrows.Running, jobrows.Retrying, jobrows.Parked, Suspended, jobrows.Done, jobrows.Failed, jobrows.Cancelled,
}

const (
	defaultLimit = 50
	// A page reads so many rows of each table before it stops: with a filter that no index serves, and without.
	mostSearched = 10_000
	mostListed   = 2000
	mostBytes    = 64 << 20
	maxText      = 1000
)

// Query selects rows. Each field that is set narrows the list. A new filter also needs an entry in [userFilters].
type Query struct {
	States     []jobrows.State
	Definition string
	// Prefix begins the id.
	Prefix string
	// IDs are those of which it has one.
	IDs []string
	// Parent is the execution that has spawned it.
	Parent string
	// Since is the earliest [Row.ActiveAt].
	Since time.Time
	// Only, if set, has the last word on each row that the other fields select.
	Only func(*Row) bool
	// Labels are those of the id, which has them once a handler has run there.
	Labels []store.Label
	// Error is a part of the last error, in any case.
	Error string
	// Cause selects the failed jobs and runs whose error has this [errortext.Cause].
	Cause string
	// Search is words that must each be a part of the id, the definition, an error or the input, in any case, or be a label
	// of the id, as name=value or by its value alone. A number of up to five digits does not match the generated part of an id.
	// It may also have fields and phrases: see search.go.
	Search string
	// Show returns what may be shown and searched of an input, or "". It gets a job's as its event has it. If it is nil, all may.
	Show func(definition, data string) string
	// Limit is the size of a page, 50 if it is 0.
	Limit int
	// MostRead, if set, is after how many rows of each table a page stops.
	MostRead int
	// Cursor is the Next of the page before, which had the same filters.
	Cursor string
}

// Page is a part of the list.
type Page struct {
	Rows []Row
	// Next is the cursor for the rest, or "" if there is none.
	Next string
	// Read is how many rows were looked at for this page.
	Read int
	// Stopped tells that the page has not read all that might belong on it. It has read back to BackTo, if that is known,
	// and Next goes on there.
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
	if err != nil {
		return Page{}, fmt.Errorf("list jobs: %w", err)
	}
	return page, nil
}

// ReadFullPage is [Read] that goes on where that stops, until its page is full.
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

// source is what both orders of the list read from, and how they judge its rows.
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
	if from.catalog, err = readCatalog(ctx, from.table, q.Definition); err != nil {
		return nil, fmt.Errorf("list jobs: %w", err)
	}
	return from, nil
}

func (s *source) selects(row *Row, labels []store.Label) bool {
	isSelected := s.catalog.has(row.Definition) && s.filter.keeps(row, labels)
	return isSelected && (s.filter.Only == nil || s.filter.Only(row))
}

// IsEmpty reports whether the query has no filter.
func (q Query) IsEmpty() bool {
	hasText := q.Definition+q.Prefix+q.Parent+q.Error+q.Cause+strings.TrimSpace(q.Search) != ""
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
	texts := [][2]string{{"definition", q.Definition}, {"prefix", q.Prefix}, {"error", q.Error}, {"cause", q.Cause}, {"search", q.Search}}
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

// isStorable reports whether each database takes a text as a parameter.
func isStorable(text string) bool { return utf8.ValidString(text) && !strings.Contains(text, "\x00") }
