package monitor

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// pageSize is how many rows a page has.
const pageSize = 50

// searched is how many executions a page reads in search of a step.
const searched = 10_000

// executionList is the view of many executions.
type executionList struct {
	Items       []store.Summary
	Standings   map[string]selection.Standing
	Expiries    map[string]time.Time
	Total       store.Count
	Definitions []string
	Next        string
	Actions     []fleet.Action
	CanSend     bool
	LacksWorker bool   // the page has only records that no worker handles
	Missing     string // what the list may lack
}

func (r *request) executions(w http.ResponseWriter) error {
	r.hintAtIgnored(filters)
	r.hintAtSpaces(filters)
	q, err := r.query()
	if err != nil {
		return err
	}
	r.hintAtJobs(q.Jobs(r.Context(), r.h.fleet))
	l := executionList{Actions: q.Offered()}
	l.CanSend = q.DefinitionID != "" && slices.Contains(l.Actions, fleet.ActionSuspend)
	q = q.WithQueued()
	q.MaxRead = searched
	counted := q
	if r.Get("when") == "" {
		counted.MovedSince = time.Time{} // it only orders them, which would read every queued event
	}
	if l.Total, err = counted.Count(r.Context(), r.h.fleet, lookedAt); err != nil {
		return err
	}
	q.Limit, q.Cursor = pageSize, r.Get("after")
	page, missing, err := q.Glance(r.Context(), r.h.fleet, lookedAt)
	if err != nil {
		return err
	}
	l.Items, l.Next, l.Missing = page.Items, page.Next, missing
	if l.Standings, err = selection.Standings(r.Context(), r.h.fleet, l.Items); err != nil {
		return err
	}
	if l.Expiries, err = r.expiries(l.Items); err != nil {
		return err
	}
	if l.Definitions, err = r.definitions(); err != nil {
		return err
	}
	isWork := func(it store.Summary) bool { return !l.Standings[it.ID].IsRecord() }
	l.LacksWorker = len(l.Items) > 0 && !slices.ContainsFunc(l.Items, isWork)
	r.Title, r.Page, r.Body = "Executions", "executions", l
	return r.show(w, http.StatusOK, "executions.html")
}

func (r *request) expiries(list []store.Summary) (map[string]time.Time, error) {
	return tables.Labels{Store: r.h.fleet.Store().Sync()}.Expiries(r.Context(), oncall.IDs(list))
}

// definitions returns the names to choose from.
func (r *request) definitions() ([]string, error) {
	o, err := r.h.recent.get(r.Context(), time.Minute, r.h.look)
	if d := r.Get("definition"); err == nil && d != "" && !slices.ContainsFunc(o.Status, func(s fleet.Status) bool { return s.DefinitionID == d }) {
		o, err = r.h.recent.get(r.Context(), keptFor, r.h.look) // it may be new
	}
	if err != nil {
		return nil, err
	}
	var names []string
	for _, s := range o.Status {
		names = append(names, s.DefinitionID)
	}
	if d := r.Get("definition"); d != "" && !slices.Contains(names, d) {
		r.Note = "There is no definition " + strconv.Quote(d) + words.DidYouMean(d, names) + "."
		names = append(names, d)
	}
	return names, nil
}

// failedEvents returns the events that the request selects, the latest first.
func (r *request) failedEvents(limit int) (seqs []int64, groups []tables.FailedGroup, more bool, err error) {
	q, err := r.eventQuery()
	if err != nil {
		return nil, nil, false, err
	}
	q.Limit, q.ByText = limit, true
	groups, more, err = tables.Inbox{Store: r.h.fleet.Store().Sync()}.FailedEvents(r.Context(), q)
	seqs = selection.Seqs(groups)
	slices.Reverse(seqs)
	return seqs, groups, more, err
}

// eventList is the view of events that have failed.
type eventList struct {
	Items       []store.InboxEntry
	Refused     control.Refusals // of a retry
	Total       store.Count
	Looked      int // at so many events
	Definitions []string
	Next        string
	Retrying    bool
	Runs        int // that retry a step, which is no event
}

