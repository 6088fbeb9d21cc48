package monitor

import (
	"errors"
	"fmt"
	"net/http"

	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

// What an operator has typed is not lost if it is invalid: the form comes back with it, and with the message.

// badInput is an error in a field of a form that changes something. Nothing has been changed.
type badInput string

func (e badInput) Error() string { return string(e) }

func badInputf(format string, args ...any) error { return badInput(fmt.Sprintf(format, args...)) }

// badFilter is an error in the filters of a list, which only one of its buttons has. Nothing has been changed.
type badFilter string

func (e badFilter) Error() string { return string(e) }

// submit answers a form that changes something.
func (r *request) submit(w http.ResponseWriter) error {
	// Back can show a question again only if the browser has kept it. Shared caches still may not.
	w.Header().Set("Cache-Control", "private, no-cache")
	if err := r.ParseForm(); err != nil {
		return badRequest("The form could not be read.")
	}
	r.values = unquoted(r.PostForm)
	err := r.changeOnce(w)
	if errors.As(err, new(badFilter)) {
		return r.returnFilters(w, err)
	}
	var bad badInput
	if !errors.As(err, &bad) {
		return err
	}
	r.Invalid = errortext.Storable(string(bad), maxErrorText)
	if deedOf(r.Get("do")).thing == "limit" {
		return r.limits(w)
	}
	if r.submission != nil && r.submission.isClaimed {
		r.submission = nil // The question needs a new ticket.
	}
	// The question counts again, and its answer covers what it shows then.
	for _, name := range []string{"sure", "counted", "most"} {
		r.values.Del(name)
	}
	return r.change(w)
}

// returnFilters shows the filters of the list that a button belongs to, with the reason for its refusal.
func (r *request) returnFilters(w http.ResponseWriter, why error) error {
	d := deedOf(r.Get("do"))
	r.values = r.back(d)
	r.Invalid = errortext.Storable(why.Error(), maxErrorText)
	switch d.thing {
	case "job":
		return r.filteredJobs(w, r.listJobs)
	case "event":
		return r.filteredEvents(w)
	}
	return r.filteredExecutions(w)
}

// filtered shows a list. If its filters cannot be used, it shows their form alone, with the body that empty returns.
func (r *request) filtered(w http.ResponseWriter, list func(http.ResponseWriter) error, page string, empty func(definitions []string) any) error {
	err := list(w)
	var refused *refusal
	isInvalid := errors.Is(err, store.ErrInvalid) || errors.As(err, &refused) && refused.status == http.StatusBadRequest
	if !isInvalid || len(r.URL.RawQuery) > maxErrorText { // Nobody has typed that much, and the page would repeat it.
		return err
	}
	definitions, _ := r.definitions() // The message matters more than the choice.
	r.Invalid = errortext.Storable(err.Error(), maxErrorText)
	r.Title, r.Page, r.Body = "Invalid filter", page, empty(definitions)
	return r.show(w, http.StatusBadRequest, page+".html")
}

func (r *request) filteredJobs(w http.ResponseWriter, list func(http.ResponseWriter) error) error {
	return r.filtered(w, list, "list", func(names []string) any { return listOfJobs{Definitions: names} })
}

func (r *request) filteredExecutions(w http.ResponseWriter) error {
	return r.filtered(w, r.executions, "executions", func(names []string) any { return executionList{Definitions: names} })
}

func (r *request) filteredEvents(w http.ResponseWriter) error {
	return r.filtered(w, r.events, "events", func(names []string) any {
		return eventList{Definitions: names, Retrying: r.Get("state") == "retrying"}
	})
}
