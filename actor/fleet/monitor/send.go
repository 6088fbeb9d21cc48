package monitor

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/store"
)

// message returns what the operator has typed into the question. It returns nothing for the question itself.
func (r *request) message() (kind string, data store.Object, err error) {
	if r.Get("sure") == "" {
		return "", data, nil
	}
	if text := r.Get("data"); strings.TrimSpace(text) != "" {
		if data, err = selection.ParseData(text); err != nil {
			return "", data, badInputf("Nothing was sent: %v.", err)
		}
	}
	if kind = strings.TrimSpace(r.Get("kind")); kind == "" {
		return "", data, badInputf("Nothing was sent: the message needs a kind.")
	}
	return kind, data, nil
}

// receivers returns the executions that a message is for.
func (r *request) receivers(d *deed) (*target, error) {
	f := r.h.fleet
	kind, data, err := r.message()
	if err != nil {
		return nil, err
	}
	id := r.Get("id")
	if id == "" {
		if r.Get("definition") == "" {
			return nil, badRequest("Choose a definition first, since a kind of message belongs to one.")
		}
		q, err := r.query()
		if err != nil {
			return nil, err
		}
		targets, err := q.Receivers(r.Context(), f, mostAtOnce)
		if err != nil {
			return nil, err
		}
		return r.selected(d, q, targets, q.Sending(f, kind, data))
	}
	x, err := selection.ByID(r.Context(), f, id)
	if err != nil {
		return nil, err
	}
	if x.Unreadable != nil || x.Status.Finished() {
		return nil, &refusal{http.StatusConflict, "Nothing was sent: " + id + " has ended, or cannot be read."}
	}
	if x.IsCancelledRun() {
		return nil, &refusal{http.StatusConflict, "Nothing was sent: " + id + " has been cancelled, and receives no message."}
	}
	if why, err := x.RefusalOfRecord(r.Context(), f); err != nil {
		return nil, err
	} else if why != nil {
		return nil, &refusal{http.StatusConflict, fmt.Sprintf("Nothing was sent: %v.", why)}
	}
	sure, err := r.sameRun(x)
	if err != nil {
		return nil, err
	}
	var remarks []string
	if id == record.PeriodicID(x.DefinitionID) {
		remarks = []string{"A periodic job has no handler for a message, which holds up its schedule. To run the job, use Run now under Schedules."}
	}
	if why := oncall.WhyUnserved(r.Context(), f, x.DefinitionID); why != "" {
		remarks = append(remarks, why)
	}
	return &target{What: x.DefinitionID + " " + id, Remarks: remarks, sure: sure, executions: []string{id},
		do: toAll(selection.Executions{}.Sending(f, kind, data), []store.Summary{x.Summary})}, nil
}
