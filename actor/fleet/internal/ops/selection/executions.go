// Package selection turns what an operator types into executions and events. The CLI and the web UI
// share it, so that a filter means the same in both.
package selection

import (
	"cmp"
	"context"
	"errors"
	"regexp"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

// Executions selects executions. Its Error is stricter than the store's index, which ignores every
// number: status codes must agree too.
type Executions struct {
	store.ListQuery
	// Exact requires Error to be the execution's error to the letter.
	Exact bool

	// MaxRead ends a search for a step after about so many executions, however few have matched. 0 is no end.
	MaxRead int

	named      []store.Status // that an operator has named
	contains   string
	pattern    string // from which Error was made
	step       string
	state      State
	onlyHeldUp bool // of those that are running

	// withOthers is the filter of which [Executions.OnlyRuns] has made this one, or nil.
	withOthers *Executions

	ownError      bool // it does not look at the errors that others quote
	impliedStatus bool // nobody has named the statuses
	keepsRecords  bool // also those that no worker handles at the moment
	withJobs      bool // a message or a mend is for the events of an id, whether or not they belong to a job
}

// WithPattern returns q with an Error in which a # may stand for a word: see [errortext.Matches].
func (q Executions) WithPattern() Executions {
	if !q.Exact {
		// The store's index takes a script without spaces for one word with its digits, so it needs a digit there.
		q.pattern = q.Error
		for amidLetters.MatchString(q.Error) { // Two matches may share a letter.
			q.Error = amidLetters.ReplaceAllString(q.Error, "${1}0${2}${3}")
		}
	}
	return q
}

// amidLetters matches a # that stands for a word beside a letter outside ASCII.
var amidLetters = regexp.MustCompile(`([^\PL\x00-\x7f])#([^#0-9A-Za-z]|$)|#([^\PL\x00-\x7f])`)

// errorFilter returns the Error as the operator has given it.
func (q Executions) errorFilter() string { return cmp.Or(q.pattern, q.Error) }

// matchesError compares the first lines. The store's index compares the others.
func (q Executions) matchesError(text string) bool {
	filter := q.errorFilter()
	return errortext.Equal(filter, text) || !q.Exact && errortext.Selects(errortext.FirstLine(filter), text)
}

// In narrows q to the statuses that an operator has named; nil keeps all.
func (q Executions) In(statuses []store.Status) Executions {
	q.Status, q.named = statuses, statuses
	return q
}

// Containing narrows q to errors that have part in them, ignoring case; "" changes nothing. No index
// helps with that, so the statuses default to those in which a fleet's executions have errors.
func (q Executions) Containing(part string) Executions {
	q.contains = part
	if part != "" && q.Status == nil {
		q.Status, q.onlyHeldUp = []store.Status{store.StatusRunning, store.StatusFailed, store.StatusSuspended, store.StatusCancelled}, true
		q.impliedStatus = true
	}
	return q
}

// WithQueued lets q select queued executions too, unless it names statuses, or has a filter that they cannot meet.
func (q Executions) WithQueued() Executions {
	queuedMayMatch := q.Error == "" && len(q.Labels) == 0 && q.FinishedBefore.IsZero()
	if q.Status == nil && queuedMayMatch {
		q.Status = append(slices.Clone(record.StoredStatuses), fleet.StatusQueued)
	}
	return q
}

// For returns what q selects for an action. Work that has not begun is deleted only if its status is named.
func (q Executions) For(a fleet.Action) Executions {
	if a != fleet.ActionDelete {
		q = q.WithQueued()
	}
	q.ListQuery = a.Narrow(q.ListQuery)
	return q
}

// HasQueued reports whether q selects executions that wait for their first event.
func (q Executions) HasQueued() bool { return slices.Contains(q.Status, fleet.StatusQueued) }

// PageSize returns how many to ask for at a time. Each page with queued executions goes through the backlog.
func (q Executions) PageSize() int {
	if q.HasQueued() {
		return 50_000
	}
	return 1000
}

var errQueuedByError = &store.InvalidError{Field: "Error", Reason: "cannot select queued executions: look for their parked or retrying events"}

// Refined reports whether q may select other executions than its ListQuery.
func (q Executions) Refined() bool {
	return q.isSearch() || q.refinesError()
}

// isSearch reports whether q looks for what no index has, so that many pages may hold few matches.
func (q Executions) isSearch() bool {
	return q.contains != "" || q.hasPosition() || q.seeksCauses()
}

func (q Executions) refinesError() bool {
	return q.Error != "" && (q.Exact || q.errorFilter() != store.ErrorGroup(q.Error))
}

// List is [fleet.Fleet.List] for q, whose Limit must be set. Only the last page can be empty, unless MaxRead
// ends it, and one of a search can have up to twice the Limit.
func (q Executions) List(ctx context.Context, f *fleet.Fleet) (store.Page, error) {
	var found []store.Summary
	limit := q.Limit
	if q.hasPosition() {
		q.Limit = max(limit, searchPage)
	}
	for read := q.Limit; ; read += q.Limit {
		page, err := q.page(ctx, f)
		if len(page.Items) > limit && q.Limit > limit { // they are not rare
			q.Limit = limit
			continue
		}
		found = append(found, page.Items...)
		atEnd := err != nil || page.Next == ""
		enough := len(found) >= limit || len(found) > 0 && !q.isSearch()
		if atEnd || enough || q.hasRead(read) {
			return store.Page{Items: found, Next: page.Next}, err
		}
		q.Cursor = page.Next
	}
}

// Glance is List for people who wait. A list by time looks at about so many events of each definition for queued
// executions. The remark says so if there are more, and is empty otherwise.
func (q Executions) Glance(ctx context.Context, f *fleet.Fleet, events int) (page store.Page, remark string, err error) {
	if !q.HasQueued() || q.Refined() {
		page, err = q.List(ctx, f)
		return page, "", err
	}
	for {
		page, missed, err := q.glance(ctx, f, events)
		if err == nil {
			page.Items, err = q.withoutStoredJobs(ctx, f, page.Items)
		}
		if missed {
			remark = "Queued executions may be missing: only " + words.Thousands(events) + " waiting events of each definition were read."
		}
		if q.Cursor = page.Next; err != nil || len(page.Items) > 0 || q.Cursor == "" {
			return page, remark, err
		}
		q.Limit = min(2*q.Limit, q.PageSize()) // each page goes through the backlog
	}
}

// searchPage is how many executions a search for a step reads at a time.
const searchPage = 500

func (q Executions) hasRead(n int) bool {
	return q.hasPosition() && q.MaxRead > 0 && n >= q.MaxRead
}

func (q Executions) page(ctx context.Context, f *fleet.Fleet) (store.Page, error) {
	if q.contains != "" && q.HasQueued() {
		return store.Page{}, errQueuedByError
	}
	page, err := q.stored(ctx, f)
	if err == nil {
		page.Items, err = q.withoutStoredJobs(ctx, f, page.Items)
	}
	if err != nil || !q.Refined() {
		return page, err
	}
	kept := page.Items[:0]
	for _, it := range page.Items {
		if !q.selectsPosition(&it) {
			continue
		}
		text := it.Error
		if mayBeCut(text) && q.needsWholeError(text) {
			x, err := f.Store().Load(ctx, it.ID).Await(ctx)
			if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrInvalidData) {
				continue // an unreadable value never matches
			}
			if err != nil {
				return store.Page{}, err
			}
			text = x.Error
		}
		if q.keepsError(text) {
			kept = append(kept, it)
		}
	}
	page.Items = kept
	return page, nil
}

