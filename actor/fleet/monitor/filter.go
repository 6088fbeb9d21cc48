package monitor

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// The names of the values that select executions, and of those that select events.
var (
	filters      = []string{"definition", "status", "label", "error", "match", "parent", "prefix", "when", "at", "order", "step", "state"}
	eventFilters = []string{"state", "definition", "execution", "prefix", "error", "match"}
)

func badRequest(format string, args ...any) error {
	return &refusal{http.StatusBadRequest, fmt.Sprintf(format, args...)}
}

// checkForm refuses a change with a field that would be ignored, which could select more than was
// meant. The forms of the web UI send no such field.
func (r *request) checkForm(d *deed) error {
	var known []string
	switch {
	case d.thing == "limit":
		return r.checkLimitForm()
	case slices.Contains(listDeeds, *d):
		known = listFilters
	case d.thing == "job":
		return r.checkTickedForm()
	case d.thing == "definition":
		known = []string{"definition"}
		if !r.values.Has("definition") {
			return badRequest("No definition was named.")
		}
	case d.thing == "message":
		known = append([]string{"seq", "id"}, outboxFilters...) // the others name the view to return to
	case d.thing == "event" && r.values.Has("seq"):
		known = append([]string{"seq", "id"}, eventFilters...) // the others name the view to return to
	case d.thing == "event":
		known = eventFilters
	case r.values.Has("id"):
		known = []string{"id"}
	default:
		known = filters
	}
	for _, name := range slices.Sorted(maps.Keys(r.values)) {
		isInput := slices.Contains(inputs, name) && (name == "rate" || d.Do == "send")
		switch {
		case name == "do" || name == "sure" || name == "most":
		case name == "counted" && (d.thing == "execution" || slices.Contains(listDeeds, *d)):
		case name == "accept-loss" && d.Do == "retry-list":
		case isInput && len(r.values[name]) == 1:
		case !slices.Contains(known, name):
			return badRequest("The field “%s” does not apply here. Nothing was changed.", name)
		case slices.Contains(r.values[name], ""):
			return badRequest("The field “%s” is empty. Nothing was changed.", name)
		}
	}
	for name := range r.URL.Query() {
		if !r.values.Has(name) && slices.Contains(slices.Concat(filters, eventFilters, listFilters, []string{"id", "seq"}), name) {
			return badRequest("The field “%s” belongs in the form, not in the address. Nothing was changed.", name)
		}
	}
	return r.checkFilters(known)
}

// checkFilters joins repeated statuses and labels, and refuses any other repeated filter.
func (r *request) checkFilters(names []string) error {
	for _, name := range names {
		switch values := r.values[name]; {
		case len(values) < 2:
		case name == "status" || name == "label":
			r.values.Set(name, strings.Join(values, " "))
		default:
			return badRequest("The filter “%s” was given more than once.", name)
		}
	}
	if match := r.Get("match"); match != "" && match != "exact" && match != "contains" {
		return badRequest("There is no match “%s”: use exact or contains, or leave it out.", match)
	}
	return nil
}

// errorFilter returns the error that is looked for, or the part of one.
func (r *request) errorFilter() (whole, part string) {
	if r.Get("match") == "contains" {
		return "", r.Get("error")
	}
	return r.Get("error"), ""
}

// eventQuery returns the events that the request selects.
func (r *request) eventQuery() (tables.FailedQuery, error) {
	state := r.Get("state")
	if state != "" && state != "parked" && state != "retrying" {
		return tables.FailedQuery{}, badRequest("There is no state “%s”: use parked or retrying.", state)
	}
	whole, part := r.errorFilter()
	return tables.FailedQuery{Retrying: state == "retrying", DefinitionID: r.Get("definition"), ExecutionID: r.Get("execution"), IDPrefix: r.Get("prefix"),
		Error: whole, Contains: part, Exact: r.Get("match") == "exact"}, r.checkFilters(eventFilters)
}

// query returns the executions that the request selects.
func (r *request) query() (q selection.Executions, err error) {
	if err := r.checkFilters(filters); err != nil {
		return q, err
	}
	if order := r.Get("order"); order != "" && order != "newest" && order != "oldest" {
		return q, badRequest("There is no order “%s”: use newest or oldest, or leave it out.", order)
	}
	whole, part := r.errorFilter()
	q.IDPrefix, q.NewestFirst = r.Get("prefix"), r.Get("order") == "newest"
	q.DefinitionID, q.ParentID, q.Error, q.Exact = r.Get("definition"), r.Get("parent"), whole, r.Get("match") == "exact"
	if text := r.Get("status"); text != "" {
		if q.Status, err = selection.ParseStatuses(text); err != nil {
			return q, badRequest("The status cannot be used: %v.", err)
		}
	}
	if q.Labels, err = r.labels(); err != nil {
		return q, err
	}
	switch what, text, _ := strings.Cut(r.Get("when"), " "); {
	case r.Get("when") == "":
		r.values.Del("at")
	case what == "finished":
		q.FinishedBefore, err = r.cutoff(text)
	case what == "since":
		q.MovedSince, err = r.cutoff(text)
	case what == "idle":
		q.NotMovedSince, err = r.cutoff(text)
	default:
		err = badRequest("A time is written as “since 1h”, “idle 12h” or “finished 30d”.")
	}
	if r.Get("order") == "oldest" && r.Get("when") == "" {
		q.MovedSince = time.Unix(1, 0) // each filter by time lists by time
	}
	var state selection.State
	if text := r.Get("state"); text != "" && err == nil {
		if state, err = selection.ParseState(text); err != nil {
			return q, badRequest("The state cannot be used: %v.", err)
		}
	}
	return q.In(q.Status).At(r.Get("step"), state).Containing(part).WithPattern(), err
}

// cutoff reads an age or a date. All pages of a list count from the same moment, which "at" carries.
func (r *request) cutoff(text string) (time.Time, error) {
	if r.Get("at") == "" {
		r.values.Set("at", strconv.FormatInt(time.Now().UnixMicro(), 10))
	}
	const skew = time.Minute // another process may have served the first page
	at, err := strconv.ParseInt(r.Get("at"), 10, 64)
	if err != nil || at < 0 || at > time.Now().Add(skew).UnixMicro() {
		return time.Time{}, badRequest("The value of “at” is not a time in the past.")
	}
	t, err := selection.ParseCutoff(text, time.UnixMicro(at))
	if err != nil {
		return t, badRequest("The time “%s” cannot be used: %v.", text, err)
	}
	return t, nil
}
