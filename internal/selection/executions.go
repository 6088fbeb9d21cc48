// Package selection turns what an operator types into executions and events. The CLI and the web UI
// share it, so that a filter means the same in both.
package selection

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"unicode/utf8"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/errortext"
	"github.com/quorate/quorate/store"
)

// Executions selects executions. Its Error is stricter than the store's index, which ignores every
// number: status codes must agree too.
type Executions struct {
	store.ListQuery
	// Exact requires Error to be the execution's error to the letter.
	Exact bool

	contains string
}

// Containing narrows q to errors that have part in them, ignoring case; "" changes nothing. No index
// helps with that, so the statuses default to those in which a fleet's executions have errors.
func (q Executions) Containing(part string) Executions {
	if q.contains = part; part != "" && q.Status == nil {
		q.Status = []store.Status{store.StatusFailed, store.StatusSuspended, store.StatusCancelled}
	}
	return q
}

// Refined reports whether q may select fewer executions than its ListQuery.
func (q Executions) Refined() bool {
	return q.contains != "" || q.refinesError()
}

func (q Executions) refinesError() bool {
	return q.Error != "" && (q.Exact || q.Error != store.ErrorGroup(q.Error))
}

// List is [fleet.Fleet.List] for q, whose Limit must be set. Only the last page can be empty, and
// one of a search can have up to twice the Limit.
func (q Executions) List(ctx context.Context, f *fleet.Fleet) (store.Page, error) {
	var found []store.Summary
	for {
		page, err := q.page(ctx, f)
		found = append(found, page.Items...)
		if err != nil || page.Next == "" || len(found) >= q.Limit || len(found) > 0 && q.contains == "" {
			return store.Page{Items: found, Next: page.Next}, err
		}
		q.Cursor = page.Next
	}
}

func (q Executions) page(ctx context.Context, f *fleet.Fleet) (store.Page, error) {
	page, err := f.List(ctx, q.ListQuery)
	if err != nil || !q.Refined() {
		return page, err
	}
	kept, kind := page.Items[:0], errortext.Kind(q.Error)
	for _, it := range page.Items {
		text := it.Error
		if len(text) > summaryError-utf8.UTFMax {
			x, err := f.Store().Load(ctx, it.ID).Await(ctx)
			if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrInvalidData) {
				continue // an unreadable value never matches
			}
			if err != nil {
				return store.Page{}, err
			}
			text = x.Error
		}
		matches := !q.refinesError() || errortext.Equal(q.Error, text) || !q.Exact && errortext.Kind(text) == kind
		if matches && errortext.Contains(text, q.contains) {
			kept = append(kept, it)
		}
	}
	page.Items = kept
	return page, nil
}

// summaryError is the length at which a [store.Summary] cuts an error.
const summaryError = 200

// Find is [fleet.Fleet.Find] for q.
func (q Executions) Find(ctx context.Context, f *fleet.Fleet, limit int) (found []store.Summary, more bool, err error) {
	seen := make(map[string]bool)
	for q.Cursor, q.Limit = "", 1000; ; {
		page, err := q.page(ctx, f)
		if err != nil {
			return nil, false, err
		}
		for _, it := range page.Items {
			if !seen[it.ID] { // in a list by time, one that moves can come again
				seen[it.ID], found = true, append(found, it)
			}
		}
		if len(found) > limit {
			return found[:limit], true, nil
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			return found, false, nil
		}
	}
}

// Count counts the executions that q selects, up to limit.
func (q Executions) Count(ctx context.Context, f *fleet.Fleet, limit int) (store.Count, error) {
	if q.Limit, q.NewestFirst = limit, false; !q.Refined() {
		return f.Count(ctx, q.ListQuery)
	}
	found, more, err := q.Find(ctx, f, limit)
	return store.Count{N: len(found), More: more}, err
}

// Errors is [store.Store.Errors] for q.
func (q Executions) Errors(ctx context.Context, f *fleet.Fleet) ([]store.ErrorCount, error) {
	q.NewestFirst = false
	counts, err := f.Store().Sync().Errors(ctx, q.ListQuery)
	if err != nil || !q.Refined() {
		return counts, err
	}
	if q.Error != "" { // they are one group
		counts = counts[:min(len(counts), 1)]
	}
	for i := range counts {
		group := q
		group.Error = cmp.Or(q.Error, counts[i].Error)
		if counts[i].Count, err = group.Count(ctx, f, 1000); err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(counts, func(a, b store.ErrorCount) int { return b.N - a.N })
	return slices.DeleteFunc(counts, func(c store.ErrorCount) bool { return c.N == 0 }), nil
}