// needsWholeError reports whether the beginning of an error is too little to tell whether q selects it.
func (q Executions) needsWholeError(beginning string) bool {
	if q.contains != "" || q.refinesError() {
		return true
	}
	return q.seeksCauses() && record.Causes(beginning) != nil
}

// keepsError reports whether an error that the store's index has found matches.
func (q Executions) keepsError(text string) bool {
	if causes := record.Causes(text); causes != nil && q.seeksCauses() {
		return slices.ContainsFunc(causes, q.isError) && errortext.Contains(text, q.contains)
	}
	return (!q.refinesError() || q.isError(text)) && errortext.Contains(text, q.contains)
}

func (q Executions) isError(text string) bool {
	if !q.refinesError() {
		return store.ErrorGroup(errortext.FirstLine(text)) == q.Error || store.ErrorGroup(text) == q.Error || q.matchesError(text)
	}
	return q.matchesError(text)
}

// stillSelects reports whether q selects an execution that has moved since it was listed, leaving labels aside.
func (q Executions) stillSelects(listed *store.Summary, x *store.Execution) bool {
	at := record.PositionIn(x)
	if q.hasPosition() && at.Since.After(record.PositionOf(listed).Since) { // it has left, and come back in a loop
		return false
	}
	now := store.Summary{DefinitionID: x.DefinitionID, Status: x.Status, ActivePath: x.ActivePath, Error: x.Error, Version: x.Version}
	if !q.NotMovedSince.IsZero() || !q.allows(x.Status) || !q.selectsPosition(&now) {
		return false
	}
	inGroup := q.Error == "" || store.ErrorGroup(q.Error) == store.ErrorGroup(x.Error)
	mayQuote := q.seeksCauses() && record.Causes(x.Error) != nil
	return (inGroup || mayQuote) && q.keepsError(x.Error)
}