func (r *request) events(w http.ResponseWriter) error {
	r.hintAtIgnored(eventFilters)
	r.hintAtSpaces(eventFilters)
	most := lookedAt
	if r.Get("error")+r.Get("prefix") != "" {
		most *= 10 // others stand between them
	}
	seqs, _, more, err := r.failedEvents(most)
	if err != nil {
		return err
	}
	l := eventList{Total: store.Count{N: len(seqs), More: more}, Looked: most, Retrying: r.Get("state") == "retrying"}
	if after, _ := strconv.ParseInt(r.Get("after"), 10, 64); after > 0 {
		seqs = slices.DeleteFunc(seqs, func(seq int64) bool { return seq >= after })
	}
	if len(seqs) > pageSize {
		seqs, l.Next = seqs[:pageSize], strconv.FormatInt(seqs[pageSize-1], 10)
	}
	if len(seqs) > 0 {
		l.Items, err = tables.Inbox{Store: r.h.fleet.Store().Sync()}.Outlines(r.Context(), seqs, !l.Retrying)
		if err != nil {
			return err
		}
	}
	if l.Refused, err = r.refusedRetries(l.Items); err != nil {
		return err
	}
	if l.Definitions, err = r.definitions(); err != nil {
		return err
	}
	if l.Retrying {
		o, err := r.h.recent.get(r.Context(), keptFor, r.h.look)
		if err != nil {
			return err
		}
		for _, s := range o.Status {
			if d := r.Get("definition"); d == "" || d == s.DefinitionID {
				l.Runs += oncall.RetryingRuns(&s)
			}
		}
	}
	r.Title, r.Page, r.Body = "Failed events", "events", l
	return r.show(w, http.StatusOK, "events.html")
}

// refusedRetries returns the parked events among some for which a retry would be refused.
func (r *request) refusedRetries(events []store.InboxEntry) (control.Refusals, error) {
	var seqs []int64
	for _, e := range events {
		if lifecycle.IsParkedMessage(&e) {
			seqs = append(seqs, e.Seq)
		}
	}
	return hidden.Of(r.h.fleet).Operator().RefusalsOfReplay(r.Context(), seqs)
}

// find goes to the execution with an id, or to those with a label or whose ids begin with it.
func (r *request) find(w http.ResponseWriter) error {
	text := strings.TrimSpace(r.Get("find"))
	if text == "" {
		return r.goTo(w, nil)
	}
	if strings.Contains(text, "=") {
		if there, err := r.h.fleet.Store().Sync().LoadMany(r.Context(), text); !errors.Is(err, store.ErrInvalidData) && (err != nil || there[0] == nil) {
			return r.goTo(w, url.Values{"view": {"executions"}, "label": {text}})
		}
	}
	if _, err := selection.ByID(r.Context(), r.h.fleet, text); errors.Is(err, store.ErrNotFound) {
		q := selection.Executions{ListQuery: store.ListQuery{IDPrefix: text}}.WithQueued()
		if n, err := q.Count(r.Context(), r.h.fleet, 1); err != nil {
			return err
		} else if n.N > 0 || q.Jobs(r.Context(), r.h.fleet) != nil {
			return r.goTo(w, url.Values{"view": {"executions"}, "prefix": {text}})
		}
	}
	return r.goTo(w, url.Values{"id": {text}})
}

// keep returns the values with these names.
func (r *request) keep(names []string) url.Values {
	v := make(url.Values)
	for _, name := range names {
		if text := r.Get(name); text != "" {
			v.Set(name, text)
		}
	}
	return v
}

// Selected returns what selects the rows of the list, for the forms that change them.
func (r *request) Selected() url.Values {
	switch r.Get("view") {
	case "events":
		return r.keep(eventFilters)
	case "list":
		return r.keep(listFilters)
	}
	return r.keep(filters)
}

// Place returns what leads back to this page of the list of jobs.
func (r *request) Place() url.Values { return r.keep(append([]string{"after"}, listFilters...)) }

// First returns the address of the list's first page.
func (r *request) First() string { return r.After("") }

// After returns the address of the page that begins behind a place in the list.
func (r *request) After(place string) string {
	v := r.Selected()
	v.Set("view", r.Get("view"))
	if place != "" {
		v.Set("after", place)
	}
	return "?" + v.Encode()
}
