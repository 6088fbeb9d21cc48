package monitor

import (
	"net/http"
	"strings"

	"github.com/quorate/quorate/internal/selection"
	"github.com/quorate/quorate/store"
)

// receivers returns the executions that a message is for.
func (r *request) receivers(d *deed) (*target, error) {
	f, kind := r.h.fleet, strings.TrimSpace(r.Get("kind"))
	var data store.Object
	if text := r.Get("data"); strings.TrimSpace(text) != "" {
		var err error
		if data, err = selection.ParseData(text); err != nil {
			return nil, badRequest("Nothing was sent: %v.", err)
		}
	}
	if kind == "" && r.Get("sure") != "" {
		return nil, badRequest("Nothing was sent: the message needs a kind.")
	}
	send := selection.Sending(f, kind, data)
	id := r.Get("id")
	if id == "" {
		if r.Get("definition") == "" {
			return nil, badRequest("Choose a definition first, since a kind of message belongs to one.")
		}
		return r.selected(d, send, func(q selection.Executions) (*selection.Targets, error) {
			return q.Receivers(r.Context(), f, mostAtOnce)
		})
	}
	x, err := selection.ByID(r.Context(), f, id)
	if err != nil {
		return nil, err
	}
	if x.Unreadable != nil || x.Status.Finished() {
		return nil, &refusal{http.StatusConflict, "Nothing was sent: " + id + " has ended, or cannot be read."}
	}
	return &target{What: x.DefinitionID + " " + id, executions: []string{id}, do: toAll(send, []store.Summary{x.Summary})}, nil
}
