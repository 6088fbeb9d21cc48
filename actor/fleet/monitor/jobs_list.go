package monitor

import (
	"encoding/json"
	"errors"
	"html/template"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/timeline"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// listFilters are the names of the values that select the rows of the list of jobs and runs.
var listFilters = []string{"state", "definition", "prefix", "parent", "since", "cause", "label", "q", "undo"}

// listOfJobs is the view of jobs and runs.
type listOfJobs struct {
	joblist.Page
	Items       []jobItem
	Tabs        []tab
	Definitions []string
	// Named is the execution whose id is the text of a search, and Handlers the address of the records and handlers that it finds.
	Named    string
	Handlers template.URL
	// ByKeys has the keys through which it finds records.
	ByKeys []linkedText
	// Buttons act on all its pages.
	Buttons []choice
	// IsNarrowed tells that it has filters which the counts of the tabs do not know.
	IsNarrowed bool

	beside url.Values // the filters of Handlers or of ByKeys, if those have only one address
}

// tab leads to the rows in a state, or to all.
type tab struct {
	State     jobrows.State
	Count     store.Count
	Link      template.URL
	IsCurrent bool
}

type jobItem struct {
	joblist.Row
	Labels map[string]string // those that may be shown
}

// search answers the box of each page with the list. If that has nothing but one id, it goes there.
func (r *request) search(w http.ResponseWriter) error {
	r.hintAtIgnored([]string{"search"})
	text := r.Get("search")
	r.values = url.Values{"view": {"list"}, "q": {strings.TrimSpace(text)}, "search": {text}, "part": r.values["part"]}
	return r.listJobs(w)
}

// jobQuery returns the rows that the request selects. An age counts back from now.
func (r *request) jobQuery(now time.Time) (q joblist.Query, err error) {
	q = joblist.Query{
		Definition: r.Get("definition"),
		Prefix:     r.Get("prefix"),
		Parent:     r.Get("parent"),
		Cause:      r.Get("cause"),
		Search:     strings.TrimSpace(r.Get("q")),
		Show:       r.shower(),
		Undo:       r.Get("undo"),
	}
	if text := r.Get("state"); text != "" {
		for state := range strings.SplitSeq(text, ",") {
			q.States = append(q.States, jobrows.State(state))
		}
	}
	if q.Labels, err = r.labels(); err != nil {
		return q, err
	}
	if text := r.Get("since"); text != "" {
		if q.Since, err = selection.ParseCutoff(text, now); err != nil {
			return q, badRequest("The time “%s” cannot be used: %v.", text, err)
		}
	}
	return q, nil
}

// readJobs returns the page that the request names, with its query.
func (r *request) readJobs(now time.Time) (joblist.Query, joblist.Page, error) {
	q, err := r.jobQuery(now)
	if err != nil {
		return q, joblist.Page{}, err
	}
	q.Limit, q.Cursor = pageSize, r.Get("after")
	page, err := joblist.Read(r.Context(), r.h.fleet.Store().Sync(), q)
	return q, page, err
}

func (r *request) listJobs(w http.ResponseWriter) error {
	if err := r.checkFilters(listFilters); err != nil {
		return err
	}
	r.hintAtIgnored(append([]string{"search"}, listFilters...))
	r.hintAtJobFilters()
	q, page, err := r.readAsMeant(time.Now())
	if err != nil {
		return err
	}
	if err := r.offerUndo(); err != nil {
		return err
	}
	census, err := r.countJobs()
	if err != nil {
		return err
	}
	l := listOfJobs{Page: page, Definitions: slices.Sorted(maps.Keys(census))}
	var stranded joblist.Stranded
	for i := range page.Rows {
		if err := stranded.Mark(r.Context(), r.h.fleet.Store().Sync(), &page.Rows[i]); err != nil {
			return err
		}
		row := page.Rows[i]
		l.Items = append(l.Items, jobItem{Row: row, Labels: r.visible(row.Definition, row.LabelValues())})
	}
	if q.Search != "" && q.Cursor == "" {
		if err := r.lookBesideJobs(&l, q.Search, census); err != nil {
			return err
		}
		if err := r.lookByKeys(&l, q.Search); err != nil {
			return err
		}
		hasOthers := l.Handlers != "" || len(l.ByKeys) > 0 || slices.ContainsFunc(page.Rows, func(row joblist.Row) bool { return row.ID != l.Named })
		if isFromBox := r.values.Has("search"); isFromBox && l.Named != "" && !hasOthers {
			return r.goTo(w, url.Values{"id": {l.Named}})
		}
		if r.values.Has("search") && l.beside != nil && len(page.Rows) == 0 && !page.Stopped {
			return r.goTo(w, l.beside)
		}
	}
	if r.Get("undo") != "" && len(page.Rows) == 0 && q.Cursor == "" && !page.Stopped {
		r.Hints = append(r.Hints, hint{Text: nothingToUndo})
	}
	counts := census.Sum()
	if q.Definition != "" {
		counts = census[q.Definition]
		if counts == nil {
			r.Note = "No job or run has the definition " + strconv.Quote(q.Definition) + words.DidYouMean(q.Definition, l.Definitions) + "."
			l.Definitions = append(l.Definitions, q.Definition)
		}
	}
	l.Tabs, l.Buttons = r.tabsOf(counts, q), buttonsFor(q, page)
	l.IsNarrowed = q.Search+q.Prefix+q.Parent+q.Cause+q.Undo+r.Get("label") != "" || !q.Since.IsZero()
	r.Title, r.Page, r.Body = "Jobs", "list", l
	return r.show(w, http.StatusOK, "list.html")
}

func (r *request) tabsOf(counts joblist.Counts, q joblist.Query) (tabs []tab) {
	for _, state := range append([]jobrows.State{""}, joblist.States...) {
		t := tab{State: state, Count: counts[state], IsCurrent: slices.Contains(q.States, state)}
		t.Link = link("view", "list", "state", state, "definition", q.Definition, "prefix", q.Prefix, "parent", q.Parent, "since", r.Get("since"), "label", r.Get("label"), "q", q.Search)
		if state == "" {
			t.Count, t.IsCurrent = counts.All(), len(q.States) == 0
		}
		if isRare := state == joblist.Suspended; !isRare || t.Count.N > 0 || t.IsCurrent {
			tabs = append(tabs, t)
		}
	}
	return tabs
}

// lookBesideJobs finds what the box finds that is no job or run.
func (r *request) lookBesideJobs(l *listOfJobs, text string, census joblist.CountsByDefinition) error {
	switch _, err := selection.ByID(r.Context(), r.h.fleet, text); {
	case err == nil:
		l.Named = text
	case !errors.Is(err, store.ErrNotFound) && !errors.Is(err, store.ErrInvalid):
		return err
	}
	q, filter := store.ListQuery{IDPrefix: text, Limit: pageSize}, "prefix"
	value := text
	if asLabels := joblist.AsLabels(text); parseLabels(asLabels) != nil {
		q.IDPrefix, q.Labels = "", parseLabels(asLabels)
		filter, value = "label", asLabels
	}
	page, err := r.h.fleet.Store().Sync().List(r.Context(), q)
	if errors.Is(err, store.ErrInvalid) { // no execution can have it
		return nil
	}
	if slices.ContainsFunc(page.Items, func(it store.Summary) bool { return census[it.DefinitionID] == nil && it.ID != text }) {
		l.Handlers = link("view", "executions", filter, value)
		l.beside = url.Values{"view": {"executions"}, filter: {value}}
	}
	return err
}

func mayBeRetried(state jobrows.State) bool {
	return state == jobrows.Parked || state == jobrows.Retrying || state == jobrows.Failed
}

// CanRetry reports whether the row has a button for that.
func (it jobItem) CanRetry() bool { return mayBeRetried(it.State) && it.NoRetry == "" }

// CanRerun reports whether the row's job can be enqueued again.
func (it jobItem) CanRerun() bool { return jobaction.CanRerun(it.Row) }

// CanRerun reports whether any job on the page can be enqueued again.
func (l listOfJobs) CanRerun() bool { return slices.ContainsFunc(l.Items, jobItem.CanRerun) }

// Link returns the address of its page.
func (it jobItem) Link() template.URL {
	if it.IsRun {
		return link("id", it.ID)
	}
	return link("id", it.ID, "shown", it.mark())
}

// Tick returns the value of its checkbox.
func (it jobItem) Tick() string { return tickOf(it.Row).String() }

// Tries returns its attempts, as in "3 of 25", or "" if it has had none.
func (it jobItem) Tries() string {
	switch {
	case it.AttemptsLeft > 0:
		return words.Thousands(it.Attempts) + " of " + words.Thousands(it.Attempts+it.AttemptsLeft)
	case it.Attempts > 0:
		return words.Thousands(it.Attempts)
	}
	return ""
}

// Duration returns how long a run or the last attempt of a job took, or has taken so far, or "".
func (it jobItem) Duration() string {
	switch {
	case it.IsRun && it.FinishedAt.IsZero():
		return timeline.Duration(time.Since(it.SentAt))
	case it.IsRun:
		return timeline.Duration(it.FinishedAt.Sub(it.SentAt))
	case it.BeganAt.IsZero():
		return ""
	case it.State == jobrows.Running:
		return words.Short(time.Since(it.BeganAt))
	}
	return timeline.Duration(it.Took)
}

// member is one of an input. A value that is no object has no name.
type member struct{ Name, Value string }

// Preview returns the beginning of its input.
func (it jobItem) Preview() []member { return preview(it.Input) }

func preview(data json.RawMessage) (members []member) {
	const longName, longValue, longPreview = 40, 80, 200
	plain := func(text string, most int) string {
		if strings.HasPrefix(text, `"`) && json.Valid([]byte(text)) {
			text = jsontext.Unquote(text)
		}
		return errortext.Storable(text, most)
	}
	object, err := store.ParseObject(string(data))
	if len(data) == 0 {
		return nil
	} else if err != nil {
		return []member{{Value: plain(string(data), longPreview)}}
	}
	length := 0
	for name, value := range jsontext.Parts(object.Raw()) {
		m := member{plain(name, longName), plain(value, longValue)}
		members = append(members, m)
		length += len(m.Name) + len(m.Value) + 1
		if length > longPreview {
			break
		}
	}
	return members
}