// summaryError is the length at which a [store.Summary] cuts an error.
const summaryError = 200

// Find is [fleet.Fleet.Find] for q.
func (q Executions) Find(ctx context.Context, f *fleet.Fleet, limit int) (found []store.Summary, more bool, err error) {
	seen := make(map[string]bool)
	q.Cursor, q.Limit = "", min(q.PageSize(), max(limit, 999)+1)
	for read := q.Limit; ; read += q.Limit {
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
		if q.Cursor = page.Next; q.Cursor == "" || q.hasRead(read) {
			return found, q.Cursor != "", nil
		}
	}
}

// Count counts the executions that q selects, up to limit.
func (q Executions) Count(ctx context.Context, f *fleet.Fleet, limit int) (store.Count, error) {
	q.Limit, q.NewestFirst = limit, false
	if !q.Refined() {
		stored := q.ListQuery
		stored.Status = slices.DeleteFunc(slices.Clone(q.Status), func(s store.Status) bool { return s == fleet.StatusQueued })
		mayDiffer := q.HasQueued() || q.allows(store.StatusRunning) && q.FinishedBefore.IsZero() // by first events, or by stored jobs
		if n, err := f.Count(ctx, stored); err != nil || n.More || !mayDiffer {
			return n, err
		}
	}
	found, more, err := q.Find(ctx, f, limit)
	return store.Count{N: len(found), More: more}, err
}

// Errors counts the executions that q selects by their kind of error, the largest first. The counts stop at 1,000.
func (q Executions) Errors(ctx context.Context, f *fleet.Fleet) ([]store.ErrorCount, error) {
	examples, err := q.errorExamples(ctx, f)
	return byKind(examples), err
}

// errorExamples returns what [byKind] adds up.
func (q Executions) errorExamples(ctx context.Context, f *fleet.Fleet) ([]example, error) {
	if q.HasQueued() {
		return nil, errQueuedByError
	}
	groups, err := q.errorGroups(ctx, f)
	if err != nil {
		return nil, err
	}
	return q.examplesOf(ctx, f, groups)
}

// errorGroups is [store.Store.Errors] for q.
func (q Executions) errorGroups(ctx context.Context, f *fleet.Fleet) ([]store.ErrorCount, error) {
	q.Limit, q.NewestFirst = 1000, false
	counts, err := f.Store().Sync().Errors(ctx, q.ListQuery)
	if err != nil || !q.Refined() {
		return counts, err
	}
	if q.Error != "" { // they are one group
		counts = append(counts, store.ErrorCount{})[:1]
		counts[0].Error = q.errorFilter()
	}
	for i := range counts {
		group := q
		group.Error, group.ownError = cmp.Or(q.Error, counts[i].Error), q.Error == ""
		if counts[i].Count, err = group.Count(ctx, f, q.Limit); err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(counts, func(a, b store.ErrorCount) int { return b.N - a.N })
	return slices.DeleteFunc(counts, func(c store.ErrorCount) bool { return c.N == 0 }), nil
}
