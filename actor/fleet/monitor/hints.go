package monitor

import (
	"html/template"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

// A list must not pass for the answer to a question that it has not understood. The meaning of a filter never changes,
// since buttons act on what it selects. So this file only adds hints, and leads to other filters.

// hint is a remark above a list. It may end with a link.
type hint struct {
	Text     string
	LinkText string
	Link     template.URL
}

// notFilters are the names in an address that select no rows.
var notFilters = []string{"view", "after", "part", "typed", "did", "n", "left", "new", "risk", "unrecorded"}

// hintAtIgnored names the values in the address that are not among the filters of its list.
func (r *request) hintAtIgnored(known []string) {
	var ignored []string
	for _, name := range slices.Sorted(maps.Keys(r.values)) {
		hasValue := slices.ContainsFunc(r.values[name], func(value string) bool { return value != "" })
		if hasValue && !slices.Contains(known, name) && !slices.Contains(notFilters, name) {
			ignored = append(ignored, "“"+name+"”")
		}
	}
	if len(ignored) > 0 {
		r.Hints = append(r.Hints, hint{Text: "This list and its buttons ignore " + strings.Join(ignored, " and ") + " in the address."})
	}
}

// hintAtJobFilters offers the filters of the list of jobs that correspond to those of the list of executions.
func (r *request) hintAtJobFilters() {
	meant := r.keep(listFilters)
	status := strings.ToLower(r.Get("status"))
	if slices.Contains(joblist.States, jobrows.State(status)) && !meant.Has("state") {
		meant.Set("state", status)
		r.Hints = append(r.Hints, hint{Text: "Jobs have a state instead of a status.", LinkText: "Filter that way", Link: linkTo("list", meant)})
	}
}

// hintAtJobs leads to the jobs that a filter of executions matches but does not select. q may be nil.
func (r *request) hintAtJobs(q *joblist.Query) {
	if q == nil {
		return
	}
	jobs := r.keep([]string{"definition", "prefix", "parent", "label"})
	jobs.Set("state", q.StateList())
	var lacking []string
	if what, age, _ := strings.Cut(r.Get("when"), " "); what == "since" {
		jobs.Set("since", age)
	} else if what != "" {
		lacking = append(lacking, what+" time")
	}
	if r.Get("error") != "" {
		lacking = append(lacking, "error")
	}
	h := hint{Text: "This list and its buttons leave out jobs that have not ended.", LinkText: "See those jobs"}
	if len(lacking) > 0 {
		jobs.Set("q", q.Error) // A search also finds these words in other places.
		h.Text += " The list of jobs cannot filter by " + strings.Join(lacking, " or ") + " in the same way, so its buttons may change other jobs too."
		h.LinkText = "Look for them in a wider list"
	}
	h.Link = linkTo("list", jobs)
	r.Hints = append(r.Hints, h)
}

// hintAtSpaces is for the lists of executions and events. An id may have spaces, so they count in a filter.
func (r *request) hintAtSpaces(known []string) {
	meant := r.keep(known)
	if trimIDs(meant) {
		r.Hints = append(r.Hints, hint{Text: "The spaces around an id or a prefix count as a part of it.", LinkText: "Filter without them", Link: linkTo(r.Get("view"), meant)})
	}
}

// trimIDs removes the spaces around the ids in some filters, and reports whether there were any.
func trimIDs(filters url.Values) (hasChanged bool) {
	for _, name := range []string{"prefix", "parent", "execution"} {
		if trimmed := strings.TrimSpace(filters.Get(name)); trimmed != filters.Get(name) {
			filters.Set(name, trimmed)
			hasChanged = true
		}
	}
	return hasChanged
}

// readAsMeant returns the first page of the list of jobs. If the filters have punctuation or spaces that hide some jobs,
// it offers the filters without them. If they were just typed and match nothing, it replaces them, in the page's forms too.
func (r *request) readAsMeant(now time.Time) (joblist.Query, joblist.Page, error) {
	q, page, err := r.readJobs(now)
	if err != nil || q.Cursor != "" {
		return q, page, err
	}
	meant := *r
	meant.values = maps.Clone(r.values)
	hasSpaces := trimIDs(meant.values)
	plain, hasPunctuation := joblist.WithoutPunctuation(q.Search)
	if !hasSpaces && !hasPunctuation {
		return q, page, nil
	}
	meant.values.Set("q", plain)
	meantQuery, meantPage, err := meant.readJobs(now)
	if err != nil {
		return q, page, err
	}
	wasTyped := r.values.Has("search") || r.values.Has("typed")
	// Without its punctuation, a field or a phrase would select other jobs than were asked for.
	isInVain := wasTyped && len(page.Rows) == 0 && !joblist.IsExact(q.Search)
	// Only the first page is read both ways, so a search for older jobs has to continue with the filters that were meant.
	mayFindOlder := isInVain && meantPage.Stopped
	if len(meantPage.Rows) <= len(page.Rows) && !mayFindOlder {
		return q, page, nil
	}
	what := "the quotes and punctuation"
	if hasSpaces && hasPunctuation {
		what = "the spaces and punctuation"
	} else if hasSpaces {
		what = "the spaces around the id"
	}
	if isInVain && !r.isID(q.Search) {
		none := "Nothing matches"
		if page.Stopped {
			none = "No recent job matches"
		}
		r.values = meant.values
		r.Hints = append(r.Hints, hint{Text: none + " what you typed, so this list leaves out " + what + "."})
		return meantQuery, meantPage, nil
	}
	if len(meantPage.Rows) > len(page.Rows) {
		r.Hints = append(r.Hints, hint{Text: "Other jobs match without " + what + ".", LinkText: "Show them", Link: linkTo("list", meant.keep(listFilters))})
	}
	return q, page, nil
}

// isID reports whether a search is known to be the id of an execution. The punctuation is then a part of that id.
func (r *request) isID(search string) bool {
	_, err := selection.ByID(r.Context(), r.h.fleet, search)
	return err == nil
}

// linkTo is [link] for a view with some filters.
func linkTo(view string, filters url.Values) template.URL {
	pairs := []any{"view", view}
	for name := range filters {
		pairs = append(pairs, name, filters.Get(name))
	}
	return link(pairs...)
}
