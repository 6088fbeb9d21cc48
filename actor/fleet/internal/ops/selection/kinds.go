package selection

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

// The groups of the store's index may hold different errors: see [store.ErrorGroup]. Operators act on a row, so this file
// gives each kind of error its own.

const (
	// mostSplit is how many of the largest groups are looked into, and mostCompared how many executions of each.
	mostSplit    = 20
	mostCompared = 1000
)

// example is an error with a count, and the group that has it in the index.
type example struct {
	store.ErrorCount
	group string
}

// SplitByKind returns some groups of the store's index with a row for each kind of error, the largest first. The Error of
// a row selects just that row.
func (q Executions) SplitByKind(ctx context.Context, f *fleet.Fleet, groups []store.ErrorCount) ([]store.ErrorCount, error) {
	kinds, err := q.examplesOf(ctx, f, groups)
	return byKind(kinds), err
}

// examplesOf replaces the groups that may hide differences by their executions' errors.
func (q Executions) examplesOf(ctx context.Context, f *fleet.Fleet, groups []store.ErrorCount) (examples []example, _ error) {
	for i, g := range groups {
		if q.Error != "" {
			examples = append(examples, example{g, store.ErrorGroup(q.Error)})
			continue
		}
		if isWholeText(g.Error) || i >= mostSplit {
			examples = append(examples, example{g, g.Error})
			continue
		}
		found, more, err := q.membersOf(ctx, f, g.Error)
		if err != nil {
			return nil, err
		}
		examples = append(examples, errorsOf(found, more)...)
	}
	return examples, nil
}

// membersOf returns the first executions of a group with their whole errors, and whether there are more.
func (q Executions) membersOf(ctx context.Context, f *fleet.Fleet, group string) (found []store.Summary, more bool, _ error) {
	q.Error, q.ownError = group, true
	q.Cursor, q.Limit = "", searchPage
	for {
		page, err := q.page(ctx, f)
		if err != nil {
			return nil, false, err
		}
		found = append(found, page.Items...)
		if q.Cursor = page.Next; q.Cursor == "" || len(found) >= mostCompared {
			return found, q.Cursor != "", completeErrors(ctx, f, found)
		}
	}
}

func isWholeText(group string) bool { return !strings.Contains(group, "#") && !mayBeCut(group) }

func mayBeCut(text string) bool { return len(text) > summaryError-utf8.UTFMax }

// completeErrors replaces the errors that a list has cut. One that cannot be loaded stays as it is.
func completeErrors(ctx context.Context, f *fleet.Fleet, list []store.Summary) error {
	cut := slices.DeleteFunc(slices.Clone(list), func(it store.Summary) bool { return !mayBeCut(it.Error) })
	whole := make(map[string]string)
	err := visitLoaded(ctx, f, cut, func(x *store.Execution) { whole[x.ID] = x.Error })
	for i, it := range list {
		list[i].Error = cmp.Or(whole[it.ID], it.Error)
	}
	return err
}

// visitLoaded loads the executions of a list, and passes over those that are gone or cannot be read.
func visitLoaded(ctx context.Context, f *fleet.Fleet, list []store.Summary, visit func(*store.Execution)) error {
	for _, load := range loadAll(ctx, f, list) {
		switch x, err := load.Await(ctx); {
		case err == nil:
			visit(x)
		case !errors.Is(err, store.ErrNotFound) && !errors.Is(err, store.ErrInvalidData) && !errors.Is(err, store.ErrInvalid):
			return err
		}
	}
	return nil
}

// errorsOf returns a count of one for each error in a list. more tells that the list is not complete.
func errorsOf(list []store.Summary, more bool) (examples []example) {
	for _, it := range list {
		if it.Error != "" {
			one := store.ErrorCount{Error: it.Error, Count: store.Count{N: 1, More: more}}
			examples = append(examples, example{one, store.ErrorGroup(it.Error)})
		}
	}
	return examples
}

// byKind adds up errors by the patterns of their first lines. A row keeps the other lines of its first error, for the index.
func byKind(examples []example) (rows []store.ErrorCount) {
	lines := make([]string, len(examples))
	for i, e := range examples {
		lines[i] = errortext.FirstLine(e.Error)
	}
	patterns := errortext.Patterns(lines)
	places := make(map[[2]string]int)
	for i, e := range examples {
		pattern := patterns[lines[i]]
		key := [2]string{e.group, pattern}
		if _, known := places[key]; !known {
			places[key] = len(rows)
			if pattern != lines[i] && !isInGroup(pattern, lines[i]) {
				pattern = errortext.FirstLine(e.group)
			}
			rows = append(rows, store.ErrorCount{Error: strings.Replace(e.Error, lines[i], pattern, 1)})
		}
		row := &rows[places[key]]
		row.N += e.N
		row.More = row.More || e.More
	}
	slices.SortFunc(rows, func(a, b store.ErrorCount) int { return cmp.Or(b.N-a.N, strings.Compare(a.Error, b.Error)) })
	return rows
}

// isInGroup reports whether the store's index finds text by its pattern. It does not if a part of a UUID has no digit.
func isInGroup(pattern, text string) bool {
	q := Executions{ListQuery: store.ListQuery{Error: pattern}}.WithPattern()
	return store.ErrorGroup(q.Error) == store.ErrorGroup(text)
}
