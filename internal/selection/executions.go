// Package selection turns what an operator types into executions and events. The CLI and the web UI
// share it, so that a filter means the same in both.
package selection

import (
	"context"
	"errors"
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
}

// Refined reports whether q may select fewer executions than its ListQuery.
func (q Executions) Refined() bool {
	return q.Error != "" && (q.Exact || q.Error != store.ErrorGroup(q.Error))
}

// List is [fleet.Fleet.List] for q, whose Limit must be set. Only the last page can be empty.
func (q Executions) List(ctx context.Context, f *fleet.Fleet) (store.Page, error) {
	for {
		page, err := q.page(ctx, f)
		if err != nil || len(page.Items) > 0 || page.Next == "" {
			return page, err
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
		if errortext.Equal(q.Error, text) || !q.Exact && errortext.Kind(text) == kind {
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
	for q.Cursor, q.Limit = "", 1000; ; {
		page, err := q.page(ctx, f)
		if err != nil {
			return nil, false, err
		}
		if found = append(found, page.Items...); len(found) > limit {
			return found[:limit], true, nil
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			return found, false, nil
		}
	}
}

// Count counts the executions that q selects, up to limit.
func (q Executions) Count(ctx context.Context, f *fleet.Fleet, limit int) (store.Count, error) {
	if q.Limit = limit; !q.Refined() {
		return f.Count(ctx, q.ListQuery)
	}
	found, more, err := q.Find(ctx, f, limit)
	return store.Count{N: len(found), More: more}, err
}
