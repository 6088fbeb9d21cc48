// Package joblist reads one list of jobs and runs, the newest first, with counts by state and a search.
//
// A job that has not ended is a start in the inbox. One that has ended, and a run that has begun, is an execution, until
// a later job at its id makes it an earlier one. The list merges those three tables by time.
//
// Neither inputs nor errors have an index, so a search reads the newest rows up to a bound, and says how far back that
// was. Prefixes of ids and labels do have one, which adds their older rows.
package joblist

import (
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

// Query selects rows. Each field that is set narrows the list.
type Query struct {
	State      jobrows.State
	Definition string
	// Prefix begins the id.
	Prefix string
	// Labels are those of the id, which has them once a handler has run there.
	Labels []store.Label
	// Error is a part of the last error, in any case.
	Error string
	// Search is words that must each be a part of the id, the definition, an error or the input, in any case, or be a label
	// of the id, as name=value or by its value alone.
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
	if err := q.check(); err != nil {
		return Page{}, err
	}
	at, err := parseCursor(q.Cursor)
	if err != nil {
		return Page{}, err
	}
	r := &reader{table: tables.Jobs{Store: s}, filter: newFilter(q)}
	page, err := r.page(ctx, at)
	if err != nil {
		return Page{}, fmt.Errorf("list jobs: %w", err)
	}
	return page, nil
}

func (q Query) check() error {
	if q.State != "" && !slices.Contains(States, q.State) {
		names := make([]string, len(States))
		for i, s := range States {
			names[i] = string(s)
		}
		return &store.InvalidError{Field: "state", Reason: "is none of " + strings.Join(names, ", ")}
	}
	if q.Limit < 0 || q.MostRead < 0 {
		return &store.InvalidError{Field: "limit", Reason: "is negative"}
	}
	texts := [][2]string{{"definition", q.Definition}, {"prefix", q.Prefix}, {"error", q.Error}, {"search", q.Search}}
	for _, l := range q.Labels {
		texts = append(texts, [2]string{"label", l.Name + l.Value})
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
